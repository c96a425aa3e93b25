import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Admin, createClient, defineQueue, string } from '@moldau/client';
import { streams, topic } from '@moldau/streams';
import { type Cluster, startCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { allCommands, COMMANDS } from './all-commands.ts';
import { EXAMPLES } from './dry-run-examples.ts';
import { Collector, type RunOptions, runCommand } from './run-command.ts';
import { ScriptedCluster } from './scripted-cluster.ts';

const root = mkdtempSync(join(tmpdir(), 'moldau-dry-run-'));
/** The working directory of the commands. */
const directory = join(root, 'work');
const env: Record<string, string> = { MOLDAU_CONFIG_DIR: join(directory, 'profiles'), PASSWORD: 'sesame' };
const placeholders: Record<string, string> = {
  DEV_DIRECTORY: join(directory, 'dev'),
  AUTHORITY_DIRECTORY: join(directory, 'authority'),
  SEGMENT: join(directory, 'empty.log'),
  NEW_DIRECTORY: join(directory, 'new'),
  SCRIPTED_CLUSTER: 'scripted:19100',
};
/** It has what `startCluster` cannot cause: zones, an offline data directory, and a controller with a new disk. */
const scripted = new ScriptedCluster();
scripted.directoryProblem = 'its disk is full';
scripted.racks.set(1, 'a').set(2, 'b');
scripted.configs = [{ name: 'leader.drained.zones', value: 'a' }];
scripted.onChange = () => ({ metadataOffset: 1, outcomes: [] });
scripted.observers = [
  { nodeId: 12, directoryId: 'new', address: '127.0.0.1:19091', logEndOffset: 500, lastContactMs: 5, behindMs: 0 },
];
const resources = new AsyncDisposableStack();
const admins: Admin[] = [];
/** What the supervisor of `dev` was asked, except for its status. */
const devActions: string[] = [];
/** The state after the last test. */
let before: unknown;

function moldau(line: string, options: RunOptions = {}) {
  const argv = line.split(' ').flatMap((word) => (word === '' ? [] : (placeholders[word] ?? word)));
  if (line.includes('SCRIPTED_CLUSTER')) return scripted.run(argv);
  return runCommand(argv, { env, directory, stdin: 'a\nb\n', ...options }, createClient);
}

async function prepare(...lines: readonly string[]): Promise<void> {
  for (const line of lines) expect(await moldau(`-y ${line}`), line).toMatchObject({ code: 0 });
}

/** Runs a command that serves, and returns its URL. */
async function serve(line: string): Promise<string> {
  const [stop, out] = [new AbortController(), new Collector()];
  const running = moldau(`${line} --listen 127.0.0.1:0 --no-headers -q`, { signal: stop.signal, out });
  resources.defer(async () => {
    stop.abort();
    await running;
  });
  await vi.waitFor(() => expect(out.text).toMatch(/^http:/), 60_000);
  return out.text.trim();
}

async function serveSupervisor(data: string): Promise<void> {
  const server = createServer(({ url = '' }, response) => {
    if (url !== '/status') devActions.push(url);
    response.end(JSON.stringify({ nodes: [{ name: 'broker-1', state: 'running', pid: 1, grpc: '', admin: '' }] }));
  });
  await once(resources.use(server).listen(0, '127.0.0.1'), 'listening');
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  writeFileSync(join(data, 'supervisor.json'), JSON.stringify({ pid: process.pid, address, token: '' }));
  writeFileSync(join(data, 'dev.log'), 'ready\n');
}

/** Both clusters have one bucket. */
async function clusterOf(name: string, brokers: number, topics: readonly string[]): Promise<Cluster> {
  mkdirSync(join(root, name));
  symlinkSync(join(root, 'bucket'), join(root, name, 'bucket'));
  const settings = {
    'backup.enable': true,
    // A manifest or a restore point that is saved on schedule would count as a change by the command.
    'remote.log.manager.task.interval.ms': 86_400_000,
    'backup.interval.ms': 86_400_000,
    'offsets.topic.num.partitions': 1,
    'transaction.state.log.num.partitions': 1,
    'default.replication.factor': 1,
    'offsets.topic.replication.factor': 1,
    'transaction.state.log.replication.factor': 1,
    'min.insync.replicas': 1,
    'group.initial.rebalance.delay.ms': 0,
    'remote.log.storage.secrets': Buffer.alloc(32, 7).toString('base64'),
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'super.users': 'User:ANONYMOUS',
  };
  const specs = topics.map((each) => ({ name: each, partitions: 1 }));
  const cluster = resources.use(await startCluster({ brokers, topics: specs, disk: join(root, name), settings }));
  admins.push(cluster.client().admin());
  return cluster;
}

/** Leaves the topics of an application that has stopped. */
async function runApplication(cluster: Cluster): Promise<void> {
  const builder = streams();
  builder
    .stream(topic('pending', string(), string()))
    .groupByKey()
    .count({ store: 'counts' });
  const application = await builder.run({ applicationId: 'counter', client: cluster.client() });
  await application.close();
  await cluster
    .client()
    .admin()
    .alterGroupOffsets('counter', [{ topic: 'pending', partition: 0, offset: 0n }]);
}

const connector = (name: string) => ({ name, 'connector.class': 'FileStreamSource', file: 'in.txt', topic: 'orders' });
const FILES = {
  'int.avsc': '"int"',
  'long.avsc': '"long"',
  'empty.log': '',
  'cluster.json': JSON.stringify({ topics: [{ name: 'declared' }] }),
  'connector.json': JSON.stringify(connector('fresh')),
  'stopped.json': JSON.stringify({ name: 'stopped', config: connector('stopped'), initial_state: 'STOPPED' }),
};

beforeAll(async () => {
  resources.defer(() => rmSync(root, { recursive: true }));
  for (const each of ['bucket', 'work/dev', 'work/data']) mkdirSync(join(root, each), { recursive: true });
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(directory, name), text);
  await serveSupervisor(join(directory, 'dev'));
  const cluster = await clusterOf('main', 4, ['orders', 'letters', 'deleted', 'pending']);
  const other = await clusterOf('other', 1, ['near', 'far']);
  const [admin, otherAdmin] = [cluster.client().admin(), other.client().admin()];
  env['MOLDAU_BOOTSTRAP_SERVER'] = cluster.bootstrap.join();
  placeholders['OTHER_KAFKA'] = `kafka://${other.kafka.join()}`;
  placeholders['OTHER_CLUSTER'] = other.bootstrap.join();
  env['MOLDAU_REGISTRY_URL'] = await serve('registry');
  env['MOLDAU_CONNECT_URL'] = await serve('connect worker --allow-dir data');
  const headers = { '__dlq.errors.topic': 'orders', '__dlq.errors.partition': '0', '__dlq.errors.offset': '0' };
  await cluster.client().producer({ value: string() }).send('letters', { value: 'job', headers });
  const jobs = cluster.client().queue(defineQueue('jobs', { value: string() }));
  await jobs.send('job', { id: 'later', delay: '1h' });
  await jobs.schedules.set('daily', { every: '1d', value: 'job' });
  await cluster.client().ensureQueue(defineQueue('paused', { value: string() }));
  await prepare(
    'queue pause paused',
    'produce orders',
    'produce deleted',
    'consume orders -g readers -n 1',
    'topic config set orders max.message.bytes=100000',
    'cluster config set message.max.bytes=200000',
    'broker config set 1 leader.replication.throttled.rate=100000000',
    'group config set readers share.auto.offset.reset=earliest',
    'user create ann --password-env PASSWORD',
    'acl create --user ann --read orders',
    'user team add ops ann',
    'quota set --user ann producer_byte_rate=1MiB',
    'schema register orders-value -f int.avsc',
    'connect apply -f stopped.json',
    'profile create first -b 127.0.0.1:1',
    'security init --dir AUTHORITY_DIRECTORY --node localhost',
    'backup create',
    `backup create -b ${other.bootstrap.join()}`,
    'topic delete deleted',
    'mirror create copies --source OTHER_KAFKA --topics near',
    'mirror create idle --source OTHER_KAFKA --topics none',
    'mirror pause idle',
    `mirror create taken -b OTHER_CLUSTER --source ${cluster.kafka.join()} --topics letters`,
    'mirror failover taken -b OTHER_CLUSTER --force',
  );
  await runApplication(cluster);
  placeholders['OTHER_STORE'] = (await otherAdmin.describeStorage()).storeId;
  placeholders['DATA_DIRECTORY'] = (await admin.describeLogDirs(1))[0]?.path ?? '';
  placeholders['ORDERS_LEADER'] = String((await admin.describeTopics(['orders']))[0]?.partitions[0]?.leaderId);
  placeholders['VOTER_DIRECTORY'] = (await admin.describeQuorum()).voters[0]?.directoryId ?? '';
  const producer = cluster
    .client()
    .producer({ transactionalId: 'open', transactionTimeoutMs: 600_000, value: string() });
  const [sent, end] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const open = producer.transaction(async (transaction) => {
    await transaction.send('pending', { value: 'open' });
    sent.resolve();
    await end.promise;
  });
  resources.defer(async () => {
    end.resolve();
    await open;
  });
  await Promise.race([sent.promise, open]);
  await vi.waitFor(async () => expect((await moldau('connect status stopped')).code).toBe(0), 30_000);
  // The first look at a group creates the topic of offsets.
  await state();
  await nextState();
});
afterAll(() => resources.disposeAsync());

