import { outboxTable } from '@moldau/client/parts';
import { RetriableError, SourceDriver } from '@moldau/connect';
import { postgresOutboxSource } from '@moldau/connectors';
import { creationSql } from '@moldau/connectors/outbox';
import { describe, expect, test } from 'vitest';
import { type DatabaseServer, PASSWORD, USER } from '../support/databases.ts';
import { until } from '../support/until.ts';
import { READ_MS } from './change-capture/fixture.ts';
import { outboxFixture, textsOf } from './outbox-fixture.ts';
import { client, firstRecords } from './shared-worker.ts';

const { table, publication } = creationSql(outboxTable());
const DROP_PUBLICATION = 'DROP PUBLICATION public_moldau_outbox';
const publish = (what: string) => `ALTER PUBLICATION public_moldau_outbox SET (publish = '${what}')`;
const insert = (value: string) => `INSERT INTO moldau_outbox (topic, key, value) VALUES ('managed', 'a', '${value}')`;

/** The versions of PostgreSQL differ in what a slot makes of a time without its publication. */
export function outboxSlotCases(server: () => DatabaseServer): void {
  describe('outbox with a useless slot', () => {
    const { login, migrate } = outboxFixture(server);

    test.each([
      ['a repeated migration', ['DROP TABLE moldau_outbox', DROP_PUBLICATION, table, insert('2'), publication]],
      ['a new publication', [DROP_PUBLICATION, insert('2'), publication]],
      ['a pause of the publication', [publish('delete'), insert('2'), publish('insert')]],
    ])('after %s it publishes each row once and in order', async (_, statements) => {
      await migrate();
      await using task = new SourceDriver(postgresOutboxSource, login());
      await server().sql(insert('1'));
      await task.read(1, READ_MS);
      await server().sql(...statements, insert('3'));
      await readAll(task, 3);
      expect(textsOf(task.records)).toEqual(['1', '2', '3']);
    });

    test('it continues at the offsets of 0.2.0, which tell nothing of a new publication', async () => {
      await migrate();
      await using old = new SourceDriver(postgresOutboxSource, login());
      const hasScanned = () => old.offsets.some(({ offset }) => offset?.['lsn'] && !('snapshot_table' in offset));
      await until('the scan is over', () => old.readFor(20).then(hasScanned));
      await old.stop();
      expect(old.offsets).toContainEqual({
        partition: { publication: 'public_moldau_outbox' },
        offset: { stamp: expect.stringMatching(/^\d+ \d+ \d+ \d+$/) },
      });
      await server().sql(DROP_PUBLICATION, insert('1'), publication);
      const offsets = old.offsets.filter(({ partition }) => !('publication' in partition));
      await using task = new SourceDriver(postgresOutboxSource, login(), { offsets });
      await readAll(task, 1);
      expect(textsOf(task.records)).toEqual(['1']);
    });
  });
}

/** Reads through the failures after which a worker would start the task again. */
function readAll(task: Pick<SourceDriver, 'readFor' | 'records'>, count: number): Promise<void> {
  return until('the rows are published', async () => {
    await task.readFor(50).catch((error: unknown) => expect(error).toBeInstanceOf(RetriableError));
    return task.records.length >= count;
  });
}

export function outboxSetupCases(server: () => DatabaseServer): void {
  describe('outbox commands', () => {
    const { cell, changes, command, create, transact, untilEmpty } = outboxFixture(server);
    const saying = (text: string) => [expect.stringContaining(text)];
    const urlOf = (user: string, query: string) =>
      `postgres://${user}:${PASSWORD}@127.0.0.1:${server().port}/postgres?${query}`;

    test('a user of a managed service creates an outbox, and deletes it when no row is unsent', async () => {
      await server().sql(`CREATE ROLE customer LOGIN PASSWORD '${PASSWORD}';
        GRANT CREATE ON DATABASE postgres TO customer; GRANT ALL ON SCHEMA public TO customer`);
      const database = ['--database', urlOf('customer', 'sslmode=require&channel_binding=require&connection_limit=5')];
      const remove = (...argv: string[]) => changes('delete', ...database, ...argv);
      expect(await create(...database)).toEqual(saying('GRANT rds_replication'));
      await server().sql('ALTER ROLE customer REPLICATION', 'DROP TABLE moldau_outbox');
      await command('connect', 'restart', 'outbox-postgres');
      await until('the task waits', async () => (await command('connect', 'status')).out.includes('RESTARTING'));
      expect(await create(...database)).toEqual(['create', 'create', 'create', 'none']);

      await transact(async (tx) => {
        await tx.query(insert('last'));
        expect(await remove('--yes')).toEqual(saying('An open transaction uses'));
      });
      expect(await remove('--yes')).toEqual(saying('has 1 unsent row'));
      await client.admin().createTopics([{ name: 'managed', partitions: 1 }]);
      expect(textsOf(await firstRecords('managed', 1))).toEqual(['last']);
      await untilEmpty();
      await server().sql('ALTER ROLE customer NOREPLICATION');
      expect(await remove('--yes')).toEqual(saying('may not drop the slot'));
      await server().sql('ALTER ROLE customer REPLICATION');
      expect(await remove()).toEqual(saying('needs a confirmation'));
      expect(await remove('--yes', '--name', 'other')).toEqual(saying('is outbox-postgres, not other'));
      expect(await remove('--dry-run')).toEqual(Array(4).fill('delete'));
      expect(await remove('--yes')).toEqual(Array(4).fill('delete'));
      expect(await remove()).toEqual(Array(4).fill('none'));
      expect(await cell('SELECT count(*) FROM pg_replication_slots')).toBe('0');
    });

    test('a URL that demands a safer connection than the server has is refused', async () => {
      expect(await create('--database', urlOf(USER, 'sslmode=disable&channel_binding=require'))).toEqual(
        saying('channel binding is required'),
      );
      expect(await create('--database', urlOf(USER, 'sslrootcert=system'))).toEqual(saying('certificate'));
    });
  });
}
