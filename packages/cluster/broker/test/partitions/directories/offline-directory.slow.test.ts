import { type DiskErrorCode, errorNumber, parseAddress, type UnaryMethod } from '@moldau/base';
import { describeLogDirs, metadata } from '@moldau/kafka-protocol';
import { partitionOf } from '@moldau/metadata';
import { ApiService } from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import { BrokerWorld, batchOf } from '../../support/broker-world.ts';

const A = '/data/a';
const B = '/data/b';
const NAMES = ['t', 'u', 'v', 'w'];

interface Cluster {
  readonly world: BrokerWorld;
  readonly topics: readonly string[];
}

/**
 * Starts brokers with two data directories, each with half of the topics. Every topic has five acknowledged records.
 */
async function filled(
  seed: string,
  brokers: readonly number[],
  config: Record<string, string> = {},
  hasKafka = false,
): Promise<Cluster> {
  const world = new BrokerWorld(seed, { logDirectories: [A, B] }, hasKafka ? {} : undefined);
  await world.open(brokers.length);
  const topics = NAMES.map((name) => world.controller.createTopic(name, [brokers], config));
  await world.until(() => topics.every((id) => world.replica(1, id)?.serves === true));
  const producer = world.producer(1);
  for (const id of topics) {
    for (let batch = 0; batch < 5; batch++)
      expect(await producer.produce(id, ['kept'])).toMatchObject({ errorCode: 0 });
  }
  return { world, topics };
}

async function stop(world: BrokerWorld, id: number): Promise<void> {
  await world.settle(world.broker(id).close());
  world.kill(id);
}

/** Starts the broker and waits until it has registered and the resulting changes are applied. */
async function restart(world: BrokerWorld, id: number, logDirectories = [A, B]): Promise<void> {
  const before = world.controller.image.brokers.get(id)?.brokerEpoch ?? 0;
  await world.startBroker(id, { logDirectories });
  await world.until(() => (world.controller.image.brokers.get(id)?.brokerEpoch ?? 0) > before);
  await world.until(() => world.controller.image.brokers.get(id)?.fenced === false);
  await world.run(2000);
}

function ends(world: BrokerWorld, id: number, topics: readonly string[]): (number | undefined)[] {
  return topics.map((topicId) => world.replica(id, topicId)?.flushedEnd);
}

function stateOf(world: BrokerWorld, topicId: string): readonly unknown[] {
  const state = partitionOf(world.controller.image, topicId, 0);
  return [state?.isr, state?.elr, state?.leader];
}

function strays(world: BrokerWorld, id: number): number {
  return world
    .node(id)
    .disk.files()
    .filter(({ path }) => path.includes('/stray/')).length;
}

/** Whether the directory holds a replica of the topic. Works after a clean stop, which writes segments. */
function inDirectory(world: BrokerWorld, id: number, directory: string, topicId: string): boolean {
  return world
    .node(id)
    .disk.files()
    .some(({ path }) => path.startsWith(`${directory}/${topicId}`));
}

interface Trouble {
  readonly what: string;
  /** The reason in the health report. */
  readonly reason: RegExp;
  readonly paths?: readonly string[];
  /** Starts the trouble. Returns a function that ends it. */
  begin(world: BrokerWorld, id: number): Promise<() => Promise<void>>;
}

function fails(operation: 'write' | 'open' | 'lock', code: DiskErrorCode, pathPart = A): Trouble['begin'] {
  return (world, id) => {
    const mend = world.node(id).disk.inject({ operation, pathPart, code, count: Number.POSITIVE_INFINITY });
    return Promise.resolve(() => Promise.resolve(mend()));
  };
}

