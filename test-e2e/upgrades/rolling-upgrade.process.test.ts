import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import * as current from '@moldau/client';
import { createClient, string } from '@moldau/client';
import { freePort } from '@moldau/harness';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type CommandProcess, moldau } from '../support/command.ts';
import { LoneNodes } from '../support/lone-nodes.ts';
import { installOld, LEVEL_18_COMMIT } from '../support/old-version.ts';
import { START_TIMEOUT_MS, until } from '../support/until.ts';

/*
 * Upgrades a cluster of 0.3.0 node by node, takes it back, and upgrades it again. Then metadata.version is raised. Only the
 * response to may-stop holds up the next step. Libraries and commands of both versions use the cluster throughout.
 */

const THIS_VERSION = '';
const TOPIC = 'kept';
const PATIENT = { timeout: 60_000 };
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
    'share.coordinator.state.topic.num.partitions': '1',
  };
}

/** Starts a cluster of an old version, with one topic. */
async function startOld(oldVersion: string) {
  const nodes = new LoneNodes();
  onTestFinished(() => nodes.close());
  const running = new Map<number, CommandProcess>();
  const ports = new Ports(await freePort(9));
  const grpc = BROKERS.map((id) => `127.0.0.1:${ports.grpc(id)}`);
  const bucket = bucketIn(nodes.root);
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
  /** `meanwhile` runs while the node is down. */
  const change = async (id: number, version: string, meanwhile?: () => Promise<void>): Promise<void> => {
    const { code, out, err } = await moldau(['-b', grpc.join(), 'broker', 'may-stop', String(id), '--wait']);
    expect(code, out + err).toBe(0);
    const before = running.get(id);
    before?.child.kill('SIGTERM');
    expect(await before?.ended, `node ${id}: ${before?.err}`).toBe(0);
    await meanwhile?.();
    start(id, version);
    for (const [each, command] of running) await nodes.untilReady(String(each), command);
  };

  for (const id of [...CONTROLLERS, ...BROKERS]) start(id, oldVersion);
  await untilHealthy();
  const client = createClient({ bootstrap: grpc, clientId: 'upgrade' });
  onTestFinished(() => client.close({ drain: false }));
  const admin = client.admin();
  await admin.createTopics([{ name: TOPIC, partitions: 3, replicationFactor: 3 }]);
  return { grpc, client, admin, change, untilHealthy };
}

type Cluster = Awaited<ReturnType<typeof startOld>>;

// It restarts nodes 14 times, and each of its five evictions waits up to 30 s for a checkpoint.
test('upgrade: a cluster of 0.3.0 goes forward and back with its bucket, points, queue and table', {
  timeout: 900_000,
}, async (context) => {
  const old = await installOld(LEVEL_18_COMMIT);
  if (old.missing !== undefined) return context.skip(`commit ${LEVEL_18_COMMIT} cannot be installed: ${old.missing}`);
  const cluster = await startOld(old.folder);
  const { grpc, client, admin, change, untilHealthy } = cluster;
  const run = async (line: string): Promise<string> => {
    const { code, out, err } = await moldau(['-b', grpc.join(), ...line.split(' ')]);
    expect(code, `${line}: ${out}${err}`).toBe(0);
    return out;
  };
  const [queue, table] = [await sharedQueue(cluster, old.folder), await compactedTable(cluster)];
  await run('cluster config set backup.enable=true');
  await run('topic create evicted -p 1 -r 3 -c retention.ms=-1 -c local.retention.ms=1');
  await run('topic create deleted -p 1 -r 3');
  await client.producer({ value: string() }).send('deleted', { value: 'comes back' });

  const producer = client.producer({ value: string(), transactionalId: 'upgrade' });
  const committed: string[] = [];
  /** Writes a transaction, runs jobs, waits until the disks have given it up, and checks the topic and a new restore point. */
  const exercise = async (value: string): Promise<void> => {
    await producer.transaction((transaction) =>
      Promise.all([transaction.send('evicted', { value }), transaction.send(TOPIC, { value, partition: 0 })]),
    );
    committed.push(`${value}\n`);
    await queue.deployBoth();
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

  for (const id of [...CONTROLLERS, 2]) await change(id, THIS_VERSION);
  await exercise('mixed');
  await change(3, THIS_VERSION);
  await change(1, THIS_VERSION, table.dropTombstone);
  await untilHealthy();
  await exercise('new');
  await run('replica compare table');
  await run('topic delete deleted --yes');

  // All brokers go back, so the storage coordinator is an old one too. Broker 1 has replaced its log of the table.
  for (const id of [...BROKERS, 11]) await change(id, old.folder);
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
  await run('replica compare table');
  // The present leader may still have the tombstone.
  expect([...(await table.lastValues())].flatMap(([key, value]) => (value === null ? [] : key))).toEqual([
    'kept',
    'tick',
  ]);
  await queue.expectReminder();
});

/** A queue that programs with the libraries of both versions use in turn. */
async function sharedQueue({ grpc, client }: Cluster, checkout: string) {
  const previous: typeof current = await import(
    pathToFileURL(path.join(checkout, 'packages/libraries/client/src/index.ts')).href
  );
  const mailsOf = (library: typeof current) =>
    library.defineQueue('mails', { value: library.string(), partitions: 3, orderBy: 'key' });
  {
    await using old = previous.createClient({ bootstrap: grpc });
    await old.queue(mailsOf(previous)).send('reminder', { id: 'reminder', delay: '1d' });
  }
  const [sent, ran] = [new Set<string>(), new Set<string>()];
  return {
    /** Starts each program, and ends it when it has run some jobs. */
    async deployBoth(): Promise<void> {
      for (const library of [previous, current]) {
        await using program = library.createClient({ bootstrap: grpc });
        const mails = mailsOf(library);
        await program.worker(mails, {}, ({ value }) => ran.add(value)).ready;
        for (const key of 'abcdef') {
          const id = `job ${sent.size}`;
          sent.add(id);
          await program.queue(mails).send(id, { key, id });
        }
        await expect.poll(() => ran, PATIENT).toEqual(sent);
      }
    },
    async expectReminder(): Promise<void> {
      const queue = client.queue(mailsOf(current));
      expect(await queue.job('reminder')).toMatchObject({ state: 'delayed' });
      await queue.purge();
      expect(await queue.job('reminder')).toMatchObject({ state: 'cancelled' });
    },
  };
}

/** A compacted topic, of which a broker that is down can miss a deletion. */
async function compactedTable({ client, admin }: Cluster) {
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
  const dropTombstone = async (): Promise<void> => {
    await producer.send('table', { key: 'deleted', value: null });
    const isGone = async (): Promise<boolean> => {
      await producer.send('table', { key: 'tick', value: 'closes a segment' });
      return !(await lastValues()).has('deleted');
    };
    await until('the tombstone is dropped', isGone, { pollMs: 1000, deadlineMs: 2 * START_TIMEOUT_MS });
  };
  return { lastValues, dropTombstone };
}
