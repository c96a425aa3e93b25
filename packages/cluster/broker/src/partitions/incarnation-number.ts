import { uuidToBytes } from '@moldau/base';

/**
 * Converts an incarnation id to the number in directory names: 48 of its 128 random bits, which is enough to
 * distinguish the replicas of one partition.
 */
export function incarnationNumber(incarnationId: string): number {
  if (incarnationId === '') return 0;
  return uuidToBytes(incarnationId)
    .slice(0, 6)
    .reduce((sum, byte) => sum * 256 + byte, 0);
}
