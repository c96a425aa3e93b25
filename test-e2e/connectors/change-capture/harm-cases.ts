import { expect, test } from 'vitest';
import type { DatabaseServer } from '../../support/databases.ts';
import { Capture, eventOf, KEEPS_ROWS, ONLY_T, OWN, TABLE } from './fixture.ts';

const FULL = 'ALTER TABLE t REPLICA IDENTITY FULL';
const KEYLESS = 'CREATE TABLE t (id int NOT NULL, v text)';
const ADD_GENERATED = 'ALTER TABLE t ADD g int GENERATED ALWAYS AS (id * 2)';
const WRITE = "INSERT INTO t VALUES (1); UPDATE t SET v = 'a'; DELETE FROM t";
type Case = readonly [name: string, setup: string, message: RegExp];

const REJECTED: Case[] = [
  ['NOTHING', `${TABLE}; ALTER TABLE t REPLICA IDENTITY NOTHING`, /"t" has no replica identity/],
  ['a deferrable key', `${KEYLESS}; ALTER TABLE t ADD PRIMARY KEY (id) DEFERRABLE`, /"t" has no replica identity/],
  [
    'a dropped index',
    `${TABLE}; CREATE UNIQUE INDEX i ON t (id); ALTER TABLE t REPLICA IDENTITY USING INDEX i; DROP INDEX i`,
    /"t" has no/,
  ],
  [
    'FULL on the parent only',
    `${KEYLESS} PARTITION BY LIST (id); CREATE TABLE t1 PARTITION OF t DEFAULT; ${FULL}`,
    /"t1" has no/,
  ],
  [
    'NOTHING two levels down',
    `${TABLE} PARTITION BY LIST (id); CREATE TABLE t1 PARTITION OF t DEFAULT PARTITION BY LIST (id);
      CREATE TABLE t2 PARTITION OF t1 DEFAULT; ALTER TABLE t2 REPLICA IDENTITY NOTHING`,
    /"t2" has no/,
  ],
];
const REJECTED_BY_18: Case[] = [
  ['FULL and a stored column', `${TABLE}; ${FULL}; ${ADD_GENERATED} STORED`, /generated column "g"/],
  ['FULL and a virtual column', `${TABLE}; ${FULL}; ${ADD_GENERATED} VIRTUAL`, /generated column "g"/],
];

/** The application's writes. The server itself confirms each case. */
export function harmCases(server: () => DatabaseServer, version: number): void {
  const sql: DatabaseServer['sql'] = (...statements) => server().sql(...statements);

  test.each([...REJECTED, ...(version >= 18 ? REJECTED_BY_18 : [])])(
    'a table with %s is not published',
    async (_, setup, message) => {
      await sql(setup);
      for (const config of [ONLY_T, { 'publication.autocreate.mode': 'all_tables', 'table.exclude.list': '.*' }]) {
        await using task = new Capture(server(), config);
        await task.fails(message);
      }
      expect(await sql(WRITE, 'TABLE pg_replication_slots')).toEqual([]);
      await expect(sql('CREATE PUBLICATION p FOR TABLE t', WRITE)).rejects.toThrow(/cannot update/);
    },
  );

  test('a key with a generated column is refused, and never cut short', async () => {
    await sql(`${KEYLESS}; ${ADD_GENERATED} STORED; ALTER TABLE t ADD PRIMARY KEY (v, g)`);
    await using task = new Capture(server());
    await task.fails(/generated column "g"/);
    await sql('CREATE PUBLICATION p FOR TABLE t');
    await task.streaming();
    await sql("INSERT INTO t VALUES (1, 'a')");
    await task.delivers('t c ');
    await task.warns(/generated column "g"/);
  });

  test('a child table without a key stays writable, and is reported', async () => {
    await sql(`${TABLE}; CREATE TABLE child () INHERITS (t); INSERT INTO child VALUES (2)`);
    await using task = new Capture(server(), ONLY_T);
    await task.warns(/"child" inherits/);
    await sql(WRITE);
  });

  test("a table that loses its identity leaves the connector's publication until it has one", async () => {
    await sql(TABLE, 'CREATE TABLE n (id int PRIMARY KEY)');
    await using task = await new Capture(server(), KEEPS_ROWS).streaming();
    await sql('ALTER TABLE t DROP CONSTRAINT t_pkey');
    await task.warns(/"t" is not in the publication.*no replica identity/);
    await task.pause();
    await sql(WRITE, 'INSERT INTO t VALUES (2); INSERT INTO n VALUES (3)');
    await task.delivers('n c 3');
    await sql('ALTER TABLE t ADD PRIMARY KEY (id)');
    await task.delivers('t r 2');
    await task.warns(/no deletes for those that are gone/);
  });

  test("a table of the user's publication that loses its identity is reported until it has one", async () => {
    await sql(TABLE, 'CREATE PUBLICATION p FOR TABLE t');
    await using task = await new Capture(server()).streaming();
    await sql('ALTER TABLE t DROP CONSTRAINT t_pkey');
    await task.warns(/rejects.*"t" has no replica identity/);
    await sql(FULL);
    await task.until('the warning is gone', () => task.status.warnings.length === 0);
  });

  test('a partitioned table without a key is published with a warning about new partitions', async () => {
    await sql(
      `${KEYLESS} PARTITION BY LIST (id); CREATE TABLE t1 PARTITION OF t DEFAULT; ${FULL}; ALTER TABLE t1 REPLICA IDENTITY FULL`,
    );
    await using task = await new Capture(server()).streaming();
    await sql(WRITE);
    await task.warns(/A new partition of .*"t"/);
  });

  if (version < 15) return;
  test.each<Case>([
    ['a row filter outside the key', "CREATE PUBLICATION p FOR TABLE t WHERE (v > '')", /rejects.*row filter.*"v"/],
    ['a column list without the key', 'CREATE PUBLICATION p FOR TABLE t (v)', /rejects.*column list/],
    ['a column list and FULL', `${FULL}; CREATE PUBLICATION p FOR TABLE t (id, v)`, /rejects.*column list/],
  ])('a publication with %s is reported', async (_, setup, message) => {
    await expect(sql(TABLE, setup, WRITE)).rejects.toThrow(/cannot update/);
    await using task = new Capture(server(), OWN);
    await task.warns(message);
  });

  test("a column list that the user has given the connector's publication stays", async () => {
    await sql(TABLE);
    await using task = await new Capture(server(), KEEPS_ROWS).streaming();
    await sql('ALTER PUBLICATION p SET TABLE t (id); ALTER TABLE t DROP CONSTRAINT t_pkey');
    await task.warns(/no replica identity/);
    expect(await sql('SELECT attnames FROM pg_publication_tables')).toEqual([['{id}']]);
  });

  test('a publication of a schema is followed', async () => {
    await sql(TABLE, 'CREATE PUBLICATION p FOR TABLES IN SCHEMA public');
    await using task = await new Capture(server(), { ...OWN, ...ONLY_T }).streaming();
    await sql('CREATE TABLE n (id int)');
    await task.warns(/rejects.*"n" has no replica identity/);
  });

  if (version < 18) return;
  test('published generated columns are in the snapshot and in the stream', async () => {
    await sql(`${TABLE}; ${FULL}; ${ADD_GENERATED} STORED; INSERT INTO t VALUES (1);
      CREATE PUBLICATION p WITH (publish_generated_columns = stored)`);
    await using task = await new Capture(server()).streaming();
    await sql("UPDATE t SET v = 'a'");
    await task.delivers('t u 1');
    expect(task.records.map((record) => eventOf(record).after)).toMatchObject([{ g: 2 }, { g: 2 }]);
  });
}
