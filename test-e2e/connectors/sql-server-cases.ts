/** The SQL connectors behind PgBouncer, and on a standby of PostgreSQL. */

import { RetriableError, SinkDriver, SourceDriver } from '@moldau/connect';
import { sqlSink, sqlSource } from '@moldau/connectors';
import { expect, onTestFinished, test } from 'vitest';
import { connectTo, type DatabaseServer } from '../support/databases.ts';
import type { Installed } from '../support/installed.ts';
import { until } from '../support/until.ts';
import { BY_BOTH, BY_ID, BY_TIME, ids, KEYED, numbered } from './sql-cases.ts';
import { untilSays } from './sql-source-cases.ts';

export function sqlServerCases(server: () => DatabaseServer, pgBouncer: Installed): void {
  test('SqlSource and SqlSink: they leave nothing in a pooled connection', async ({ skip }) => {
    if (pgBouncer.missing !== undefined) return skip(pgBouncer.missing);
    await using pool = await server().pgBouncer(pgBouncer.folder);
    const application = await connectTo(pool.settings);
    onTestFinished(() => application.close());
    await application.query({
      sql: 'CREATE TABLE pooled (id INT PRIMARY KEY, at timestamptz); RESET ALL; SET application_name = shop',
    });
    const session = async (): Promise<unknown> =>
      (await application.query({ sql: 'SELECT name, setting FROM pg_settings' })).rows;
    const before = await session();
    const { settings } = pool;
    await using sink = new SinkDriver(sqlSink, { ...settings, ...KEYED });
    const value = { id: 1, at: '2020-01-02T03:04:05Z' };
    await sink.put([{ topic: 'pooled', key: 1, value }]);
    for (const mode of [BY_BOTH, BY_TIME]) {
      await using source = new SourceDriver(sqlSource, { ...settings, ...mode, 'table.whitelist': 'pooled' });
      expect(await source.read(1)).toMatchObject([{ value }]);
      expect(await session()).toEqual(before);
    }
  });

  test('SqlSource and SqlSink: a standby that lags loses no row, and its promotion passes by itself', async () => {
    const primary = server();
    await primary.sql('CREATE TABLE lagging (id serial, at timestamptz)');
    await using standby = await primary.standby();
    onTestFinished(async () => {
      await primary.sql(`SELECT pg_drop_replication_slot('standby_${standby.port}')`);
    });
    const settings = { ...standby.settings, 'table.whitelist': 'lagging', 'poll.interval.ms': '50' };
    const insert = "INSERT INTO lagging (at) VALUES ('2020-01-01')";

    // The transaction that is open has the lower row, but began to write later.
    const [slow, quick] = [await connectTo(primary.settings), await connectTo(primary.settings)];
    onTestFinished(() => slow.close());
    await quick.query({ sql: 'BEGIN; SELECT txid_current()' });
    await slow.query({ sql: `BEGIN; ${insert}` });
    await quick.query({ sql: `${insert}; COMMIT` }).finally(() => quick.close());
    await using byId = new SourceDriver(sqlSource, { ...settings, ...BY_ID });
    await untilSays(byId, /transaction \d+ of the primary/);
    await slow.query({ sql: 'COMMIT' });
    expect(ids(await byId.read(2))).toEqual([1, 2]);

    // Two rows have the same time, and the standby has only one when that time is over.
    await primary.sql("INSERT INTO lagging (at) VALUES (now() + '0.5 s')");
    await byId.read(1);
    await standby.sql('SELECT pg_wal_replay_pause()');
    const holds = (condition: string): Promise<void> =>
      until(condition, async () => (await standby.sql(`SELECT ${condition}`))[0]?.[0] === 't');
    await holds("pg_get_wal_replay_pause_state() = 'paused'");
    await primary.sql('INSERT INTO lagging (at) SELECT max(at) FROM lagging');
    await holds("pg_last_wal_receive_lsn() > pg_last_wal_replay_lsn() AND now() > max(at) + '1 s' FROM lagging");
    await using byTime = new SourceDriver(sqlSource, { ...settings, ...BY_TIME });
    expect(await byTime.read(2)).toHaveLength(2);
    await untilSays(byTime, /wait for the replica/);
    await standby.sql('SELECT pg_wal_replay_resume()');
    expect(ids(await byTime.read(2)).toSorted()).toEqual([3, 4]);

    const url = `jdbc:postgresql://localhost:${standby.port},localhost:${primary.port}/postgres`;
    await using either = new SinkDriver(sqlSink, { ...primary.settings, ...KEYED, 'connection.url': url });
    await either.put(numbered('on_primary', [1]));
    expect(await primary.sql('TABLE on_primary')).toEqual([['1']]);
    await using sink = new SinkDriver(sqlSink, standby.settings);
    await expect(sink.put(numbered('lagging', [5]))).rejects.toThrow(RetriableError);
    await standby.sql('SELECT pg_promote()');
    await sink.put([]);
    expect(ids(await byId.read(2))).toEqual([4, 5]);
  });
}
