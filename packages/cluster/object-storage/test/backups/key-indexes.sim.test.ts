import { present } from '@moldau/base';
import { Client, string } from '@moldau/client';
import { METADATA_VERSION_DEFAULT, topicByName, topicConfig } from '@moldau/metadata';
import { describe, expect, test } from 'vitest';
import { numbered } from '../support/tiered-world.ts';
import { RestoreWorld } from './restore/restore-world.ts';

/** Enough for several extents and segments, so that a new leader must download the oldest records. */
const OTHERS = numbered(40);
const ERASED = ['ann=secret', 'bob=1', 'ann=secret', 'bob=2', ...OTHERS, 'ann', 'bob=3'];
const QUICK = { 'segment.bytes': '4096', 'max.compaction.lag.ms': '1000' };

async function cluster(seed: string, beside?: RestoreWorld): Promise<RestoreWorld> {
  const world = await RestoreWorld.empty(seed, { brokers: 2, ...(beside && { beside }) });
  world.controller.setMetadataVersion(METADATA_VERSION_DEFAULT);
  await world.set({ 'log.cleaner.backoff.ms': '200', 'log.local.retention.bytes': '0' });
  return world;
}

/** Returns a cluster with backups, whose topic `t` has these records. */
async function original(keyIndex: string, pairs: readonly string[]): Promise<RestoreWorld> {
  const world = await cluster(keyIndex);
  await world.set({ 'backup.enable': 'true' });
  const configs = { 'key.index': keyIndex, ...QUICK };
  await world.settle(world.admin.createTopics([{ name: 't', partitions: 1, replicationFactor: 2, configs }]));
  await turnTo(world, 't');
  await world.write(pairs);
  return world;
}

/** Waits until both disks have the whole topic. */
async function turnTo(world: RestoreWorld, topic: string): Promise<void> {
  world.topicId = present(topicByName(world.image, topic), topic).topicId;
  await world.served();
  await world.until(() => world.led.state.isr.length === 2 && logsOf(world).every((log) => log?.startOffset === 0));
}

function keysOf(world: RestoreWorld, topic = 't') {
  return new Client(world.client, { bootstrap: ['broker-1:19100'] }).keys(topic, { key: string(), value: string() });
}

function logsOf(world: RestoreWorld) {
  return [1, 2].map((id) => world.broker(id).replica(world.topicId, 0)?.log);
}

async function versionOfBob(world: RestoreWorld): Promise<string> {
  return present(await world.settle(keysOf(world).get('bob')), 'the record').version;
}

/** Waits until the disks and the bucket have compacted all records. */
function compacted(world: RestoreWorld): Promise<void> {
  const copies = () => [world.led.history.manifest, ...logsOf(world)];
  return world.until(() => copies().every((each) => each?.compactedEnd === world.led.log.endOffset));
}

describe.each([
  { keyIndex: 'last', ofBob: ['3'] },
  { keyIndex: 'history', ofBob: ['1', '2', '3'] },
])('key.index=$keyIndex', ({ keyIndex, ofBob }) => {
  const kept = ERASED.filter(
    (pair) => [...OTHERS, 'ann'].includes(pair) || ofBob.some((value) => pair === `bob=${value}`),
  );

  /** Checks the records, and appends to `bob` at the version that it had in the original. */
  async function expectErased(world: RestoreWorld, topic: string, ifVersion: string): Promise<void> {
    await turnTo(world, topic);
    expect(topicConfig(world.image, topic)).toMatchObject({ keyIndex, isResident: true, retentionMs: -1 });
    expect(await world.read()).toEqual(kept);
    expect(await world.settle(world.admin.compareReplicas({ topic, partition: 0 }))).toMatchObject({ result: 'same' });
    const keys = keysOf(world, topic);
    expect(await world.settle(keys.get('ann'))).toBeNull();
    expect(await world.settle(keys.get('k100'))).toMatchObject({ offset: 4n });
    await world.settle(keys.append('bob', ['4'], { ifVersion }));
    if (keyIndex === 'history')
      expect(await world.settle(Array.fromAsync(keys.history('bob'), ({ value }) => value))).toEqual([...ofBob, '4']);
  }

  test('a restored cluster gets all records onto its disks, and erases what the point had not yet', async () => {
    const old = await original(keyIndex, ERASED);
    const survived = await versionOfBob(old);
    await old.point();
    // The restore takes the next offset, to reset the producers.
    await old.write(['bob=lost', 'bob=lost']);
    const lost = await versionOfBob(old);
    old.destroy();
    const fresh = await cluster(`${keyIndex}-fresh`, old);
    await fresh.restore(old);
    await turnTo(fresh, 't');
    await compacted(fresh);
    await expectErased(fresh, 't', survived);
    // The new record has the offset of the lost one.
    expect(await fresh.settle(keysOf(fresh).get('bob'))).toMatchObject({ offset: BigInt(ERASED.length + 1) });
    const stale = keysOf(fresh).append('bob', ['5'], { ifVersion: lost });
    await expect(fresh.settle(stale)).rejects.toMatchObject({ code: 'CONFLICT' });
  });

  test('a fork and an undeleted topic keep the config and the erasure', async () => {
    const world = await original(keyIndex, ERASED);
    await compacted(world);
    const version = await versionOfBob(world);
    expect(await world.deleteBelow(1)).toMatchObject({ message: expect.stringContaining('deleted only by key') });
    const fork = (configs: Record<string, string>) =>
      world.settle(world.admin.forkTopic({ source: 't', name: 'f', configs }));
    await expect(fork({ 'key.index': 'none' })).rejects.toThrow(`has key.index=${keyIndex}, and a forked`);
    await expect(fork({ 'retention.ms': '1000' })).rejects.toThrow('its records never expire');
    await fork({});
    await expectErased(world, 'f', version);
    await world.settle(world.admin.deleteTopics(['t']));
    await world.settle(world.admin.undeleteTopic({ name: 't' }));
    await expectErased(world, 't', version);
  });
});

test('key.index=history: a fork may end at any time before conflicts, and before compactions that have erased nothing', async () => {
  const world = await original('history', ['bob=1', 'bob=2']);
  const timeMs = Math.floor(world.client.clock.wallMs());
  await world.run(1000);
  const conflict = keysOf(world).append('bob', ['new'], { ifVersion: null });
  await expect(world.settle(conflict)).rejects.toMatchObject({ code: 'CONFLICT' });
  await world.write(['bob=3', ...OTHERS]);
  await compacted(world);
  await world.settle(world.admin.forkTopic({ source: 't', name: 'f', timeMs }));
  await turnTo(world, 'f');
  expect(await world.read()).toEqual(['bob=1', 'bob=2']);
});

test('key.index: a fork cannot gain it', async () => {
  const world = await original('none', ['bob=1']);
  const fork = world.admin.forkTopic({ source: 't', name: 'f', configs: { 'key.index': 'last' } });
  await expect(world.settle(fork)).rejects.toThrow('has key.index=none, and a forked');
});
