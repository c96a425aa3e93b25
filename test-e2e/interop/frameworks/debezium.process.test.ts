import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { ensureJars, freePort, KAFKA_VERSION } from '@moldau/harness';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { DatabaseServer, installPostgres, PASSWORD, USER } from '../../support/databases.ts';
import { required } from '../../support/installed.ts';
import { javaIn } from '../install.ts';
import { readValues } from '../read-values.ts';
import { JavaService } from './java-service.ts';

const packages = [
  `org.apache.kafka:connect-runtime:${KAFKA_VERSION}`,
  'io.debezium:debezium-connector-postgres:3.8.0.Final',
];
const jars = await ensureJars({ name: 'debezium', packages, signal: new AbortController().signal });
const CONNECT = javaIn(path.join(jars, '../..'), 'org.apache.kafka.connect.cli.ConnectDistributed');
const postgres = await installPostgres();

const TOPIC = 'shop.public.orders';
const ROWS = 100;
const Row = z.object({ id: z.number() }).nullable();
const Change = z.object({ op: z.string(), before: Row, after: Row });

test('Debezium: a distributed Connect worker delivers each change once and in order through kill -9', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'moldau-debezium-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  await using database = await DatabaseServer.postgres(required(postgres));
  await using cluster = await startCluster({ brokers: 3, settings: { 'auto.create.topics.enable': false } });
  const client = cluster.client();
  const url = `http://127.0.0.1:${await freePort()}`;
  const file = path.join(folder, 'worker.properties');
  writeFileSync(file, workerProperties(cluster.kafka, url));
  const expected: string[] = [];
  const insert = async (operation = 'c'): Promise<void> => {
    const first = expected.length;
    await database.sql(`INSERT INTO orders SELECT generate_series(${first}, ${first + ROWS - 1}), 'new'`);
    expected.push(...Array.from({ length: ROWS }, (_, index) => `${operation} ${first + index}`));
  };
  const changes = async (isolation?: 'read-uncommitted'): Promise<string[]> =>
    (await client.admin().listTopics()).includes(TOPIC)
      ? (await readValues(client, TOPIC, isolation)).map(summary)
      : [];
  const hasLast = async (): Promise<boolean> => (await changes()).includes(expected.at(-1) ?? '');
  await database.sql('CREATE TABLE orders (id int PRIMARY KEY, state text)');
  await insert('r');

  const first = new JavaService(CONNECT, [file]);
  // The connection is refused until the worker listens.
  await first.until('the worker is healthy', () =>
    fetch(`${url}/health`).then(
      ({ ok }) => ok,
      () => false,
    ),
  );
  const created = await fetch(`${url}/connectors/shop/config`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(connectorConfig(database.port)),
  });
  expect(created.status, await created.text()).toBe(201);
  await first.until('the snapshot is delivered', hasLast);
  await insert();
  await first.until('the inserts are delivered', hasLast);

  // The kill leaves a transaction open, whose records the next worker must abort and send again.
  await first.killWhen('a transaction is open', async () => {
    await insert();
    return (await changes('read-uncommitted')).length > (await changes()).length;
  });
  await database.sql("UPDATE orders SET state = 'paid' WHERE id = 1", 'DELETE FROM orders WHERE id = 2');
  expected.push('u 1', 'd 2', 'tombstone');
  await insert();

  const second = new JavaService(CONNECT, [file]);
  await second.until('all changes are delivered', hasLast);
  expect(await changes()).toEqual(expected);
  expect((await changes('read-uncommitted')).length).toBeGreaterThan(expected.length);
  const status: unknown = await (await fetch(`${url}/connectors/shop/status`)).json();
  expect(status).toMatchObject({ connector: { state: 'RUNNING' }, tasks: [{ state: 'RUNNING' }] });
});

/** Returns the operation of a change and the id of its row. */
function summary(value: string | null): string {
  if (value === null) return 'tombstone';
  const { op, before, after } = Change.parse(JSON.parse(value));
  return `${op} ${(after ?? before)?.id}`;
}

function workerProperties(brokers: readonly string[], url: string): string {
  return [
    `bootstrap.servers=${brokers.join()}`,
    `listeners=${url}`,
    'group.id=connect',
    ...['config', 'offset', 'status'].map((kind) => `${kind}.storage.topic=connect-${kind}`),
    ...['key', 'value'].map((part) => `${part}.converter=org.apache.kafka.connect.json.JsonConverter`),
    'value.converter.schemas.enable=false',
    'exactly.once.source.support=enabled',
    'plugin.discovery=service_load',
    'scheduled.rebalance.max.delay.ms=0',
  ].join('\n');
}

function connectorConfig(port: number): Record<string, string> {
  return {
    'connector.class': 'io.debezium.connector.postgresql.PostgresConnector',
    'plugin.name': 'pgoutput',
    'database.hostname': '127.0.0.1',
    'database.port': String(port),
    'database.user': USER,
    'database.password': PASSWORD,
    'database.dbname': 'postgres',
    'topic.prefix': 'shop',
    'topic.creation.default.partitions': '1',
    'topic.creation.default.replication.factor': '3',
    'exactly.once.support': 'required',
    'transaction.boundary': 'interval',
    'transaction.boundary.interval.ms': '3000',
  };
}
