/** The changes that the connector makes to its publication. */

import { RetriableError } from '@moldau/connect';
import type { Database } from '../sql/database.ts';
import { POSTGRES } from '../sql/drivers/postgres.ts';
import { type CatalogTable, sqlName } from './catalog.ts';
import type { Survey } from './coverage.ts';
import { identityProblem } from './identity.ts';
import { partsOf } from './routes.ts';
import { queryAlone, stateOf } from './transaction.ts';

/** The stream waits meanwhile, and so would a migration of the application. */
const LOCK_WAIT_MS = 100;
/** SQLSTATE: the table is locked, gone, or published already. The next check sees what is left to do. */
const OVERTAKEN = /^(55P03|42P01|3F000|42710)$/;

/** Throws unless a connector without an offset can capture what its settings ask for, without harm. */
export function checkFirstStart({ catalog, routes, rules }: Survey): void {
  const { name, mode } = rules.publication;
  const isMissing = catalog.publication === null;
  if (isMissing && mode === 'disabled') {
    throw new Error(
      `The publication ${POSTGRES.quote(name)} does not exist. Create it, or change publication.autocreate.mode.`,
    );
  }
  for (const { leaf } of isMissing && mode === 'all_tables' ? partsOf(catalog) : []) {
    const problem = leaf.kind === 'logged' && identityProblem(leaf, leaf, catalog);
    if (problem) throw new Error(`${problem} Or set publication.autocreate.mode=filtered.`);
  }
  for (const { table, gap } of routes) {
    if (gap === undefined || (gap.kind === 'unpublished' && (isMissing || mode === 'no_tables'))) continue;
    if (gap.kind === 'unpublishable' || rules.isListed(table)) throw new Error(gap.text);
  }
  if (isMissing && mode === 'filtered' && !routes.some(({ isToPublish }) => isToPublish)) {
    throw new Error('No table matches table.include.list and table.exclude.list.');
  }
}

/** Creates the publication. Call it before the slot is created. */
export async function createPublication(database: Database, { routes, rules }: Survey): Promise<void> {
  const { name, mode, isViaRoot } = rules.publication;
  const tables = routes.flatMap(({ table, isToPublish }) => (isToPublish ? `ONLY ${sqlName(table)}` : []));
  const what = mode === 'all_tables' ? 'FOR ALL TABLES' : mode === 'filtered' ? `FOR TABLE ${tables.join(', ')}` : '';
  const sql = `CREATE PUBLICATION ${POSTGRES.quote(name)} ${what} WITH (publish_via_partition_root = ${isViaRoot})`;
  await queryAlone(database, { sql });
}

/** Adds a table to the publication, unless another session is in the way. */
export async function tryToPublish(database: Database, publication: string, table: CatalogTable): Promise<void> {
  const sql = `SET LOCAL lock_timeout = ${LOCK_WAIT_MS}; ALTER PUBLICATION ${POSTGRES.quote(publication)} ADD TABLE ONLY ${sqlName(table)}`;
  try {
    await queryAlone(database, { sql });
  } catch (error) {
    if (!OVERTAKEN.test(stateOf(error))) throw error;
    // Such an error leaves its transaction open, because other callers give up the connection.
    if (error instanceof RetriableError) await database.end('ROLLBACK');
  }
}
