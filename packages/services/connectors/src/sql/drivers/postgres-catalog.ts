/** The longer queries of PostgreSQL's `Dialect`. They need no privilege. */

/** A standby looks at so many of the latest transactions, and at the oldest that is open. */
const STANDBY_TRANSACTIONS_MAX = 100_000;

/**
 * `base` is the type beneath a domain, and `item` the type of its items if it is an array. The type of a list has no
 * length, because a cast to one would cut a text that the column refuses.
 */
export const COLUMNS = `SELECT attname,
    CASE WHEN item.typname IN ('int2', 'int4', 'int8', 'numeric') THEN 'decimal' WHEN item.typname IN ('float4', 'float8') THEN 'float'
      WHEN item.typcategory = 'V' THEN 'bit text' WHEN item.typname = 'jsonb' THEN 'json' WHEN item.typname = 'timestamptz' THEN 'zoned'
      ELSE item.typname::text END,
    base.typcategory = 'A',
    CASE base.typname WHEN 'numeric' THEN (nullif(greatest(atttypmod, own.typtypmod), -1) - 4) << 21 >> 21 END,
    attnotnull AND NOT atthasdef AND attidentity = '',
    attidentity <> '' OR pg_get_expr(adbin, adrelid) LIKE 'nextval(%',
    false,
    CASE WHEN own.typarray <> 0 AND own.typdelim = ',' AND base.typcategory NOT IN ('A', 'C')
      AND has_schema_privilege(own.typnamespace, 'USAGE') THEN format_type(own.typarray, -1) END
  FROM pg_attribute JOIN pg_type own ON own.oid = atttypid
    JOIN pg_type base ON base.oid = coalesce(nullif(own.typbasetype, 0), own.oid)
    JOIN pg_type item ON item.oid = CASE base.typcategory WHEN 'A' THEN coalesce(nullif(base.typelem, 0), base.oid) ELSE base.oid END
    LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
  WHERE attrelid = to_regclass($1) AND attnum > 0 AND NOT attisdropped ORDER BY attnum`;

export const TABLES = `SELECT current_database(), nspname, relname,
    CASE relkind WHEN 'r' THEN 'TABLE' WHEN 'p' THEN 'PARTITIONED TABLE' WHEN 'f' THEN 'FOREIGN TABLE' WHEN 'v' THEN 'VIEW'
      ELSE 'MATERIALIZED VIEW' END
  FROM pg_class JOIN pg_namespace n ON n.oid = relnamespace
  WHERE relkind IN ('r', 'p', 'f', 'v', 'm') AND nspname LIKE $1 AND nspname !~ '^(pg_|information_schema$)' ORDER BY 2, 3`;

/**
 * The clock of a standby counts only while it is connected and has replayed all that it has received. A replica of Aurora shares
 * the storage of its primary, and refuses these functions.
 */
export const STATE = `SELECT pg_is_in_recovery(), 1000 * extract(epoch FROM CASE
    WHEN NOT pg_is_in_recovery() OR to_regproc('aurora_version') IS NOT NULL THEN now()
    WHEN pg_last_wal_replay_lsn() >= pg_last_wal_receive_lsn() AND EXISTS (SELECT FROM pg_stat_wal_receiver) THEN now()
    ELSE coalesce(pg_last_xact_replay_timestamp(), 'epoch') END)`;

/** A standby knows the transactions that have written, but not what. `age` counts to the next id that the primary gives out. */
const OPEN_ON_STANDBY = `SELECT id, 'transaction ' || id || ' of the primary', true
  FROM txid_snapshot_xmin(txid_current_snapshot()) AS oldest,
    LATERAL (SELECT oldest + age((oldest % 4294967296)::text::xid) AS next) AS ids,
    LATERAL (SELECT generate_series(greatest(oldest, next - ${STANDBY_TRANSACTIONS_MAX}), next - 1) UNION SELECT oldest WHERE oldest < next) AS recent(id)
  WHERE txid_status(id) = 'in progress'`;

/**
 * A statement locks its table before it draws an id. The own locks tell the tables behind a view or a query. A transaction
 * that has not yet written matters if it has drawn from a sequence, or if rows have a time: `now()` is the time of its start.
 */
export function openTransactions({ isReplica, hasTime }: { isReplica: boolean; hasTime: boolean }): string {
  if (isReplica) return OPEN_ON_STANDBY;
  return `WITH here AS (SELECT oid FROM pg_database WHERE datname = current_database()),
    locks AS (SELECT virtualtransaction, pid, relation, mode, (SELECT relkind FROM pg_class WHERE oid = relation) FROM pg_locks
      WHERE database = (TABLE here) OR pid IN (SELECT pid FROM pg_stat_get_activity(NULL) WHERE datid = (TABLE here) AND usesysid IS NOT NULL)),
    open AS (SELECT virtualtransaction, pid, bool_or(mode = 'RowExclusiveLock' AND relkind = 'S') AS draws,
        bool_or(mode = 'RowExclusiveLock' AND relkind <> 'i'
          AND relation IN (SELECT relation FROM locks WHERE pid = pg_backend_pid() AND relation >= 16384)) AS writes
      FROM locks WHERE pid IS DISTINCT FROM pg_backend_pid() GROUP BY 1, 2)
    SELECT virtualtransaction, coalesce('the transaction of process ' || pid, 'a prepared transaction'), writes
    FROM open WHERE writes OR draws OR ${hasTime}`;
}
