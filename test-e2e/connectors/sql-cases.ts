/** What the SQL sink and source do on each database. */

import { randomUUID } from 'node:crypto';
import { rootCertificates } from 'node:tls';
import {
  ConfigError,
  type ConnectRecord,
  DataError,
  LOGICAL,
  type RawConfig,
  RetriableError,
  type Schema,
  SinkDriver,
  SourceDriver,
  stringifyJson,
  type Value,
} from '@moldau/connect';
import { sqlSink, sqlSource } from '@moldau/connectors';
import { expect, test } from 'vitest';
import type { runOn } from '../support/databases.ts';
import { until } from '../support/until.ts';

export interface SqlFixture {
  readonly settings: RawConfig;
  readonly directories?: string[];
  readonly certificate?: string;
  sql(...statements: string[]): ReturnType<typeof runOn>;
  /** Runs `action` while the server is down, or the file is locked. */
  whileLost(action: () => Promise<void>): Promise<void>;
}

const BIG = 9_007_199_254_740_993n;
const CREATING = { 'auto.create': 'true', 'auto.evolve': 'true' };
export const KEYED = { ...CREATING, 'insert.mode': 'upsert', 'pk.mode': 'record_key', 'pk.fields': 'id' };
export const BY_ID = { mode: 'incrementing', 'incrementing.column.name': 'id' };
export const BY_TIME = { mode: 'timestamp', 'timestamp.column.name': 'at' };
export const BY_BOTH = { ...BY_ID, ...BY_TIME, mode: 'timestamp+incrementing' };
export const QUIET_MS = 60;

export const ids = (records: readonly ConnectRecord[]): unknown[] =>
  records.map(({ value }) => (value as { id?: Value }).id);
export const range = (start: number, end: number): number[] =>
  Array.from({ length: end - start }, (_, at) => start + at);
export const numbered = (topic: string, all: number[]): ConnectRecord[] =>
  all.map((id) => ({ topic, key: id, value: { id } }));

export type Product = 'sqlite' | 'mariadb' | 'postgresql';

/** Returns what the cases do with a database. */
export function toolsOf(product: Product, fixture: () => SqlFixture) {
  const sink = (config: RawConfig): SinkDriver =>
    new SinkDriver(sqlSink, { name: randomUUID(), ...fixture().settings, ...config }, fixture());
  const source = (config: RawConfig, task = {}): SourceDriver =>
    new SourceDriver(
      sqlSource,
      { ...fixture().settings, 'poll.interval.ms': '5', ...config },
      { ...fixture(), ...task },
    );
  const sql: SqlFixture['sql'] = (...statements) => fixture().sql(...statements);
  const text = async (query: string): Promise<string[]> => (await sql(query)).map((row) => row.map(String).join('|'));
  const timestamp = { sqlite: 'TEXT', mariadb: 'DATETIME(6)', postgresql: 'timestamp' }[product];
  return { sink, source, sql, text, timestamp };
}

