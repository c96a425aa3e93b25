import { execFile } from 'node:child_process';
import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { ACCOUNTS, DrillCluster, OPENING_SUM } from '@moldau/bench';
import { type Admin, type Client, string } from '@moldau/client';
import { startWorker } from '@moldau/connect';
import { CONNECTORS_ENTRY_FILE } from '@moldau/connectors';
import { freePort } from '@moldau/harness';
import { startRegistry } from '@moldau/registry';
import { RegistryClient } from '@moldau/registry-client';
import { expect, onTestFinished } from 'vitest';
import type { kcatIn } from '../interop/install.ts';
import { moldau } from '../support/command.ts';
import { NODE_FILE } from '../support/programs.ts';
import { sized } from '../support/tier.ts';
import { until } from '../support/until.ts';

const SETTINGS = {
  'listener.security.protocol.map': 'CONTROLLER:PLAINTEXT,GRPC:PLAINTEXT,KAFKA:SASL_PLAINTEXT',
  'authorizer.class.name': 'StandardAuthorizer',
  'super.users': 'User:ANONYMOUS',
  'group.initial.rebalance.delay.ms': '0',
  'offsets.topic.num.partitions': '3',
  'transaction.state.log.num.partitions': '3',
};
/** Three for each of three brokers, and two for the controller. */
const PORTS = 11;
const PASSWORD = 'the-password-of-ann';
const LOGIN = [
  'security.protocol=SASL_PLAINTEXT',
  'sasl.mechanism=SCRAM-SHA-256',
  'sasl.username=ann',
  `sasl.password=${PASSWORD}`,
];
const SCHEMA = { schema: '"long"' };
const listen = '127.0.0.1:0';

/** A bank with a registry, a connector and an exactly-once reader loses all its disks, and comes back from this bucket. */
export async function loseAndRestore(bucket: Record<string, string>, kcat: ReturnType<typeof kcatIn>): Promise<void> {
  const stack = new AsyncDisposableStack();
  onTestFinished(() => stack.disposeAsync());
  const parent = stack.adopt(mkdtempSync(path.join(tmpdir(), 'moldau-drill-')), (made) =>
    rmSync(made, { recursive: true }),
  );
  const drill = { parent, brokers: 3, entryFile: NODE_FILE, settings: { ...bucket, ...SETTINGS } };
  const file = path.join(parent, 'in.txt');

  // All of this exists before backups are switched on.
  const lost = stack.use(await DrillCluster.start({ ...drill, port: await freePort(PORTS) }));
  await declare(lost.client.admin());
  const before = stack.use(await startServices(lost, parent));
  const schemaId = await before.registry.register('lines-value', SCHEMA);
  appendFileSync(file, 'one\ntwo\n');
  const body = JSON.stringify({ 'connector.class': 'FileSource', file, topic: 'lines' });
  const headers = { 'content-type': 'application/json' };
  expect((await fetch(`${before.workerUrl}/connectors/lines/config`, { method: 'PUT', headers, body })).status).toBe(
    201,
  );
  await until('the connector has read the file', async () => (await valuesIn(lost.client, 'lines')).length === 2);
  await before.disposeAsync();

  await lost.enableBackups(1000);
  const bank = await lost.openBank();
  const copying = Promise.allSettled([copyPostings(lost.client)]);
  await until('postings are copied', async () => (await valuesIn(lost.client, 'copies')).length > 0);
  await lost.nextPoint();
  await lost.killBrokers(bank, sized({ usual: 1, nightly: 6 }));
  const declared = await declaredIn(lost.client.admin());
  const { storeId } = await lost.nextPoint();
  await bank.untilMore(10);
  await lost.destroy();
  await Promise.all([bank.finish(), copying]);

  const back = stack.use(
    await DrillCluster.start({ ...drill, port: await freePort(PORTS), brokers: sized({ usual: 1, nightly: 3 }) }),
  );
  const { point } = await back.restore(storeId);
  const audit = await bank.audit(back.client);
  expect(audit).toMatchObject({ sum: OPENING_SUM, half: 0 });
  expect(audit.lostFromMs).toBeGreaterThanOrEqual(point.timeMs);
  expect(await declaredIn(back.client.admin())).toEqual(declared);

  // Ann logs in with her old password, and has only her old rights.
  const readAsAnn = async (topic: string): Promise<string[]> => {
    const argv = ['-Ceq', '-b', back.local.kafkaBootstrap.join(), '-t', topic, '-f', '%p/%o\n'];
    const { stdout } = await promisify(execFile)(kcat.program, [...argv, ...LOGIN.flatMap((each) => ['-X', each])], {
      env: kcat.env,
      timeout: 60_000,
    });
    return stdout.trim().split('\n').sort();
  };
  const postings = await readAsAnn(ACCOUNTS);
  expect(postings).toHaveLength(2 * audit.transfers);
  await expect(readAsAnn('lines')).rejects.toThrow('authorization failed');

  // The group goes on from its offsets, so each posting has one copy.
  expect(await valuesIn(back.client, 'copies')).not.toEqual([]);
  const resumed = Promise.allSettled([copyPostings(back.client)]);
  // A new posting ends each partition, so nothing can follow its copy.
  const producer = back.client.producer({ value: string() });
  const { partitions = [] } = (await back.client.admin().describeTopics([ACCOUNTS]))[0] ?? {};
  const sent = await Promise.all(partitions.map(({ partition }) => producer.send(ACCOUNTS, { partition, value: '0' })));
  const last = sent.map(({ partition, offset }) => `${partition}/${offset}`);
  await until('the group has caught up', async () => {
    const copies = await valuesIn(back.client, 'copies');
    return last.every((each) => copies.includes(each));
  });
  expect((await valuesIn(back.client, 'copies')).sort()).toEqual([...postings, ...last].sort());

  const after = stack.use(await startServices(back, parent));
  expect(await after.registry.schemaById(schemaId)).toMatchObject(SCHEMA);
  expect(await after.registry.register('other-value', { schema: '"int"' })).toBeGreaterThan(schemaId);
  appendFileSync(file, 'three\n');
  await until('the connector goes on', async () => (await valuesIn(back.client, 'lines')).length > 2);
  const lines = await valuesIn(back.client, 'lines');
  expect(lines.map((line) => JSON.parse(line ?? '').payload)).toEqual(['one', 'two', 'three']);

  // Its own points refer to objects in the old cluster folder.
  await back.nextPoint();
  expect((await moldau(['-b', back.local.bootstrap.join(), 'backup', 'verify'])).out).toContain('intact');
  await after.disposeAsync();
  await back.destroy();
  await resumed;
}

