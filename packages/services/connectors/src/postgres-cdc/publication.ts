/**
 * The changes that the connector makes to its publication.
 *
 * A table that loses its replica identity is removed, because PostgreSQL would reject the application's updates.
 * Setting REPLICA IDENTITY FULL would need an exclusive lock, and a task that fails would free no update. A comment
 * marks the connector's own publication, since any other may have further subscribers.
 */

import { RetriableError } from '@moldau/connect';
import type { Database } from '../sql/database.ts';
import { POSTGRES } from '../sql/drivers/postgres.ts';
import { type CatalogTable, MANAGED, sqlName } from './catalog.ts';
import type { Survey } from './coverage.ts';
import { identityProblem } from './identity.ts';
import { partsOf } from './routes.ts';
import { createAlone, queryAlone, stateOf } from './transaction.ts';

/** The stream waits meanwhile, and so would a migration of the application. */
const LOCK_WAIT_MS = 100;
/** SQLSTATE: the table is locked, gone, or added or removed already. The next check sees what is left to do. */
const OVERTAKEN = /^(55P03|42P01|3F000|42710|42704)$/;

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
  const comment = `COMMENT ON PUBLICATION ${POSTGRES.quote(name)} IS '${MANAGED}'`;
  await createAlone(database, { sql: mode === 'filtered' ? `${sql}; ${comment}` : sql });
}

/** Returns the tables that must leave the connector's own publication, so that the application can update them. */
export function harmedTables({ catalog, routes, rules }: Survey): CatalogTable[] {
  const { isManaged, mayAlter, publishes } = catalog.publication ?? {};
  if (rules.publication.mode !== 'filtered' || !isManaged || !mayAlter || !(publishes?.update || publishes?.delete))
    return [];
  return routes.flatMap(({ table, parts }) => {
    // The table would come back without the column list or row filter that somebody has given it.
    const canReturn = table.isOwned && table.columnList === null && table.rowFilter === null;
    const isHarmed = parts.some(
      ({ leaf, published }) => published[0] === table && identityProblem(leaf, table, catalog),
    );
    return canReturn && isHarmed ? table : [];
  });
}

/** Adds a table to the publication or removes it, unless another session is in the way. */
export async function tryToAlter(
  database: Database,
  publication: string,
  action: 'ADD' | 'DROP',
  table: CatalogTable,
): Promise<void> {
  const sql = `SET LOCAL lock_timeout = ${LOCK_WAIT_MS}; ALTER PUBLICATION ${POSTGRES.quote(publication)} ${action} TABLE ONLY ${sqlName(table)}`;
  try {
    await queryAlone(database, { sql });
  } catch (error) {
    if (!OVERTAKEN.test(stateOf(error))) throw error;
    // Such an error leaves its transaction open, because other callers give up the connection.
    if (error instanceof RetriableError) await database.end('ROLLBACK');
  }
}
