/** First bytes of other protocols that reach a Kafka port by mistake, with their names for the log. */
const OPENINGS: readonly { readonly bytes: readonly number[]; readonly name: string }[] = [
  // A TLS handshake record; its third byte is the minor version.
  { bytes: [0x16, 0x03], name: 'a TLS connection' },
  ...['GET ', 'HEAD', 'POST', 'PUT ', 'DELE', 'OPTI', 'PATC', 'CONN', 'TRAC'].map((method) => ({
    bytes: [...method].map((character) => character.charCodeAt(0)),
    name: 'an HTTP request',
  })),
  { bytes: [0x50, 0x52, 0x49, 0x20], name: 'an HTTP/2 connection' },
  { bytes: [0x53, 0x53, 0x48, 0x2d], name: 'an SSH connection' },
];

/**
 * Names the protocol that a connection begins with, or returns undefined if it is none of the known ones. Read as the
 * size of a frame, each of these openings is above 350 MB, so no Kafka client is mistaken for one.
 */
export function foreignOpening(bytes: Uint8Array): string | undefined {
  return OPENINGS.find((opening) => opening.bytes.every((byte, index) => bytes[index] === byte))?.name;
}
