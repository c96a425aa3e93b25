import {
  ConfigError,
  type ConnectRecord,
  configOf,
  type RawConfig,
  RetriableError,
  SinkDriver,
  SourceDriver,
  type SourceDriverOptions,
  unsentOf,
} from '@moldau/connect';
import { extractNewRecordState, postgresCdcSource, sqlSink } from '@moldau/connectors';
import { afterEach, describe, expect, test } from 'vitest';
import { Snapshot } from '../../packages/services/connectors/src/postgres-cdc/snapshot.ts';
import type { Database } from '../../packages/services/connectors/src/sql/database.ts';
import { PostgresDatabase } from '../../packages/services/connectors/src/sql/drivers/postgres.ts';
import { connectTo, type DatabaseServer, PASSWORD, USER } from '../support/databases.ts';
import { until } from '../support/until.ts';
import { firstRecords, runInWorker } from './shared-worker.ts';

type Row = { readonly id: number; readonly n?: number };

interface Event {
  readonly op: string;
  readonly before: Row | null;
  readonly after: Row | null;
  readonly source: { readonly ts_ms: number; readonly lsn: number };
}

const READ_MS = 30_000;
const QUIET_MS = 80;
/** Too large for a row, and random, so that it is not compressed. */
const LARGE = "(SELECT string_agg(md5(n::text), '') FROM generate_series(1, 300) n)";

const eventOf = ({ value }: ConnectRecord): Event => value as unknown as Event;
const offsetOf = ({ offsets }: SourceDriver): { lsn?: unknown; snapshot_table?: unknown } => offsets[0]?.offset ?? {};
const brief = (record: ConnectRecord): string =>
  `${record.value === null ? 'tombstone' : eventOf(record).op} ${Object.values(record.key ?? {})}`.trim();

