import { RetriableError } from '@moldau/connect';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { DatabaseServer } from '../../support/databases.ts';
import { until } from '../../support/until.ts';
import { Capture, eventOf, KEEPS_ROWS } from './fixture.ts';

const STEP = fc.record({
  kind: fc.nat(7),
  isAtomic: fc.boolean(),
  pauseMs: fc.nat(50),
  restarts: fc.nat(4).map((n) => n === 0),
});

/** The migrations of one step, which has its own ids. The table `z` and the partitions `q` are not captured. */
function migrationsOf(step: number): string[][] {
  const start = 100 * (100 - step);
  const bounds = `FOR VALUES FROM (${start}) TO (${start + 100})`;
  const fill = (name: string): string => `INSERT INTO ${name} SELECT generate_series(${start}, ${start + 9}), 0`;
  const create = (name: string): string[] => [`CREATE TABLE ${name} (id int PRIMARY KEY, v int)`, fill(name)];
  return [
    [...create('z'), 'DROP TABLE t', 'ALTER TABLE z RENAME TO t'],
    ['DROP TABLE t', ...create('t')],
    ['ALTER TABLE t RENAME TO z', fill('z'), 'ALTER TABLE z RENAME TO t'],
    [...create(`q${step}`), `ALTER TABLE p ATTACH PARTITION q${step} ${bounds}`],
    [`CREATE TABLE q${step} PARTITION OF p ${bounds}`, fill('p')],
    ['ALTER TABLE p DETACH PARTITION q', fill('q'), 'ALTER TABLE p ATTACH PARTITION q DEFAULT'],
    create(`n${step}`),
    [...create('z'), `ALTER TABLE z RENAME TO n${step}`],
  ];
}

/** Random migrations that race with the checks and the snapshots of the task. */
export function migrationCases(server: () => DatabaseServer, seeds: number): void {
  const sql: DatabaseServer['sql'] = (...statements) => server().sql(...statements);

  test.each(Array.from({ length: seeds }, (_, at) => at + 1))(
    'the topics have each row after the migrations of seed %d',
    async (seed) => {
      await sql(`CREATE TABLE t (id int PRIMARY KEY, v int); INSERT INTO t SELECT generate_series(1, 9), 0;
      CREATE TABLE p (LIKE t INCLUDING ALL) PARTITION BY RANGE (id); CREATE TABLE q PARTITION OF p DEFAULT`);
      await using task = new Capture(server(), {
        ...KEEPS_ROWS,
        'table.include.list': 'public.[tp],public.n\\d+',
        'publication.autocreate.mode': seed % 2 === 0 ? 'all_tables' : 'filtered',
        'max.batch.size': '3',
      });
      const read = (): Promise<unknown> =>
        task.readFor(5).catch((error) => expect(error).toBeInstanceOf(RetriableError));
      await task.until('the task has an offset', () => task.offsets.length > 0);
      const steps = await fc.sample(STEP, { seed, numRuns: 15 });
      for (const [step, { kind, isAtomic, pauseMs, restarts }] of steps.entries()) {
        const statements = [...(migrationsOf(step)[kind] ?? []), `UPDATE t SET v = v + 1 WHERE id % 10 = ${step % 10}`];
        let isDone = false;
        const pause = `SELECT pg_sleep(${pauseMs / 1000})`;
        const migration = sql(
          ...(isAtomic ? [statements.join(';')] : statements).flatMap((each) => [each, pause]),
        ).finally(() => {
          isDone = true;
        });
        // A snapshot keeps its locks until its batches are read.
        await Promise.all([migration, until('the migration is done', () => read().then(() => isDone), { pollMs: 20 })]);
        if (restarts) await task.stop();
      }
      const names = await sql("SELECT tablename FROM pg_tables WHERE schemaname = 'public' AND tablename !~ '^q'");
      const rows = await sql(
        names.map(([name]) => `SELECT 'db.public.${name} ' || id, v FROM ${name}`).join(' UNION ALL '),
      );
      await until('the topics have each row', async () => {
        await read();
        const last = new Map(
          task.records.map((each) => [`${each.topic} ${Object.values(each.key ?? {})}`, eventOf(each).after?.['v']]),
        );
        return rows.every(([key, v]) => last.get(String(key)) === Number(v));
      });
    },
  );
}