/** The brokers write to these topics by themselves. */
const RESTLESS = /^__(tier_state|cluster_reports|metrics)/;

/** Each change of metadata moves the commit offset. Groups, transactions, schemas and connectors are in topics. */
async function stateOf(admin: Admin): Promise<unknown> {
  const topics = (await admin.describeTopics([])).filter(({ name }) => !RESTLESS.test(name));
  const partitions = topics.flatMap(({ name, partitions: all }) =>
    all.map(({ partition }) => ({ topic: name, partition })),
  );
  const ends = (['earliest', 'latest'] as const).flatMap((at) => partitions.map((each) => ({ ...each, at })));
  return {
    metadata: (await admin.describeQuorum()).commitOffset,
    offsets: (await admin.listOffsets(ends)).map((each) => `${each.topic}/${each.partition}@${each.offset}`),
    group: await admin.listGroupOffsets('readers'),
    groups: await admin.listGroups(),
    transactions: await admin.listTransactions(),
    points: (await admin.listBackups()).flatMap(({ points }) => points.map(({ id }) => id)),
    deleted: await admin.listDeletedTopics(),
  };
}

async function state(): Promise<unknown> {
  const files = readdirSync(directory, { recursive: true, withFileTypes: true }).map((each) => {
    const file = join(each.parentPath, each.name);
    return [file, each.isFile() ? readFileSync(file, 'latin1') : ''];
  });
  const clusters = await Promise.all(admins.map(stateOf));
  const changes = scripted.changes.filter(([, request]) => !(request as { validateOnly?: boolean }).validateOnly);
  return { clusters, files, devActions: [...devActions], scripted: changes };
}

