import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { connectTo, type DatabaseServer, installPgBouncer } from '../../support/databases.ts';
import { until } from '../../support/until.ts';
import { Capture, READ_MS, TABLE, untilReleased } from './fixture.ts';

const pgBouncer = await installPgBouncer();

/** Slots, timeouts, pools and failovers. */
export function serverCases(server: () => DatabaseServer, version: number): void {
  const sql: DatabaseServer['sql'] = (...statements) => server().sql(...statements);

  test.each([
    ['publication', 'COMMIT'],
    // A logical slot would wait for the transactions.
    ['slot', "SELECT pg_create_physical_replication_slot('s'); ROLLBACK"],
  ])('a task tries again if another connection creates its %s first', async (_, ending) => {
    await sql(TABLE);
    const rival = await connectTo(server().settings);
    using _rival = { [Symbol.dispose]: () => rival.close() };
    await rival.query({ sql: 'BEGIN; CREATE PUBLICATION p FOR TABLE t' });
    await using task = new Capture(server());
    await task.until('the task waits', async () => (await sql('SELECT FROM pg_locks WHERE NOT granted')).length > 0);
    await rival.query({ sql: ending });
    const overtaken = { name: 'RetriableError', message: expect.stringContaining('has just created it') };
    await expect(task.read(1, READ_MS)).rejects.toMatchObject(overtaken);
  });

  if (version < 18)
    test('a slot that is older than its publication gets advice that works', async () => {
      await sql(TABLE, "SELECT pg_create_logical_replication_slot('s', 'pgoutput')");
      await sql('INSERT INTO t VALUES (1)', 'CREATE PUBLICATION p FOR TABLE t');
      const settings = { 'snapshot.mode': 'no_data' };
      await using failed = new Capture(server(), settings);
      await expect(failed.read(1, READ_MS)).rejects.toThrow('drop it with pg_drop_replication_slot');
      await untilReleased(server());
      await sql("SELECT pg_drop_replication_slot('s')");
      await using task = await new Capture(server(), settings).streaming();
      await sql('INSERT INTO t VALUES (2)');
      await task.read(1, READ_MS);
      expect(task.events).toEqual(['t c 2']);
    });

  test('the WAL of the slot is reported while nothing commits, and when_needed replaces an invalidated slot', async () => {
    await sql(TABLE);
    await using task = await new Capture(server(), { 'max.batch.size': '1' }).streaming();
    const nextFile = ["UPDATE t SET v = 'a'", 'SELECT pg_switch_wal()'];
    await sql('INSERT INTO t SELECT generate_series(1, 30)', ...nextFile, ...nextFile);
    await until('the gauge has grown', () => Number(task.status.gauges.get('slot_wal_bytes')) > 2 ** 24);
    await task.pause();
    await sql('ALTER SYSTEM SET max_slot_wal_keep_size = 0', 'SELECT pg_reload_conf()');
    const lost = "SELECT FROM pg_replication_slots WHERE wal_status = 'lost'";
    await until('the slot is lost', async () => (await sql('CHECKPOINT', lost)).length > 0);
    await sql('ALTER SYSTEM RESET ALL', 'SELECT pg_reload_conf()');
    await task.fails(/max_slot_wal_keep_size/);
    await using again = new Capture(server(), { 'snapshot.mode': 'when_needed' }, task.offsets);
    await again.delivers('t r 30');
    await again.warns(/new snapshot/);
  });

  test('a slot that is older than its publication works', async () => {
    await sql(TABLE, "SELECT pg_create_logical_replication_slot('s', 'pgoutput')", 'INSERT INTO t VALUES (1)');
    await using task = await new Capture(server()).streaming();
    await sql('INSERT INTO t VALUES (2)');
    await task.delivers('t c 2');
    expect(task.events).toEqual(['t r 1', 't c 2']);
  });

  test('a start says that it waits for a transaction, and outlasts the timeouts of its user', async () => {
    await sql(`${TABLE}; INSERT INTO t SELECT generate_series(1, 30); CREATE PUBLICATION p FOR TABLE t; GRANT SELECT ON t TO reader;
      ALTER ROLE reader SET lock_timeout = 100; ALTER ROLE reader SET idle_in_transaction_session_timeout = 100`);
    const holder = await connectTo(server().settings);
    await holder.query({ sql: 'BEGIN; INSERT INTO t VALUES (0)' });
    await using task = new Capture(server(), { 'database.user': 'reader', 'max.batch.size': '1' });
    try {
      await task.until('the task has a note', () => /transactions that are open/.test(String(task.status.note)));
      await sleep(300);
    } finally {
      holder.close();
    }
    await task.read(1, READ_MS);
    await sleep(300);
    await task.delivers('t r 30');
    await task.until('the note is gone', () => task.status.note === undefined);
  });

  test('a pool without replication is refused, and keeps no setting', async ({ skip }) => {
    if (pgBouncer.missing !== undefined) return skip(pgBouncer.missing);
    await using pool = await server().pgBouncer(pgBouncer.folder);
    const settings = "SELECT name, setting FROM pg_settings WHERE source = 'session'";
    const before = await pool.sql(settings);
    await using task = new Capture(pool);
    // From 1.23 on PgBouncer passes replication through, and the task gets as far as the tables.
    await task.fails(/Connect to the server itself|No table matches/);
    expect(await pool.sql(settings)).toEqual(before);
  });

  if (version < 16) return;
  test('a standby serves the snapshot and the stream, also through its promotion', async () => {
    await sql(TABLE, 'INSERT INTO t VALUES (1); CREATE PUBLICATION p FOR TABLE t');
    await using standby = await server().standby();
    await using task = new Capture(standby);
    // A new slot on a standby waits for this record, which a busy primary writes each 15 s.
    await task.until('the row is read', () =>
      sql('SELECT pg_log_standby_snapshot()').then(() => task.records.length > 0),
    );
    await standby.sql('SELECT pg_promote()', 'INSERT INTO t VALUES (2)');
    await task.delivers('t c 2');
    await task.pause();
    await standby.sql('INSERT INTO t VALUES (3)');
    await task.delivers('t c 3');
    expect(task.events).toEqual(['t r 1', 't c 2', 't c 3']);
  });

  if (version < 17) return;
  test('the task follows a failover, unless it has delivered what the standby lacks', async () => {
    await sql(TABLE);
    await using standby = await server().standby();
    await using task = await new Capture(server()).streaming();
    await sql('INSERT INTO t VALUES (1)');
    await task.delivers('t c 1');
    await task.until('the standby has the slot', async () => {
      const end = await sql('SELECT pg_log_standby_snapshot()');
      const replayed = `SELECT WHERE pg_last_wal_replay_lsn() >= '${end}'`;
      await until('the standby has the WAL', async () => (await standby.sql(replayed)).length > 0);
      // The standby keeps no copy of a slot that lags behind it, so the task must first confirm this record.
      const confirmed = `SELECT FROM pg_replication_slots WHERE slot_name = 's' AND confirmed_flush_lsn >= '${end}'`;
      await task.until('the slot has reached the record', async () => (await sql(confirmed)).length > 0);
      const synced = 'SELECT FROM pg_replication_slots WHERE synced AND NOT temporary';
      return (await standby.sql('SELECT pg_sync_replication_slots()', synced)).length > 0;
    });
    await task.pause();
    await sql('INSERT INTO t VALUES (2)');
    await until('the standby has the row', async () => (await standby.sql('TABLE t')).length === 2);

    await using moved = new Capture(standby, {}, task.offsets);
    const waiting = { name: 'RetriableError', message: expect.stringMatching(/promot/) };
    await expect(moved.read(1, READ_MS)).rejects.toMatchObject(waiting);
    await standby.sql('SELECT pg_promote()', 'INSERT INTO t VALUES (3)', 'SELECT pg_switch_wal()');

    await sql('INSERT INTO t VALUES (99)');
    await task.delivers('t c 99');
    await using ahead = new Capture(standby, {}, task.offsets);
    await ahead.fails(/was promoted at/);

    await moved.delivers('t c 3');
    expect(moved.events).toEqual(['t c 2', 't c 3']);
  });

  test('slot.failover=true changes a slot that exists', async () => {
    await sql(TABLE, "SELECT pg_create_logical_replication_slot('s', 'pgoutput')");
    await using _task = await new Capture(server(), { 'slot.failover': 'true' }).streaming();
    expect(await sql("SELECT failover FROM pg_replication_slots WHERE slot_name = 's'")).toEqual([['t']]);
  });
}