const TROUBLES: readonly Trouble[] = [
  { what: 'full', reason: /^\/data\/a: its disk is full$/, begin: fails('write', 'ENOSPC') },
  { what: 'not readable', reason: /EACCES/, begin: fails('open', 'EACCES') },
  { what: 'locked by damage', reason: /EIO/, begin: fails('lock', 'EIO') },
  {
    what: 'not mounted',
    reason: /\/data\/a is empty, although it held replicas before. Mount its disk/,
    async begin(world, id) {
      await world.moveDirectory(id, A, '/elsewhere/a');
      return () => world.moveDirectory(id, '/elsewhere/a', A);
    },
  },
  {
    what: 'hidden by another one',
    reason: /\/data\/a: another data directory is at its path/,
    paths: [A],
    async begin(world, id) {
      await world.moveDirectory(id, A, '/elsewhere/a');
      await world.moveDirectory(id, B, A);
      return async () => {
        await world.moveDirectory(id, A, B);
        await world.moveDirectory(id, '/elsewhere/a', A);
      };
    },
  },
  {
    what: 'gone from the configuration',
    reason: /\/data\/a: it is not in log.dirs/,
    paths: [B],
    begin: () => Promise.resolve(() => Promise.resolve()),
  },
];

describe.each(TROUBLES)('offline directory that is $what at the start', ({ what, reason, begin, paths }) => {
  test('with the only replicas: these wait, replicas on the other disk lead, and no record is lost', async () => {
    const { world, topics } = await filled(`alone ${what}`, [1]);
    await stop(world, 1);
    const there = topics.filter((id) => inDirectory(world, 1, A, id));
    const others = topics.filter((id) => !there.includes(id));
    expect([there.length, others.length]).toEqual([2, 2]);
    const end = await begin(world, 1);
    await restart(world, 1, [...(paths ?? [A, B])]);
    expect(ends(world, 1, others)).toEqual([5, 5]);
    expect(others.every((id) => world.replica(1, id)?.serves)).toBe(true);
    for (const id of there) {
      expect(world.replica(1, id)).toBeUndefined();
      expect(stateOf(world, id)).toEqual([[], [1], -1]);
      expect(await world.producer(1).produce(id, ['rejected'])).not.toMatchObject({ errorCode: 0 });
    }
    const logs = world
      .broker(1)
      .health()
      .find(({ name }) => name === 'logs');
    expect(logs?.ok).toBe(false);
    expect(logs?.detail).toMatch(reason);
    const added = world.controller.createTopic('added', [[1]]);
    await world.until(() => world.replica(1, added)?.serves === true);
    expect(await world.producer(1).produce(added, ['new'])).toMatchObject({ errorCode: 0, baseOffset: 0 });

    await stop(world, 1);
    await end();
    await restart(world, 1);
    await world.until(() => topics.every((id) => world.replica(1, id)?.serves === true));
    expect(ends(world, 1, [...topics, added])).toEqual([5, 5, 5, 5, 1]);
    expect(strays(world, 1)).toBe(0);
    expect(
      world
        .broker(1)
        .health()
        .every(({ ok }) => ok),
    ).toBe(true);
  });

  test('on all brokers after a loss of power: replicas on the other disks lead at once, the rest later', async () => {
    const { world, topics } = await filled(`power ${what}`, [1, 2, 3], { 'min.insync.replicas': '2' });
    for (const id of [1, 2, 3]) world.kill(id);
    for (const id of [1, 2, 3]) world.node(id).disk.losePower();
    await world.run(6000);
    const mends: (() => Promise<void>)[] = [];
    for (const id of [1, 2, 3]) mends.push(await begin(world, id));
    for (const id of [1, 2, 3]) await world.startBroker(id, { logDirectories: [...(paths ?? [A, B])] });
    await world.run(10_000);
    // All brokers fill their directories in the same order.
    const there = topics.filter((id) => [1, 2, 3].every((broker) => world.replica(broker, id) === undefined));
    const others = topics.filter((id) => !there.includes(id));
    expect([there.length, others.length]).toEqual([2, 2]);
    for (const id of others) expect(partitionOf(world.controller.image, id, 0)?.isr.length).toBe(3);
    for (const id of there) expect(partitionOf(world.controller.image, id, 0)?.leader).toBe(-1);
    for (const id of [1, 2, 3]) await stop(world, id);
    for (const mend of mends) await mend();
    for (const id of [1, 2, 3]) await world.startBroker(id);
    await world.until(() => topics.every((id) => partitionOf(world.controller.image, id, 0)?.isr.length === 3));
    for (const id of [1, 2, 3]) {
      expect(ends(world, id, topics)).toEqual([5, 5, 5, 5]);
      expect(strays(world, id)).toBe(0);
    }
  });
});

