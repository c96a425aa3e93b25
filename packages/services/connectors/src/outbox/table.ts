/** What an outbox has in its database. `outbox/` of the client writes the rows. */

import { createHash } from 'node:crypto';
import type { OutboxTable } from '@moldau/client/parts';

/**
 * Selects a row if the publication $2 has all inserts of the table $1. Its text changes when either is made anew, or the
 * publication is altered. It runs before each batch, so it calls the function behind the view `pg_publication_tables`,
 * which takes long to plan.
 */
export const PUBLICATION_STAMP = `SELECT concat_ws(' ', t.relid, p.oid, p.xmin,
    (SELECT oid FROM pg_publication_rel WHERE prpubid = p.oid AND prrelid = t.relid))
  FROM pg_publication p, pg_get_publication_tables(p.pubname::text) t
  WHERE t.relid = to_regclass($1) AND pubname = $2 AND pubinsert AND to_jsonb(t) ->> 'qual' IS NULL`;

export function publicationOf({ schema, name }: OutboxTable): string {
  return `${schema}_${name}`;
}

/**
 * Returns the name of the slot. All databases of a server share these names. It is no setting, so that a second
 * connector for the same table cannot run beside the first.
 */
export function slotOf(table: OutboxTable, database: string): string {
  return `${table.name}_${createHash('sha256').update(`${database}.${table.sql}`).digest('hex').slice(0, 8)}`;
}

/** Returns the statements that create the table and its publication. */
export function creationSql(table: OutboxTable): Readonly<Record<'table' | 'publication', string>> {
  return {
    // To shorten the file, VACUUM would lock the table against the application.
    table: `CREATE TABLE ${table.sql} (
  position bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  id uuid NOT NULL UNIQUE DEFAULT gen_random_uuid(),
  created_at timestamptz NOT NULL DEFAULT now(),
  topic text NOT NULL CHECK (topic ~ '^[a-zA-Z0-9._-]{1,249}$'),
  partition integer CHECK (partition >= 0),
  timestamp_ms bigint,
  key bytea,
  value bytea,
  headers jsonb NOT NULL DEFAULT '[]' CHECK (jsonb_typeof(headers) = 'array')
) WITH (vacuum_truncate = false);`,
    publication: `CREATE PUBLICATION "${publicationOf(table)}" FOR TABLE ${table.sql} WITH (publish = 'insert');`,
  };
}