export function postgresCdcCases(server: () => DatabaseServer): void {
  const sql: DatabaseServer['sql'] = (...statements) => server().sql(...statements);
  const cell = async (query: string): Promise<unknown> => (await sql(query))[0]?.[0];
  const tasks: SourceDriver[] = [];

  /** Captures the schema `name`, with a slot and a publication of its own. */
  const settingsOf = (name: string): RawConfig => ({
    'database.hostname': '127.0.0.1',
    'database.port': String(server().port),
    'database.user': USER,
    'database.password': PASSWORD,
    'database.dbname': 'postgres',
    'topic.prefix': 'db',
    'slot.name': name,
    'publication.name': `${name} 'of' "tests"`,
    'schema.include.list': name,
  });

  function capture(name: string, config: RawConfig = {}, options: SourceDriverOptions = {}): SourceDriver {
    const task = new SourceDriver(postgresCdcSource, { ...settingsOf(name), ...config }, options);
    tasks.push(task);
    return task;
  }

  const untilReleased = (): Promise<void> =>
    until(
      'no slot is in use',
      async () => (await cell('SELECT count(*) FROM pg_replication_slots WHERE active')) === '0',
    );
  const stop = (task: SourceDriver): Promise<void> => task.stop().then(untilReleased);
  const untilStreaming = (task: SourceDriver): Promise<void> =>
    until('the snapshot is complete', async () => {
      await task.readFor(5);
      return task.offsets.some(({ offset }) => offset !== null && !('snapshot_table' in offset));
    });

  describe('change capture', () => {
    afterEach(async () => {
      await Promise.all(tasks.splice(0).map((task) => task.stop()));
      await untilReleased();
      await sql('SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots');
    });

    test('PostgresCdcSource: delivers', async () => {
      const values = `9007199254740993, 12345678901234567890.10, 0.1, 7.5, '2023-11-14 22:13:20.000001', '2024-01-01 03:00:00.000007+03',
        '0001-01-01 BC', 'infinity', '01:02:03.000004', true, '\\x00ff', '{"a": 1}', '{1,2}', '😀', 'hidden'`;
      await sql(
        'CREATE SCHEMA d; CREATE DOMAIN d.money AS numeric(5, 1)',
        `CREATE TABLE d.t (id int PRIMARY KEY, big int8, price numeric(30, 2), free numeric, own d.money, at timestamp, zoned timestamptz,
          day date, never timestamp, clock time, yes bool, raw bytea, doc jsonb, list int[], "__proto__" text, secret text,
          twice int GENERATED ALWAYS AS (id * 2) STORED)`,
        `INSERT INTO d.t VALUES (1, ${values})`,
      );
      const task = capture('d', { 'column.exclude.list': '.*\\.secret', 'database.sslmode': 'require' });
      const [read] = await task.read(1, READ_MS);
      await sql(`INSERT INTO d.t VALUES (2, ${values})`);
      const [created] = await task.read(1, READ_MS);
      const row = {
        ...{
          big: 9_007_199_254_740_993n,
          price: '12345678901234567890.10',
          free: '0.1',
          own: '7.5',
          at: 1_700_000_000_000_001,
        },
        ...{
          zoned: '2024-01-01T00:00:00.000007Z',
          day: -719_528,
          never: 2n ** 63n - 1n,
          clock: 3_723_000_004,
          yes: true,
        },
        ...{ raw: Buffer.from([0, 255]), doc: '{"a": 1}', list: '{1,2}', ['__proto__']: '😀' },
      };
      const source = { connector: 'postgresql', name: 'db', db: 'postgres', schema: 'd', table: 't' };
      expect(read).toMatchObject({
        topic: 'db.d.t',
        key: { id: 1 },
        value: { op: 'r', source: { ...source, snapshot: 'true' } },
      });
      expect(created).toMatchObject({
        key: { id: 2 },
        value: { op: 'c', before: null, source: { ...source, snapshot: 'false' } },
      });
      expect(task.records.map((record) => eventOf(record).after)).toEqual([1, 2].map((id) => ({ id, ...row })));
      expect([created?.keySchema, created?.valueSchema]).toEqual([read?.keySchema, read?.valueSchema]);
      expect(Math.abs(Number(created && eventOf(created).source.ts_ms) - Date.now())).toBeLessThan(READ_MS);
    });

    test('PostgresCdcSource: tombstones', async () => {
      await sql('CREATE SCHEMA k; CREATE TABLE k.t (id int PRIMARY KEY, n int)');
      const task = capture('k');
      await untilStreaming(task);
      await sql(
        'INSERT INTO k.t VALUES (1, 1)',
        'UPDATE k.t SET n = 2',
        'UPDATE k.t SET id = 2',
        'DELETE FROM k.t',
        'TRUNCATE k.t',
      );
      const records = await task.read(8, READ_MS);
      expect(records.map(brief)).toEqual(['c 1', 'u 1', 'd 1', 'tombstone 1', 'c 2', 'd 2', 'tombstone 2', 't']);
      expect(records[2]).toMatchObject({
        value: { before: { id: 1, n: null } },
        headers: [{ name: '__debezium.newkey', value: { id: 2 } }],
      });
      expect(records[4]?.headers).toMatchObject([{ name: '__debezium.oldkey', value: { id: 1 } }]);
    });

    test('PostgresCdcSource: large values, new columns and deletes reach a copy through the SQL sink', async () => {
      await sql(`CREATE SCHEMA c; CREATE TABLE c.t (id int PRIMARY KEY, n int, large text); CREATE TABLE c.whole (LIKE c.t INCLUDING ALL);
        ALTER TABLE c.whole REPLICA IDENTITY FULL; INSERT INTO c.t SELECT n, 0, ${LARGE} FROM generate_series(1, 2) n;
        INSERT INTO c.whole TABLE c.t`);
      const task = capture('c');
      await task.read(4, READ_MS);
      for (const table of ['c.t', 'c.whole']) {
        await sql(`UPDATE ${table} SET n = 1 WHERE id = 1; DELETE FROM ${table} WHERE id = 2; ALTER TABLE ${table} ADD at timestamptz;
          INSERT INTO ${table} VALUES (3, 3, 'x', now())`);
      }
      const updates = (await task.read(8, READ_MS)).filter((record) => brief(record) === 'u 1').map(eventOf);
      expect(updates).toMatchObject([
        { before: null },
        { before: { n: 0 }, after: { large: expect.stringMatching(/^\w{9600}$/) } },
      ]);
      expect(updates[0]?.after).toEqual({ id: 1, n: 1 });
      expect(task.records.flatMap(unsentOf)).toEqual(['large']);
      const unwrap = extractNewRecordState.create(configOf(extractNewRecordState, {}));
      const rights = { 'auto.create': 'true', 'auto.evolve': 'true', 'delete.enabled': 'true' };
      await using sink = new SinkDriver(sqlSink, {
        ...server().settings,
        ...rights,
        'insert.mode': 'upsert',
        'pk.mode': 'record_key',
      });
      await sink.put(task.records.flatMap((record) => unwrap(record) ?? []));
      for (const table of ['c.t', 'c.whole']) {
        expect(await sql(`TABLE "db.${table}" ORDER BY id`)).toEqual(await sql(`TABLE ${table} ORDER BY id`));
      }
    });

    test('PostgresCdcSource: a worker copies a table exactly through JSON with schemas', async () => {
      await sql(`CREATE SCHEMA w; CREATE TABLE w.t (id int8 PRIMARY KEY, price numeric(30, 2), free numeric, at timestamp,
          zoned timestamptz, day date, raw bytea, doc jsonb, tag uuid, yes bool, ratio real);
        INSERT INTO w.t SELECT 9007199254740993 + n, -12345678901234567890.10, 1e-40, now(), now(), 'infinity', '\\x00ff',
          '{"n": 9007199254740993}', gen_random_uuid(), true, 0.1 FROM generate_series(0, 2) n;
        CREATE UNIQUE INDEX by_tag ON w.t (tag); ALTER TABLE w.t ALTER tag SET NOT NULL, REPLICA IDENTITY USING INDEX by_tag`);
      const json = { 'key.converter': 'JsonConverter', 'value.converter.schemas.enable': 'true' };
      await using _source = await runInWorker('capture', {
        'connector.class': 'PostgresConnector',
        ...json,
        ...settingsOf('w'),
      });
      await firstRecords('db.w.t', 3);
      await using _sink = await runInWorker('copy', {
        ...{
          'connector.class': 'JdbcSinkConnector',
          topics: 'db.w.t',
          'table.name.format': 'w_copy',
          ...json,
          ...server().settings,
        },
        ...{ transforms: 'unwrap', 'transforms.unwrap.type': 'ExtractNewRecordState' },
        ...{ 'insert.mode': 'upsert', 'pk.mode': 'record_key', 'delete.enabled': 'true', 'auto.create': 'true' },
      });
      await sql(`DELETE FROM w.t WHERE id = 9007199254740993; UPDATE w.t SET tag = gen_random_uuid() WHERE id = 9007199254740994;
        INSERT INTO w.t (id, tag) VALUES (1, gen_random_uuid())`);
      await until('the copy exists', async () => (await cell("SELECT to_regclass('w_copy')")) !== null);
      await until('the copy has the last row', async () => (await cell('SELECT min(id) FROM w_copy')) === '1');
      const columns = 'SELECT id, price, free, at, zoned, day, raw, doc, tag, yes, ratio FROM';
      expect(await sql(`${columns} w_copy ORDER BY id`)).toEqual(await sql(`${columns} w.t ORDER BY id`));
    });

    test('PostgresCdcSource: resumes', async () => {
      // The transaction is larger than what the task buffers.
      await sql('CREATE SCHEMA h; CREATE TABLE h.t (id int PRIMARY KEY, pad text)');
      const task = capture('h', { 'max.batch.size': '100' });
      await untilStreaming(task);
      await sql(
        "INSERT INTO h.t SELECT n, repeat('x', 1000) FROM generate_series(1, 12000) n",
        'INSERT INTO h.t VALUES (12001)',
      );
      for (const count of [1, 5000]) await task.read(count, READ_MS).then(() => stop(task));
      expect(offsetOf(task)).toMatchObject({ changes: task.records.length });
      await task.read(12_001 - task.records.length, READ_MS);
      await stop(task);
      await sql('INSERT INTO h.t VALUES (12002)');
      await task.read(1, READ_MS);
      expect(task.records.map(brief)).toEqual(Array.from({ length: 12_002 }, (_, at) => `c ${at + 1}`));
    });

    test('PostgresCdcSource: a snapshot that is interrupted among writes has each row and each change once', async () => {
      // The order of this key differs from that of its text, and from the order of the columns.
      await sql(`CREATE SCHEMA s; CREATE TABLE s.a (id int, name text COLLATE "und-x-icu", n int, PRIMARY KEY (name, id));
        INSERT INTO s.a SELECT n, (ARRAY['a', 'B', 'c', 'D'])[n % 4 + 1], 0 FROM generate_series(1, 60) n;
        CREATE TABLE s.b (LIKE s.a INCLUDING ALL) PARTITION BY HASH (id);
        CREATE TABLE s.b0 PARTITION OF s.b FOR VALUES WITH (MODULUS 2, REMAINDER 0);
        CREATE TABLE s.b1 PARTITION OF s.b FOR VALUES WITH (MODULUS 2, REMAINDER 1); INSERT INTO s.b TABLE s.a`);
      const task = capture('s', { 'max.batch.size': '10', 'tombstones.on.delete': 'false' });
      const states: unknown[] = [];
      for (let round = 1; round <= 8; round++) {
        // Some stops fall among the changes that precede the rest of the snapshot.
        await task.read(round % 3 === 0 ? 1 : 45, READ_MS);
        await stop(task);
        states.push(offsetOf(task).snapshot_table);
        for (const table of ['s.a', 's.b']) {
          await sql(`UPDATE ${table} SET n = n + 1 WHERE id % 3 = ${round % 3}; DELETE FROM ${table} WHERE id = ${round * 7};
            INSERT INTO ${table} VALUES (${100 + round}, 'a', 0), (${200 + round}, 'D', 0);
            UPDATE ${table} SET name = CASE name WHEN 'a' THEN 'D' ELSE 'a' END WHERE id IN (${round * 4}, ${round * 4 + 3})`);
        }
      }
      await untilStreaming(task);
      await sql("INSERT INTO s.a VALUES (999, 'z', 0)");
      await until('the last row is delivered', async () => (await task.readFor(5)).map(brief).includes('c 999,z'));
      expect(new Set(states.filter(Boolean)).size).toBeGreaterThan(1);

      const rows = new Map<string, number>();
      for (const record of task.records) {
        const { op, after } = eventOf(record);
        const key = `${record.topic} ${Object.values(record.key ?? {})}`;
        expect(rows.has(key), `${op} ${key}`).toBe(op === 'u' || op === 'd');
        if (op === 'u') expect(after?.n).toBe(Number(rows.get(key)) + 1);
        if (after === null) rows.delete(key);
        else rows.set(key, Number(after.n));
      }
      const stored = await sql("SELECT 'a', * FROM s.a UNION ALL SELECT 'b', * FROM s.b");
      expect(rows).toEqual(new Map(stored.map(([table, id, name, n]) => [`db.s.${table} ${id},${name}`, Number(n)])));
      const events = task.records.map((record) => `${record.topic} ${brief(record)} ${eventOf(record).source.lsn}`);
      expect(new Set(events).size).toBe(events.length);
    });

    test('PostgresCdcSource: a snapshot reads an interrupted table without a key again', async () => {
      await sql(
        'CREATE SCHEMA n; CREATE TABLE n.t AS SELECT generate_series(1, 3) AS id; ALTER TABLE n.t REPLICA IDENTITY FULL',
      );
      const task = capture('n', { 'max.batch.size': '1' });
      await task.read(1, READ_MS);
      await stop(task);
      await sql('DELETE FROM n.t WHERE id = 1');
      await untilStreaming(task);
      const events = task.records.map(eventOf).map(({ op, before, after }) => `${op} ${(after ?? before)?.id}`);
      expect(events).toEqual(['r 1', 'd 1', 'r 2', 'r 3']);
    });

    test('PostgresCdcSource: a user with few rights gets the columns and rows of a given publication', async () => {
      await sql(`CREATE SCHEMA f; CREATE TABLE f.t (id int PRIMARY KEY, secret text); INSERT INTO f.t VALUES (1, 'a'), (2, 'b');
        CREATE PUBLICATION own FOR TABLE f.t (id) WHERE (id > 1);
        CREATE ROLE reader LOGIN REPLICATION PASSWORD '${PASSWORD}'; GRANT USAGE ON SCHEMA f TO reader; GRANT SELECT ON f.t TO reader`);
      const task = capture('f', {
        'database.user': 'reader',
        'publication.name': 'own',
        'publication.autocreate.mode': 'disabled',
      });
      await untilStreaming(task);
      expect(task.records.map((record) => eventOf(record).after)).toEqual([{ id: 2 }]);
    });

    test('PostgresCdcSource: a snapshot starts again if a table is rewritten or replaced before it is locked', async () => {
      await sql('CREATE SCHEMA r; CREATE TABLE r.t (id int PRIMARY KEY, a int); CREATE PUBLICATION r FOR TABLE r.t');
      const login = { host: '127.0.0.1', port: server().port, database: 'postgres', user: USER, password: PASSWORD };
      const target = {
        ...login,
        sslMode: 'disable',
        tls: { rejectUnauthorized: true },
        queryTimeoutMs: READ_MS,
      } as const;
      const options = {
        publication: 'r',
        cursor: { table: 0 },
        warn: () => undefined,
        isWanted: () => true,
      };
      for (const change of [
        'ALTER TABLE r.t ALTER id TYPE int8',
        'ALTER TABLE r.t RENAME a TO b',
        'ALTER TABLE r.t DROP b',
        'ALTER TABLE r.t RENAME TO old; CREATE TABLE r.t (id int)',
        'ALTER TABLE r.old RENAME TO older',
      ]) {
        const database = await PostgresDatabase.open(target, {});
        const exporter = await PostgresDatabase.open(target, { isReplication: true });
        const late: Pick<Database, 'query'> = {
          async query(statement) {
            const view = await exporter.query(statement);
            await sql(change);
            return view;
          },
        };
        const error = await Snapshot.take(database, late, options).catch((error) => error);
        for (const each of [database, exporter]) each.close();
        expect(error).toMatchObject({
          name: 'RetriableError',
          message: expect.stringMatching(change.endsWith('older') ? /dropped or renamed/ : /table t was altered/),
        });
      }
    });

    test('PostgresCdcSource: lost server', async () => {
      await sql('CREATE SCHEMA l; CREATE TABLE l.t (id int PRIMARY KEY)');
      // After a periodic record in the WAL, the next confirmation saves the slot. With a batch for each row, that is
      // not the last confirmation, so the slot falls back in the crash.
      const task = capture('l', { 'snapshot.mode': 'no_data', 'max.batch.size': '1' });
      await untilStreaming(task);
      const isSlotAt = async (comparison: string): Promise<boolean> =>
        (await cell(`SELECT confirmed_flush_lsn ${comparison} '${offsetOf(task).lsn}' FROM pg_replication_slots`)) ===
        't';
      await sql('INSERT INTO l.t VALUES (1)', 'INSERT INTO l.t VALUES (2)');
      await task.read(2, READ_MS);
      await until('the slot is confirmed', () => isSlotAt('='));
      await server().crash();
      for (const _ of ['open', 'new']) await expect(task.read(1, READ_MS)).rejects.toThrow(RetriableError);
      await server().start();
      expect(await isSlotAt('<')).toBe(true);
      await sql('INSERT INTO l.t VALUES (3)');
      await task.read(1, READ_MS);

      // A clean shutdown does not wait for the commit of this row.
      await sql('INSERT INTO l.t VALUES (4)');
      await server().signal('SIGINT');
      await task.stop();
      await server().start();
      await task.read(1, READ_MS);
      await task.readFor(QUIET_MS);
      expect(task.records.map(brief)).toEqual(['c 1', 'c 2', 'c 3', 'c 4']);
    });

    test('PostgresCdcSource: the slot advances with commits only, and also while the tables are idle', async () => {
      await sql('CREATE SCHEMA i; CREATE TABLE i.t (id int PRIMARY KEY)');
      const task = capture('i', { 'heartbeat.interval.ms': '1' });
      await untilStreaming(task);
      const end = await cell('CREATE TABLE elsewhere AS SELECT 1').then(() =>
        cell('SELECT pg_current_wal_flush_lsn()'),
      );
      const hasReached = async (what: string): Promise<boolean> => (await cell(`SELECT ${what} >= '${end}'`)) === 't';
      const slot = '(SELECT confirmed_flush_lsn FROM pg_replication_slots)';
      await until('the task has reported what it received', () =>
        hasReached('(SELECT max(write_lsn) FROM pg_stat_replication)'),
      );
      expect(await hasReached(slot)).toBe(false);
      await until('the slot has advanced', () => task.readFor(5).then(() => hasReached(slot)));
      expect(task.records).toEqual([]);
    });

    test('PostgresCdcSource: a slot or a server that does not fit the offset fails the task', async () => {
      await sql('CREATE SCHEMA m; CREATE TABLE m.t (id int PRIMARY KEY)');
      const task = capture('m');
      await untilStreaming(task);
      await stop(task);
      const fails = async (failing: SourceDriver, message: RegExp): Promise<void> =>
        expect(failing.read(1, READ_MS)).rejects.toMatchObject({
          name: 'Error',
          message: expect.stringMatching(message),
        });
      const changed = (fields: object): SourceDriver =>
        capture('m', {}, { offsets: task.offsets.map((each) => ({ ...each, offset: { ...each.offset, ...fields } })) });
      await fails(changed({ system: '1' }), /belongs to the PostgreSQL system 1,/);
      await fails(changed({ lsn: 'FF/0' }), /WAL of the server ends at/);
      await sql('INSERT INTO m.t VALUES (1)', "SELECT pg_replication_slot_advance('m', pg_current_wal_lsn())");
      await fails(task, /slot m is at .* only up to/);
      await sql("SELECT pg_drop_replication_slot('m')");
      await fails(task, /slot m does not exist/);
      expect(await cell('SELECT count(*) FROM pg_replication_slots')).toBe('0');
    });

    test('PostgresCdcSource: a transaction that is open during the start is delivered once', async () => {
      await sql('CREATE SCHEMA o; CREATE TABLE o.t (id int PRIMARY KEY)');
      const open = await connectTo(server().settings);
      await open.query({ sql: 'BEGIN; INSERT INTO o.t VALUES (1)' });
      const task = capture('o');
      await until('the slot waits', async () => (await cell('SELECT count(*) FROM pg_replication_slots')) === '1');
      await open.query({ sql: 'COMMIT; BEGIN; INSERT INTO o.t VALUES (2); COMMIT' }).finally(() => open.close());
      await task.read(2, READ_MS);
      await task.readFor(QUIET_MS);
      expect(task.records.map(({ key }) => key)).toEqual([{ id: 1 }, { id: 2 }]);
    });

    test('PostgresCdcSource: bad input', async () => {
      await sql(
        "CREATE SCHEMA b; CREATE TABLE b.t (id int PRIMARY KEY, day date); INSERT INTO b.t VALUES (1, '5874897-12-31'), (2, NULL)",
      );
      const strict = capture('b');
      await expect(strict.read(1, READ_MS)).rejects.toThrow(/Column "day".*not a date/);
      await untilReleased();
      const task = capture('b', { 'errors.tolerance': 'all' }, { offsets: strict.offsets });
      expect((await task.read(1, READ_MS)).map(brief)).toEqual(['r 2']);
      expect(task.rejected.map(({ input }) => input)).toEqual([
        '{"op":"r","schema":"b","table":"t","row":{"id":"1","day":"5874897-12-31"}}',
      ]);
    });

    test('PostgresCdcSource: bad config', async () => {
      for (const config of [{ 'slot.name': 'a"b' }, { 'table.include.list': '(' }, { 'database.hostname': '/run' }]) {
        expect(() => capture('x', config)).toThrow(ConfigError);
      }
      await sql('CREATE SCHEMA x; CREATE TABLE x.blind (id int)');
      for (const [config, message] of [
        [{}, /"x"."blind" has no replica identity/],
        [{ 'table.exclude.list': 'x.blind' }, /No table matches/],
        [{ 'publication.autocreate.mode': 'disabled' }, /publication .* does not exist/],
        [{ 'database.password': 'wrong' }, /password authentication failed/],
      ] as const) {
        await expect(capture('x', config).read(1, READ_MS)).rejects.toMatchObject({
          name: 'Error',
          message: expect.stringMatching(message),
        });
      }
    });
  });
}