test('offline directory: a full disk comes back without a restart when it has space', async () => {
  const { world, topics } = await filled('room again', [1]);
  await stop(world, 1);
  const end = await fails('write', 'ENOSPC')(world, 1);
  await restart(world, 1);
  expect(topics.filter((id) => world.replica(1, id) === undefined)).toHaveLength(2);
  await end();
  await world.until(() => topics.every((id) => world.replica(1, id)?.serves === true));
  expect(ends(world, 1, topics)).toEqual([5, 5, 5, 5]);
  for (const id of topics) expect(await world.producer(1).produce(id, ['more'])).toMatchObject({ baseOffset: 5 });
  expect(strays(world, 1)).toBe(0);
});

test('offline directory: a disk that fills up takes its replicas offline and brings them back', async () => {
  const { world, topics } = await filled('fills up', [1]);
  const end = await fails('write', 'ENOSPC')(world, 1);
  const producer = world.producer(1);
  for (const id of topics) producer.send(id, batchOf(['perhaps']));
  await world.run(3000);
  const gone = topics.filter((id) => world.replica(1, id) === undefined);
  expect(gone).toHaveLength(2);
  for (const id of gone) expect(stateOf(world, id)).toEqual([[], [1], -1]);
  await end();
  await world.until(() => topics.every((id) => world.replica(1, id)?.serves === true));
  for (const id of topics) expect(world.replica(1, id)?.flushedEnd).toBeGreaterThanOrEqual(5);
});

test('offline directory: a full disk of one broker does not affect the others, and its replicas catch up', async () => {
  const { world, topics } = await filled('one of three', [1, 2, 3], { 'min.insync.replicas': '2' });
  await stop(world, 3);
  const end = await fails('write', 'ENOSPC')(world, 3);
  await restart(world, 3);
  const producer = world.producer(1);
  for (const id of topics) expect(await producer.produce(id, ['without'])).toMatchObject({ errorCode: 0 });
  expect(topics.filter((id) => partitionOf(world.controller.image, id, 0)?.isr.length === 2)).toHaveLength(2);
  await end();
  await world.until(() => topics.every((id) => partitionOf(world.controller.image, id, 0)?.isr.length === 3));
  expect(ends(world, 3, topics)).toEqual([6, 6, 6, 6]);
  expect(strays(world, 3)).toBe(0);
});

test('offline directory: replicas also wait when an older version stored only directory ids', async () => {
  const { world, topics } = await filled('older version', [1]);
  await stop(world, 1);
  await world.deleteStored(1, '~directories/facts');
  await world.moveDirectory(1, A, '/elsewhere/a');
  await restart(world, 1);
  expect(topics.filter((id) => world.replica(1, id) === undefined)).toHaveLength(2);
  await stop(world, 1);
  await world.moveDirectory(1, '/elsewhere/a', A);
  await restart(world, 1);
  expect(ends(world, 1, topics)).toEqual([5, 5, 5, 5]);
});

test('offline directory: a topic that is deleted meanwhile stays deleted', async () => {
  const { world, topics } = await filled('deleted meanwhile', [1]);
  await stop(world, 1);
  const there = topics.filter((id) => inDirectory(world, 1, A, id));
  const end = await fails('write', 'ENOSPC')(world, 1);
  await restart(world, 1);
  for (const topicId of there) world.controller.commit([{ record: { kind: 'removeTopic', value: { topicId } } }]);
  await end();
  await world.until(() =>
    world
      .broker(1)
      .health()
      .every(({ ok }) => ok),
  );
  for (const id of topics) expect(world.replica(1, id)?.serves).toBe(there.includes(id) ? undefined : true);
});

