import { type Property, readProperties } from '@moldau/base';
import { ConfigError } from './setting.ts';

/** Size of a file of settings: several times that of a bundle of all public authorities, which it may contain. */
export const PROPERTIES_BYTES_MAX: number = 1024 * 1024;

/** Parses a properties file with settings. @throws ConfigError */
export function parseProperties(text: string, file: string): Property[] {
  try {
    return readProperties(text, file);
  } catch (error) {
    throw error instanceof SyntaxError ? new ConfigError(error.message, { cause: error }) : error;
  }
}
