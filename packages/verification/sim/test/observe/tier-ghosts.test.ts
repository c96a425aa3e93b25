import { expect, test } from 'vitest';
import { Ghost } from '../../src/ghost/ghost.ts';
import { BucketReader } from '../../src/world/observe/bucket-reader.ts';
import { TierGhosts } from '../../src/world/observe/tier-ghosts.ts';

test('tier ghosts: only a spare may get other bytes, and only after the loss of the bucket', () => {
  const ghost = new Ghost();
  const ghosts = new TierGhosts(ghost, new BucketReader((salt) => salt));
  const putBoth = (byte: number): void => {
    for (const key of ['s/spares/a', 's/objects/b']) ghosts.objectChanged(key, Uint8Array.of(byte));
  };
  putBoth(1);
  putBoth(2);
  ghosts.bucketLost();
  putBoth(3);
  expect(ghost.bucket.overwritten).toEqual(['s/spares/a', 's/objects/b', 's/objects/b']);
});
