/**
 * The tables of the database and one publication, at one moment. The query locks no table, as `pg_publication_tables`
 * would, so a long ALTER TABLE does not hold up the stream.
 */

import { type Database, quoteTable } from '../sql/database.ts';
import { POSTGRES } from '../sql/drivers/postgres.ts';
import type { Named } from './rules.ts';
import { queryAlone } from './transaction.ts';

/** The comment of a publication from which the connector may remove tables. */
export const MANAGED = 'Managed by Moldau';

export interface Catalog {
  /** The major version of the server. */
  readonly version: number;
  readonly publication: Publication | null;
  readonly tables: readonly CatalogTable[];
  /** All transactions before this one had ended. */
  readonly xid: number;
  /** The commits of all changes that it shows are before this position of the WAL. */
  readonly lsn: string;
}

interface Publication {
  readonly oid: number;
  readonly isViaRoot: boolean;
  readonly hasGenerated: boolean;
  readonly mayAlter: boolean;
  readonly isManaged: boolean;
  readonly publishes: Readonly<Record<'insert' | 'update' | 'delete' | 'truncate', boolean>>;
}

export interface CatalogTable extends Named {
  readonly oid: number;
  readonly kind: 'logged' | 'unlogged' | 'foreign';
  /** False for a partitioned table, whose rows are in its partitions. */
  readonly hasFile: boolean;
  /** The number of its file, if it has been rewritten. */
  readonly file: number | null;
  readonly isOwned: boolean;
  /** The table that it inherits from or is a partition of, and the transaction that made it so. */
  readonly parent: { readonly oid: number; readonly isPartition: boolean; readonly xid: string } | null;
  /** True only if it was never renamed, moved, rewritten or attached. Other changes may make it false too. */
  readonly isAsCreated: boolean;
  readonly isFull: boolean;
  readonly hasPrimaryKey: boolean;
  readonly columns: readonly CatalogColumn[];
  /** The OID of what puts it into the publication. A table that leaves and comes back has a new one. */
  readonly membership: number | null;
  /** The numbers of the published columns, if the publication lists them. */
  readonly columnList: readonly number[] | null;
  /** The parse tree of the publication's WHERE. */
  readonly rowFilter: string | null;
}

interface CatalogColumn {
  readonly number: number;
  readonly name: string;
  readonly type: string;
  /** Stored, virtual or not generated. */
  readonly generated: 's' | 'v' | '';
  readonly isIdentity: boolean;
}

/**
 * OIDs of users start at 16384. Columns of newer versions are read through JSON. CREATE TABLE writes the row type and all
 * columns in one command. The system column -1 then stays, a rename rewrites the type, and ATTACH all other columns.
 */
const query = (version: number): string => `
  WITH p AS (SELECT * FROM pg_publication WHERE pubname = $1)
  SELECT (
    SELECT json_build_object('oid', oid::int8, 'isViaRoot', pubviaroot, 'hasGenerated', to_jsonb(p) @> '{"pubgencols": "s"}',
      'mayAlter', pg_has_role(pubowner, 'USAGE') AND NOT pg_is_in_recovery(),
      'isManaged', obj_description(oid, 'pg_publication') IS NOT DISTINCT FROM '${MANAGED}',
      'publishes', json_build_object('insert', pubinsert, 'update', pubupdate, 'delete', pubdelete, 'truncate', pubtruncate))
    FROM p
  ), json_agg(json_build_object(
    'oid', c.oid::int8, 'schema', nspname, 'name', relname, 'isOwned', pg_has_role(relowner, 'USAGE'), 'isFull', relreplident = 'f',
    'hasPrimaryKey', indisprimary IS TRUE, 'file', nullif(nullif(relfilenode, c.oid), 0)::int8,
    'hasFile', relkind = 'r',
    'kind', CASE WHEN relkind = 'f' THEN 'foreign' WHEN relpersistence = 'u' THEN 'unlogged' ELSE 'logged' END,
    'parent', (SELECT json_build_object('oid', inhparent::int8, 'isPartition', relispartition, 'xid', xmin::text)
      FROM pg_inherits WHERE inhrelid = c.oid ORDER BY inhseqno LIMIT 1),
    'isAsCreated', relfilenode IN (0, c.oid) AND EXISTS (
      SELECT FROM pg_type t, pg_attribute s, pg_attribute a
      WHERE t.oid = reltype AND s.attrelid = c.oid AND s.attnum = -1 AND t.xmin = s.xmin AND t.cmin = s.cmin
        AND a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
        AND (NOT relispartition OR a.xmin = s.xmin AND a.cmin = s.cmin)),
    'columns', (
      SELECT coalesce(json_agg(json_build_object('number', attnum, 'name', attname, 'type', atttypid || ' ' || atttypmod,
        'generated', attgenerated, 'isIdentity', relreplident = 'f' OR relreplident <> 'n' AND is_key
      ) ORDER BY attnum), '[]')
      FROM pg_attribute, coalesce(attnum = ANY ((indkey::int2[])[:indnkeyatts - 1]), false) is_key
      WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped),
    'membership', least(r.oid, CASE WHEN puballtables THEN p.oid END
      ${version < 15 ? '' : ', (SELECT oid FROM pg_publication_namespace WHERE pnpubid = p.oid AND pnnspid = n.oid)'})::int8,
    'columnList', to_jsonb(r) -> 'prattrs', 'rowFilter', to_jsonb(r) -> 'prqual'
  ) ORDER BY c.oid), txid_snapshot_xmin(txid_current_snapshot()) % ${2 ** 32},
    to_json(CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_insert_lsn() END)
  FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
    LEFT JOIN p ON true LEFT JOIN pg_publication_rel r ON prpubid = p.oid AND prrelid = c.oid
    LEFT JOIN pg_index ON indrelid = c.oid AND indisvalid AND indimmediate
      AND CASE relreplident WHEN 'i' THEN indisreplident ELSE indisprimary END
  WHERE c.oid >= 16384 AND relpersistence <> 't' AND (relkind IN ('r', 'p') OR relkind = 'f' AND relispartition)`;

/** Reads the catalog. */
export async function readCatalog(database: Database, version: number, publication: string): Promise<Catalog> {
  const { rows } = await queryAlone(database, { sql: query(version), parameters: [publication] });
  const [found, tables, xid, lsn] = (rows[0] ?? []).map((json) => JSON.parse(String(json)));
  return { version, publication: found, tables: tables ?? [], xid, lsn };
}

/** Returns the name of a table as SQL and messages have it. */
export function sqlName(table: Named): string {
  return quoteTable(POSTGRES, table);
}
