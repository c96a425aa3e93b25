/** The SQL sink gives the result of writing each record alone, with exact values. */

import { inspect } from 'node:util';
import {
  type ConnectRecord,
  LOGICAL,
  parseExactJson,
  RetriableError,
  type Schema,
  type Struct,
  type Value,
  withUnsent,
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

  test('SqlSink: a null needs no column, and a later value in its field does', async () => {
    await sql('CREATE TABLE growing (id INT PRIMARY KEY)');
    await using task = sink({ ...KEYED, 'auto.evolve': 'true' });
    await task.put(keyed('growing', [1, { a: null }], [2, { a: null }], [3, { a: 'x' }], [3, { a: null }]));
    expect(await text('SELECT * FROM growing ORDER BY id')).toEqual(['1|null', '2|null', '3|null']);
  });

  if (product === 'postgresql')
    test('SqlSink: rows that are written together get the values and the rejections of single ones', async () => {
      const columns =
        'id int, t text, short varchar(3), fixed char(3), own code, mood mood, bits bit(3), raw bytea, f float8, j json';
      await sql(
        "CREATE DOMAIN code AS varchar(3); CREATE TYPE mood AS ENUM ('a,b')",
        ...['together', 'singly'].map((table) => `CREATE TABLE ${table} (${columns})`),
      );
      const usual = { t: '', short: 'abc', fixed: 'ab', own: 'abc', mood: 'a,b', bits: '101', raw: null, f: -0, j: [] };
      const changes: Struct[] = [
        ...['NULL', ' {"a\\", b} ', null, true, 1.5, Buffer.from('bytes')].map((t) => ({ t })),
        ...[Uint8Array.of(0, 92, 255), '\\x00'].map((raw) => ({ raw })),
        ...['short', 'fixed', 'own', 'mood', 'bits'].map((name) => ({ [name]: '1010' })),
        { f: Number.NaN, j: { a: '"' } },
      ];
      const outcome = async (topic: string, size: string) => {
        await using task = sink({ 'errors.tolerance': 'all', 'batch.size': size });
        const values = changes.flatMap((change) => [usual, { ...usual, ...change }]);
        await task.put(values.map((value, id) => ({ topic, value: { id, ...value } })));
        const rejected = task.rejected.map(({ record, error }) => `${record.origin.offset} ${error.message}`);
        return { rejected, rows: await text(`SELECT * FROM ${topic} ORDER BY id`) };
      };
      const singly = await outcome('singly', '1');
      expect(singly.rejected).toHaveLength(5);
      expect(await outcome('together', '2')).toEqual(singly);
    });

  test('SqlSink: an upsert without a unique index fails', async () => {
    await sql('CREATE TABLE keyless (id INT)');
    await expect(sink(KEYED).put(numbered('keyless', [1]))).rejects.toThrow(/unique/i);
  });

  test('SqlSink: an upsert may lack a required column of its row, and an update without a row is rejected', async () => {
    await sql('CREATE TABLE parts (id INT PRIMARY KEY, a INT NOT NULL, b INT)');
    await using task = sink({ ...KEYED, 'errors.tolerance': 'all' });
    await task.put(keyed('parts', [1, { a: 1 }], [1, { b: 2 }], [1, { b: 2 }], [2, { b: 3 }]));
    expect(task.rejected.map(({ record }) => record.key)).toEqual([2]);
    await using updating = sink({ ...KEYED, 'insert.mode': 'update', 'errors.tolerance': 'all' });
    await updating.put(keyed('parts', [1, { a: 5 }], [3, { a: 6 }], [1, { a: 5 }]));
    expect(await text('SELECT * FROM parts')).toEqual(['1|5|2']);
    expect(updating.rejected.map(({ record }) => record.key)).toEqual([3]);
    await using strict = sink({ ...KEYED, 'insert.mode': 'update' });
    await expect(strict.put(keyed('parts', [4, { a: 6 }]))).rejects.toThrow(/"parts" has no row to update/);
  });

  test('SqlSink: a number keeps its digits, or is refused by the name of the column that would round it', async () => {
    await sql(
      `CREATE TABLE money (amount ${product === 'sqlite' ? 'TEXT' : 'NUMERIC(20,2)'}, short NUMERIC(5,2), ratio DOUBLE PRECISION)`,
    );
    await using task = sink({ 'errors.tolerance': 'all' });
    const texts = [
      '{"amount":99999999999999.99,"ratio":0.10000000000000001}',
      '{"short":1.00000000000000000001}',
      '{"ratio":9007199254740993}',
    ];
    await task.put(texts.map((each) => ({ topic: 'money', value: parseExactJson(each) })));
    expect(await text('SELECT amount, ratio FROM money')).toEqual(['99999999999999.99|0.1']);
    expect(task.rejected.map(({ error }) => /"(\w+)" of "money" would round/.exec(error.message)?.[1])).toEqual([
      'short',
      'ratio',
    ]);
  });

  test('SqlSink: a value that the source did not send stays in an upsert, and is refused in an insert', async () => {
    await sql('CREATE TABLE notes (id INT PRIMARY KEY, n INT, body TEXT)', "INSERT INTO notes VALUES (1, 1, 'long')");
    const update = (id: number): ConnectRecord[] => [
      withUnsent({ topic: 'notes', key: id, value: { id, n: 2 } }, ['body']),
    ];
    await using task = sink(KEYED);
    await task.put(update(1));
    await expect(sink({}).put(update(2))).rejects.toThrow(/"body".*REPLICA IDENTITY FULL/);
    expect(await text('SELECT * FROM notes')).toEqual(['1|2|long']);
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

  test('SqlSink: the error for a rejected row quotes none of its values', async () => {
    const trigger = {
      sqlite: ['CREATE TRIGGER refuse BEFORE INSERT ON cards WHEN NEW.id = 9 BEGIN SELECT RAISE(ABORT, NEW.card); END'],
      mariadb: [
        `CREATE TRIGGER refuse BEFORE INSERT ON cards FOR EACH ROW
          IF NEW.id = 9 THEN SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = NEW.card, MYSQL_ERRNO = 5000; END IF`,
      ],
      postgresql: [
        `CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE check_violation USING MESSAGE = NEW.card; END $$`,
        'CREATE TRIGGER refuse BEFORE INSERT ON cards FOR EACH ROW WHEN (NEW.id = 9) EXECUTE FUNCTION refuse()',
      ],
    }[product];
    await sql('CREATE TABLE cards (id INTEGER PRIMARY KEY, card VARCHAR(30) UNIQUE, at DATE)', ...trigger);
    const card = '4111x1111';
    const values = [
      { id: 1, card },
      { id: 2, card },
      { id: card },
      { id: 9, card: `${card}9` },
      { id: 4111n * 10n ** 30n },
      { id: 3, at: card },
    ];
    await using task = sink({ 'errors.tolerance': 'all' });
    await task.put(values.map((value) => ({ topic: 'cards', value })));
    const texts = task.rejected.map(({ error }) => inspect([error.message, Object(error.cause).message]));
    expect(texts).toHaveLength(product === 'sqlite' ? 4 : 5);
    expect(texts.join()).not.toContain('4111');
    expect(texts[0]).toContain('card');
    if (product !== 'sqlite') expect(texts[1]).toMatch(/column.*["`']id["`']/);
  });

  if (product === 'sqlite') return;

  test('SqlSink: a user who may not create the table of offsets is told the statement', async () => {
    await sql(
      'CREATE TABLE paid (id INT)',
      ...(product === 'mariadb'
        ? [
            "CREATE USER modest IDENTIFIED BY 'm'",
            "INSERT INTO mysql.db (Host, Db, User, Select_priv, Insert_priv, Update_priv) VALUES ('%', 'test', 'modest', 'Y', 'Y', 'Y')",
            'FLUSH PRIVILEGES',
          ]
        : ["CREATE USER modest PASSWORD 'm'", 'GRANT INSERT ON paid TO modest']),
    );
    await using task = sink({
      'connection.user': 'modest',
      'connection.password': 'm',
      'offsets.table': 'given_offsets',
    });
    const error = await task.put(numbered('paid', [1])).catch((error) => error);
    const [statement = ''] = /CREATE TABLE .*/.exec(error.message) ?? [];
    await sql(statement);
    if (product === 'postgresql') await sql('GRANT SELECT, INSERT, UPDATE ON given_offsets TO modest');
    await task.put([]);
    await task.restart();
    expect(await text('SELECT id FROM paid')).toEqual(['1']);
  });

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
      "INSERT INTO mysql.db (Host, Db, User, Select_priv, Insert_priv, Update_priv) VALUES ('%', 'test', 'writer', 'Y', 'Y', 'Y')",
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
