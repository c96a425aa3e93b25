import { crc32c } from '../bytes/crc32c.ts';

/** CRC-32C (Castagnoli), unsigned. `previous` continues a running checksum: crc(a+b) = crc32c(b, crc32c(a)). */
export interface Checksum {
  crc32c(bytes: Uint8Array, previous?: number): number;
}

/** The checksum in plain JavaScript, for the simulator and for tests of pure packages. */
export const pureChecksum: Checksum = { crc32c };
