import { expect, test } from 'vitest';
import type { DatabaseServer } from '../../support/databases.ts';
import { Capture, eventOf, PARTITIONED, READ_MS, TABLE } from './fixture.ts';

/** Debezium's settings have their effects. */
export function settingCases(server: () => DatabaseServer): void {
  const sql: DatabaseServer['sql'] = (...statements) => server().sql(...statements);

  test('hidden values are in no event, key or dead letter', async () => {
    const secrets = Array(7).fill("'ann@example.com'");
    await sql(`CREATE TABLE t (id text PRIMARY KEY, a text, b varchar(16), c text, d text, e text, f bytea, day date);
      ALTER TABLE t REPLICA IDENTITY FULL; INSERT INTO t VALUES (${secrets}); CREATE TABLE other AS TABLE t;
      ALTER TABLE other ADD PRIMARY KEY (id)`);
    await using task = await new Capture(server(), {
      'table.whitelist': 'public.t',
      'column.mask.with.8.chars': 'public.t.a,public.t.f,public.t.typo',
      'column.mask.hash.SHA-256.with.salt.pe.pper': 'public.t.b',
      'column.mask.hash.v2.SHA-256.with.salt.pe.pper': 'public.t.c,public.t.id',
      'column.truncate.to.3.chars': 'public.t.d',
      'column.blacklist': 'public.t.e',
      'errors.tolerance': 'all',
    }).streaming();
    const hash = expect.stringMatching(/^b8df543dbb76fc17\w{48}$/);
    const row = { id: hash, a: '********', b: '7db265d61b44a738', c: hash, d: 'ann', f: null, day: null };
    expect(task.records.map((record) => eventOf(record).after)).toEqual([row]);
    await sql("UPDATE t SET id = 'bob@example.com'; UPDATE t SET day = '5874897-12-31'");
    await task.until('a row is rejected', () => task.rejected.length === 1 && task.records.length === 3);
    expect(JSON.stringify([task.records, task.rejected])).not.toContain('example');
    await task.warns(/typo of .* matches nothing/);
  });

  test.each([
    ['a renamed column', "ALTER TABLE t RENAME v TO w; INSERT INTO t VALUES (2, 'secret')"],
    ['a renamed table', "ALTER TABLE t RENAME TO n; INSERT INTO n VALUES (2, 'secret')"],
    ['a detached partition', 'ALTER TABLE t DETACH PARTITION t1'],
  ])('%s does not escape its mask', async (_, change) => {
    await sql(PARTITIONED, "INSERT INTO t VALUES (1, 'secret')");
    await using task = await new Capture(server(), { 'column.mask.with.1.chars': 'public.t.v' }).streaming();
    await sql(change);
    for (const _ of ['running', 'restarted']) await task.fails(/hide the column public.t.v/);
    expect(JSON.stringify(task.records)).not.toContain('secret');
  });

  test('an excluded column is in the key only if message.key.columns names it', async () => {
    await sql(TABLE, "INSERT INTO t VALUES (1, 'a')");
    const excluded = { 'column.exclude.list': 'public.t.id' };
    await using task = new Capture(server(), excluded);
    await task.fails(/key would show the hidden column public.t.id/);
    await using next = new Capture(server(), { ...excluded, 'message.key.columns': 'public.t:id' }, task.offsets);
    await next.delivers('t r 1');
  });

  test('message.key.columns sets the key, and needs its old values', async () => {
    await sql(`${TABLE}; ALTER TABLE t REPLICA IDENTITY FULL; INSERT INTO t VALUES (1, 'a')`);
    await using task = await new Capture(server(), { 'message.key.columns': 'x.y:z;(.*).t:v, id' }).streaming();
    await sql("UPDATE t SET v = 'b'");
    await task.delivers('t c b,1');
    expect(task.events).toEqual(['t r a,1', 't d a,1', 't c b,1']);
    await sql('ALTER TABLE t REPLICA IDENTITY DEFAULT');
    await task.warns(/"v" of message.key.columns/);
    await sql('DELETE FROM t');
    await task.fails(/did not send the key column "v"/);
  });

  test('the modes of values hold in the snapshot and in the stream', async () => {
    const values = `1.5, '1969-12-31 23:59:59.9995', '\\xfbff', '1 year -2 days 3.5 seconds', 'a=>NULL, "b\\""=>"=>"'`;
    await sql(`CREATE EXTENSION hstore; CREATE TABLE t (id int PRIMARY KEY, n numeric(9, 2), at timestamp, raw bytea, span interval, h hstore);
      INSERT INTO t VALUES (1, ${values})`);
    await using task = await new Capture(server(), {
      ...{ 'decimal.handling.mode': 'double', 'time.precision.mode': 'connect', 'binary.handling.mode': 'hex' },
      ...{ 'interval.handling.mode': 'string', 'hstore.handling.mode': 'json', 'database.sslmode': 'prefer' },
      ...{ 'heartbeat.interval.ms': '0', 'database.query.timeout.ms': '0' },
    }).streaming();
    await sql(`INSERT INTO t VALUES (2, ${values})`);
    await task.delivers('t c 2');
    const row = { n: 1.5, at: -1, raw: 'fbff', span: 'P1Y0M-2DT0H0M3.5S', h: '{"a":null,"b\\"":"=>"}' };
    expect(task.records.map((record) => eventOf(record).after)).toMatchObject([row, row]);
  });

  test('NaN in a Decimal is a bad record, which the mode string keeps', async () => {
    await sql("CREATE TABLE t (id int PRIMARY KEY, n numeric(10, 2)); INSERT INTO t VALUES (1, 'NaN'), (2, 1)");
    await using strict = new Capture(server());
    await strict.fails(/Column "n".*decimal.handling.mode=string/);
    await using task = await new Capture(server(), { 'decimal.handling.mode': 'string' }, strict.offsets).streaming();
    expect(task.records.map((record) => eventOf(record).after)).toMatchObject([{ n: 'NaN' }, { n: '1.00' }]);
  });

  test.each([
    [{ 'snapshot.mode': 'never' }, ['t u 1', 't c 2']],
    [{ 'snapshot.mode': 'when_needed' }, ['t r 1', 't u 1', 't c 2']],
    [{ 'snapshot.include.collection.list': 'public.other' }, ['t u 1', 't c 2']],
    [{ 'snapshot.mode': 'always' }, ['t r 1', 't u 1', 't c 2', 't r 1', 't r 2']],
    [{ 'skipped.operations': 'u' }, ['t r 1', 't c 2']],
    [{ 'skip.messages.without.change': 'true', 'column.exclude.list': '.*v' }, ['t r 1', 't c 2']],
  ])('%j selects the events', async (config, events) => {
    await sql(`${TABLE}; ALTER TABLE t REPLICA IDENTITY FULL; INSERT INTO t VALUES (1)`);
    await using task = await new Capture(server(), config).streaming();
    await task.pause();
    await sql("UPDATE t SET v = 'a'; INSERT INTO t VALUES (2)");
    await task.delivers(String(events.at(-1)));
    expect(task.events).toEqual(events);
  });

  test('initial_only reads each row once, and keeps no slot', async () => {
    await sql(TABLE, 'INSERT INTO t VALUES (1), (2)');
    await using task = new Capture(server(), { 'snapshot.mode': 'initial_only', 'max.batch.size': '1' });
    await task.read(1, READ_MS);
    await task.pause();
    await task.streaming();
    await task.pause();
    expect([task.events, await sql('SELECT FROM pg_replication_slots WHERE NOT temporary')]).toEqual([
      ['t r 1', 't r 2'],
      [],
    ]);
  });

  test('a heartbeat runs its query and writes to its topic', async () => {
    await sql(TABLE);
    await using task = new Capture(server(), {
      'heartbeat.action.query': "INSERT INTO t VALUES (1) ON CONFLICT (id) DO UPDATE SET v = 'a'",
      'heartbeat.topics.prefix': 'beat',
    });
    await task.delivers('t u 1');
    await task.until('a heartbeat', () => task.records.some(({ topic }) => topic === 'beat.db'));
    await sql('DROP TABLE t');
    await task.warns(/heartbeat.action.query .*does not exist/);
  });
}
