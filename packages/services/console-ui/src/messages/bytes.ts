/** Converts bytes between base64, which the API uses, and the text and hex that people read. */

export function fromBase64(text: string): Uint8Array<ArrayBuffer> {
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  for (let at = 0; at < binary.length; at++) bytes[at] = binary.charCodeAt(at);
  return bytes;
}

export function toBase64(bytes: Uint8Array): string {
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
}

/** Decodes bytes as UTF-8, with U+FFFD for invalid ones. A byte order mark is kept. */
export function textOf(bytes: Uint8Array): string {
  return new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes);
}

export function hexOf(bytes: Uint8Array, between = ''): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join(between);
}

/** Returns a hex dump. Each line has the position, the bytes, and those of them that are printable ASCII. */
export function hexDump(bytes: Uint8Array, width: number): string {
  const lines: string[] = [];
  for (let at = 0; at < bytes.length; at += width) {
    const line = bytes.subarray(at, at + width);
    const letters = String.fromCharCode(...line).replace(/[^ -~]/g, '.');
    lines.push(`${at.toString(16).padStart(5, '0')}  ${hexOf(line, ' ').padEnd(3 * width)} ${letters}`);
  }
  return lines.join('\n');
}

/** Returns bytes as text if a text field keeps them: they are UTF-8 with no control character but tab and line feed. */
export function plainTextOf(bytes: Uint8Array): string | undefined {
  const text = textOf(bytes);
  const again = new TextEncoder().encode(text);
  const isUtf8 = again.length === bytes.length && again.every((byte, at) => byte === bytes[at]);
  return isUtf8 && !/(?![\t\n])\p{Cc}/u.test(text) ? text : undefined;
}