test('offline directory: a replica that is removed and assigned again meanwhile is created on the other disk', async () => {
  const { world, topics } = await filled('reassigned meanwhile', [1, 2], { 'min.insync.replicas': '1' });
  await stop(world, 2);
  const there = topics.findIndex((id) => inDirectory(world, 2, A, id));
  const topicId = topics[there] ?? '';
  const end = await fails('write', 'ENOSPC')(world, 2);
  await restart(world, 2);
  expect(world.replica(2, topicId)).toBeUndefined();
  expect(world.controller.reassign(NAMES[there] ?? '', 0, [1])).toBe(0);
  await world.run(1000);
  expect(world.controller.reassign(NAMES[there] ?? '', 0, [1, 2])).toBe(0);
  await world.until(() => world.replica(1, topicId)?.isr.length === 2);
  expect(await world.producer(1).produce(topicId, ['more'])).toMatchObject({ baseOffset: 5 });
  await end();
  await world.until(() =>
    world
      .broker(2)
      .health()
      .every(({ ok }) => ok),
  );
  await world.until(() => topics.every((id) => world.replica(1, id)?.isr.length === 2));
  expect(world.replica(2, topicId)?.flushedEnd).toBe(6);
});

test('offline directory: a broker does not start when its only directory is unexpectedly empty', async () => {
  const world = new BrokerWorld('only one');
  await world.open(1);
  await stop(world, 1);
  await world.moveDirectory(1, '/data/log', '/elsewhere/log');
  await expect(world.startBroker(1)).rejects.toThrow(
    '/data/log is empty, although it held replicas before. Mount its disk. If the data is lost for good, put an empty disk in its place and run on this machine: npx moldau broker replace-directory 1 /data/log --stopped',
  );
  world.kill(1);
  expect(
    world
      .node(1)
      .disk.files()
      .some(({ path }) => path.startsWith('/data/log')),
  ).toBe(false);
  await world.moveDirectory(1, '/elsewhere/log', '/data/log');
  await restart(world, 1, ['/data/log']);
  // A broker that has lost its roster too starts with a new directory.
  await stop(world, 1);
  await world.moveDirectory(1, '/data/log', '/elsewhere/log');
  await world.deleteStored(1, '~directories');
  await restart(world, 1, ['/data/log']);
  expect(world.controller.image.brokers.get(1)?.directories.map(({ verdict }) => verdict)).toEqual(['new']);
});

test('offline directory: requests for its replicas are rejected with NOT_LEADER_OR_FOLLOWER', async () => {
  const { world, topics } = await filled('rejected', [1]);
  await stop(world, 1);
  const topicId = topics.find((id) => inDirectory(world, 1, A, id)) ?? '';
  await fails('write', 'ENOSPC')(world, 1);
  await restart(world, 1);
  expect(await world.listOffset(1, topicId, -1)).toMatchObject({ errorCode: errorNumber('NOT_LEADER_OR_FOLLOWER') });
});

test('offline directory: both APIs list it with its replicas, and the gRPC API can replace it', async () => {
  const { world, topics } = await filled('doors', [1], {}, true);
  await stop(world, 1);
  const there = NAMES.filter((_, index) => inDirectory(world, 1, A, topics[index] ?? ''));
  await fails('write', 'ENOSPC')(world, 1);
  await restart(world, 1);
  const channel = world.client.rpc.connect('broker-1:19100', { purpose: 'client', clientId: 'test' });
  const ask = <Request, Response>(method: UnaryMethod<Request, Response>, request: Request): Promise<Response> =>
    world.settle(channel.call(method, request, { timeoutMs: 5000 }));
  const { logDirs } = await ask(ApiService.describeLogDirs, { topics: [], withSpace: false });
  expect(logDirs.map(({ path, problem }) => [path, problem])).toEqual([
    [B, ''],
    [A, 'its disk is full'],
  ]);
  const known = await ask(ApiService.metadata, { topics: [], brokersOnly: false, minMetadataOffset: 0 });
  const waiting = known.topics.filter(({ partitions }) => partitions[0]?.offlineReplicas.includes(1));
  expect(waiting.map(({ name }) => name).sort()).toEqual(there);
  const client = world.kafka(1);
  const { results } = await client.ask(describeLogDirs, 4, { topics: null });
  expect(results.map(({ logDir, errorCode }) => [logDir, errorCode])).toEqual([
    [B, 0],
    [A, errorNumber('KAFKA_STORAGE_ERROR')],
  ]);
  const response = await client.ask(metadata, 9, { topics: there.map((name) => ({ name })) });
  expect(response.topics.map(({ partitions }) => partitions[0]?.offlineReplicas)).toEqual([[1], [1]]);
  await expect(ask(ApiService.replaceLogDir, { logDir: B })).rejects.toMatchObject({ code: 'INVALID_REQUEST' });
  await ask(ApiService.replaceLogDir, { logDir: A });
  await world.until(() => topics.every((id) => world.replica(1, id)?.serves === true));
});

