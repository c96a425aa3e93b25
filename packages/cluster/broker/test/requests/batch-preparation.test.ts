import { type Clock, pureChecksum } from '@moldau/base';
import { EMPTY_IMAGE, topicConfig } from '@moldau/metadata';
import { BATCH_HEADER_BYTES, BatchBuilder, readBatchRecords, recordBatches, withRecords } from '@moldau/records';
import { Scheduler, SimCompression, SimProcess, SimRandom, SimTimers } from '@moldau/sim-host';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { BatchPreparation } from '../../src/requests/produce/batch-preparation.ts';

const CONFIG = topicConfig(EMPTY_IMAGE, 't');

/** @param checkMs the time that the clock shows for each check */
function preparationWith(checkMs: number): { readonly preparation: BatchPreparation; readonly scheduler: Scheduler } {
  const random = new SimRandom('preparation');
  const scheduler = new Scheduler(random.fork('scheduler'));
  const timers = new SimTimers(new SimProcess(scheduler, { name: 'broker-1' }).start(), random.fork('timers'));
  let readings = 0;
  const clock: Clock = { nowMs: () => checkMs * readings++, wallMs: () => 1000 };
  const compression = new SimCompression(timers, random);
  return { scheduler, preparation: new BatchPreparation({ timers, clock, compression, checksum: pureChecksum }) };
}

function usualBatch(): Uint8Array {
  const builder = new BatchBuilder();
  const bytes = Uint8Array.of(1, 2);
  builder.append({ key: bytes, value: null, headers: [] }, 1000);
  builder.append(
    {
      key: null,
      value: bytes,
      headers: [
        { name: 'h', value: bytes },
        { name: '', value: null },
      ],
    },
    900,
  );
  builder.append({ key: bytes, value: bytes, headers: [] }, 1001);
  return builder.finish(pureChecksum);
}

test('batch preparation: the batches of a turn are checked later once the checks have taken 10 ms', async () => {
  const { preparation, scheduler } = preparationWith(4);
  const turn = () => Array.from({ length: 5 }, () => preparation.prepare(recordBatches(usualBatch()), CONFIG));
  for (let turns = 0; turns < 2; turns++) {
    const results = turn();
    expect(results.map((result) => result instanceof Promise)).toEqual([false, false, false, true, true]);
    expect(await scheduler.settle(Promise.all(results.map((result) => Promise.resolve(result))))).toEqual(
      Array(5).fill({ ...recordBatches(usualBatch()), hasJobIds: false, hasConditions: false }),
    );
  }
});

test('batch preparation: a consumer can read every batch that is accepted', async () => {
  const { preparation, scheduler } = preparationWith(0);
  const outcomes = new Set<string>();
  const change = fc.tuple(fc.nat(), fc.oneof(fc.nat(8), fc.nat(255)));
  const property = fc.property(fc.array(change, { minLength: 1, maxLength: 3 }), async (changes) => {
    const records = usualBatch().slice(BATCH_HEADER_BYTES);
    for (const [at, byte] of changes) records[at % records.length] = byte;
    const begun = preparation.prepare(
      recordBatches(withRecords(usualBatch(), records, undefined, pureChecksum)),
      CONFIG,
    );
    const kept = await scheduler.settle(Promise.resolve(begun));
    outcomes.add('kind' in kept ? 'rejected' : begun === kept ? 'kept' : 'repaired');
    if ('kind' in kept) return;
    for (const { header } of kept.batches) {
      const read = readBatchRecords(kept.bytes, header);
      expect(read.map(({ offset }) => offset)).toEqual([0, 1, 2]);
      expect(header.maxTimestamp).toBe(Math.max(...read.map(({ timestampMs }) => timestampMs)));
    }
  });
  await fc.assert(property, { numRuns: 2000 });
  expect(outcomes).toEqual(new Set(['rejected', 'kept', 'repaired']));
});