export function sqlCases(product: Product, fixture: () => SqlFixture): void {
  const { sink, source, sql, text, timestamp } = toolsOf(product, fixture);

  test('SqlSink: delivers', async () => {
    const typed: [string, Schema, ConnectRecord['value'], string][] = [
      ['big', { type: 'int64' }, BIG, String(BIG)],
      ['small', { type: 'int8' }, -5, '-5'],
      ['ratio', { type: 'float64' }, 0.1 + 0.2, '0.30000000000000004'],
      ['price', { type: 'bytes', name: LOGICAL.decimal }, '12345678901234567890.12', '12345678901234567890.12'],
      ['note', { type: 'string' }, "'); DROP TABLE x; -- \\ ? $1 😀", "'); DROP TABLE x; -- \\ ? $1 😀"],
      ['day', { type: 'int32', name: LOGICAL.date }, -1, '1969-12-31'],
      ['clock', { type: 'int32', name: LOGICAL.time }, 3_723_004, '01:02:03.004'],
      [
        'at',
        { type: 'int64', name: 'io.debezium.time.MicroTimestamp' },
        1_700_000_000_000_001,
        '2023-11-14 22:13:20.000001',
      ],
      [
        'zoned',
        { type: 'string', name: 'io.debezium.time.ZonedTimestamp' },
        '2024-01-01T02:00:00.000007+02:00',
        '2024-01-01 00:00:00.000007',
      ],
      ['list', { type: 'array', items: { type: 'int64' } }, [BIG], `[${BIG}]`],
      ['nothing', { type: 'string', optional: true }, null, 'null'],
    ];
    await using task = sink({ ...CREATING, 'pk.mode': 'kafka' });
    const valueSchema: Schema = { type: 'struct', fields: typed.map(([name, schema]) => ({ name, schema })) };
    await task.put([
      { topic: 'typed', valueSchema, value: Object.fromEntries(typed.map(([name, , value]) => [name, value])) },
    ]);
    const [row = ''] = await text('SELECT * FROM typed');
    const cells = row.split('|').map((cell) => cell.replace(/(\.\d*[1-9])0*(\+00)?$/, '$1'));
    expect(cells).toEqual(['typed', '0', '0', ...typed.map((each) => each[3])]);
  });

  test('SqlSink: records without a schema add their columns, and any name stays a name', async () => {
    const odd = 'a"b`c\' ?; --';
    await using task = sink({ ...KEYED, 'table.name.format': `${odd}\${topic}` });
    await task.put([
      { topic: 'x.y', key: 'a', value: { n: 1, later: null } },
      { topic: 'x.y', key: 'A', value: { n: 1.5, later: true, [odd]: 'odd' } },
    ]);
    const table = product === 'mariadb' ? `\`${odd.replace('`', '``')}x.y\`` : `"${odd.replace('"', '""')}x.y"`;
    const rows = await sql(`SELECT * FROM ${table} ORDER BY n`);
    const yes = product === 'postgresql' ? 't' : '1';
    expect(rows.map(([id, n, later, last]) => [id, Number(n), String(later), last])).toEqual([
      ['a', 1, 'null', null],
      ['A', 1.5, yes, 'odd'],
    ]);
  });

  test('SqlSink: tombstones', async () => {
    await using task = sink({ ...KEYED, 'delete.enabled': 'true' });
    const set = (id: number, n: string | null): ConnectRecord => ({ topic: 'kept', key: { id }, value: n && { n } });
    await task.put([
      set(9, null),
      set(1, 'a'),
      set(2, 'b'),
      set(1, 'c'),
      set(2, null),
      set(3, 'd'),
      set(3, null),
      set(3, 'e'),
    ]);
    await task.put([...range(10, 1500).map((id) => set(id, 'x')), ...range(10, 1500).map((id) => set(id, null))]);
    expect(await text('SELECT n FROM kept ORDER BY id')).toEqual(['c', 'e']);
  });

  test('SqlSink: resumes', async () => {
    await sql('CREATE TABLE once (id INT)');
    const config = { name: 'test', 'batch.size': '4' };
    await using task = sink(config);
    await using zombie = sink(config);
    await zombie.put(numbered('once', [0]));
    await task.put(numbered('once', range(0, 10)));
    await expect(zombie.put(numbered('once', [1]))).rejects.toThrow(RetriableError);
    await task.restart();
    await task.put(numbered('once', range(10, 12)));
    expect(await text('SELECT id FROM once ORDER BY id')).toEqual(range(0, 12).map(String));
    expect(await text("SELECT * FROM moldau_connect_offsets WHERE topic = 'once'")).toEqual(['test|once|0|12|none']);
  });

  test('SqlSink: stores epochs in a table of an earlier version, and sets its offset back once', async () => {
    await sql(
      'CREATE TABLE rewound (id INT)',
      `CREATE TABLE rewound_offsets (connector VARCHAR(99), topic VARCHAR(99), partition_id INT, next_offset BIGINT,
        PRIMARY KEY (connector, topic, partition_id))`,
    );
    const config = { name: 'test', 'offsets.table': 'rewound_offsets' };
    const stored = () => text('SELECT * FROM rewound_offsets');
    await using task = sink(config);
    await task.put(numbered('rewound', [0, 1]));
    expect(await stored()).toEqual(['test|rewound|0|2|none']);
    task.epoch = { topicId: 'id', leaderEpoch: 3 };
    await task.put(numbered('rewound', [2, 3]));
    expect(await stored()).toEqual(['test|rewound|0|4|4 03 id']);
    await using zombie = sink(config);
    await zombie.put(numbered('rewound', [0, 1, 2, 3]));
    const from = { topic: 'rewound', partition: 0, offset: 2n };
    await task.truncate(from);
    task.epoch = { topicId: 'id', leaderEpoch: 4 };
    await task.put(numbered('rewound', [4, 5]));
    await zombie.truncate(from);
    expect(await stored()).toEqual(['test|rewound|0|4|4 04 id']);
    expect(await text('SELECT id FROM rewound ORDER BY id')).toEqual(range(0, 6).map(String));
  });

  test('SqlSink: skips no new record at an old offset after a restore of the cluster', async () => {
    await sql('CREATE TABLE restored (id INT)');
    const config = { name: 'test', 'offsets.table': 'restored_offsets' };
    await using before = sink(config);
    await before.put(numbered('restored', [0, 1]));
    await using after = sink(config);
    after.restoreId = 'r';
    await after.put(numbered('restored', [2, 3, 4]));
    expect(after.status.warnings.join()).toContain('restored from a backup');
    await after.restart();
    expect(await text('SELECT id FROM restored ORDER BY id')).toEqual(range(0, 5).map(String));
  });

  test('SqlSink: bad input', async () => {
    await sql('CREATE TABLE strict_rows (id INT PRIMARY KEY, n VARCHAR(3) NOT NULL CHECK (length(n) <= 3))');
    const good = (id: number): ConnectRecord => ({ topic: 'strict_rows', value: { id, n: 'ok' } });
    const bad = [
      { id: 1, n: 'dup' },
      { id: 20, n: null },
      { id: 21, n: 'too long' },
      { id: 22, n: 'x'.repeat(2_000_000) },
      { id: 2n ** 70n, n: 'ok' },
      { id: 'text', n: null },
      { id: 23, n: 'ok', unknown: 1 },
      {},
      'no struct',
      null,
    ].map((value) => ({ topic: 'strict_rows', value }));
    await using failing = sink({});
    await expect(failing.put([good(1), good(1)])).rejects.toThrow(DataError);
    expect(await text('SELECT id FROM strict_rows')).toEqual([]);
    await using task = sink({ 'errors.tolerance': 'all' });
    await task.put(bad.flatMap((record, at) => [good(at + 1), record]));
    expect(await text('SELECT id FROM strict_rows ORDER BY id')).toEqual(range(1, bad.length + 1).map(String));
    expect(task.rejected.map(({ record }) => Number(record.origin.offset) % 2)).toEqual(bad.map(() => 1));
  });

  test('SqlSink: bad config', async () => {
    for (const config of [
      { 'connection.url': 'jdbc:oracle:thin:@localhost' },
      { 'connection.url': 'postgresql://user:secret@localhost/db' },
      { 'insert.mode': 'upsert' },
      { 'delete.enabled': 'true', 'pk.mode': 'kafka' },
    ]) {
      expect(() => sink(config)).toThrow(ConfigError);
    }
    await expect(sink({}).put(numbered('absent', [1]))).rejects.toThrow(/does not exist.*auto.create/);
    const rejected =
      product === 'sqlite' ? { 'connection.url': 'sqlite:../outside.db' } : { 'connection.password': 'wrong' };
    await expect(sink(rejected).put([])).rejects.toMatchObject({
      name: 'Error',
      message: expect.stringMatching(/outside the directories|password/),
    });
  });

  test('SqlSink: tasks', async () => {
    const tasks = range(0, 3).map(() => sink({ ...KEYED, name: 'test', 'offsets.table': 'shared_offsets' }));
    const put = (task: SinkDriver, at: number): Promise<void> =>
      task.put([{ topic: 'shared', partition: at, key: at, value: { [`c${at}`]: 'x' } }]);
    // A wait for SQLite's lock blocks the thread, and here the tasks share one.
    if (product === 'sqlite') for (const [at, task] of tasks.entries()) await put(task, at);
    else await Promise.all(tasks.map(put));
    await Promise.all(tasks.map((task) => task.stop()));
    expect(await text('SELECT c0, c1, c2 FROM shared ORDER BY id')).toEqual([
      'x|null|null',
      'null|x|null',
      'null|null|x',
    ]);
  });

  test('SqlSource: delivers', async () => {
    const [bytes, literal] = product === 'postgresql' ? ['bytea', "'\\x00ff'"] : ['BLOB', "x'00ff'"];
    const price = product === 'sqlite' ? 'TEXT' : 'DECIMAL(30,2)';
    await sql(
      `CREATE TABLE exact (id BIGINT, price ${price}, at ${timestamp}, raw ${bytes}, ratio DOUBLE PRECISION, note TEXT)`,
      `INSERT INTO exact VALUES (${BIG}, '12345678901234567890.10', '2023-11-14 22:13:20.000001', ${literal}, 0.1, '😀'),
        (${BIG - 1n}, NULL, NULL, NULL, NULL, NULL)`,
    );
    await using task = source({ ...BY_ID, 'table.whitelist': 'exact', 'topic.prefix': 'db-', 'batch.max.rows': '1' });
    const [empty, full] = await task.read(2);
    expect(empty?.value).toEqual({ id: BIG - 1n, price: null, at: null, raw: null, ratio: null, note: null });
    const at = product === 'sqlite' ? '2023-11-14 22:13:20.000001' : 1_700_000_000_000_001;
    expect(full).toMatchObject({
      topic: 'db-exact',
      value: { id: BIG, price: '12345678901234567890.10', at, ratio: 0.1, note: '😀' },
    });
    expect(stringifyJson(full?.value ?? null)).toContain('"raw":"AP8="');
    expect(await task.readFor(QUIET_MS)).toEqual([]);
    await using bulk = source({
      mode: 'bulk',
      query: 'SELECT id FROM exact WHERE note IS NULL -- a comment',
      'topic.prefix': 'all',
    });
    expect(ids(await bulk.read(2))).toEqual([BIG - 1n, BIG - 1n]);
  });

  test('SqlSource: resumes', async () => {
    // Seven rows share each timestamp, and the timestamps differ by a microsecond, against the order of the ids.
    const rows = range(0, 21).map((id) => `(${id}, '2024-01-01 00:00:00.00000${3 - Math.floor(id / 7)}')`);
    await sql(
      `CREATE TABLE ties (id INT, at ${timestamp})`,
      `INSERT INTO ties VALUES ${rows}, (99, '2999-01-01 00:00:00')`,
    );
    const config = { 'table.whitelist': 'ties', 'batch.max.rows': '3' };
    await using both = source({ ...config, ...BY_BOTH });
    for (const _ of range(0, 7)) await both.read(3).then(() => both.restart());
    expect(ids(both.records)).toEqual([...range(14, 21), ...range(7, 14), ...range(0, 7)]);

    await using timed = source({ ...config, ...BY_TIME });
    await timed.read(9);
    await timed.restart();
    expect(ids(await timed.read(14)).toSorted()).toEqual(range(0, 14).toSorted());
    // That offset comes in a batch of its own, after the last row.
    await until('the offset has the last timestamp', async () => {
      expect(await timed.readFor(QUIET_MS)).toEqual([]);
      return String(timed.offsets[0]?.offset?.['timestamp']).endsWith('.000003');
    });
    await timed.restart();
    await sql("UPDATE ties SET at = '2024-01-01 00:00:00.000004' WHERE id = 20");
    expect([ids(await both.read(1)), ids(await timed.read(1))]).toEqual([[20], [20]]);
  });

  test('SqlSource: a row waits until its timestamp is as old as the delay', async () => {
    const ago = (minutes: number): string =>
      new Date(Date.now() - minutes * 60_000).toISOString().slice(0, 23).replace('T', ' ');
    await sql(
      `CREATE TABLE young (id INT, at ${timestamp})`,
      `INSERT INTO young VALUES (1, '${ago(11)}'), (2, '${ago(5)}'), (3, NULL)`,
    );
    await using task = source({
      ...BY_BOTH,
      'table.whitelist': 'young',
      'timestamp.delay.interval.ms': '600000',
      'validate.non.null': 'false',
    });
    expect(ids([...(await task.read(1)), ...(await task.readFor(QUIET_MS))])).toEqual([1]);
  });

  test('SqlSource: tasks', async () => {
    await sql(...['t0', 't1', 't2'].map((name) => `CREATE TABLE ${name} AS SELECT 1 AS id`));
    const config = { ...BY_ID, 'table.whitelist': 't0,t1,t2' };
    await using first = source(config, { taskId: 0, taskCount: 2 });
    await using second = source(config, { taskId: 1, taskCount: 2 });
    const topics = [await first.read(2), await second.read(1)].map((records) => records.map(({ topic }) => topic));
    expect(topics).toEqual([['t0', 't2'], ['t1']]);
  });

  test('SqlSource: bad input', async () => {
    const [type, odd] = {
      sqlite: ['INT', "'text'"],
      mariadb: ['DATE', "'2024-00-00'"],
      postgresql: ['date', "'5874897-12-31'"],
    }[product];
    await sql(`CREATE TABLE odd (id INT, v ${type})`, `INSERT INTO odd VALUES (1, ${odd}), (2, NULL)`);
    await using task = source({ ...BY_ID, 'table.whitelist': 'odd', 'errors.tolerance': 'all' });
    const records = await task.read(1);
    // In SQLite a value has its own type.
    if (product === 'sqlite')
      expect(records[0]?.valueSchema).toMatchObject({ fields: [{}, { schema: { type: 'string' } }] });
    else
      expect([ids(records), task.rejected[0]?.error.message]).toEqual([
        [2],
        expect.stringMatching(/Column "v".*not a date/),
      ]);
  });

  test('SqlSource: bad config', async () => {
    for (const config of [
      { mode: 'bulk' },
      { mode: 'bulk', query: 'SELECT 1' },
      { mode: 'timestamp', 'table.whitelist': 'a' },
    ]) {
      expect(() => source(config)).toThrow(ConfigError);
    }
    await sql('CREATE TABLE plain AS SELECT 1 AS n');
    for (const table of ['absent', 'plain', 'plain; DROP TABLE plain']) {
      await expect(source({ ...BY_ID, 'table.whitelist': table }).read(1)).rejects.toMatchObject({ name: 'Error' });
    }
    expect(await text('SELECT n FROM plain')).toEqual(['1']);
  });

  // One outage serves both tests.
  let outage: Promise<{ errors: unknown[]; read: unknown[]; written: string[] }> | undefined;
  const lose = async (): Promise<Awaited<NonNullable<typeof outage>>> => {
    await sql('CREATE TABLE lost (id INT)');
    await using writer = sink({});
    await using reader = source({ ...BY_ID, 'table.whitelist': 'lost' });
    await writer.put(numbered('lost', [1]));
    await reader.read(1);
    const errors: unknown[] = [];
    await fixture().whileLost(async () => {
      // The first attempt has an open connection, and the second opens one. A locked file has no such difference.
      for (const records of product === 'sqlite' ? [[2]] : [[2], []]) {
        errors.push(await writer.put(numbered('lost', records)).catch((error) => error));
        errors.push(await reader.read(1).catch((error) => error));
      }
    });
    await writer.put(numbered('lost', [3]));
    await reader.read(2);
    return { errors, read: ids(reader.records), written: await text('SELECT id FROM lost ORDER BY id') };
  };

  test('SqlSink: lost server', async () => {
    outage ??= lose();
    const { errors, written } = await outage;
    for (const error of errors.filter((_, at) => at % 2 === 0)) expect(error).toBeInstanceOf(RetriableError);
    expect(written).toEqual(['1', '2', '3']);
  });

  test('SqlSource: lost server', async () => {
    outage ??= lose();
    const { errors, read } = await outage;
    for (const error of errors.filter((_, at) => at % 2 === 1)) expect(error).toBeInstanceOf(RetriableError);
    expect(read).toEqual([1, 2, 3]);
  });

  if (product === 'sqlite') return;

  test('SqlSource: TLS checks what its mode says', async () => {
    const { certificate = '', settings } = fixture();
    const query =
      product === 'postgresql'
        ? 'SELECT version AS id FROM pg_stat_ssl WHERE pid = pg_backend_pid()'
        : "SELECT variable_value AS id FROM information_schema.session_status WHERE variable_name = 'SSL_VERSION'";
    const version = async (mode: string, more = {}): Promise<unknown> => {
      await using task = source({ mode: 'bulk', query, 'topic.prefix': 't', 'connection.sslmode': mode, ...more });
      return ids(await task.read(1))[0];
    };
    const trusting = { 'ssl.truststore.certificates': certificate };
    const byAddress = { ...trusting, 'connection.url': settings['connection.url']?.replace('localhost', '127.0.0.1') };
    expect([
      await version('prefer'),
      await version('require'),
      await version('require', byAddress),
      await version('verify-ca', byAddress),
      await version('verify-full', trusting),
    ]).toEqual(Array(5).fill('TLSv1.3'));
    expect([await version('allow'), await version('disable')].filter(Boolean)).toEqual([]);
    expect([await version('auto'), await version('auto', trusting)]).toEqual(['TLSv1.3', 'TLSv1.3']);
    // This spelling reaches the same server, and counts as another host.
    const remote = { 'connection.url': settings['connection.url']?.replace('localhost', '127.1') };
    await expect(version('auto', remote)).rejects.toThrow(/self.signed.*ssl.truststore.certificates.*sslmode=require/);
    await expect(version('auto', { ...remote, ...trusting })).rejects.toThrow(/altnames.*by a name/);
    await expect(version('verify-ca')).rejects.toMatchObject({
      name: 'Error',
      message: expect.stringMatching(/self.signed/),
    });
    await expect(version('require', { 'ssl.truststore.certificates': rootCertificates[0] })).rejects.toThrow(
      /self.signed/,
    );
    await expect(version('prefer', trusting)).rejects.toThrow(/checks no certificate/);
    await expect(version('verify-full', byAddress)).rejects.toThrow(/altnames: IP: 127.0.0.1 /);
  });

  test('SqlSource: a server that does not answer counts as lost', async () => {
    const query = product === 'postgresql' ? 'SELECT pg_sleep(3)' : 'SELECT SLEEP(3)';
    await using task = source({ mode: 'bulk', query, 'topic.prefix': 't', 'query.timeout.ms': '100' });
    await expect(task.read(1)).rejects.toMatchObject({
      name: 'RetriableError',
      message: expect.stringMatching(/in time/),
    });
  });
}
