import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { createClient, string } from '@moldau/client';
import { freePort } from '@moldau/harness';
import { startRegistry } from '@moldau/registry';
import { RegistryClient } from '@moldau/registry-client';
import { expect, onTestFinished, type TestContext, test, vi } from 'vitest';
import { openClient, whyMissing } from '../interop/clients.ts';
import { installClients } from '../interop/install.ts';
import { type CommandProcess, moldau } from '../support/command.ts';
import { combined, LoneNodes } from '../support/lone-nodes.ts';
import {
  folderOf,
  installOld,
  LEVEL_9_COMMIT,
  LEVEL_16_COMMIT,
  LEVEL_17_COMMIT,
  LEVEL_18_COMMIT,
  OLD_COMMIT,
  OLD_VERSION,
  RELEASED_COMMITS,
} from '../support/old-version.ts';
import { NIGHTLY } from '../support/tier.ts';
import { START_TIMEOUT_MS, until } from '../support/until.ts';

/*
 * Upgrades a cluster of each released commit node by node while a Kafka client produces and consumes. One node of each role goes
 * back to the old version and forward again. Then metadata.version is raised. As soon as the cluster can tell whether a
 * node may stop, only its response holds up the next step. Every run upgrades from the two newest commits, and opens the data of
 * all. The rolling upgrades from the earlier commits run at night.
 */

const THIS_VERSION = '';
const CLIENT = 'confluent-kafka';
const TOPIC = 'kept';
const GROUP = { group: 'readers', topic: TOPIC, sessionMs: 10_000, heartbeatMs: 1000 };
const SEND_EVERY_MS = 20;
/** For checks that ask all brokers. */
const POLL_MS = 200;
const LEVEL = 19;

// Nodes of the old version take these variables of the command line for unknown settings.
for (const name of ['MOLDAU_CONFIG_DIR', 'MOLDAU_PROFILE']) vi.stubEnv(name, undefined);

const CONTROLLERS = [11, 12, 13];
const BROKERS = [1, 2, 3];

class Ports {
  readonly #first: number;

  constructor(first: number) {
    this.#first = first;
  }

  controller = (id: number): number => this.#first + CONTROLLERS.indexOf(id);
  grpc = (id: number): number => this.#first + 3 + BROKERS.indexOf(id);
  kafka = (id: number): number => this.#first + 6 + BROKERS.indexOf(id);
}

function propertiesOf(id: number, ports: Ports, root: string): Readonly<Record<string, string>> {
  const isBroker = BROKERS.includes(id);
  return {
    'process.roles': isBroker ? 'broker' : 'controller',
    'node.id': String(id),
    'controller.quorum.voters': CONTROLLERS.map((each) => `${each}@127.0.0.1:${ports.controller(each)}`).join(),
    listeners: isBroker
      ? `GRPC://127.0.0.1:${ports.grpc(id)},KAFKA://127.0.0.1:${ports.kafka(id)}`
      : `CONTROLLER://127.0.0.1:${ports.controller(id)}`,
    ...(isBroker && { 'log.dirs': path.join(root, String(id), 'log') }),
    'group.initial.rebalance.delay.ms': '0',
  };
}

function bucketIn(root: string): Readonly<Record<string, string>> {
  mkdirSync(path.join(root, 'bucket'));
  return {
    'remote.log.storage.system.enable': 'true',
    'remote.log.storage.url': pathToFileURL(path.join(root, 'bucket')).href,
    'remote.log.storage.secrets': 'the-public-secret-of-the-upgrade-test',
    'remote.log.manager.task.interval.ms': '300',
    'remote.log.storage.sweep.interval.ms': '2000',
    'log.retention.check.interval.ms': '200',
    'offsets.topic.num.partitions': '1',
    'transaction.state.log.num.partitions': '1',
  };
}