describe('replaced directory', () => {
  test.each(TROUBLES)('that is $what: its replicas are fetched again', async ({ what, begin, paths }) => {
    const { world, topics } = await filled(`replaced ${what}`, [1, 2], { 'min.insync.replicas': '1' });
    await stop(world, 2);
    await begin(world, 2);
    await restart(world, 2, [...(paths ?? [A, B])]);
    const isWhole = (): boolean => topics.every((id) => world.replica(1, id)?.isr.length === 2);
    expect(isWhole()).toBe(false);
    await expect(world.settle(world.broker(2).replaceDirectory('/data/c'))).rejects.toThrow(
      'Data directory /data/c of this broker is not offline. Offline are: /data/a.',
    );
    await world.settle(world.broker(2).replaceDirectory(A));
    await world.until(isWhole);
    expect(ends(world, 2, topics)).toEqual([5, 5, 5, 5]);
    await stop(world, 2);
    await restart(world, 2, [...(paths ?? [A, B])]);
    await world.until(isWhole);
  });

  test('with the only replicas: these are created empty, and other replicas keep their records', async () => {
    const { world, topics } = await filled('given up', [1]);
    await stop(world, 1);
    const there = topics.filter((id) => inDirectory(world, 1, A, id));
    await world.moveDirectory(1, A, '/elsewhere/a');
    await restart(world, 1);
    await world.settle(world.broker(1).replaceDirectory(A));
    await world.until(() => topics.every((id) => world.replica(1, id)?.serves === true));
    expect(ends(world, 1, topics)).toEqual(topics.map((id) => (there.includes(id) ? 0 : 5)));
    expect(
      world
        .broker(1)
        .health()
        .every(({ ok }) => ok),
    ).toBe(true);
  });

  test('the replacement survives a crash before the controller knows of it', async () => {
    const { world, topics } = await filled('word before a crash', [1, 2, 3], { 'min.insync.replicas': '2' });
    for (const id of [1, 2, 3]) await stop(world, id);
    const there = topics.filter((id) => inDirectory(world, 3, A, id));
    await world.moveDirectory(3, A, '/elsewhere/a');
    world.network.partition('broker-3', 'controller');
    await world.startBroker(3);
    await world.settle(world.broker(3).replaceDirectory(A));
    world.kill(3);
    world.network.heal('broker-3', 'controller');
    await restart(world, 3);
    // The broker has lost these records, so its empty logs must not be elected.
    for (const id of there) expect(partitionOf(world.controller.image, id, 0)?.leader).toBe(-1);
    for (const id of [1, 2]) await world.startBroker(id);
    await world.until(() => topics.every((id) => partitionOf(world.controller.image, id, 0)?.isr.length === 3));
    for (const id of [1, 2, 3]) expect(ends(world, id, topics)).toEqual([5, 5, 5, 5]);
  });
});

test('offline directory: one that returns while no controller is reachable is registered later', async () => {
  const { world, topics } = await filled('returns unheard', [1]);
  await stop(world, 1);
  const mend = await fails('open', 'EACCES')(world, 1);
  await restart(world, 1);
  const hosts = [world.node(1).host, parseAddress(world.controller.address).host] as const;
  world.network.reset(...hosts);
  world.network.partition(...hosts);
  await mend();
  await world.run(25_000);
  world.network.healAll();
  await world.until(() => topics.every((id) => world.replica(1, id)?.serves === true));
  expect(ends(world, 1, topics)).toEqual([5, 5, 5, 5]);
});
