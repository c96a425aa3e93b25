import { pureChecksum, utf8Encode } from '@moldau/base';
import { BatchBuilder, recordBatches } from '@moldau/records';
import { expect, test } from 'vitest';
import { inWorld } from '../../support/tree-world.ts';

test.each([Infinity, 1])(
  'compaction of the bucket: removes a value of 1965 that an earlier version has passed over, in steps of %d bytes',
  (stepBytes) =>
    inWorld({}, async (world) => {
      const builder = new BatchBuilder();
      for (const key of ['gone', 'kept'])
        builder.append({ key: utf8Encode(key), value: utf8Encode('1'), headers: [] }, 0);
      const batch = builder.finish(pureChecksum);
      const view = new DataView(batch.buffer, batch.byteOffset);
      view.setBigInt64(27, -157_766_400_000n);
      view.setUint32(17, pureChecksum.crc32c(batch.subarray(21)));
      world.log.appendAsLeader(recordBatches(batch), 0);
      await world.fill(3);
      world.append(['gone']);
      await world.upload();
      // That version has counted the tombstone as compacted.
      world.manifest = { ...world.manifest, compactedEnd: world.manifest.end };
      for (let round = 0; round < 3; round++) {
        await world.fill(1);
        world.evict();
        while (await world.compact(stepBytes));
        world.nowMs += 2000;
      }
      const keys = (await world.rows()).map(({ key }) => key);
      expect(keys.filter((key) => key === 'gone' || key === 'kept')).toEqual(['kept']);
    }),
);
