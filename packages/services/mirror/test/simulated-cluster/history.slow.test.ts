import { present } from '@moldau/base';
import { Client, string } from '@moldau/client';
import { listOffsets, partsOf } from '@moldau/client/parts';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { Subscription } from '../../src/cluster/batch-reader.ts';
import { readRange } from '../../src/cluster/read-range.ts';
import { changeLink, compareClusters, failBack, planFailback } from '../../src/index.ts';
import { LinkStore } from '../../src/link/link-store.ts';
import {
  age,
  COMPACTED,
  caughtUp,
  check,
  createLedger,
  losing,
  mirrored,
  put,
  recordOf,
  recordsOf,
  repair,
  reported,
  SAVED,
  savedTopics,
  tableOf,
} from './ledger.ts';
import { CALL, LINK, MirrorWorld, values } from './mirror-world.ts';
import { removeHistory } from './old-data.ts';

async function reverse(world: MirrorWorld): Promise<void> {
  const { east, west } = world;
  const back = world.clusters(west, east);
  const plan = await planFailback(back, { name: LINK, sourceAddresses: west.kafka, sourceProfile: '' }, CALL);
  await failBack(back, plan, CALL);
  world.copier('copier-back', west, east);
}

/** Makes the source look like Apache Kafka, which does not tell how far it has dropped tombstones. */
function hidePurges(): void {
  const { receive } = Subscription.prototype;
  const spy = vi.spyOn(Subscription.prototype, 'receive').mockImplementation(function (this: Subscription, push) {
    receive.call(this, { ...push, purge: undefined });
  });
  onTestFinished(() => spy.mockRestore());
}

describe('a source that has lost records', () => {
  async function diverged(world: MirrorWorld, configs: Record<string, string>) {
    const copier = await mirrored(world, ['ann=1'], configs);
    await losing(world, async () => {
      await put(world.east, 'x=lost', 'y=lost');
      await caughtUp(world);
      copier.kill();
    });
    await put(world.east, 'ann=2');
    return copier;
  }

  test('another copier notices it after a compaction, saves the records, and follows again after a repair', () =>
    MirrorWorld.run({ brokers: 2 }, async (world) => {
      const { west } = world;
      await diverged(world, COMPACTED);
      await age(world, world.east, 3);
      world.copier('second-copier');
      await reported(world, /lost records are saved in __failback.1.t.*mirror repair dr --topics t/);
      expect(await world.problems()).not.toContain('delete');
      await expect(world.failOver(false, { acceptsLoss: true })).rejects.toThrow('has lost records');
      expect(await repair(world, { validateOnly: true })).toMatchObject([{ startOffset: 0, savedTopic: null }]);
      expect(await tableOf(west)).toEqual(['ann=1', 'x=lost', 'y=lost']);
      expect(await repair(world)).toMatchObject([{ reason: 'source lost records', savedTopic: SAVED }]);
      await reported(world, /^$/);
      expect(await repair(world)).toEqual([]);
      expect(await check(world)).toContain('has lost, within offsets 1 to 2 of partition 0');
      await world.until('the status names them', async () =>
        (await world.status()).differences.some(({ message }) => message.includes(SAVED)),
      );
      await world.failOver(false);
      expect([await tableOf(west), await tableOf(west, SAVED)]).toEqual([['ann=2'], ['ann=1', 'x=lost', 'y=lost']]);
    }));

  test('a repair removes only the lost records from a topic that is not compacted, also after an interruption', () =>
    MirrorWorld.run({ brokers: 2 }, async (world) => {
      const copier = await diverged(world, {});
      await world.west.admin.alterGroupOffsets('g', [{ topic: 't', partition: 0, offset: 3n }]);
      const spy = vi.spyOn(LinkStore.prototype, 'changeMembers').mockRejectedValueOnce(new Error('killed'));
      await expect(repair(world).finally(() => spy.mockRestore())).rejects.toThrow('killed');
      copier.start();
      await reported(world, /its repair has not ended.*run moldau mirror repair/);
      expect(await repair(world)).toMatchObject([{ startOffset: 1, endOffset: 3 }]);
      expect(await world.west.read(SAVED)).toEqual(['1 lost', '2 lost']);
      expect((await world.west.admin.describeGroup('g')).partitions[0]?.committedOffset).toBe(1n);
      await world.expectEqual('t');
      await world.west.admin.deleteTopics([SAVED]);
      expect(await check(world)).toBe('');
    }));

  test.each([
    ['deleted', /the copy is kept/, /no repair is possible/],
    ['replaced', /created it again/, /created it again/],
  ])('nothing advises a repair once the original is %s', (fate, problem, refusal) =>
    MirrorWorld.run({ brokers: 2 }, async (world) => {
      (await diverged(world, {})).start();
      await reported(world, /lost records are saved.*mirror repair/);
      await world.east.admin.deleteTopics(['t']);
      if (fate === 'replaced') await createLedger(world, {});
      await reported(world, problem);
      await expect(repair(world)).rejects.toThrow('no repair is possible');
      const differences = await compareClusters(world.clusters(), (await world.status()).link, CALL);
      for (const text of [await world.problems(), JSON.stringify(differences)]) {
        expect(text).not.toContain('mirror repair');
        expect(text).toMatch(/has lost records.*no repair is possible/);
      }
      await expect(world.failOver(false)).rejects.toThrow(refusal);
    }),
  );

  test('a client that follows a forced failover learns from which offset the copy has other records', () =>
    MirrorWorld.run({ brokers: 2 }, async (world) => {
      const { east, west } = world;
      await diverged(world, {});
      const client = new Client(world.ports, { bootstrap: east.grpc, standby: west.grpc });
      const consumer = client.consumer({ assignments: [{ topic: 't', from: 'earliest' }], value: string() });
      const loop = consumer[Symbol.asyncIterator]();
      for (const value of ['1', '2']) expect((await loop.next()).value?.value).toBe(value);
      await world.failOver(true);
      await world.sleep(3_000);
      await expect(loop.next()).rejects.toMatchObject({ code: 'LOG_TRUNCATED', divergentOffset: 1n });
    }));

  test('equal ends deceive no check, failover or failback, though no copier has noticed', () =>
    MirrorWorld.run({ brokers: 2 }, async (world) => {
      await diverged(world, {});
      await put(world.east, 'bob=2');
      await expect(world.failOver(false)).rejects.toThrow('has lost records');
      expect(await check(world)).toContain('has lost records');
      expect(await world.failOver(true)).toMatchObject([{ divergesAt: 1, missingRecords: 2, completeMs: null }]);
      await reverse(world);
      expect(await recordsOf(world.east, SAVED)).toEqual(['ann=2', 'bob=2']);
      await world.expectEqual('t');
    }));
});

