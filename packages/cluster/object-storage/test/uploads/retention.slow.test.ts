import { SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { numbered, type TieredWorld, tieredWorld } from '../support/tiered-world.ts';

const DAY_MS = 86_400_000;
/** Records are written at the beginning of a phase, and expire in its middle. */
const PHASE_MS = 3000;
/** A segment has ten records, and an extent five. */
const CONFIGS = { 'segment.bytes': '2000', 'message.timestamp.after.max.ms': String(2 ** 53 - 1) };
const LIMITS = [
  { 'retention.ms': String(2.4 * PHASE_MS) },
  { 'retention.ms': '-1', 'retention.bytes': '3300' },
  { 'retention.ms': String(3.4 * PHASE_MS), 'retention.bytes': '5000' },
];

/** Does the same to a tiered and a plain topic. Returns their starts, and what lookups by time find, after each phase. */
async function sideBySide(seed: number, local: Record<string, string>) {
  const random = new SimRandom(seed);
  const pick = (values: readonly number[]): number => values[random.uint32() % values.length] ?? 0;
  const configs = { ...CONFIGS, ...LIMITS[seed % LIMITS.length] };
  const world = await tieredWorld(`retention ${seed}`, { configs: { ...configs, ...local } });
  const topics = [world.topicId, world.controller.createTopic('plain', [[1, 2, 3]], configs)];
  const inBoth = async <T>(work: () => Promise<T>): Promise<T[]> => {
    const results: T[] = [];
    for (const topicId of topics) {
      world.topicId = topicId;
      results.push(await work());
    }
    return results;
  };
  await inBoth(() => world.served());
  const phases: { starts: number[]; found: number[] }[] = [];
  for (let phase = 0; phase < 14; phase++) {
    const nowMs = Math.floor(world.client.clock.wallMs());
    const times = [nowMs, nowMs, nowMs, nowMs - DAY_MS, 0, -1, nowMs + 2 * PHASE_MS, nowMs * 1000];
    for (const pair of numbered(phase < 9 ? Math.floor(random.between(0, 12)) : 0)) {
      const timestampMs = pick(times);
      await inBoth(() => world.write([pair], timestampMs));
    }
    const deletedBelow = random.chance(0.15) ? Math.max(0, world.led.log.endOffset - 7) : 0;
    await inBoth(() => world.deleteBelow(deletedBelow));
    await world.run(nowMs + PHASE_MS - world.client.clock.wallMs());
    const starts = await inBoth(() => offsetAt(world, -2));
    const timestampMs = pick([nowMs, nowMs + DAY_MS, -3]);
    phases.push({ starts, found: await inBoth(() => offsetAt(world, timestampMs)) });
  }
  return phases;
}

async function offsetAt(world: TieredWorld, timestampMs: number): Promise<number> {
  const { offset, message } = await world.listOffset(world.leaderId, world.topicId, timestampMs);
  expect(message).toBe('');
  return offset;
}

test.each([0, 1, 2])('retention: a tiered topic deletes the same records as a plain one, seed %i', async (seed) => {
  const phases = await sideBySide(seed, {});
  expect(phases.map(({ starts, found }) => [starts[0], found[0]])).toEqual(
    phases.map(({ starts, found }) => [starts[1], found[1]]),
  );
  expect(phases.at(-1)?.starts[0]).toBeGreaterThan(20);
});

test.each([3, 4, 5])(
  'retention: evicted records go within a segment of those of a plain topic, seed %i',
  async (seed) => {
    for (const { starts, found } of await sideBySide(seed, { 'local.retention.bytes': '0' })) {
      const [tiered = 0, plain = 0] = starts;
      expect(Math.abs(tiered - plain)).toBeLessThanOrEqual(10);
      if (tiered === plain) expect(found[0]).toBe(found[1]);
    }
  },
);

test('retention: it goes on while the bucket is away', async () => {
  const world = await tieredWorld('away', { configs: { ...CONFIGS, 'retention.bytes': '2000' } });
  for (const pair of numbered(15)) await world.write([pair]);
  await world.uploaded();
  world.bucket.inject({ kind: 'unavailable' });
  await world.restart(1);
  for (const pair of numbered(10)) await world.write([pair]);
  await world.until(() => world.led.history.startOffset === 10);
});

test.each([
  ['evicted', { 'local.retention.bytes': '2000' }, 0],
  ['deleted', { 'retention.bytes': '2000' }, 20],
])('lookups: after %s records, those on the disk are found without the bucket', async (name, limit, start) => {
  const configs = { ...CONFIGS, 'retention.ms': '-1', ...limit };
  // One extent has records on both sides of the local start.
  const world = await tieredWorld(name, { configs, tuning: { extentBytes: 3000 } });
  for (const [index, pair] of numbered(35).entries()) await world.write([pair], 1000 + index);
  await world.until(() => world.led.log.startOffset === 20);
  await world.run(2000);
  world.bucket.inject({ kind: 'unavailable' });
  for (const id of [1, 2, 3]) await world.restart(id);
  await world.until(() => world.led.history.manifest !== undefined);
  const offsets: number[] = [];
  for (const timestampMs of [1020, 1027, 2000, -3, -2, -1]) offsets.push(await offsetAt(world, timestampMs));
  expect(offsets).toEqual([20, 27, -1, 34, start, 35]);
  const earlier = await world.listOffset(world.leaderId, world.topicId, 1019);
  expect(earlier.message).toMatch(start === 0 ? /object storage is not available/ : /^$/);
});
