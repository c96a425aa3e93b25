import { expect, test } from 'vitest';
import { numbered, type TieredWorld, tieredWorld } from '../support/tiered-world.ts';

const HOUR_MS = 3_600_000;
const RETENTION_MS = 20_000;
const RECORDS = numbered(10);

const BEHIND_MS = 2 * RETENTION_MS;
const TIMESTAMPS = { missing: -1, old: 1_000 };

interface Case {
  readonly timestamp?: 'right' | keyof typeof TIMESTAMPS;
}

/** Broker 1 uploads and evicts the records with a clock that is weeks behind. Then broker 2 leads, also behind. */
async function behindTwice(seed: string, { timestamp = 'right' }: Case = {}): Promise<TieredWorld> {
  const configs = {
    'retention.ms': String(RETENTION_MS),
    'local.retention.bytes': '0',
    'segment.bytes': '1000',
    'message.timestamp.after.max.ms': String(2 ** 53 - 1),
  };
  const world = await tieredWorld(seed, { configs });
  world.node(1).process.wallOffsetMs = -1000 * HOUR_MS;
  world.node(2).process.wallOffsetMs = -BEHIND_MS;
  await world.write(RECORDS, timestamp === 'right' ? undefined : TIMESTAMPS[timestamp]);
  await world.evicted();
  await world.run(1000);
  return world;
}

/** @param lateMs how far the timestamps are ahead of the leader's clock */
async function expectKeptForRetention(world: TieredWorld, lateMs = 0): Promise<void> {
  await world.moveLeader(2);
  await world.run(RETENTION_MS / 2);
  expect(world.led.history.startOffset).toBe(0);
  expect(await world.read()).toEqual(RECORDS);
  await world.run(RETENTION_MS + lateMs);
  expect(world.led.history.startOffset).toBe(RECORDS.length);
}

test('retention: two leaders whose clocks are behind delete no evicted record early', async () => {
  await expectKeptForRetention(await behindTwice('evicted'), BEHIND_MS);
});

test.for(['right', 'missing'] as const)(
  'retention: two leaders whose clocks are behind delete no refilled record early (timestamps: %s)',
  async (timestamp) => {
    const world = await behindTwice('refilled', { timestamp });
    await world.configure({ 'local.retention.bytes': '-2' });
    await world.until(() => world.replica(2, world.topicId)?.startOffset === 0);
    await expectKeptForRetention(world, timestamp === 'right' ? BEHIND_MS : 0);
  },
);

test("retention: records without a timestamp do not age by the uploader's clock", async () => {
  await expectKeptForRetention(await behindTwice('untimed', { timestamp: 'missing' }));
});

test("retention: records with old timestamps do not age by the uploader's clock", async () => {
  await expectKeptForRetention(await behindTwice('old', { timestamp: 'old' }));
});

test('retention: evicted records with old timestamps age from their append', async () => {
  const configs = { 'retention.ms': String(RETENTION_MS), 'local.retention.bytes': '0', 'segment.bytes': '1000' };
  const world = await tieredWorld('import', { configs });
  await world.write(RECORDS, TIMESTAMPS.old);
  await world.evicted();
  await world.run(1000);
  await expectKeptForRetention(world);
});

test('retention: records without a timestamp expire although no leader stays for the retention time', async () => {
  const world = await behindTwice('changing', { timestamp: 'missing' });
  const starts: (number | undefined)[] = [];
  for (const id of [2, 3, 2]) {
    await world.moveLeader(id);
    await world.run(0.4 * RETENTION_MS);
    starts.push(world.led.history.startOffset);
    await world.write(['later=1']);
    await world.uploaded();
  }
  expect(starts).toEqual([0, 0, RECORDS.length]);
});

test('retention: evicted records expire in time after an upload by a clock that was a year ahead', async () => {
  const configs = { 'retention.ms': String(RETENTION_MS), 'local.retention.bytes': '0', 'segment.bytes': '1000' };
  const world = await tieredWorld('ahead', { configs });
  for (const offsetMs of [365 * 24 * HOUR_MS, 0]) {
    world.node(1).process.wallOffsetMs = offsetMs;
    await world.write(RECORDS);
    await world.evicted();
  }
  await world.run(RETENTION_MS / 2);
  expect(world.led.history.startOffset).toBe(0);
  await world.run(RETENTION_MS);
  expect(world.led.history.startOffset).toBe(2 * RECORDS.length);
});

test('compaction: its lags in the bucket hold after an upload by a clock that was a year ahead', async () => {
  const configs = { 'cleanup.policy': 'compact', 'min.compaction.lag.ms': '4000', 'max.compaction.lag.ms': '5000' };
  const world = await tieredWorld('lags', { configs: { ...configs, 'min.cleanable.dirty.ratio': '1' } });
  for (const offsetMs of [365 * 24 * HOUR_MS, 0]) {
    world.node(1).process.wallOffsetMs = offsetMs;
    await world.write(RECORDS);
    await world.uploaded();
  }
  expect(world.led.history.manifest?.compactedEnd).toBe(0);
  await world.until(() => world.led.history.manifest?.compactedEnd === 2 * RECORDS.length, 15_000);
});

test('compaction: a tombstone leaves the bucket after its time, although an earlier upload was a year ahead', async () => {
  const world = await tieredWorld('tombstones', {
    configs: {
      'cleanup.policy': 'compact',
      'min.cleanable.dirty.ratio': '0',
      'max.compaction.lag.ms': '5000',
      'delete.retention.ms': String(RETENTION_MS),
      'local.retention.bytes': '0',
    },
  });
  for (const [offsetMs, records] of [
    [365 * 24 * HOUR_MS, ['gone=1']],
    [0, ['gone', 'stays=1']],
  ] as const) {
    world.node(1).process.wallOffsetMs = offsetMs;
    await world.write(records);
    await world.evicted();
  }
  const compactFor = async (durationMs: number): Promise<void> => {
    for (let passedMs = 0; passedMs < durationMs; passedMs += 5000) {
      await world.write(['stays=1']);
      await world.run(5000);
    }
  };
  await compactFor(RETENTION_MS - 5000);
  expect(world.led.history.manifest).toMatchObject({
    purgeOffset: 0,
    compactedEnd: expect.toSatisfy((end) => end > 2),
  });
  await compactFor(3 * RETENTION_MS);
  expect(world.led.history.manifest?.purgeOffset).toBe(2);
});