describe('a source that has dropped tombstones and markers', () => {
  test.each([
    ['compaction', COMPACTED],
    ['its log start', {}],
  ])('an aborted transaction stays aborted when its marker is gone by %s', (_, configs) =>
    MirrorWorld.run({}, async (world) => {
      const { east, west } = world;
      await mirrored(world, ['ann=100', 'bob=1'], configs);
      await using producer = east.producer({ transactionalId: 'p' });
      const aborted = producer.transaction(async (each) => {
        await each.send('t', recordOf('ann=aborted'));
        await caughtUp(world);
        await changeLink(west.client, LINK, { state: 'paused' }, CALL);
        await world.sleep(2_000);
        throw new Error('no');
      });
      await expect(aborted).rejects.toThrow('no');
      await producer.transaction((each) => each.send('t', recordOf('cid=1')));
      await put(east, 'bob');
      if (configs === COMPACTED) await age(world);
      else await east.admin.deleteRecords([{ topic: 't', partition: 0, before: 4n }]);
      await changeLink(west.client, LINK, { state: 'active' }, CALL);
      await caughtUp(world);
      expect(await tableOf(west)).toEqual(configs === COMPACTED ? ['ann=100', 'cid=1'] : ['cid=1']);
      await world.until('the old copy is deleted', async () => (await savedTopics(west)).length === 0);
      await reported(world, /^$/);
    }),
  );

  test('the partitions that have missed deletions share one saved topic, and a planned failover waits for them', () =>
    MirrorWorld.run({}, async (world) => {
      const { east, west } = world;
      await east.admin.createTopics([{ name: 't', partitions: 3, configs: COMPACTED }]);
      await using producer = east.producer();
      const send = (text: string, partitions = [0, 1, 2]) =>
        Promise.all(partitions.map((partition) => producer.send('t', { ...recordOf(text), partition })));
      await send('bob=1');
      await world.link();
      const copier = world.copier();
      await world.sleep(2_000);
      copier.kill();
      await send('bob', [0, 2]);
      for (let round = 0; round < 10; round++) await send('tick=x').then(() => world.sleep(8_000));
      copier.start();
      await world.until('the copy is saved', async () => (await savedTopics(west)).length > 0);
      expect(await savedTopics(west)).toEqual([SAVED]);
      await world.failOver(false);
      const tables = await Promise.all([0, 1, 2].map((partition) => recordsOf(west, 't', partition)));
      expect([tables, await savedTopics(west)]).toEqual([[[], ['bob=1'], []], []]);
    }));

  async function weekend(world: MirrorWorld): Promise<void> {
    const { west } = world;
    const copier = await mirrored(world, ['ann=1', 'bob=1']);
    await world.sleep(2_000);
    await world.failOver(false);
    copier.kill();
    await put(west, 'bob');
    await age(world, west, 4);
    await reverse(world);
    await world.sleep(2_000);
  }

  test('a late failback brings no deleted key back, and the copy inherits the purge offset', () =>
    MirrorWorld.run({}, async (world) => {
      const { east, west } = world;
      await weekend(world);
      await world.failOver(false, { from: west, to: east });
      expect(await tableOf(east)).toEqual(['ann=1']);
      const [end] = await listOffsets(partsOf(east.client), [{ topic: 't', partition: 0, timestamp: -1 }], CALL);
      expect(end?.purge?.purgeOffset).toBe(4);
    }));

  test('a copy inherits the loss offset of tombstones, and not of the markers after them', () =>
    MirrorWorld.run({}, async (world) => {
      const { east, west } = world;
      await createLedger(world);
      await put(east, 'ann=1', 'bob=1', 'bob');
      await using producer = east.producer({ transactionalId: 'bank' });
      for (const text of ['ann=2', 'ann=3']) await producer.transaction((open) => open.send('t', recordOf(text)));
      await age(world, east, 5);
      await world.link();
      world.copier();
      await caughtUp(world);
      const [end] = await listOffsets(partsOf(west.client), [{ topic: 't', partition: 0, timestamp: -1 }], CALL);
      expect(end?.purge).toMatchObject({ purgeOffset: 5, lossOffset: 3 });
    }));

  test('a consumer that follows a copy while it is filled has missed nothing', () =>
    MirrorWorld.run({}, async (world) => {
      const { east, west } = world;
      await createLedger(world);
      // More than one request of the copier takes.
      const keys = [...'abcdefgh'];
      await put(east, ...keys.map((key) => `${key}=${'x'.repeat(700_000)}`), 'bob=1', 'bob');
      await age(world, east, 4);
      await world.link({ bytesPerSecondMax: 1_000_000 });
      world.copier();
      await world.until('the copy exists', async () => (await west.admin.listTopics()).includes('t'));
      await using consumer = west.client.consumer({ assignments: [{ topic: 't', from: 'earliest' }], key: string() });
      const seen: (string | null)[] = [];
      for await (const { key } of consumer) if (seen.push(key) > keys.length) break;
      expect(seen).toEqual([...keys, 'tick']);
    }));

  test('a late failback from a source that does not tell is judged by time', () =>
    MirrorWorld.run({}, async (world) => {
      hidePurges();
      await weekend(world);
      await expect(world.failOver(false, { from: world.west, to: world.east })).rejects.toThrow('delete.retention.ms');
    }));

  test('a source that does not tell is judged by time, until a repair', () =>
    MirrorWorld.run({}, async (world) => {
      hidePurges();
      const copier = await mirrored(world, ['ann=1', 'bob=1']);
      await world.sleep(2_000);
      copier.kill();
      await put(world.east, 'bob');
      await age(world);
      copier.start();
      await reported(world, /longer than delete.retention.ms/);
      await expect(world.failOver(false)).rejects.toThrow(/may have deleted keys.*--accept-loss/);
      expect(await check(world)).toContain('may have deleted keys');
      await world.sleep(7_000);
      expect(await repair(world)).toMatchObject([{ reason: 'may have missed deletions' }]);
      await world.failOver(false);
      expect(await tableOf(world.west)).toEqual(['ann=1']);
    }));

  /** Leaves a throttled copier in the middle of a new copy. */
  async function halfCopied(world: MirrorWorld) {
    const { east, west } = world;
    const copier = await mirrored(world, ['ann=1', 'bob=1']);
    copier.kill();
    await put(east, ...values('big', 8).map((key) => `${key}=${'v'.repeat(40_000)}`), 'bob', 'ann=2');
    await age(world);
    await changeLink(west.client, LINK, { bytesPerSecondMax: 10_000 }, CALL);
    copier.start();
    await reported(world, /being copied anew/);
    await world.until('the new copy has begun', async () => present((await west.range('t'))[1], 'the end') > 2);
    return copier;
  }

  test('a slow new copy becomes whole, though its copier restarts and more tombstones expire', () =>
    MirrorWorld.run({}, async (world) => {
      const copier = await halfCopied(world);
      copier.kill();
      copier.start();
      await put(world.east, 'big0');
      await age(world, world.east, 5);
      expect(await tableOf(world.west)).toEqual(await tableOf(world.east));
      expect([await savedTopics(world.west), await world.problems()]).toEqual([[], '']);
    }));

  test('a forced failover opens the old copy in place of a partial one', () =>
    MirrorWorld.run({ brokers: 2 }, async (world) => {
      await halfCopied(world);
      for (const broker of world.east.brokers) broker.kill();
      expect(await world.failOver(true)).toMatchObject([{ endOffset: 2, isExact: false }]);
      await put(world.west, 'cid=1');
      expect(await tableOf(world.west)).toEqual(['ann=1', 'bob=1', 'cid=1']);
      expect((await recordsOf(world.west, '__failback.2.t'))[0]).toMatch(/^big0=/);
      expect(world.notes.join()).toContain('has its old copy again');
    }));

  test('without the old copy, a forced failover opens a partial one only if that is accepted', () =>
    MirrorWorld.run({}, async (world) => {
      await halfCopied(world);
      await world.west.admin.deleteTopics([SAVED]);
      await expect(world.failOver(true)).rejects.toThrow('--accept-loss');
      expect(await world.west.config('t', 'mirror.state')).toBe('stopped');
      await world.west.admin.alterGroupOffsets('g', [{ topic: 't', partition: 0, offset: 99n }]);
      const [point] = await world.failOver(true, { acceptsLoss: true });
      expect(Number((await world.west.admin.describeGroup('g')).partitions[0]?.committedOffset)).toBe(point?.endOffset);
      expect(world.notes.join()).toContain('lacks records of any age');
    }));
});

