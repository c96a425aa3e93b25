/** Change capture and the outbox hold up neither the commits, nor the migrations, nor the shutdown of their database. */

import { RetriableError, SourceDriver } from '@moldau/connect';
import { postgresOutboxSource } from '@moldau/connectors';
import { afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { moldau } from '../../support/command.ts';
import { DatabaseServer, installPostgres, installPostgres18, PASSWORD, USER } from '../../support/databases.ts';
import type { Installed } from '../../support/installed.ts';
import { sampled } from '../../support/tier.ts';
import { until } from '../../support/until.ts';
import { Capture, ONLY_T, READ_MS, TABLE, untilReleased } from './fixture.ts';

const EVENT = "INSERT INTO moldau_outbox (topic) VALUES ('orders')";
const COUNTED = "SELECT application_name FROM pg_stat_replication WHERE sync_state <> 'async'";
const WAITING = "SELECT FROM pg_stat_activity WHERE wait_event = 'SyncRep'";

const VERSIONS = [
  { name: 'PostgreSQL 18', install: installPostgres18 },
  { name: "Debian's PostgreSQL", install: installPostgres },
];
const servers: { name: string; installed: Installed }[] = [];
for (const { name, install } of sampled(VERSIONS, 1, { isCostly: true }))
  servers.push({ name, installed: await install() });

describe.each(servers)('the safety of $name', ({ name, installed }) => {
  let server: DatabaseServer;
  if (installed.missing !== undefined) beforeEach((context) => context.skip(installed.missing));
  else {
    beforeAll(async () => {
      server = await DatabaseServer.postgres(installed.folder, ['fsync=off', 'autovacuum=off']);
      await server.sql((await moldau(['outbox', 'sql'])).out, TABLE, 'CREATE PUBLICATION p FOR TABLE t');
      await server.sql(`CREATE ROLE reader LOGIN REPLICATION PASSWORD '${PASSWORD}'; GRANT SELECT ON t TO reader`);
      return () => server[Symbol.asyncDispose]();
    });
    afterEach(async () => {
      await setStandbys('');
      await untilReleased(server);
      await server.sql(
        'SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots; TRUNCATE t, moldau_outbox',
      );
    });
  }

  const has = async (query: string): Promise<boolean> => (await server.sql(query)).length > 0;
  const capture = (config = {}) => new Capture(server, { ...ONLY_T, 'database.user': 'reader', ...config });
  const outbox = (config = {}) =>
    new SourceDriver(postgresOutboxSource, {
      ...{ 'database.hostname': '127.0.0.1', 'database.port': String(server.port), 'database.dbname': 'postgres' },
      ...{ 'database.user': USER, 'database.password': PASSWORD, 'heartbeat.interval.ms': '20' },
      ...config,
    });

  async function setStandbys(names: string): Promise<void> {
    await server.sql(`ALTER SYSTEM SET synchronous_standby_names = '${names}'`, 'SELECT pg_reload_conf()');
    await until('the setting applies', () =>
      has(`SELECT WHERE current_setting('synchronous_standby_names') = '${names}'`),
    );
    // The checkpointer tells the sessions whether to wait.
    await server.sql('CHECKPOINT');
  }

  async function untilSlotAdvances(task: Pick<SourceDriver, 'readFor'>, column = 'confirmed_flush_lsn'): Promise<void> {
    const end = await server.sql('SELECT pg_current_wal_flush_lsn()');
    await until('the slot advances', async () => {
      await task.readFor(50);
      // WAL is released only at the records that list the running transactions, and a checkpoint writes one.
      if (column === 'restart_lsn') await server.sql('CHECKPOINT');
      return has(`SELECT FROM pg_replication_slots WHERE slot_type = 'logical' AND ${column} >= '${end}'`);
    });
  }

  test("the outbox leaves '*' to a real standby, also when it is the first to connect after a restart", async () => {
    await using task = outbox();
    await server.sql(EVENT);
    await task.read(1, READ_MS);
    await untilSlotAdvances(task);
    await using standby = await server.standby(['cluster_name=real']);
    const publishes = async (): Promise<void> => {
      await until('the standby counts', () => has(`${COUNTED} AND application_name = 'real'`));
      expect(await server.sql(COUNTED)).toEqual([['real']]);
      await server.sql(EVENT);
      await task.read(1, READ_MS);
      await untilSlotAdvances(task);
    };
    await setStandbys('*');
    await publishes();

    await standby.crash();
    await server.signal('SIGINT');
    await server.start();
    await task.restart();
    await untilSlotAdvances(task);
    expect(await server.sql(COUNTED)).toEqual([]);
    await standby.start();
    await publishes();
    expect(task.records).toHaveLength(3);
  });

  test.each(['*', 'ANY 1 (*)', '"moldau-connect"'])('change capture acknowledges no commit under %s', async (names) => {
    await using task = await capture().streaming();
    await setStandbys(names);
    const committed = server.sql('INSERT INTO t VALUES (1)');
    await task.delivers('t c 1');
    await untilSlotAdvances(task);
    expect(await has(WAITING)).toBe(true);
    expect(await server.sql(COUNTED)).toEqual([]);
    await setStandbys('');
    await committed;
  });

  test('changes arrive once and in order while SQL advances the slot, and the WAL is released', async () => {
    await setStandbys('*');
    await using task = await capture({ 'max.batch.size': '70' }).streaming();
    const streams = new Set<unknown>();
    let count = 0;
    await task.until('four streams have had the slot', async () => {
      const inserts = [1, 300, 2].map((rows) => {
        count += rows;
        return `INSERT INTO t SELECT generate_series(${count - rows}, ${count - 1})`;
      });
      const readers = 'SELECT pid FROM pg_stat_replication';
      for (const [pid] of await server.sql('SET synchronous_commit = local', ...inserts, readers)) streams.add(pid);
      return streams.size >= 4;
    });
    await untilSlotAdvances(task, 'restart_lsn');
    expect(task.events).toEqual(Array.from({ length: count }, (_, id) => `t c ${id}`));
  });

  // Triggers on logins exist since PostgreSQL 17.
  if (name === 'PostgreSQL 18')
    test('a second connector does not get a slot that is free while SQL advances it', async () => {
      await using task = await capture().streaming();
      await setStandbys('*');
      const locally = (sql: string) => server.sql('SET synchronous_commit = local', sql);
      // An event trigger slows the next login of the task, and so keeps its slot free for two seconds.
      await locally(`CREATE FUNCTION slow() RETURNS event_trigger LANGUAGE plpgsql
        AS 'BEGIN PERFORM pg_sleep(2) WHERE session_user = ''reader''; END';
      CREATE EVENT TRIGGER slow ON login EXECUTE FUNCTION slow()`);
      await task.until('the task logs in', async () => {
        await server.sql('CHECKPOINT');
        return has("SELECT FROM pg_stat_activity WHERE wait_event = 'PgSleep'");
      });
      await locally('DROP FUNCTION slow CASCADE');
      await using second = new Capture(server, ONLY_T, task.offsets);
      await expect(second.readFor(READ_MS)).rejects.toThrow(/is active for PID/);
      await locally('INSERT INTO t VALUES (1)');
      await task.delivers('t c 1');
    });

  // So does `transaction_timeout`. The server sends each transaction within one of its own.
  if (name === 'PostgreSQL 18')
    test('a transaction arrives although that takes longer than transaction_timeout', async () => {
      await server.sql(`CREATE ROLE hurried LOGIN REPLICATION PASSWORD '${PASSWORD}' IN ROLE reader;
        ALTER ROLE hurried SET transaction_timeout = '2s'`);
      await using task = await capture({ 'database.user': 'hurried', 'max.batch.size': '10' }).streaming();
      await server.sql("INSERT INTO t SELECT generate_series(1, 600), repeat('x', 100000)");
      await until('the server waits for the task', () =>
        has("SELECT FROM pg_stat_activity WHERE wait_event = 'WalSenderWriteData'"),
      );
      await server.sql('SELECT pg_sleep(2)');
      await task.delivers('t c 600');
    });

  test('the outbox outlasts a time in which its password is refused', async () => {
    const setPassword = (text: string) =>
      server.sql('SET synchronous_commit = local', `ALTER ROLE relay PASSWORD '${text}'`);
    await server.sql(`CREATE ROLE relay LOGIN SUPERUSER PASSWORD '${PASSWORD}'`, EVENT);
    await using task = outbox({ 'database.user': 'relay' });
    await task.read(1, READ_MS);
    await untilSlotAdvances(task);
    await setPassword('rotated');
    // With a standby, the task logs in again whenever it advances its slot.
    await setStandbys('*');
    for (const _ of ['the running task', 'its next start']) {
      await expect(task.readFor(READ_MS)).rejects.toMatchObject({
        name: 'RetriableError',
        message: expect.stringContaining('password authentication failed'),
      });
    }
    await setStandbys('');
    await setPassword(PASSWORD);
    await untilReleased(server);
    await server.sql(EVENT);
    await task.read(1, READ_MS);
    expect(task.records).toHaveLength(2);
  });

  test('the outbox warns while its DELETE waits for a standby', async () => {
    await server.sql(EVENT);
    await setStandbys('absent');
    await using task = outbox();
    const read = task.read(1, READ_MS);
    await until('the task warns', () => /missing synchronous standby/.test(task.status.warnings.join()));
    await setStandbys('');
    await read;
    expect(task.status.warnings).toEqual([]);
  });

  test('a stalled snapshot gives way to a migration, and continues with each row once', async () => {
    await server.sql('INSERT INTO t SELECT generate_series(0, 99)');
    await using task = capture({ 'max.batch.size': '1' });
    await task.read(1, READ_MS);
    await server.sql("SET lock_timeout = '15s'", 'ALTER TABLE t ADD added int');
    const error = await task.readFor(READ_MS).catch((error) => error);
    expect(error).toBeInstanceOf(RetriableError);
    expect(error.message).toContain('gave way to a statement that locks t');
    await task.pause();
    await task.delivers('t r 99');
    expect(task.events).toEqual(Array.from({ length: 100 }, (_, id) => `t r ${id}`));
  });

  test('a stalled task does not hold up a shutdown', async () => {
    await using _task = await capture({ 'max.batch.size': '1' }).streaming();
    await server.sql("INSERT INTO t SELECT generate_series(1, 600), repeat('x', 100000)");
    await until('the server waits for the task', () =>
      has("SELECT FROM pg_stat_activity WHERE wait_event = 'WalSenderWriteData'"),
    );
    const startMs = performance.now();
    await server.signal('SIGINT');
    const elapsedMs = performance.now() - startMs;
    await server.start();
    // Otherwise it takes `wal_sender_timeout`, which is 60 s.
    expect(elapsedMs).toBeLessThan(30_000);
  });
});
