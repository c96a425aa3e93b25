import { byteOrderMark, MalformedBytesError, type Property, readProperties, savedText } from '@moldau/base';
import { ConfigError } from './setting.ts';

/** Size of a file of settings: several times that of a bundle of all public authorities, which it may contain. */
export const PROPERTIES_BYTES_MAX: number = 1024 * 1024;

/**
 * Decodes a file by its byte order mark. Without a mark it is UTF-8 if valid, else Latin-1, which is Java's encoding
 * for such files.
 *
 * @throws MalformedBytesError with the line that is not valid UTF-16
 */
export function propertiesText(bytes: Uint8Array): string {
  try {
    return savedText(bytes);
  } catch (error) {
    if (!(error instanceof MalformedBytesError) || byteOrderMark(bytes)?.encoding.startsWith('utf-16')) throw error;
    return Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
  }
}

/** Parses a properties file with settings. @throws ConfigError */
export function parseProperties(text: string, file: string): Property[] {
  try {
    return readProperties(text, file);
  } catch (error) {
    throw error instanceof SyntaxError ? new ConfigError(error.message, { cause: error }) : error;
  }
}