/** Starts a cluster of an old version, with one topic. */
async function startOld(oldVersion: string, { hasBucket = false } = {}) {
  const nodes = new LoneNodes();
  onTestFinished(() => nodes.close());
  const running = new Map<number, CommandProcess>();
  const ports = new Ports(await freePort(9));
  const grpc = BROKERS.map((id) => `127.0.0.1:${ports.grpc(id)}`);
  const bucket = hasBucket ? bucketIn(nodes.root) : {};
  const start = (id: number, version: string): void => {
    const properties = { ...propertiesOf(id, ports, nodes.root), ...(BROKERS.includes(id) && bucket) };
    running.set(id, nodes.start(String(id), properties, [], version));
  };
  const untilHealthy = async (): Promise<void> => {
    for (const [id, command] of running) await nodes.untilReady(String(id), command);
    await until(
      'the cluster is healthy',
      async () => (await moldau(['-b', grpc.join(), 'cluster', 'health'])).code === 0,
      { pollMs: POLL_MS },
    );
  };
  const untilMayStop = async (id: number): Promise<string> => {
    const { code, out, err } = await moldau(['-b', grpc.join(), 'broker', 'may-stop', String(id), '--wait']);
    if (code === 0) return out;
    expect(err, out).toMatch(/an older version.*upgrade/);
    await untilHealthy();
    return err;
  };
  /** Returns the response to may-stop. `meanwhile` runs while the node is down. */
  const change = async (id: number, version: string, meanwhile?: () => Promise<void>): Promise<string> => {
    const response = await untilMayStop(id);
    const before = running.get(id);
    before?.child.kill('SIGTERM');
    expect(await before?.ended, `node ${id}: ${before?.err}`).toBe(0);
    await meanwhile?.();
    start(id, version);
    for (const [each, command] of running) await nodes.untilReady(String(each), command);
    return response;
  };

  for (const id of [...CONTROLLERS, ...BROKERS]) start(id, oldVersion);
  await untilHealthy();
  const client = createClient({ bootstrap: grpc, clientId: 'upgrade' });
  onTestFinished(() => client.close({ drain: false }));
  const admin = client.admin();
  await admin.createTopics([{ name: TOPIC, partitions: 3, replicationFactor: 3 }]);
  const kafkaAddresses = BROKERS.map((id) => `127.0.0.1:${ports.kafka(id)}`).join();
  return { grpc, kafkaAddresses, client, admin, change, untilHealthy };
}

test.for(RELEASED_COMMITS)(
  'upgrade: the records, configs and offsets that commit %s has stored are kept',
  async (commit, context) => {
    const old = await installOld(commit);
    if (old.missing !== undefined) return context.skip(`commit ${commit} cannot be installed: ${old.missing}`);
    const nodes = new LoneNodes();
    onTestFinished(() => nodes.close());
    const properties = combined(await freePort(), path.join(nodes.root, 'node'));
    const before = nodes.start('node', properties, [], old.folder);
    {
      await using client = createClient({ bootstrap: [(await nodes.untilReady('node', before)).grpc] });
      await client.admin().createTopics([{ name: TOPIC, partitions: 1, configs: { 'retention.ms': '-1' } }]);
      const producer = client.producer({ value: string() });
      for (const value of ['one', 'two']) await producer.send(TOPIC, { value });
      await client.admin().alterGroupOffsets(GROUP.group, [{ topic: TOPIC, partition: 0, offset: 1n }]);
    }
    before.child.kill('SIGTERM');
    expect(await before.ended, before.err).toBe(0);

    const { grpc } = await nodes.untilReady('node', nodes.start('node', properties));
    await using client = createClient({ bootstrap: [grpc] });
    const admin = client.admin();
    await admin.updateFeatures('metadata.version', LEVEL);
    await client.producer({ value: string() }).send(TOPIC, { value: 'three' });
    expect((await moldau(['-b', grpc, 'consume', TOPIC, '--until-end'])).out).toBe('one\ntwo\nthree\n');
    expect(await admin.listGroupOffsets(GROUP.group)).toMatchObject([{ topic: TOPIC, offset: 1n }]);
    const [configs] = await admin.describeConfigs([{ type: 'topic', name: TOPIC }]);
    expect(configs?.entries).toContainEqual(expect.objectContaining({ name: 'retention.ms', value: '-1' }));
  },
);

