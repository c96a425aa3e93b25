import type { Message } from '@moldau/client';
import type { ConnectRecord } from '@moldau/connect';
import pg from 'pg';
import { afterEach } from 'vitest';
import { envelopeOf, moldau } from '../support/command.ts';
import { type DatabaseServer, PASSWORD, USER } from '../support/databases.ts';
import { until } from '../support/until.ts';
import { untilReleased } from './change-capture/fixture.ts';
import { client, workerUrl } from './shared-worker.ts';

export const textsOf = (records: readonly (ConnectRecord | Message)[]): string[] =>
  records.map(({ value }) => (value instanceof Uint8Array ? Buffer.from(value).toString() : ''));

/** Returns the calls of a suite about the outbox, and removes the outbox after each of its tests. */
export function outboxFixture(server: () => DatabaseServer) {
  const outbox = client.outbox();
  const cell = async (query: string): Promise<unknown> => (await server().sql(query))[0]?.[0];
  const untilEmpty = () =>
    until('the table is empty', async () => (await cell('SELECT count(*) FROM moldau_outbox')) === '0');
  const migrate = async () => server().sql((await moldau(['outbox', 'sql'])).out);
  const command = (...argv: string[]) =>
    moldau(argv, { env: { MOLDAU_CONNECT_URL: workerUrl, DATABASE_URL: server().url } });
  const login = () => ({
    ...{ 'database.hostname': '127.0.0.1', 'database.port': String(server().port), 'database.dbname': 'postgres' },
    ...{ 'database.user': USER, 'database.password': PASSWORD, 'heartbeat.interval.ms': '20' },
  });

  async function changes(verb: string, ...argv: string[]): Promise<unknown[]> {
    const { items, errors } = envelopeOf(await command('outbox', verb, '-o', 'json', ...argv));
    return [...items.map(({ change }) => change), ...errors.map(({ message }) => message)];
  }

  async function transact(work: (connection: pg.Client) => Promise<unknown>, end = 'COMMIT'): Promise<void> {
    const connection = new pg.Client(server().url);
    await connection.connect();
    try {
      await connection.query('BEGIN');
      await work(connection);
      await connection.query(end);
    } finally {
      await connection.end();
    }
  }

  async function dropSlots(): Promise<void> {
    await untilReleased(server());
    await server().sql('SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots');
  }

  afterEach(async () => {
    await fetch(`${workerUrl}/connectors/outbox-postgres`, { method: 'DELETE' });
    await dropSlots();
    await server().sql('DROP TABLE IF EXISTS moldau_outbox; DROP PUBLICATION IF EXISTS public_moldau_outbox');
  });

  const create = (...argv: string[]) => changes('create', ...argv);
  return { outbox, cell, untilEmpty, migrate, command, login, changes, create, transact, dropSlots };
}
