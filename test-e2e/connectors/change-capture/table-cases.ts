import { expect, test } from 'vitest';
import { connectTo, type DatabaseServer } from '../../support/databases.ts';
import { Capture, eventOf, KEEPS_ROWS, ONLY_T, OWN, PARTITIONED, READ_MS, TABLE } from './fixture.ts';

const ALL = 'CREATE PUBLICATION p FOR ALL TABLES WITH (publish_via_partition_root)';
const FILLED = 'CREATE TABLE n (LIKE t INCLUDING ALL); INSERT INTO n VALUES (12)';
const SWAP = `${FILLED}; ALTER TABLE t RENAME TO old; ALTER TABLE n RENAME TO t`;
const TWO_PARTS = `${PARTITIONED}; CREATE TABLE t2 PARTITION OF t FOR VALUES FROM (10) TO (20); INSERT INTO t VALUES (1), (11)`;
const RECREATE = `DROP TABLE t; ${TABLE}; INSERT INTO t VALUES (12)`;

/** Every row arrives, or the task says why not. */
export function tableCases(server: () => DatabaseServer): void {
  const sql: DatabaseServer['sql'] = (...statements) => server().sql(...statements);

  test.each([
    ['a table that is created again', TABLE, RECREATE],
    ['a swapped table', TABLE, SWAP],
    ['a swapped table in a publication of all tables', `${TABLE}; ${ALL}`, SWAP],
    ['an attached partition', PARTITIONED, `${FILLED}; ALTER TABLE t ATTACH PARTITION n DEFAULT`],
    [
      'a partition that was detached for a moment',
      `${PARTITIONED}; CREATE TABLE n PARTITION OF t DEFAULT`,
      'ALTER TABLE t DETACH PARTITION n; INSERT INTO n VALUES (12); ALTER TABLE t ATTACH PARTITION n DEFAULT',
    ],
    [
      'a table that had another name for a moment',
      TABLE,
      'ALTER TABLE t RENAME TO n; DELETE FROM n; INSERT INTO n VALUES (12); ALTER TABLE n RENAME TO t',
    ],
    [
      'a table that was unpublished for a moment',
      TABLE,
      'ALTER PUBLICATION p DROP TABLE t; TRUNCATE t; INSERT INTO t VALUES (12); ALTER PUBLICATION p ADD TABLE t',
    ],
  ])('the rows of %s are read', async (_, setup, change) => {
    await sql(setup, 'INSERT INTO t VALUES (1)');
    await using task = await new Capture(server(), { ...ONLY_T, ...KEEPS_ROWS }).streaming();
    await sql(change);
    await task.delivers('t r 12');
    await task.streaming();
    await task.pause();
    await sql('INSERT INTO t VALUES (13)');
    await task.delivers('t c 13');
    expect(task.events).toEqual(['t r 1', 't r 12', 't c 13']);
  });

  test('tables and partitions that are published from their creation are not read', async () => {
    await sql(PARTITIONED, ALL);
    await using task = await new Capture(server()).streaming();
    await task.pause();
    await sql(`${FILLED}; CREATE TABLE t2 PARTITION OF t DEFAULT; INSERT INTO t VALUES (11);
      CREATE UNLOGGED TABLE last (id int PRIMARY KEY); INSERT INTO last VALUES (1); ALTER TABLE last SET LOGGED`);
    await task.delivers('last r 1');
    expect(task.events).toEqual(['n c 12', 't c 11', 'last r 1']);
  });

  test('a table that joins an offset of an earlier version is read once, through restarts', async () => {
    await sql(`${TABLE}; INSERT INTO t VALUES (1); ${FILLED}, (13), (14)`);
    await using first = await new Capture(server(), ONLY_T).streaming();
    await first.pause();
    const { system = null, lsn = null } = first.offsets[0]?.offset ?? {};
    const offsets = [{ partition: { server: 'db' }, offset: { system, lsn, changes: 0 } }];
    await using task = new Capture(server(), { 'max.batch.size': '1' }, offsets);
    await task.read(1, READ_MS);
    await task.pause();
    await sql('INSERT INTO t VALUES (2); DELETE FROM n WHERE id = 12');
    await task.delivers('n r 14');
    expect(task.events).toEqual(['n r 12', 't c 2', 'n d 12', 'n r 13', 'n r 14']);
  });

  test.each([
    ['is created again', 'TABLE t', RECREATE, /"t" is not in the publication/, 'ALTER PUBLICATION p ADD TABLE t'],
    [
      'becomes unlogged',
      'ALL TABLES',
      'ALTER TABLE t SET UNLOGGED; INSERT INTO t VALUES (12)',
      /"t" is unlogged/,
      'ALTER TABLE t SET LOGGED',
    ],
    [
      'loses its inserts',
      'TABLE t',
      "ALTER PUBLICATION p SET (publish = 'update, delete'); INSERT INTO t VALUES (12)",
      /does not publish insert/,
      "ALTER PUBLICATION p SET (publish = 'insert, update, delete, truncate')",
    ],
  ])(
    "a table of the user's publication that %s stops the task until it is mended",
    async (_, what, change, message, mend) => {
      await sql(TABLE, `CREATE PUBLICATION p FOR ${what}`);
      await using task = await new Capture(server(), { ...OWN, ...KEEPS_ROWS }).streaming();
      await sql(change);
      for (const _ of ['running', 'restarted']) await task.fails(message);
      await sql(mend);
      await task.delivers('t r 12');
    },
  );

  test.each([
    [
      'partitions under their own names',
      `${PARTITIONED}; CREATE PUBLICATION p FOR TABLE t`,
      { ...OWN, ...ONLY_T },
      /publish_via_partition_root/,
    ],
    [
      'a named table outside the publication',
      `${TABLE}; CREATE PUBLICATION p`,
      { ...OWN, ...ONLY_T },
      /"t" is not in the publication/,
    ],
    ['a named table that is unlogged', `${TABLE}; ALTER TABLE t SET UNLOGGED`, ONLY_T, /"t" is unlogged/],
    [
      'two tables with one topic',
      'CREATE TABLE "ä" (id int PRIMARY KEY); CREATE TABLE "ö" (id int PRIMARY KEY)',
      {},
      /"ä" and .*"ö"/,
    ],
    [
      'row-level security',
      `${TABLE}; ${ALL}; GRANT SELECT ON t TO reader; ALTER TABLE t ENABLE ROW LEVEL SECURITY`,
      { 'database.user': 'reader' },
      /row-level security/,
    ],
  ])('the start fails for %s', async (_, setup, config, message) => {
    await sql(setup);
    await using task = new Capture(server(), config);
    await task.fails(message);
  });

  test.each([2, 4])('an offset of an earlier version continues after %d of 4 rows, and repeats none', async (count) => {
    await sql(`${TABLE}; INSERT INTO t VALUES (1); ${FILLED}, (13), (14)`);
    await using first = new Capture(server(), { 'max.batch.size': '1' });
    await (count === 4 ? first.streaming() : first.read(count, READ_MS));
    await first.pause();
    const old = Object.entries(first.offsets[0]?.offset ?? {}).filter(([name]) =>
      /^(system|lsn|changes|snapshot_)/.test(name),
    );
    await using task = await new Capture(server(), {}, [
      { partition: { server: 'db' }, offset: Object.fromEntries(old) },
    ]).streaming();
    for (const id of [2, 3]) await sql(`INSERT INTO t VALUES (${id})`).then(() => task.delivers(`t c ${id}`));
    expect([...first.events, ...task.events]).toEqual(['t r 1', 'n r 12', 'n r 13', 'n r 14', 't c 2', 't c 3']);
  });

  test('a table that has another name only during the snapshot is read', async () => {
    await sql(`${TABLE}; INSERT INTO t SELECT generate_series(1, 30); ${FILLED}; ${ALL}`);
    const holder = await connectTo(server().settings);
    await holder.query({ sql: 'BEGIN; ALTER TABLE n RENAME TO away' });
    await using task = new Capture(server(), {
      ...KEEPS_ROWS,
      'table.exclude.list': 'public.away',
      'max.batch.size': '1',
    });
    await task.until('the slot waits', async () => (await sql('TABLE pg_replication_slots')).length > 0);
    await holder.query({ sql: 'COMMIT' }).finally(() => holder.close());
    await task.read(1, READ_MS);
    await sql('ALTER TABLE away RENAME TO n');
    await task.delivers('n r 12');
  });

  test('a table that the user publishes later is read', async () => {
    await sql(TABLE, FILLED, 'CREATE PUBLICATION p FOR TABLE t');
    await using task = await new Capture(server(), OWN).streaming();
    await sql('ALTER PUBLICATION p ADD TABLE n');
    await task.delivers('n r 12');
    await sql('DROP PUBLICATION p');
    await task.fails(/publication "p" is gone/);
  });

  test('without a snapshot a new table is read, and an old one is reported', async () => {
    await sql(TABLE, 'CREATE TABLE old AS SELECT 1 AS id', 'CREATE PUBLICATION p FOR TABLE t');
    await using task = await new Capture(server(), { ...OWN, 'snapshot.mode': 'no_data' }).streaming();
    await sql(`${FILLED}; ALTER PUBLICATION p ADD TABLE old, n`);
    await task.delivers('n r 12');
    await task.warns(/"old" is captured without the rows/);
    expect(task.events).toEqual(['n r 12']);
  });

  test('partitions that the settings name have their own topics', async () => {
    await sql(PARTITIONED, 'INSERT INTO t VALUES (1)');
    await using task = await new Capture(server(), { 'table.include.list': 'public.t\\d' }).streaming();
    await sql('INSERT INTO t VALUES (2)');
    await task.delivers('t1 c 2');
    expect(task.events).toEqual(['t1 r 1', 't1 c 2']);
  });

  test.each([
    ['ALTER TABLE t DETACH PARTITION t1', /"t" has lost a partition/],
    ['DROP TABLE t1', /"t" has lost a partition/],
    ['TRUNCATE t1; INSERT INTO t VALUES (2)', /"t" has a truncated partition, "public"."t1"/],
    ['TRUNCATE t1; INSERT INTO t VALUES (2); ANALYZE t1', /"t" has a truncated partition, "public"."t1"/],
    ['TRUNCATE t2; INSERT INTO t VALUES (12); CLUSTER t2 USING t2_pkey', /truncated partition, "public"."t2"/],
    ['TRUNCATE t1, t2', /"t" has a truncated partition/],
    ['ALTER PUBLICATION p DROP TABLE t; DELETE FROM t; ALTER PUBLICATION p ADD TABLE t', /"t" was not published/],
    [RECREATE, /"t" was replaced/],
  ])('rows that vanish without events are a gap: %s', async (change, message) => {
    await sql(TWO_PARTS, 'ANALYZE');
    await using task = await new Capture(server(), ONLY_T).streaming();
    await sql(change);
    await task.fails(message);
    await sql('ANALYZE');
    const failure = await task.readFor(READ_MS).catch(String);
    await task.pause();
    const [, id = ''] = /add (\w+) to accepted.gaps/.exec(String(failure)) ?? [];
    await using next = new Capture(server(), { ...ONLY_T, 'accepted.gaps': id }, task.offsets);
    await sql('INSERT INTO t VALUES (13)');
    await next.until('the row arrives', () => next.events.some((event) => event.endsWith(' 13')));
  });

  test('the upkeep of partitions is no gap', async () => {
    await sql(TWO_PARTS);
    await using task = await new Capture(server(), ONLY_T).streaming();
    for (const [id, upkeep] of [
      'VACUUM FULL t1',
      'CLUSTER t2 USING t2_pkey',
      'ALTER TABLE t ALTER v TYPE varchar(9)',
      'CREATE TABLE t3 PARTITION OF t FOR VALUES FROM (20) TO (30) PARTITION BY HASH (id)',
      'TRUNCATE t',
      'CREATE TABLE t4 PARTITION OF t3 FOR VALUES WITH (MODULUS 1, REMAINDER 0)',
    ].entries()) {
      // A task checks the tables when it starts.
      await task.pause();
      await sql(upkeep, `INSERT INTO t VALUES (${id + 2})`);
      await task.delivers(`t c ${id + 2}`);
    }
    await sql('TRUNCATE t', 'INSERT INTO t VALUES (19)');
    await task.delivers('t c 19');
    // The task checks the tables each 20 ms, and would fail at a gap.
    await task.readFor(200);
    expect(task.events.filter((event) => event === 't t ')).toHaveLength(2);
  });

  test('changes without events are reported', async () => {
    await sql(PARTITIONED);
    await using task = await new Capture(server(), ONLY_T).streaming();
    await sql('TRUNCATE t; ALTER TABLE t ADD n int DEFAULT 5');
    await task.delivers('t t ');
    await task.warns(/columns of .*"t" have changed/);
    await sql('ALTER TABLE t RENAME TO n');
    await task.warns(/public.t of table.include.list matches nothing/);
  });

  test.each([
    ['t', `${TABLE}; ${ALL}`, ONLY_T],
    // A rewritten partition looks like a truncated one, which by default also stops the task at a later check.
    ['t1', PARTITIONED, { ...ONLY_T, ...KEEPS_ROWS }],
  ] as const)('%s is reported if it was unlogged for a moment', async (name, setup, config) => {
    await sql(setup);
    await using task = await new Capture(server(), config).streaming();
    await task.pause();
    await sql(`ALTER TABLE ${name} SET UNLOGGED; INSERT INTO t VALUES (1); ALTER TABLE ${name} SET LOGGED`);
    await task.warns(/"t" was rewritten.*snapshot.mode=always/);
    await task.pause();
    await using again = new Capture(server(), { ...config, 'snapshot.mode': 'always' }, task.offsets);
    await again.delivers('t r 1');
  });

  test('a new table that is locked does not hold up the others', async () => {
    await sql(TABLE);
    await using task = await new Capture(server()).streaming();
    await task.pause();
    await sql(FILLED, 'INSERT INTO t VALUES (1)');
    const holder = await connectTo(server().settings);
    await holder.query({ sql: 'BEGIN; LOCK n' });
    await task.delivers('t c 1').finally(() => holder.close());
    await task.delivers('n r 12');
  });

  test('a partition without the FULL identity of its parent gives no invented null', async () => {
    await sql(`${PARTITIONED}; ALTER TABLE t REPLICA IDENTITY FULL; INSERT INTO t VALUES (1, 'paid'), (2, 'paid')`);
    await using task = await new Capture(server()).streaming();
    await sql('DELETE FROM t WHERE id = 1');
    await task.delivers('t d 1');
    expect(eventOf(task.records[2]).before).toBeNull();
    await task.warns(/"t1" has another replica identity/);
    await sql('ALTER TABLE t1 REPLICA IDENTITY FULL; DELETE FROM t');
    await task.delivers('t d 2');
    expect(eventOf(task.records[3]).before).toEqual({ id: 2, v: 'paid' });
  });

  test('a row with a new key keeps its large value', async () => {
    await sql(`${TABLE}; ALTER TABLE t ALTER v SET STORAGE EXTERNAL; INSERT INTO t VALUES (1, repeat('x', 9000))`);
    await using task = await new Capture(server()).streaming();
    await sql('UPDATE t SET id = 2');
    await task.delivers('t c 2');
    expect(eventOf(task.records[2]).after).toEqual({ id: 2, v: 'x'.repeat(9000) });
    await sql('UPDATE t SET id = 3; DELETE FROM t');
    await task.warns(/lacks a large value/);
  });

  test('an enum may be empty, and be created again with its table', async () => {
    const create = `CREATE TYPE mood AS ENUM ('ok'); CREATE TABLE t (id mood PRIMARY KEY)`;
    await sql('CREATE TYPE nothing AS ENUM ()', create);
    await using task = await new Capture(server(), KEEPS_ROWS).streaming();
    await sql(`DROP TABLE t; DROP TYPE mood; ${create}; INSERT INTO t VALUES ('ok')`);
    await task.delivers('t r ok');
  });
}