test('upgrade: a cluster of the old version is upgraded node by node, and loses nothing', NIGHTLY, async (context) => {
  const [old, installed] = await Promise.all([installOld(), installClients()]);
  if (old.missing !== undefined) return context.skip(`commit ${OLD_COMMIT} cannot be installed: ${old.missing}`);
  const missing = whyMissing(CLIENT, installed);
  if (missing !== undefined) return context.skip(missing);

  const { grpc, kafkaAddresses, admin, change, untilHealthy } = await startOld(OLD_VERSION);
  await expect(admin.updateFeatures('metadata.version', LEVEL), 'the old version has only level 1').rejects.toThrow();

  const kafka = await openClient(CLIENT, installed, kafkaAddresses);
  const stream = kafka.stream(TOPIC, { idempotent: true });
  let sent = 0;
  const sending = setInterval(() => stream.send(`value-${sent++}`), SEND_EVERY_MS);
  const member = kafka.join(GROUP);
  await until('the group reads', () => member.values.length > 0);

  for (const id of [...CONTROLLERS, 1])
    expect(await change(id, THIS_VERSION)).toContain('the brokers run an older version');
  await until('the new broker tells its own restart, and that the others record nothing', async () => {
    const { out } = await moldau(['-b', grpc[0] ?? '', 'why', 'broker', '1']);
    return /broker 1 registered again.*broker 2 may be missing: its version records no events/s.test(out);
  });
  expect((await admin.describeGroups('all')).groups.map(({ groupId }) => groupId)).toEqual([GROUP.group]);
  for (const id of [2, 3]) expect(await change(id, THIS_VERSION)).toMatch(/may stop within .*needs level 8/s);
  for (const id of [CONTROLLERS[0], BROKERS[0]]) {
    if (id === undefined) continue;
    await change(id, OLD_VERSION);
    await change(id, THIS_VERSION);
  }
  {
    await untilHealthy();
    await using registry = await startRegistry({
      client: { bootstrap: grpc },
      listen: '127.0.0.1:0',
      replicationFactor: 3,
    });
    const schemas = new RegistryClient({ url: registry.url, timeoutMs: START_TIMEOUT_MS });
    await expect(schemas.setMode('READONLY')).rejects.toThrow(/level 6 of metadata.version. Upgrade all nodes/);
  }
  await admin.updateFeatures('metadata.version', LEVEL);
  for (const id of [12, 2]) expect(await change(id, THIS_VERSION)).toMatch(/may stop within \d+ s\n$/);
  const atLevel = sent;
  await until('records are sent at the new level', () => sent > atLevel + 50);
  clearInterval(sending);

  const acknowledged = await stream.finish();
  await context.annotate(`sends ${sent}, failed sends ${sent - acknowledged.length}`);
  expect(sent - acknowledged.length, 'failed sends').toBe(0);
  const stored = await kafka.read([TOPIC], sent);
  expect(stored.map(({ value }) => String(value)).toSorted()).toEqual(acknowledged.toSorted());
  await until('the group has read everything', () => new Set(member.values).size === sent);
  await member.leave();

  await admin.createTopics([{ name: 'transactions', partitions: 2, replicationFactor: 3 }]);
  await kafka.transact('transactions', 'upgraded', 4);
  const committed = await kafka.read(['transactions'], 4);
  expect(committed.map(({ value }) => String(value)).toSorted()).toEqual(['0', '0', '2', '2']);

  // The next member continues at the committed offsets, which the old version has begun to store.
  const next = kafka.join(GROUP);
  await until('the next member has all partitions', () => next.assigned?.length === 3);
  const more = kafka.stream(TOPIC);
  more.send('last');
  await more.finish();
  await until('the next member reads', () => next.values.includes('last'));
  expect(next.values).toEqual(['last']);
  await next.leave();
});

