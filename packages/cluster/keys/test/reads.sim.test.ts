import { describe, expect, test } from 'vitest';
import { codeOf, KeyWorld, valuesOf, versionsOf, type Write } from './key-world.ts';

describe('read by key', () => {
  test('returns the last record with its version and headers, and nothing for a new or deleted key', async () => {
    const world = await KeyWorld.of('last');
    await world.write(['a', '1'], ['a', '2'], ['gone', '1'], ['gone', null], ['', '']);
    const results = await world.readAll([{ key: 'a' }, { key: 'gone' }, { key: 'new' }, { key: '' }, {}]);
    expect(results.map(valuesOf)).toEqual([['2'], [], [], [''], []]);
    expect(results[0]?.records).toMatchObject([
      {
        offset: 1,
        leaderEpoch: 0,
        timestampMs: 1000,
        headers: [{ name: 'before', value: undefined }, { name: 'after' }],
      },
    ]);
    expect(results[4]).toMatchObject({ highWatermark: 5, keyIndex: 'last' });
    expect((await world.read({ key: 'a', isHistory: true })).message).toContain('keeps only the last record');
  });

  test('a history goes on after a version, unless a tombstone has erased that', async () => {
    const world = await KeyWorld.of('history');
    await world.write(['a', '1'], ['b', '1'], ['a', '2'], ['a', '3']);
    const after = (afterVersion: string) => world.read({ key: 'a', isHistory: true, afterVersion });
    expect([valuesOf(await after('0@0')), valuesOf(await after('3@0'))]).toEqual([['2', '3'], []]);
    for (const foreign of ['1@0', '0@1', '99@0']) expect((await after(foreign)).isUnknownVersion).toBe(true);
    expect(codeOf(await after('yesterday'))).toBe('INVALID_REQUEST');
    await world.write(['a', null], ['a', '4']);
    for (const erased of ['2@0', '4@0'])
      expect(await after(erased)).toMatchObject({ isUnknownVersion: true, records: [] });
    expect(valuesOf(await after(''))).toEqual(['4']);
  });

  test('a response is bounded, and the rest follows in order', async () => {
    const world = await KeyWorld.of('history');
    const values = Array.from({ length: 7 }, (_, index) => String(index).padEnd(600_000));
    for (const value of values) await world.write(['a', value]);
    const pages: string[][] = [];
    for (let [afterVersion, hasMore] = ['', true]; hasMore; ) {
      const page = await world.read({ key: 'a', isHistory: true, afterVersion });
      pages.push(valuesOf(page).map((value) => value.trim()));
      [afterVersion, hasMore] = [versionsOf(page).at(-1) ?? '', page.hasMore];
    }
    expect(pages).toEqual([
      ['0', '1', '2', '3'],
      ['4', '5', '6'],
    ]);
  });

  test('many histories in one request share a page', async () => {
    const world = await KeyWorld.of('history');
    await world.write(...Array.from({ length: 11 }, (_, index): Write => ['a', String(index)]));
    const results = await world.readAll(Array.from({ length: 1000 }, () => ({ key: 'a', isHistory: true })));
    expect(new Set(results.map((each) => `${valuesOf(each).join('')} ${each.hasMore}`))).toEqual(
      new Set(['0123456789 true']),
    );
  });

  test('a leader that does not know of its successor gives no old value', async () => {
    const world = await KeyWorld.of('last');
    await world.write(['a', 'old']);
    for (const host of ['controller', 'broker-2', 'broker-3']) world.network.partition('broker-1', host);
    world.controller.fence(1);
    await world.until(() => world.leader !== 1 && world.replica(world.leader, world.topicId)?.role === 'leader');
    expect(codeOf(await world.write(['a', 'new']))).toBeUndefined();
    expect(world.replica(1, world.topicId)?.role).toBe('leader');
    const atDeposed = await world.read({ key: 'a' }, 1);
    expect([codeOf(atDeposed), atDeposed.records]).toEqual([expect.stringMatching(/TIMED_OUT|NOT_LEADER/), []]);
    expect(valuesOf(await world.read({ key: 'a' }))).toEqual(['new']);
  });

  test('a record that is not replicated is not returned, and other keys do not wait for it', async () => {
    const world = await KeyWorld.of('last');
    world.controller.turnOffDemotions();
    await world.write(['a', 'safe'], ['b', '1']);
    for (const id of [2, 3]) world.node(id).disk.hang();
    await world.sendBatch(world.batch([['a', 'unsafe']]), { acks: 1 });
    expect(valuesOf(await world.read({ key: 'b' }))).toEqual(['1']);
    expect(codeOf(await world.read({ key: 'a' }))).toBe('REQUEST_TIMED_OUT');
  });

  test('without any write, a follower that the leader cannot reach leaves the ISR, and reads go on', async () => {
    const world = await KeyWorld.of('last');
    await world.write(['a', '1']);
    world.network.partition('broker-1', 'broker-3');
    const startedMs = world.scheduler.nowMs;
    expect((await world.readAll([{ key: 'a' }])).map(valuesOf)).toEqual([['1']]);
    expect(world.scheduler.nowMs - startedMs).toBeLessThan(3_000);
  });

  test('steady reads keep the followers in sync', async () => {
    const world = await KeyWorld.of('last');
    world.controller.setClusterConfig('replica.lag.time.max.ms', '2000');
    for (const id of [2, 3]) world.network.setQuality('broker-1', `broker-${id}`, { startMs: 40, endMs: 41 });
    const reads: ReturnType<KeyWorld['ask']>[] = [];
    for (let count = 0; count < 300; count++) {
      reads.push(world.ask([{ key: 'a' }]));
      await world.run(20);
      expect(world.replica(1, world.topicId)?.maximalIsr).toHaveLength(3);
    }
    expect((await world.settle(Promise.all(reads))).flat().filter(codeOf)).toEqual([]);
  });

  test('is refused below min.insync.replicas', async () => {
    const world = await KeyWorld.of('last');
    world.kill(2);
    world.kill(3);
    await world.until(() => world.replica(1, world.topicId)?.isr.length === 1);
    expect(codeOf(await world.read({ key: 'a' }))).toBe('NOT_ENOUGH_REPLICAS');
  });

  test('is refused at level 18, where a follower may not know of rounds', async () => {
    const world = new KeyWorld(1);
    await world.open(1);
    world.topicId = world.controller.createTopic('plain', [[1]]);
    await world.until(() => world.replica(1, world.topicId)?.role === 'leader');
    expect(codeOf(await world.read({}))).toBe('UNSUPPORTED_VERSION');
  });
});
