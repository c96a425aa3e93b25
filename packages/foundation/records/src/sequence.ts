/** Sequence numbers of a producer's records count from 0 to 2^31 - 1 and start again (KIP-98). */
export const SEQUENCE_MODULUS: number = 2 ** 31;

/** Returns the sequence number `count` records later. */
export function sequenceAfter(sequence: number, count: number): number {
  return (sequence + count) % SEQUENCE_MODULUS;
}
