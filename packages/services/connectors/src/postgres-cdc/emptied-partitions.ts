/**
 * Finds partitions that may have been truncated. The stream has no event for that if it names their root, and the catalog shows
 * only a new file, as after VACUUM FULL. A row from before the last check proves that there was no TRUNCATE.
 */

import type { Database } from '../sql/database.ts';
import { type CatalogTable, sqlName } from './catalog.ts';
import type { Coverage } from './coverage.ts';
import type { Route } from './routes.ts';
import { queryAlone, stateOf } from './transaction.ts';

/** SQLSTATE: the partition is gone, or the connector may read only its root. */
const UNREADABLE = /^(42P01|42501)$/;

/**
 * Returns the OIDs of the partitions with a new file and no such proof.
 *
 * @param routes those of partitioned tables
 * @param last the coverage of the last check, and the first transaction that had not ended then
 */
export async function emptiedPartitions(
  database: Database,
  routes: readonly Route[],
  last: { readonly coverage: Coverage | undefined; readonly xid: number | undefined },
): Promise<ReadonlySet<number>> {
  const covered = new Map(last.coverage?.tables.map((table) => [table.oid, table]));
  const emptied = new Set<number>();
  for (const { table, parts } of routes) {
    const old = covered.get(table.oid);
    if (old === undefined) continue;
    for (const { leaf } of parts) {
      const isRewritten = leaf.oid in old.stamps && leaf.file !== (old.files[leaf.oid] ?? null);
      if (isRewritten && !(await hasRowBefore(database, leaf, last.xid))) emptied.add(leaf.oid);
    }
  }
  return emptied;
}

async function hasRowBefore(database: Database, leaf: CatalogTable, xid: number | undefined): Promise<boolean> {
  if (xid === undefined) return false;
  const sql = `SELECT FROM ONLY ${sqlName(leaf)} WHERE age(xmin) > age($1::xid) LIMIT 1`;
  try {
    return (await queryAlone(database, { sql, parameters: [String(xid)] })).rows.length > 0;
  } catch (error) {
    if (UNREADABLE.test(stateOf(error))) return false;
    throw error;
  }
}
