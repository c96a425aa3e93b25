/** Cases that need Apache Kafka. They are in one file because it takes long to start. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { KafkaPeer, LoneKafka } from '@moldau/bench';
import { type Client, createClient, defineQueue, string } from '@moldau/client';
import { SourceDriver } from '@moldau/connect';
import { kafkaSource } from '@moldau/connectors';
import { startConsole } from '@moldau/console';
import { pinoLogger } from '@moldau/host';
import { decodeResponse, produce } from '@moldau/kafka-protocol';
import { DevError } from '@moldau/local-cluster';
import { startRegistry } from '@moldau/registry';
import { RegistryClient } from '@moldau/registry-client';
import { NIGHTLY } from '@moldau/sim-host/test-tier';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { CORPUS, CORPUS_TOPICS, responseOf } from '../../packages/cluster/broker/test/support/batch-corpus.ts';
import { CLUSTER, PATIENT, Viewer } from '../../packages/services/console/test/viewer.ts';
import { CommandProcess, moldau } from '../support/command.ts';
import { STEP_TIMEOUT_MS } from '../support/installed.ts';
import { TestCluster } from '../support/test-cluster.ts';
import { START_TIMEOUT_MS, until } from '../support/until.ts';

const directory = mkdtempSync(path.join(tmpdir(), 'moldau-kafka-'));
let kafka: { readonly node: LoneKafka; readonly client: Client } | undefined;
let missing = '';

beforeAll(async () => {
  try {
    const node = await LoneKafka.start(directory, AbortSignal.timeout(STEP_TIMEOUT_MS), 'test');
    const client = createClient({ bootstrap: [`kafka://${node.address}`], logger: pinoLogger({ level: 'silent' }) });
    kafka = { node, client };
    await client.admin().listTopics({ timeoutMs: 120_000 });
  } catch (error) {
    if (!(error instanceof DevError && error.message.startsWith('not installed'))) throw error;
    missing = error.message;
  }
}, STEP_TIMEOUT_MS + START_TIMEOUT_MS);

afterAll(async () => {
  await kafka?.client.close({ drain: false });
  await kafka?.node.close();
  rmSync(directory, { recursive: true, maxRetries: 20 });
});

async function read(bootstrap: string, topic: string, ...options: string[]): Promise<string> {
  return (await moldau(['-b', bootstrap, 'consume', topic, '--until-end', '-f', '%o %v\\n', ...options])).out;
}

test('mirror: copies Apache Kafka, hides its aborted records, and fails over', async (context) => {
  if (kafka === undefined) return context.skip(missing);
  const { client, node } = kafka;
  const cluster = await TestCluster.start();
  onTestFinished(() => cluster.close());
  const [ofKafka, ofMoldau] = [`kafka://${node.address}`, cluster.local.bootstrap.join()];
  await client
    .admin()
    .createTopics([{ name: 'orders', partitions: 1, replicationFactor: 1, configs: { 'retention.ms': '-1' } }]);
  await using producer = client.producer({ value: string(), compression: 'lz4', transactionalId: 'shop' });
  for (const value of ['deleted', 'first']) await producer.transaction((each) => each.send('orders', { value }));
  const aborted = producer.transaction(async (each) => {
    await each.send('orders', { value: 'aborted' });
    throw new Error('no');
  });
  await expect(aborted).rejects.toThrow('no');
  await client.admin().deleteRecords([{ topic: 'orders', partition: 0, before: 2n }]);
  await client.admin().alterGroupOffsets('billing', [{ topic: 'orders', partition: 0, offset: 3n }]);

  expect(await cluster.run(['mirror', 'create', 'dr', '--source', ofKafka, '--topics', 'orders'])).toMatchObject({
    code: 0,
  });
  const startCopier = async (endOffset: number): Promise<CommandProcess> => {
    const copier = new CommandProcess(['-b', ofMoldau, 'mirror', 'run', 'dr']);
    onTestFinished(() => copier.kill());
    await until(`the copy ends at ${endOffset}`, async () => {
      const { code, items } = await cluster.ask(['mirror', 'status', 'dr', '--partitions']);
      return code === 0 && items[0]?.['endOffset'] === endOffset;
    });
    return copier;
  };
  // The second copier must recognize the abort marker, to which the leader has added offsets.
  await (await startCopier(6)).kill();
  await producer.transaction((each) => each.send('orders', { value: 'second' }));
  await startCopier(8);
  expect(await read(ofMoldau, 'orders')).toBe('2 first\n6 second\n');
  const everything = ['--isolation', 'read-uncommitted'];
  expect(await read(ofMoldau, 'orders', ...everything)).toBe(await read(ofKafka, 'orders', ...everything));

  const fenced = await cluster.run(['mirror', 'failover', 'dr', '--fence', '-y']);
  expect(fenced).toMatchObject({ code: 1, err: expect.stringContaining('the source has no authorizer') });
  const unchosen = await cluster.run(['mirror', 'failover', 'dr', '-y']);
  expect(unchosen).toMatchObject({ code: 1, err: expect.stringMatching(/would be lost.*--fence.*--no-fence/) });
  expect(await cluster.run(['mirror', 'failover', 'dr', '--no-fence', '-y'])).toMatchObject({ code: 0 });
  await cluster.send('orders', ['third']);
  const resumed = await cluster.run(['consume', 'orders', '-g', 'billing', '-n', '2', '-f', '%o %v\\n']);
  expect(resumed.out).toBe('6 second\n9 third\n');
});

test(
  'mirror: a queue of Apache Kafka keeps its waiting jobs and configs, and a finished partition repeats nothing',
  NIGHTLY,
  async (context) => {
    if (kafka === undefined) return context.skip(missing);
    const { client, node } = kafka;
    const cluster = await TestCluster.start();
    onTestFinished(() => cluster.close());
    const work = async (on: Client, awaited: string[], start: { from?: 'earliest' } = {}): Promise<string[]> => {
      const jobs: string[] = [];
      await using _ = on.worker(
        'mails',
        { group: 'mailers', ...start, value: string() },
        (job) => void jobs.push(String(job.value)),
      );
      await until('the jobs have run', () => awaited.every((job) => jobs.includes(job)));
      return jobs;
    };
    await client
      .admin()
      .createTopics([{ name: 'mails', partitions: 2, replicationFactor: 1, configs: { 'retention.ms': '-1' } }]);
    await using producer = client.producer({ value: string() });
    for (const partition of [0, 1]) await producer.send('mails', { value: `done ${partition}`, partition });
    await work(client, ['done 0', 'done 1'], { from: 'earliest' });
    await producer.send('mails', { value: 'waits', partition: 1 });

    await cluster.run(['mirror', 'create', 'dr', '--source', `kafka://${node.address}`, '--topics', 'mails']);
    const copier = new CommandProcess(['-b', cluster.local.bootstrap.join(), 'mirror', 'run', 'dr']);
    onTestFinished(() => copier.kill());
    await until('the copier reports', async () => (await cluster.run(['mirror', 'status', 'dr'])).code === 0);
    const failover = await cluster.run(['mirror', 'failover', 'dr', '--no-fence', '-y']);
    expect(failover).toMatchObject({ code: 0, err: expect.stringContaining('queue mailers: the source tells only') });
    await using target = createClient({ bootstrap: cluster.local.bootstrap, logger: pinoLogger({ level: 'silent' }) });
    await using moved = target.producer({ value: string() });
    await moved.send('mails', { value: 'new', partition: 0 });
    expect(await work(target, ['waits', 'new'])).not.toContain('done 0');
    const [configs] = await target.admin().describeConfigs([{ type: 'group', name: 'mailers' }]);
    expect(configs?.entries).toContainEqual(
      expect.objectContaining({ name: 'share.auto.offset.reset', value: 'earliest' }),
    );
  },
);

test('queues: what Apache Kafka lacks is refused, and the error names Moldau', async (context) => {
  if (kafka === undefined) return context.skip(missing);
  const { client } = kafka;
  const admin = client.admin();
  await admin.createTopics([{ name: 'undeclared', partitions: 1, replicationFactor: 1 }]);
  const of = { group: 'undeclared', topic: 'undeclared' };
  const declared = defineQueue('declared', { value: string() });
  const calls = {
    orderBy: () => client.worker('undeclared', { group: 'undeclared', orderBy: 'key' }, () => undefined).closed,
    delay: () => client.producer({ value: string() }).send('undeclared', { value: 'v' }, { delay: '1h' }),
    send: () => client.queue(declared).send('v'),
    worker: () => client.worker(declared, {}, () => undefined).closed,
    ensureQueue: () => client.ensureQueue(declared),
    listJobs: () => admin.listJobs(of),
    cancelJob: () => admin.cancelJob({ ...of, id: 'a' }),
    describeJob: () => admin.describeJob({ ...of, id: 'a' }),
    runJob: () => admin.runJob({ ...of, id: '@0:0' }),
    pauseQueue: () => admin.pauseQueue('undeclared'),
  };
  for (const [name, call] of Object.entries(calls)) {
    const error = await Promise.resolve()
      .then<unknown>(call)
      .catch((thrown: unknown) => thrown);
    expect(error, name).toMatchObject({ code: 'UNSUPPORTED_VERSION', message: expect.stringContaining('Moldau') });
  }
  expect(await admin.listTopics()).not.toContain('declared');
  await expect(client.worker('undeclared', { group: 'undeclared' }, () => undefined).ready).rejects.toThrow(
    'retention.ms=-1',
  );
});

test('KafkaSource reads Apache Kafka, and hides its aborted records', async (context) => {
  if (kafka === undefined) return context.skip(missing);
  const { client, node } = kafka;
  await client.admin().createTopics([{ name: 'partner', partitions: 1, replicationFactor: 1 }]);
  await using producer = client.producer({ value: string(), transactionalId: 'partner' });
  const aborted = producer.transaction(async (each) => {
    await each.send('partner', { value: 'aborted' });
    throw new Error('no');
  });
  await expect(aborted).rejects.toThrow('no');
  for (const value of ['first', 'second']) await producer.transaction((each) => each.send('partner', { value }));

  const config = { 'source.bootstrap.servers': node.address, 'source.topics': 'partner' };
  await using source = new SourceDriver(kafkaSource, config);
  const records = await source.read(2, START_TIMEOUT_MS);
  expect(records.map(({ value }) => String(Buffer.from(value as Uint8Array)))).toEqual(['first', 'second']);

  // Kafka checks the stored leader epoch.
  await source.restart();
  await producer.transaction((each) => each.send('partner', { value: 'third' }));
  expect(await source.read(1, START_TIMEOUT_MS)).toMatchObject([{ value: new TextEncoder().encode('third') }]);
  expect(source.status.warnings).toEqual([]);
});

test('registry and console serve Apache Kafka, and name what only Moldau has', async (context) => {
  if (kafka === undefined) return context.skip(missing);
  const options = { client: { bootstrap: [`kafka://${kafka.node.address}`] }, listen: '127.0.0.1:0' };
  await kafka.client.admin().createTopics([{ name: 'teas', partitions: 1, replicationFactor: 1 }]);
  await using registry = await startRegistry(options);
  const auditLogger = pinoLogger({ level: 'silent' });
  await using site = await startConsole({ ...options, registry: { url: registry.url }, auditLogger });
  await new RegistryClient({ url: registry.url }).register('teas-value', { schema: '"string"' });
  const viewer = new Viewer(site.url);
  const soon = (target: string) => expect.poll(async () => (await viewer.get(target)).json, PATIENT);
  await soon(`${CLUSTER}/topics/teas/summary`).toMatchObject({ records_count: 0, gaps: [{ part: 'traffic' }] });

  await viewer.ask('POST', '/api/topics/teas/records?value_format=schema', { value: 'green' });
  const consumer = '/api/groups/tasters/consumers/c';
  const { json } = await viewer.ask('POST', `${consumer}/poll?wait_ms=60000`, { topics: ['teas'] });
  expect(json.records).toMatchObject([{ value: { type: 'AVRO', data: 'green' } }]);
  expect(await viewer.ask('POST', `${consumer}/ack`, json.ack)).toMatchObject({ status: 204 });
  await soon(`${CLUSTER}/consumer-groups/tasters/summary`).toMatchObject({ lag: 0, members_count: 1 });
  expect((await viewer.get('/api/topics/teas/scan')).bytes.toString()).toContain('"green"');
  await soon(`${CLUSTER}/overview`).toMatchObject({ quorum: { leader_id: 1 } });
  for (const target of [`${CLUSTER}/events`, '/api/mirrors'])
    await soon(target).toMatchObject({ error_code: 501, message: expect.stringContaining('Moldau cluster') });
});

test('batch corpus: Apache Kafka gives the responses that the table says', async (context) => {
  if (kafka === undefined) return context.skip(missing);
  const { client, node } = kafka;
  await using producer = client.producer();
  for (const [name, configs] of Object.entries(CORPUS_TOPICS)) {
    await client.admin().createTopics([{ name, partitions: 1, replicationFactor: 1, configs }]);
    // The client waits until the partition has its leader.
    await producer.send(name, { key: new Uint8Array(1), value: null });
  }
  const peer = await KafkaPeer.open(node.address);
  onTestFinished(() => peer.close());
  const differences: string[] = [];
  for (const { name, topic, batch, kafka: expected } of CORPUS) {
    const topicData = [{ name: topic, partitionData: [{ index: 0, records: batch(Date.now()) }] }];
    const frame = await peer.ask(produce, 9, { acks: -1, timeoutMs: 30_000, topicData });
    const response = responseOf(decodeResponse(produce, 9, frame));
    if (response !== expected) differences.push(`${name}: ${response}, not ${expected}`);
  }
  expect(differences).toEqual([]);
});
