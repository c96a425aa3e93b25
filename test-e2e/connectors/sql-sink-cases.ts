/** The SQL sink gives the result of writing each record alone, with exact values. */

import {
  type ConnectRecord,
  LOGICAL,
  parseExactJson,
  RetriableError,
  type Schema,
  type Struct,
  type Value,
} from '@moldau/connect';
import { expect, test } from 'vitest';
import { KEYED, numbered, type Product, type SqlFixture, toolsOf } from './sql-cases.ts';

const debezium = (type: 'int64' | 'string' | 'bytes', name: string): Schema => ({ type, name: `io.debezium.${name}` });
const keyed = (topic: string, ...rows: [number, Struct][]): ConnectRecord[] =>
  rows.map(([key, value]) => ({ topic, key, value }));

export function sqlSinkCases(product: Product, fixture: () => SqlFixture): void {
  const { sink, sql, text, timestamp } = toolsOf(product, fixture);

  test('SqlSink: each upsert of a batch is written, and none overwrites a row with another key', async () => {
    await sql(
      'CREATE TABLE people (id INT PRIMARY KEY, name VARCHAR(9) UNIQUE, n INT)',
      "INSERT INTO people VALUES (1, 'ann', 0)",
    );
    await using task = sink({ ...KEYED, 'errors.tolerance': 'all' });
    await task.put(keyed('people', [1, { name: 'anna' }], [2, { name: 'ann' }], [1, { name: 'anna' }]));
    expect(await text('SELECT id, name FROM people ORDER BY id')).toEqual(['1|anna', '2|ann']);
    await task.put(keyed('people', [3, { name: 'anna', n: 3 }], [3, { name: 'bo', n: 4 }]));
    expect(await text('SELECT * FROM people ORDER BY id')).toEqual(['1|anna|0', '2|ann|null', '3|bo|4']);
    expect(task.rejected.map(({ error }) => error.message)).toEqual([expect.stringMatching(/unique/i)]);
  });

  test('SqlSink: a new key with the unique value of another row is rejected', async () => {
    await sql(
      'CREATE TABLE nicks (id INT PRIMARY KEY, nick INT UNIQUE, phone INT)',
      'INSERT INTO nicks VALUES (2, 7, 1234)',
    );
    await expect(sink(KEYED).put(keyed('nicks', [44, { nick: 7, phone: 5678 }]))).rejects.toThrow(/unique/i);
  });

  test('SqlSink: an upsert without a unique index fails', async () => {
    await sql('CREATE TABLE keyless (id INT)');
    await expect(sink(KEYED).put(numbered('keyless', [1]))).rejects.toThrow(/unique/i);
  });

  test('SqlSink: an upsert may lack a required column of its row, and an update inserts nothing', async () => {
    await sql('CREATE TABLE parts (id INT PRIMARY KEY, a INT NOT NULL, b INT)');
    await using task = sink({ ...KEYED, 'errors.tolerance': 'all' });
    await task.put(keyed('parts', [1, { a: 1 }], [1, { b: 2 }], [1, { b: 2 }], [2, { b: 3 }]));
    expect(task.rejected.map(({ record }) => record.key)).toEqual([2]);
    await using updating = sink({ ...KEYED, 'insert.mode': 'update' });
    await updating.put(keyed('parts', [1, { a: 5 }], [3, { a: 6 }]));
    expect(await text('SELECT * FROM parts')).toEqual(['1|5|2']);
    expect(updating.status.warnings.join()).toMatch(/no row to update/);
  });

  test('SqlSink: a number without a schema keeps its digits, or the column that rounds it is named', async () => {
    await sql(`CREATE TABLE money (amount ${product === 'sqlite' ? 'TEXT' : 'NUMERIC(20,2)'}, short NUMERIC(5,2))`);
    await using task = sink({});
    await task.put([
      { topic: 'money', value: parseExactJson('{"amount":99999999999999.99,"short":1.00000000000000000001}') },
    ]);
    expect(await text('SELECT amount FROM money')).toEqual(['99999999999999.99']);
    expect(task.status.warnings).toEqual([expect.stringMatching(/"short" of "money" rounds/)]);
  });

  test("SqlSink: Confluent's settings for times, names, defaults and text", async () => {
    await using task = sink({
      ...{
        'auto.create': 'true',
        'auto.evolve': 'true',
        'db.timezone': 'Europe/Prague',
        'quote.sql.identifiers': 'never',
      },
      ...{ 'timestamp.fields.list': 'At', 'replace.null.with.default': 'true', 'string.output.value.column.name': 'N' },
    });
    const fields = [
      { name: 'At', schema: { type: 'int64' } },
      { name: 'N', schema: { type: 'string', default: 'a' } },
    ] as const;
    await task.put([
      { topic: 'Mixed', value: { At: 1, N: null }, valueSchema: { type: 'struct', fields } },
      { topic: 'Mixed', value: 'b' },
    ]);
    expect(await text('SELECT At, N FROM Mixed ORDER BY N')).toEqual(['1970-01-01 01:00:00.000001|a', 'null|b']);
  });

  if (product === 'sqlite') return;

  test("SqlSink: Debezium's logical types and arrays fit their columns", async () => {
    type Case = [type: string, schema: Schema, value: Value, literal: string];
    const list = (items: Schema): Schema => ({ type: 'array', items });
    const own: Record<typeof product, Case[]> = {
      mariadb: [
        ['BIT(8)', { type: 'int32' }, 200, '200'],
        ['BIT(8)', { type: 'int32' }, 1, '1'],
      ],
      postgresql: [
        ['interval', debezium('int64', 'time.MicroDuration'), 90_000_000_001, "'25:00:00.000001'"],
        ['timestamp', debezium('int64', 'time.MicroTimestamp'), -9_223_372_036_832_400_000n, "'-infinity'"],
        [
          'int[]',
          list(list({ type: 'int32' })),
          [
            [1, 2],
            [3, null],
          ],
          "'{{1,2},{3,NULL}}'",
        ],
        ['text[]', list({ type: 'string' }), ['NULL', '', 'a,"\\}'], `ARRAY['NULL', '', 'a,"\\}']`],
        ['date[]', list({ type: 'int32', name: LOGICAL.date }), [1], "'{1970-01-02}'"],
        ['bytea[]', list({ type: 'bytes' }), [Uint8Array.of(0, 255)], "ARRAY['\\x00ff'::bytea]"],
      ],
    };
    const variable: Schema = { type: 'struct', name: 'io.debezium.data.VariableScaleDecimal', fields: [] };
    const cases: Case[] = [
      [timestamp, debezium('int64', 'time.NanoTimestamp'), -1000, "'1969-12-31 23:59:59.999999'"],
      ['BIGINT', debezium('int64', 'time.NanoTimestamp'), 5, '5'],
      ['TIME(6)', debezium('int64', 'time.NanoTime'), 1_000_002_000, "'00:00:01.000002'"],
      ['DATE', debezium('string', 'time.IsoDate'), '2020-01-02Z', "'2020-01-02'"],
      ['TIME(6)', debezium('string', 'time.IsoTime'), '01:02:03.4Z', "'01:02:03.4'"],
      [timestamp, debezium('string', 'time.IsoTimestamp'), '2020-01-02T01:02:03Z', "'2020-01-02 01:02:03'"],
      [timestamp, { type: 'string' }, '2020-01-02T03:00:00+02:00', "'2020-01-02 01:00:00'"],
      ['NUMERIC(9,3)', variable, { scale: 3, value: Uint8Array.of(255, 0) }, '-0.256'],
      [
        'BIT(10)',
        { ...debezium('bytes', 'data.Bits'), parameters: { length: '10' } },
        Uint8Array.of(2, 1),
        "b'0100000010'",
      ],
      ['BIT(1)', { type: 'boolean' }, true, "b'1'"],
      ...own[product],
    ];
    await sql(
      `CREATE TABLE logical (${cases.map(([type], at) => `c${at} ${type}`)})`,
      `INSERT INTO logical VALUES (${cases.map((each) => each[3])})`,
    );
    await using task = sink({});
    const fields = cases.map(([, schema], at) => ({ name: `c${at}`, schema }));
    const value = Object.fromEntries(cases.map((each, at) => [`c${at}`, each[2]]));
    await task.put([{ topic: 'logical', value, valueSchema: { type: 'struct', fields } }]);
    const [literal, written] = await sql('SELECT * FROM logical');
    expect(written).toEqual(literal);
  });

  if (product === 'postgresql') {
    test('SqlSink: SQLSTATE 25006 of a read-only transaction is tried again', async () => {
      const readOnly = (value: string): string => `ALTER USER writer SET default_transaction_read_only = ${value}`;
      await sql('CREATE TABLE demoted (id INT)', "CREATE USER writer SUPERUSER PASSWORD 'w'", readOnly('on'));
      await using task = sink({ 'connection.user': 'writer', 'connection.password': 'w' });
      await expect(task.put(numbered('demoted', [1]))).rejects.toThrow(RetriableError);
      await sql(readOnly('off'));
      await task.put([]);
      expect(await text('SELECT id FROM demoted')).toEqual(['1']);
    });
    return;
  }

  test('SqlSink: a server that is read-only for a while is tried again', async () => {
    await sql(
      "CREATE USER writer IDENTIFIED BY 'w'",
      "INSERT INTO mysql.db (Host, Db, User, Select_priv, Insert_priv) VALUES ('%', 'test', 'writer', 'Y', 'Y')",
      'FLUSH PRIVILEGES',
    );
    await sql('CREATE TABLE demoted (id INT)', 'SET GLOBAL read_only = 1');
    await using task = sink({ 'connection.user': 'writer', 'connection.password': 'w' });
    await expect(task.put(numbered('demoted', [1]))).rejects.toThrow(RetriableError);
    await sql('SET GLOBAL read_only = 0');
    await task.put([]);
    expect(await text('SELECT id FROM demoted')).toEqual(['1']);
  });
}