async function nextState(): Promise<unknown> {
  before = await state();
  return before;
}

test('dry run: each command has an example', () => {
  expect(Object.keys(EXAMPLES).sort()).toEqual(allCommands());
});

test.each(allCommands())('dry run: %s changes nothing, or refuses the option', async (command) => {
  const example = EXAMPLES[command] ?? '';
  const { words, stopsAt } = typeof example === 'string' ? { words: example, stopsAt: undefined } : example;
  const expected = before;
  const { code, out, err } = await moldau(`${command} --dry-run -y ${words}`);
  expect(await nextState()).toEqual(expected);
  if (typeof COMMANDS.get(command)?.declaration?.dryRun === 'object')
    expect([code, err]).toEqual([2, expect.stringContaining('has no dry run')]);
  else if (stopsAt === undefined) expect(code, out + err).toBe(0);
  else expect(out + err).toContain(stopsAt);
});

test('dry run: produce counts its records and finds a bad line; consume reads from the offsets of its group', async () => {
  expect((await moldau('produce orders --dry-run')).err).toContain('2 records would go to orders');
  expect(await moldau('produce orders --dry-run -K :')).toMatchObject({
    code: 2,
    err: expect.stringContaining('line 1'),
  });
  expect((await moldau('consume orders -g readers -n 1 --dry-run')).out).toBe('b\n');
});

test.each([
  'produce orders',
  'consume orders -g readers -n 1',
  'queue cancel jobs later',
  'backup create',
  'dev kill 1 --data DEV_DIRECTORY',
  'profile use first',
  'connect pause stopped',
  'schema mode --set readonly',
  'quota unset --user ann producer_byte_rate',
  'broker replace-directory 1 /data/0/b -b SCRIPTED_CLUSTER',
  'cluster quorum replace --id 12 -b SCRIPTED_CLUSTER',
  'streams accept counter',
  'streams reset counter',
  'mirror failback taken --source OTHER_KAFKA',
])('dry run: the comparison sees what %s changes without the option', async (line) => {
  const earlier = await state();
  await prepare(line);
  expect(await nextState()).not.toEqual(earlier);
});