test(
  'upgrade: a cluster of level 9 goes forward and back under transactions, and then gets the new configs',
  NIGHTLY,
  async (context) => {
    const old = await installOld(LEVEL_9_COMMIT);
    if (old.missing !== undefined) return context.skip(`commit ${LEVEL_9_COMMIT} cannot be installed: ${old.missing}`);
    const { client, admin, change } = await startOld(folderOf(LEVEL_9_COMMIT));
    const producer = client.producer({ value: string(), transactionalId: 'upgrade' });
    const committed: string[] = [];
    const stop = new AbortController();
    const sending = (async () => {
      while (!stop.signal.aborted) {
        const values = [0, 1, 2].map((partition) => `${committed.length}-${partition}`);
        await producer.transaction((transaction) =>
          Promise.all(values.map((value, partition) => transaction.send(TOPIC, { partition, value }))),
        );
        committed.push(...values);
        await delay(SEND_EVERY_MS);
      }
    })();
    const newConfig = () =>
      admin.alterConfigs([{ type: 'group', name: 'readers', setting: 'consumer.session.timeout.ms', value: '50000' }]);
    const upgrading = (async () => {
      for (const id of [...CONTROLLERS, ...BROKERS]) await change(id, THIS_VERSION);
      await expect(newConfig()).rejects.toThrow('level 10');
      await change(1, folderOf(LEVEL_9_COMMIT), async () => {
        await admin.createTopics([{ name: 'meanwhile', partitions: 1, replicationFactor: 3 }]);
        await client.producer().send('meanwhile', { value: null });
      });
      await until('the old broker has caught up with a topic that was created without it', async () => {
        return (await admin.describeTopics(['meanwhile']))[0]?.partitions[0]?.isr.length === 3;
      });
      await change(11, folderOf(LEVEL_9_COMMIT));
      await expect(admin.updateFeatures('metadata.version', LEVEL), 'two nodes have only level 9').rejects.toThrow();
      for (const id of [11, 1]) await change(id, THIS_VERSION);
      await admin.updateFeatures('metadata.version', LEVEL);
      await newConfig();
    })();
    await Promise.all([sending, upgrading.finally(() => stop.abort())]);

    const assignments = [0, 1, 2].map((partition) => ({ topic: TOPIC, partition, from: 'earliest' as const }));
    const stored: (string | null)[] = [];
    for await (const { value } of client.consumer({ assignments, value: string() })) {
      if (stored.push(value) === committed.length) break;
    }
    expect(stored.toSorted()).toEqual(committed.toSorted());
  },
);

const WITH_BUCKET = 'goes forward and back with its bucket, its points and a deleted topic';
const LONG = { timeout: 600_000 };
test(`upgrade: a cluster of level 16 ${WITH_BUCKET}`, { ...NIGHTLY, ...LONG }, (context) =>
  withBucket(LEVEL_16_COMMIT, context),
);
test(`upgrade: a cluster of level 18 ${WITH_BUCKET}`, LONG, (context) => withBucket(LEVEL_18_COMMIT, context));

/** Restarts nodes 14 times, and each of its five evictions waits up to 30 s for a checkpoint. */
async function withBucket(commit: string, context: TestContext): Promise<void> {
  const old = await installOld(commit);
  if (old.missing !== undefined) return context.skip(`commit ${commit} cannot be installed: ${old.missing}`);
  const oldVersion = folderOf(commit);
  const { grpc, client, admin, change, untilHealthy } = await startOld(oldVersion, { hasBucket: true });
  const run = async (line: string): Promise<string> => {
    const { code, out, err } = await moldau(['-b', grpc.join(), ...line.split(' ')]);
    expect(code, `${line}: ${out}${err}`).toBe(0);
    return out;
  };
  await run('cluster config set backup.enable=true');
  await run('topic create evicted -p 1 -r 3 -c retention.ms=-1 -c local.retention.ms=1');
  await run('topic create deleted -p 1 -r 3');
  await client.producer({ value: string() }).send('deleted', { value: 'comes back' });

  const producer = client.producer({ value: string(), transactionalId: 'upgrade' });
  const committed: string[] = [];
  /** Writes a transaction, waits until the disks have given it up, and checks the topic and a new restore point. */
  const exercise = async (value: string): Promise<void> => {
    await producer.transaction((transaction) =>
      Promise.all([transaction.send('evicted', { value }), transaction.send(TOPIC, { value, partition: 0 })]),
    );
    committed.push(`${value}\n`);
    await until(
      `${value} is evicted`,
      async () => {
        const stored = (await admin.describeStorage(['evicted'])).topics[0]?.partitions[0];
        return stored !== undefined && stored.localStartOffset >= 2 * committed.length - 1;
      },
      { pollMs: POLL_MS },
    );
    expect(await run('consume evicted --until-end')).toBe(committed.join(''));
    await run('backup create');
    await run('backup verify');
  };
  await exercise('old');

  for (const id of [...CONTROLLERS, 1]) await change(id, THIS_VERSION);
  await exercise('mixed');
  for (const id of [2, 3]) await change(id, THIS_VERSION);
  await untilHealthy();
  await exercise('new');
  await run('topic delete deleted --yes');

  // All brokers go back, so the storage coordinator is an old one too.
  for (const id of [...BROKERS, 11]) await change(id, oldVersion);
  await untilHealthy();
  await exercise('back');
  await run('topic undelete deleted');
  await expect(admin.updateFeatures('metadata.version', LEVEL), 'four nodes have the old version').rejects.toThrow();

  for (const id of [11, ...BROKERS]) await change(id, THIS_VERSION);
  await untilHealthy();
  await run('cluster metadata-version raise --yes');
  expect((await admin.describeFeatures()).levels).toEqual([{ name: 'metadata.version', level: LEVEL }]);
  await exercise('raised');
  expect(await run('consume deleted --until-end')).toBe('comes back\n');
}

