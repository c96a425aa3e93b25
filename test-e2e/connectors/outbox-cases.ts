import { defineQueue, defineTopic, type SqlTransaction, string } from '@moldau/client';
import { ConfigError, configOf, SourceDriver } from '@moldau/connect';
import { postgresOutboxSource } from '@moldau/connectors';
import pg from 'pg';
import { describe, expect, expectTypeOf, test } from 'vitest';
import { z } from 'zod';
import type { DatabaseServer } from '../support/databases.ts';
import { until } from '../support/until.ts';
import { READ_MS, untilReleased } from './change-capture/fixture.ts';
import { outboxFixture, textsOf } from './outbox-fixture.ts';
import { client, firstRecords, runInWorker, workerUrl } from './shared-worker.ts';

const orders = defineTopic('outbox-orders', { value: z.object({ id: z.string() }), partitions: 7 });
const notes = defineTopic('outbox-notes', { value: string(), partitions: 1, configs: { 'max.message.bytes': '2000' } });

export function outboxCases(server: () => DatabaseServer): void {
  describe('outbox', () => {
    const { outbox, cell, untilEmpty, migrate, login, create, transact, dropSlots } = outboxFixture(server);

    async function commitNotes(...values: string[]): Promise<void> {
      await client.ensureTopic(notes);
      await transact((tx) => Promise.all(values.map((value) => outbox.send(tx, notes, { value }))));
    }

    test('PostgresOutboxSource: delivers what a producer and a queue would send, after one command', async () => {
      expect(await create('--dry-run')).toEqual(['create', 'create', 'create', 'create']);
      expect(await create()).toEqual(['create', 'create', 'create', 'create']);
      expect(await create()).toEqual(['none', 'none', 'none', 'none']);
      expect(await create('--name', 'second')).toEqual([expect.stringContaining('publishes this outbox already')]);
      expect(await create('--table', 'second')).toEqual([expect.stringContaining('exists with another table.name')]);

      await client.ensureTopic(orders);
      const headers = { text: '007', raw: Uint8Array.of(0, 255), none: null };
      const record = { key: '0042', value: { id: '9007199254740993' }, headers, timestamp: Date.now() - 5 };
      await using producer = client.producer();
      const { partition } = await producer.send(orders, record);
      await transact((tx) => outbox.send(tx, orders, { ...record, value: { id: 'undone' } }), 'ROLLBACK');
      let id = '';
      await transact(async (tx) => {
        await outbox.send(tx, orders, { ...record, headers: { ...headers, '__outbox.id': 'passed on' } });
        id = (await tx.query('SELECT id FROM moldau_outbox')).rows[0].id;
      });
      const [direct, relayed] = await firstRecords(orders.name, 2, partition);
      expect({ ...relayed, headers: relayed?.headers.slice(0, -1) }).toEqual({ ...direct, offset: 1n });
      const last = relayed?.headers.at(-1);
      expect([last?.name, Buffer.from(last?.value ?? []).toString()]).toEqual(['__outbox.id', id]);

      const mails = defineQueue('outbox-mails', { value: string(), partitions: 3 });
      await transact(async (tx) => {
        await outbox.sendJob(tx, mails, 'first', { id: '007' });
        await outbox.sendJob(tx, mails, 'repeated', { id: '007' });
      });
      await untilEmpty();
      expect(await client.queue(mails).send('direct', { id: '007' })).toMatchObject({ duplicate: true });
      const jobs: string[] = [];
      await using _worker = client.worker(mails, {}, ({ id, value }) => jobs.push(`${id} ${value}`));
      await until('the job has run', () => jobs.length > 0);
      expect(jobs).toEqual(['007 first']);
    });

    test('outbox create: while an open transaction delays the slot, it says that nothing has failed', async () => {
      await transact(async (tx) => {
        await tx.query('SELECT pg_current_xact_id()');
        const late = 'the connector outbox-postgres has not started to publish within 5 s, but it has not failed';
        const note = 'The task waits for the transactions that are open in the database: see pg_stat_activity.';
        // The task may or may not have written a note by then.
        expect(await create('--timeout', '5s')).toEqual([expect.stringContaining(late)]);
        const status = async () => (await fetch(`${workerUrl}/connectors/outbox-postgres/status`)).text();
        await until('the task says what it waits for', async () => (await status()).includes(note));
        expect(await create('--timeout', '5s')).toEqual([`${late}. Its status says: ${note}`]);
      });
      expect(await create()).toEqual(['none', 'none', expect.stringMatching(/^(none|create)$/), 'none']);
    });

    test('PostgresOutboxSource: resumes with each event once, from before the first slot and after its loss', async () => {
      await migrate();
      const early = Array.from({ length: 12 }, (_, at) => `early ${at}`);
      await commitNotes(...early);
      await server().sql('CREATE TABLE undeleted AS TABLE moldau_outbox');
      await using task = new SourceDriver(postgresOutboxSource, login());
      await task.read(early.length, READ_MS);
      await task.stop();
      // This is the table after a crash between the commit in the cluster and the DELETE.
      await server().sql('INSERT INTO moldau_outbox OVERRIDING SYSTEM VALUE TABLE undeleted');
      await commitNotes('unread');
      await dropSlots();
      await commitNotes('without a slot');
      await task.read(2, READ_MS);
      expect(textsOf(task.records)).toEqual([...early, 'unread', 'without a slot']);
      expect(task.status.warnings).toEqual([expect.stringContaining('does not exist')]);
      await untilEmpty();

      await server().sql('DROP TABLE undeleted');
      const passed = `SELECT confirmed_flush_lsn >= '${await cell('SELECT pg_current_wal_lsn()')}' FROM pg_replication_slots`;
      await until('the idle slot advances', async () => (await task.readFor(5).then(() => cell(passed))) === 't');
    });

    test('PostgresOutboxSource: a row that is deleted before it is read is a gap, also after a restart', async () => {
      await migrate();
      await using task = new SourceDriver(postgresOutboxSource, login());
      await commitNotes('first');
      await task.read(1, READ_MS);
      await untilEmpty();
      await server().sql(
        "INSERT INTO moldau_outbox (topic, value) VALUES ('notes', 'lost'); DELETE FROM moldau_outbox",
      );
      await commitNotes('next');
      let failure = '';
      for (const _ of ['running', 'restarted']) {
        failure = String(await task.read(1, READ_MS).catch(String));
        expect(failure).toContain('position 2 of');
        await task.stop();
        await untilReleased(server());
      }
      const [, id = ''] = /add (\w+) to accepted.gaps/.exec(failure) ?? [];
      const accepting = { ...login(), 'accepted.gaps': id };
      await using next = new SourceDriver(postgresOutboxSource, accepting, { offsets: task.offsets });
      expect(textsOf(await next.read(1, READ_MS))).toEqual(['next']);
    });

    test('PostgresOutboxSource: an event waits while its commit waits for a standby', async () => {
      await migrate();
      await using task = new SourceDriver(postgresOutboxSource, login());
      await commitNotes('first');
      await task.read(1, READ_MS);
      const standbys = (names: string) =>
        server().sql(
          `ALTER SYSTEM SET synchronous_standby_names = '${names}'`,
          'SELECT pg_reload_conf()',
          'CHECKPOINT',
        );
      await standbys('absent');
      await until(
        'the setting applies',
        async () => (await server().sql('CHECKPOINT', 'SHOW synchronous_standby_names'))[0]?.[0] === 'absent',
      );
      const committed = commitNotes('second');
      try {
        await until('the task waits', async () => {
          expect(await task.readFor(5)).toEqual([]);
          return /synchronous standby/.test(task.status.note ?? '');
        });
      } finally {
        await standbys('');
      }
      await committed;
      expect(textsOf(await task.read(1, READ_MS))).toEqual(['second']);
      await untilEmpty();
    });

    test('PostgresOutboxSource: bad config', async () => {
      expect(() => configOf(postgresOutboxSource, { ...login(), 'table.name': 'a"b' })).toThrow(ConfigError);
      await server().sql('CREATE TABLE moldau_outbox (id int)');
      expect(await create()).toEqual([expect.stringContaining('exists with other columns')]);
      expect(await create('--database', 'shop')).toEqual([expect.stringContaining('URL of the database')]);
    });

    test('the helper writes nothing without a table or outside a transaction', async () => {
      await expect(commitNotes('a')).rejects.toThrow('moldau outbox create');
      await migrate();
      const send = (tx: SqlTransaction) => outbox.send(tx, notes, { value: 'a' });
      await using cleanup = new AsyncDisposableStack();
      const pool = cleanup.adopt(new pg.Pool({ connectionString: server().url }), (each) => each.end());
      expectTypeOf(pool).not.toExtend<SqlTransaction>();
      await expect(send(pool as never)).rejects.toThrow('not the pool');
      await expect(send({ query: (text, values) => pool.query(text, values) })).rejects.toThrow('an open transaction');
      await expect(transact((tx) => Promise.all([send(tx), tx.query('ROLLBACK')]))).rejects.toThrow(
        'an open transaction',
      );
      expect(await cell('SELECT count(*) FROM moldau_outbox')).toBe('0');
    });

    test('EventRouter: a configuration for Debezium publishes a row that its transaction has deleted again', async () => {
      const insert = (id: string) =>
        `INSERT INTO outbox VALUES (gen_random_uuid(), 'routed', '007', 'placed', '{"id": "${id}"}')`;
      await server().sql(
        'CREATE TABLE outbox (id uuid PRIMARY KEY, aggregatetype text, aggregateid text, type text, payload jsonb)',
        insert('01'),
      );
      await using _connector = await runInWorker('router', {
        'connector.class': 'io.debezium.connector.postgresql.PostgresConnector',
        ...login(),
        ...{
          'topic.prefix': 'shop',
          'slot.name': 'shop',
          'publication.name': 'shop',
          'table.include.list': 'public\\.outbox',
        },
        transforms: 'outbox',
        'transforms.outbox.type': 'io.debezium.transforms.outbox.EventRouter',
        'transforms.outbox.route.topic.replacement': `\${routedByValue}`,
        'transforms.outbox.table.expand.json.payload': 'true',
      });
      await firstRecords('routed', 1);
      await server().sql(`${insert('02')}; DELETE FROM outbox`, insert('03'));
      expect(textsOf(await firstRecords('routed', 3))).toEqual(['{"id":"01"}', '{"id":"02"}', '{"id":"03"}']);
    });
  });
}
