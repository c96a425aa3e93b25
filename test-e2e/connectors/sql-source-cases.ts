/** The SQL source delivers every row, or stops and says why. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { JsonObject, RawConfig, SourceDriver } from '@moldau/connect';
import { describe, expect, onTestFinished, test } from 'vitest';
import { connectTo, runOn } from '../support/databases.ts';
import { nightlyUnless } from '../support/tier.ts';
import { until } from '../support/until.ts';
import { stopsAtGap } from './gaps.ts';
import { BY_BOTH, BY_ID, BY_TIME, ids, type Product, QUIET_MS, range, type SqlFixture, toolsOf } from './sql-cases.ts';

/** Waits until the note or a warning matches. No record may come meanwhile. */
export function untilSays(task: SourceDriver, pattern: RegExp): Promise<void> {
  return until(`the status matches ${pattern}`, async () => {
    expect(await task.readFor(5)).toEqual([]);
    return pattern.test([task.status.note, ...task.status.warnings].join());
  });
}

/** An audit pauses for a multiple of its duration, which is long on a busy machine. */
const AUDIT_MS = 15_000;

export function sqlSourceCases(product: Product, fixture: () => SqlFixture): void {
  const { source, sql, timestamp } = toolsOf(product, fixture);
  const from = (table: string, config: RawConfig, offset?: JsonObject): SourceDriver =>
    source({ 'table.whitelist': table, ...config }, offset && { offsets: [{ partition: { table }, offset }] });
  const counter = { sqlite: 'INTEGER', mariadb: 'INT AUTO_INCREMENT', postgresql: 'serial' }[product];
  const minutesAhead = (minutes: number, timeZone = 'UTC'): string =>
    new Date(Date.now() + minutes * 60_000).toLocaleString('sv', { timeZone });

  test('SqlSource: ids that are equal, zero or negative come once across pages and restarts', async () => {
    const all = [-1, 0, 0, 0, 0, 5, 5, 9];
    await sql('CREATE TABLE twins (id INT)', `INSERT INTO twins VALUES ${all.map((id) => `(${id})`)}`);
    await using task = from('twins', { ...BY_ID, 'batch.max.rows': '2' });
    while (!ids(await task.read(1)).includes(9)) await task.restart();
    expect(ids(task.records)).toEqual(all);
  });

  // Each of these two reads 20,000 rows. They run on one product, and on all at night.
  test(
    'SqlSource: a burst comes whole, and a row behind it stops the task',
    nightlyUnless(product === 'sqlite'),
    async () => {
      const all = range(0, 21_000).map((at) => 2 * at);
      await sql('CREATE TABLE burst (id INT PRIMARY KEY)', `INSERT INTO burst VALUES ${all.map((id) => `(${id})`)}`);
      await using task = from('burst', { ...BY_ID, 'batch.max.rows': '3000' });
      expect(String(ids(await task.read(all.length, AUDIT_MS)))).toBe(String(all));
      await sql('INSERT INTO burst VALUES (30001)');
      await expect(task.read(1, AUDIT_MS)).rejects.toThrow(/"burst" has got rows behind the offset/);
    },
  );

  test('SqlSource: a row far behind the offset stops the task', nightlyUnless(product === 'sqlite'), async () => {
    await sql(
      'CREATE TABLE far (id INT PRIMARY KEY)',
      `INSERT INTO far VALUES ${range(1, 20_002).map((id) => `(${id})`)}`,
    );
    await using task = from('far', { ...BY_ID, 'batch.max.rows': '30000' });
    await task.read(20_001, AUDIT_MS);
    await until('only the newest rows are counted', async () => {
      await task.readFor(5);
      return String(task.offsets[0]?.offset?.['audit']).includes('"first"');
    });
    await task.stop();
    await sql('INSERT INTO far VALUES (0)');
    await expect(task.read(1, 4 * AUDIT_MS)).rejects.toThrow(/"far" has got rows behind the offset/);
  });

  // These cases of the audit run on two products, and on all at night.
  describe('audit', nightlyUnless(product !== 'mariadb'), () => {
    test.each([BY_ID, BY_TIME, BY_BOTH])('SqlSource: $mode finds a late row that comes with deletes', async (mode) => {
      const insert = (id: number): string => `INSERT INTO hidden VALUES (${id}, '2020-01-0${id} 00:00:00')`;
      await sql(
        'DROP TABLE IF EXISTS hidden',
        `CREATE TABLE hidden (id INT, at ${timestamp})`,
        ...[1, 3, 5, 6, 7].map(insert),
      );
      await using stopped = from('hidden', mode);
      await stopped.read(5);
      await stopped.stop();
      await sql('DELETE FROM hidden WHERE id = 1', insert(2));
      await expect(stopped.read(9, AUDIT_MS)).rejects.toThrow(/rows behind the offset/);
      await using running = from('hidden', mode);
      await running.read(5);
      await sql('BEGIN', 'DELETE FROM hidden WHERE id < 6', insert(4), 'COMMIT');
      await expect(running.read(1, AUDIT_MS)).rejects.toThrow(/rows behind the offset/);
    });

    test('SqlSource: it reports a table that is refilled under its old ids, but not one updated row', async () => {
      const parts =
        product === 'postgresql' ? 'PARTITION BY LIST (id); CREATE TABLE refilled1 PARTITION OF refilled DEFAULT' : '';
      const fill = (n: number, end: number): string =>
        `INSERT INTO refilled VALUES ${range(1, end).map((id) => `(${id}, ${n})`)}`;
      await sql(
        `CREATE TABLE refilled (id INT, n INT) ${parts}`,
        fill(0, 3),
        'CREATE VIEW refilled_view AS SELECT * FROM refilled',
      );
      await using table = from('refilled', BY_ID);
      await using view = from('refilled_view', BY_ID);
      await using query = source({ ...BY_ID, query: 'SELECT * FROM refilled', 'topic.prefix': 't' });
      /** Returns the error of each task, or its warnings. */
      const reportsAfter = async (...statements: string[]): Promise<string[]> => {
        await sql(...statements);
        const reports: string[] = [];
        for (const task of [table, view, query]) {
          reports.push(await task.read(1).then(() => task.status.warnings.join(), String));
          await task.stop();
        }
        return reports;
      };
      await reportsAfter();
      expect(
        await reportsAfter('UPDATE refilled SET n = 1 WHERE id = 2', 'INSERT INTO refilled VALUES (3, 0)'),
      ).toEqual(['', '', '']);
      const reports = await reportsAfter(`${product === 'sqlite' ? 'DELETE FROM' : 'TRUNCATE'} refilled`, fill(7, 5));
      for (const report of reports) expect(report).toMatch(/was (replaced or )?refilled/);
      if (product !== 'postgresql') return;
      expect(reports[0]).toContain('accepted.gaps');
      await using updated = from('refilled', BY_ID);
      await updated.read(4);
      await sql(
        'CREATE TABLE refilled2 PARTITION OF refilled FOR VALUES IN (9); UPDATE refilled SET n = 8; INSERT INTO refilled VALUES (9, 0)',
      );
      expect(ids(await updated.read(1))).toEqual([9]);
    });

    test.each([BY_ID, BY_TIME, BY_BOTH])(
      'SqlSource: $mode finds a row that came behind its offset during a stop',
      async (mode) => {
        const insert = (id: number): string => `INSERT INTO behind VALUES (${id}, '2020-01-0${id} 00:00:00')`;
        await sql(
          'DROP TABLE IF EXISTS behind',
          `CREATE TABLE behind (id INT, at ${timestamp})`,
          ...[1, 3, 4].map(insert),
        );
        await using task = from('behind', mode);
        await task.read(3);
        await task.stop();
        await sql(insert(2), insert(5));
        const accepted = await stopsAtGap(task, 'rows behind the offset');
        const offset = task.offsets[0]?.offset ?? {};
        await using warned = from('behind', { ...mode, ...accepted }, offset);
        expect(ids(await warned.read(1))).toContain(5);
        expect(warned.status.warnings.join()).toMatch(/rows behind the offset/);
        await sql(insert(0).replace('2020-01-00', '2019-01-01'));
        await expect(warned.readFor(AUDIT_MS)).rejects.toThrow('rows behind the offset');
        await using lowered = from('behind', mode, { ...offset, incrementing: 1, timestamp: '2020-01-01 00:00:00' });
        expect(ids(await lowered.read(4))).toEqual([2, 3, 4, 5]);
      },
    );
  });

  test('SqlSource: null stops the task, unless it may be left out', async () => {
    await sql(
      `CREATE TABLE blank (id INT, at ${timestamp}, made ${timestamp})`,
      "INSERT INTO blank VALUES (1, '2020-01-01 00:00:00', NULL)",
    );
    await using task = from('blank', BY_BOTH);
    await task.read(1);
    await sql("INSERT INTO blank VALUES (2, NULL, '2020-01-02 00:00:00')");
    await expect(task.read(1, AUDIT_MS)).rejects.toThrow(/"blank" has rows with null.* in .at.*validate.non.null/);
    await sql("INSERT INTO blank VALUES (3, '2020-01-03 00:00:00', NULL)");
    const offset = { timestamp: '2020-01-01 00:00:00', incrementing: '1' };
    await using moved = from('blank', BY_BOTH, offset);
    await expect(moved.read(1, AUDIT_MS)).rejects.toThrow(/rows with null/);
    await using stored = from('blank', { ...BY_BOTH, 'validate.non.null': 'false' }, offset);
    expect(ids(await stored.read(1))).toEqual([3]);
    await stored.restart();
    expect(await stored.readFor(QUIET_MS)).toEqual([]);
    await untilSays(stored, /rows with null/);
    await using both = from('blank', { ...BY_BOTH, 'timestamp.column.name': 'at, made' });
    expect(ids(await both.read(3))).toEqual([1, 2, 3]);
  });

  test('SqlSource: a table that is altered goes on, and one that is replaced or renamed stops the task', async () => {
    await sql('CREATE TABLE moving (id INT, n TEXT, old INT)', "INSERT INTO moving VALUES (1, 'a', 1)");
    await using task = from('moving', BY_ID);
    await task.read(1);
    const rebuild = { sqlite: 'VACUUM', mariadb: 'ALTER TABLE moving FORCE', postgresql: 'VACUUM FULL moving' }[
      product
    ];
    await sql(
      'ALTER TABLE moving DROP COLUMN old',
      'ALTER TABLE moving ADD COLUMN more TEXT',
      rebuild,
      "INSERT INTO moving VALUES (2, 'b', 'x')",
    );
    expect((await task.read(1))[0]?.value).toEqual({ id: 2, n: 'b', more: 'x' });
    await sql('ALTER TABLE moving RENAME TO moved');
    await expect(task.read(1)).rejects.toThrow(/moving/);
    // MariaDB keeps the time of a table's creation in seconds.
    if (product === 'mariadb') await sleep(1100);
    await sql('CREATE TABLE moving (id INT, n TEXT)', "INSERT INTO moving VALUES (1, 'c'), (2, 'd'), (3, 'e')");
    await expect(task.read(1)).rejects.toThrow(/"moving" was replaced/);
    await using ahead = from('moving', BY_ID, { incrementing: '9' });
    await untilSays(ahead, /ends before the offset/);
  });

  test.each(['Europe/Prague', 'America/New_York'])('SqlSource: db.timezone=%s reads local times', async (zone) => {
    const rows = ['2024-07-01 12:00:00', minutesAhead(-61, zone), minutesAhead(61, zone)].map(
      (at, id) => `(${id}, '${at}')`,
    );
    await sql(
      'DROP TABLE IF EXISTS local_times',
      `CREATE TABLE local_times (id INT, at ${timestamp})`,
      `INSERT INTO local_times VALUES ${rows}`,
    );
    await using task = from('local_times', { ...BY_BOTH, 'db.timezone': zone });
    const records = await task.read(2);
    expect(ids(records)).toEqual([0, 1]);
    const instant = Date.UTC(2024, 6, 1, zone === 'Europe/Prague' ? 10 : 16) * 1000;
    expect(records[0]?.value).toEqual({ id: 0, at: product === 'sqlite' ? '2024-07-01 12:00:00' : instant });
    await using later = from('local_times', {
      ...BY_TIME,
      'db.timezone': zone,
      'timestamp.initial': String(instant / 1000),
    });
    expect(ids(await later.read(1))).toEqual([1]);
    await using now = from('local_times', { ...BY_TIME, 'db.timezone': zone, 'timestamp.initial': '-1' });
    await until('the start is stored', async () => (await now.readFor(5)).length + now.offsets.length > 0);
    expect(now.records).toEqual([]);
  });

  test('SqlSource: it finds tables and their counters while it runs, and refuses two for one topic', async () => {
    const create = (name: string): Promise<unknown> =>
      sql(`CREATE TABLE ${name} (n INT, id ${counter} PRIMARY KEY)`, `INSERT INTO ${name} (n) VALUES (7)`);
    for (const name of ['found_a', 'found_secret', 'found_old']) await create(name);
    await sql('CREATE VIEW found_view AS SELECT * FROM found_a');
    await using task = source({
      ...{ mode: 'incrementing', 'table.poll.interval.ms': '20', 'table.include.list': '.*\\.found_.*' },
      ...{ 'table.blacklist': 'found_secret', 'table.exclude.list': '.*old', 'incrementing.column.mapping': '.*ä:n' },
    });
    await task.read(1);
    await create('found_ä');
    await task.read(1);
    expect(task.records.map(({ topic }) => topic)).toEqual(['found_a', 'found__']);
    expect(task.offsets).toMatchObject([{ offset: { incrementing: '1' } }, { offset: { incrementing: '7' } }]);
    await create('found_ö');
    await expect(task.read(1)).rejects.toThrow(/found_ä.*found_ö.*share the topic/);
    await using views = source({ ...BY_ID, 'table.include.list': 'found_.*', 'table.types': 'VIEW' });
    expect(await views.read(1)).toMatchObject([{ topic: 'found_view' }]);
    await sql('DROP VIEW found_view');
    await expect(views.read(1)).rejects.toMatchObject({
      name: 'RetriableError',
      message: expect.stringMatching(/is gone/),
    });
    await untilSays(views, /No table matches/);
  });

  if (product === 'sqlite') {
    test('SqlSource: with only a prefix it reads all tables, by a column in any case', async () => {
      const own = { 'connection.url': 'jdbc:sqlite:payments.db' };
      await runOn(connectTo(own, fixture().directories), [
        'CREATE TABLE payments (id integer PRIMARY KEY, Timestamp DATETIME DEFAULT CURRENT_TIMESTAMP)',
        'INSERT INTO payments (id) VALUES (3)',
      ]);
      await using task = source({ ...own, ...BY_TIME, 'timestamp.column.name': 'timestamp', 'topic.prefix': 'db-' });
      expect(await task.read(1)).toMatchObject([{ topic: 'db-payments', value: { id: 3 } }]);
    });
    return;
  }

  test('SqlSource: rows wait for a transaction that commits an earlier one, also through a query', async () => {
    await sql(`CREATE TABLE late (id ${counter} PRIMARY KEY, at ${timestamp})`);
    const slow = await connectTo(fixture().settings);
    onTestFinished(() => slow.close());
    await slow.query({ sql: 'BEGIN' });
    await slow.query({ sql: "INSERT INTO late (at) VALUES ('2020-01-01')" });
    await sql("INSERT INTO late (at) VALUES ('2020-01-02')");
    const writersOnly = { 'idle.transaction.wait.ms': '0', 'poll.interval.ms': '50' };
    await using byId = from('late', { ...BY_ID, ...writersOnly });
    await using byTime = source({ ...BY_TIME, ...writersOnly, query: 'SELECT * FROM late', 'topic.prefix': 't' });
    for (const task of [byId, byTime]) await untilSays(task, /wait for the end of the transaction/);
    await slow.query({ sql: 'COMMIT' });
    for (const task of [byId, byTime]) expect(ids(await task.read(2))).toEqual([1, 2]);
  });

  test('SqlSource: writers that commit out of order lose no row', async () => {
    await sql(`CREATE TABLE crowd (id ${counter} PRIMARY KEY, n INT)`);
    await using task = from('crowd', { ...BY_ID, 'poll.interval.ms': '100' });
    const write = async (n: number): Promise<void> => {
      const writer = await connectTo(fixture().settings);
      onTestFinished(() => writer.close());
      for (const round of range(0, 50)) {
        await writer.query({ sql: 'BEGIN' });
        await writer.query({ sql: `INSERT INTO crowd (n) VALUES (${n})` });
        await sleep(round === 10 * n ? 250 : n);
        await writer.query({ sql: round % 10 === 9 ? 'ROLLBACK' : 'COMMIT' });
      }
    };
    await Promise.all(range(0, 5).map(write));
    const all = (await sql('SELECT id FROM crowd ORDER BY id')).map(Number);
    expect(ids(await task.read(all.length))).toEqual(all);
  });

  test('SqlSource: a wider type of its timestamp makes no row late', async () => {
    const [narrow, widen] =
      product === 'mariadb' ? ['DATETIME', 'MODIFY at DATETIME(6)'] : ['date', 'ALTER at TYPE timestamptz'];
    await sql(`CREATE TABLE widened (id INT, at ${narrow})`, "INSERT INTO widened VALUES (1, '2020-01-10')");
    await using task = from('widened', BY_BOTH);
    await task.read(1);
    await task.stop();
    await sql(`ALTER TABLE widened ${widen}`, "INSERT INTO widened VALUES (2, '2020-01-11')");
    expect(ids(await task.read(1))).toEqual([2]);
  });

  test('SqlSource: timestamp.granularity', async () => {
    await sql(`CREATE TABLE grains (id ${timestamp})`, "INSERT INTO grains VALUES ('1970-01-01 00:00:01.002003')");
    const forms = {
      connect_logical: 1002,
      micros_string: '1002003',
      nanos_long: 1_002_003_000,
      nanos_iso_datetime_string: '1970-01-01T00:00:01.002003000',
    };
    for (const [form, value] of Object.entries(forms)) {
      await using task = from('grains', { mode: 'bulk', 'timestamp.granularity': form });
      expect(ids(await task.read(1))).toEqual([value]);
    }
  });

  if (product === 'mariadb') {
    test('SqlSource: a zero date comes once, by a URL of MySQL', async () => {
      await sql(
        'CREATE TABLE zero (id INT, at DATETIME NOT NULL)',
        "INSERT INTO zero VALUES (1, '0000-00-00'), (2, '2020-01-02')",
      );
      const url = `${fixture().settings['connection.url']?.replace('mariadb', 'mysql')}?useSSL=true&useUnicode=true&serverTimezone=GMT%2B8`;
      for (const [more, hours] of [
        [{}, 0],
        [{ 'connection.url': url }, -8],
      ] as const) {
        await using task = from('zero', { ...BY_BOTH, 'batch.max.rows': '1', ...more });
        await task.read(2);
        await task.readFor(QUIET_MS);
        expect(task.records.map(({ value }) => value)).toEqual([
          { id: 1, at: null },
          { id: 2, at: Date.UTC(2020, 0, 2, hours) * 1000 },
        ]);
      }
    });
    return;
  }

  test('SqlSource: a user without privileges waits for a transaction that has its time, but has not yet written', async () => {
    await sql(
      'CREATE TABLE begun (id INT, at timestamptz DEFAULT now())',
      "CREATE USER poller PASSWORD 'p'",
      'GRANT SELECT ON begun TO poller',
    );
    const slow = await connectTo(fixture().settings);
    onTestFinished(() => slow.close());
    await slow.query({ sql: 'BEGIN' });
    await sql('INSERT INTO begun VALUES (2)');
    await using task = from('begun', {
      ...BY_BOTH,
      'connection.user': 'poller',
      'connection.password': 'p',
      'poll.interval.ms': '50',
    });
    await using impatient = from('begun', { ...BY_BOTH, 'idle.transaction.wait.ms': '50', 'poll.interval.ms': '50' });
    await untilSays(task, /wait for the end of the transaction of process/);
    await impatient.read(1);
    await slow.query({ sql: 'INSERT INTO begun VALUES (1); COMMIT' });
    expect(ids(await task.read(2))).toEqual([1, 2]);
    await expect(impatient.read(1, AUDIT_MS)).rejects.toThrow(/rows behind the offset/);
  });

  test('SqlSource: NaN in a Decimal is a bad record, and numeric.mapping chooses types', async () => {
    await sql(
      'CREATE TABLE nan (id numeric(4), n numeric(10,2), wide numeric(30,1))',
      "INSERT INTO nan VALUES (1, 'NaN', 1), (2, 1.5, 1)",
    );
    await expect(from('nan', BY_ID).read(1)).rejects.toThrow(/"n".*decimal.handling.mode=string/);
    await using task = from('nan', { ...BY_ID, 'decimal.handling.mode': 'string' });
    expect(await task.read(2)).toMatchObject([{ value: { n: 'NaN' } }, { value: { n: '1.50' } }]);
    const rest = { precision_only: ['1.50', '1.0'], best_fit: [1.5, '1.0'], best_fit_eager_double: [1.5, 1] };
    for (const [mapping, [n, wide]] of Object.entries(rest)) {
      await using mapped = from('nan', { ...BY_ID, 'numeric.mapping': mapping, 'errors.tolerance': 'all' });
      expect((await mapped.read(1)).at(-1)?.value).toEqual({ id: 2, n, wide });
    }
  });

  test('SqlSource: currentSchema, schema.pattern and names without quotes select the table', async () => {
    await sql(
      'CREATE SCHEMA side',
      'CREATE TABLE side.twice AS SELECT 1 AS id',
      'CREATE TABLE twice AS SELECT 2 AS id',
    );
    const url = `${fixture().settings['connection.url']}?currentSchema=side&user=moldau&password=se%20cret`;
    for (const config of [
      { 'connection.url': url, 'connection.user': '', 'connection.password': '' },
      { 'schema.pattern': 'si%' },
      { 'table.whitelist': 'Side.TWICE', 'incrementing.column.name': 'ID', 'quote.sql.identifiers': 'never' },
    ]) {
      await using task = from('twice', { ...BY_ID, ...config });
      expect(ids(await task.read(1))).toEqual([1]);
    }
  });
}