test.for([LEVEL_17_COMMIT, LEVEL_18_COMMIT])(
  'upgrade: a cluster of commit %s goes forward and back, with a broker that misses a deletion',
  LONG,
  async (commit, context) => {
    const old = await installOld(commit);
    if (old.missing !== undefined) return context.skip(`commit ${commit} cannot be installed: ${old.missing}`);
    const { grpc, client, admin, change, untilHealthy } = await startOld(old.folder);
    const run = (line: string) => moldau(['-b', grpc.join(), ...line.split(' ')]);
    await admin.alterConfigs([{ type: 'cluster', name: '', setting: 'log.cleaner.backoff.ms', value: '100' }]);
    const quick = { 'segment.ms': '1', 'delete.retention.ms': '0', 'min.cleanable.dirty.ratio': '0' };
    const assignments = [{ partition: 0, brokerIds: [2, 3, 1] }];
    await admin.createTopics([{ name: 'table', assignments, configs: { 'cleanup.policy': 'compact', ...quick } }]);
    const producer = client.producer({ key: string(), value: string() });
    for (const key of ['kept', 'deleted']) await producer.send('table', { key, value: 'value' });
    const lastValues = async () => {
      const from = [{ topic: 'table', from: 'earliest' as const }];
      await using consumer = client.consumer({ assignments: from, until: 'end', key: string(), value: string() });
      const found = new Map<string | null, string | null>();
      for await (const { key, value } of consumer) found.set(key, value);
      return found;
    };
    const purge = async (): Promise<void> => {
      await producer.send('table', { key: 'deleted', value: null });
      const isGone = async (): Promise<boolean> => {
        await producer.send('table', { key: 'tick', value: 'closes a segment' });
        return !(await lastValues()).has('deleted');
      };
      await until('the tombstone is dropped', isGone, { pollMs: 1000, deadlineMs: 2 * START_TIMEOUT_MS });
    };

    for (const id of [...CONTROLLERS, 2, 3]) await change(id, THIS_VERSION);
    await change(1, THIS_VERSION, purge);
    await untilHealthy();
    expect(await run('replica compare table')).toMatchObject({ code: 0 });

    // Broker 1 has replaced its log, and broker 2 has dropped tombstones.
    for (const version of [old.folder, THIS_VERSION]) for (const id of [1, 2, 11]) await change(id, version);
    await untilHealthy();
    await admin.updateFeatures('metadata.version', LEVEL);
    expect(await run('replica compare --all')).toMatchObject({ code: 0 });
    // The present leader may still have the tombstone.
    expect([...(await lastValues())].flatMap(([key, value]) => (value === null ? [] : key))).toEqual(['kept', 'tick']);
  },
);