test('mirror history: a copy from below level 18 gets its history, which goes with its topic', () =>
  MirrorWorld.run({}, async (world) => {
    const stored = async (): Promise<number> => (await LinkStore.open(world.west.client, CALL)).memberKeys(LINK).size;
    const copier = await mirrored(world, ['ann=1']);
    copier.kill();
    await removeHistory(world);
    expect(await stored()).toBe(0);
    copier.start();
    await world.sleep(10_000);
    expect([await stored(), await savedTopics(world.west), await world.problems()]).toEqual([1, [], '']);

    expect(await repair(world, { isAnew: true })).toMatchObject([{ reason: 'requested', savedTopic: SAVED }]);
    await world.expectEqual('t');
    for (const { admin } of [world.east, world.west]) await admin.deleteTopics(['t']);
    await world.sleep(125_000);
    expect(await stored()).toBe(0);
  }));

test('mirror history: a read of a range goes on after records that were deleted meanwhile', () =>
  MirrorWorld.run({}, async (world) => {
    const { east } = world;
    await createLedger(world, {});
    await east.send('t', values('a', 3));
    await east.admin.deleteRecords([{ topic: 't', partition: 0, before: 2n }]);
    const { topicId } = present((await east.admin.describeTopics(['t']))[0], 'the topic');
    const offsets: number[] = [];
    for await (const batches of readRange(
      east.client,
      { topic: 't', topicId, partition: 0 },
      { start: 0, end: 3 },
      CALL,
    ))
      offsets.push(...batches.map(({ header }) => header.baseOffset));
    expect(offsets).toEqual([2]);
  }));