async function declare(admin: Admin): Promise<void> {
  await admin.createTopics(
    ['lines', 'copies'].map((name) => ({ name, partitions: 1, configs: { 'retention.ms': '-1' } })),
  );
  await admin.setPassword({ name: 'ann', password: PASSWORD });
  await admin.createAcls([{ principal: 'User:ann', operation: 'read', resourceType: 'topic', resourceName: ACCOUNTS }]);
  await admin.alterQuotas([{ entity: { user: 'ann' }, values: { producer_byte_rate: 1_000_000 } }]);
}

function declaredIn(admin: Admin): Promise<unknown> {
  return Promise.all([
    admin.describeUsers(),
    admin.describeAcls(),
    admin.describeQuotas(),
    admin.describeConfigs(['lines', '_schemas'].map((name) => ({ type: 'topic', name }))),
  ]);
}

async function startServices({ local: { bootstrap } }: DrillCluster, folder: string) {
  await using stack = new AsyncDisposableStack();
  const shared = { client: { bootstrap }, listen };
  const { url } = stack.use(await startRegistry(shared));
  const worker = stack.use(
    await startWorker({ ...shared, logLevel: 'error', plugins: [CONNECTORS_ENTRY_FILE], directories: [folder] }),
  );
  return Object.assign(stack.move(), { registry: new RegistryClient({ url }), workerUrl: worker.url });
}

async function copyPostings(client: Client): Promise<void> {
  await using producer = client.producer({ transactionalId: 'copier', value: string() });
  await using consumer = client.consumer({
    group: 'copier',
    topics: [ACCOUNTS],
    instanceId: 'one',
    autoOffsetReset: 'earliest',
    autoCommit: false,
  });
  await consumer.run(
    ({ partition, offset }, transaction) => void transaction.enqueue('copies', { value: `${partition}/${offset}` }),
    { delivery: 'exactly-once', producer, retries: 5 },
  );
}

async function valuesIn(client: Client, topic: string): Promise<(string | null)[]> {
  await using consumer = client.consumer({ assignments: [{ topic, from: 'earliest' }], until: 'end', value: string() });
  const values: (string | null)[] = [];
  for await (const { value } of consumer) values.push(value);
  return values;
}
