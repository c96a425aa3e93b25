import type { Database } from '../sql/database.ts';

/** A managed service forbids ALTER SYSTEM. Each is known by the role that it gives its customers. */
const ADVICE_BY_ROLE: Readonly<Record<string, string>> = {
  rds_superuser: 'On RDS and Aurora, set rds.logical_replication to 1 in the parameter group, and reboot.',
  cloudsqlsuperuser: 'On Cloud SQL, set the flag cloudsql.logical_decoding to on.',
  azure_pg_admin: 'On Azure, set the server parameter wal_level to logical, and restart the server.',
  neon_superuser: 'On Neon, enable logical replication in the settings of the project.',
};
const ADVICE =
  'Run ALTER SYSTEM SET wal_level = logical, and restart it. A managed service has its own setting for logical replication.';

/** Throws unless the server can decode its WAL. */
export async function checkWalLevel(database: Database): Promise<void> {
  const { rows } = await database.query({
    sql: "SELECT current_setting('wal_level'), min(rolname::text) FROM pg_roles WHERE rolname = ANY ($1::name[])",
    parameters: [`{${Object.keys(ADVICE_BY_ROLE).join()}}`],
  });
  const [level, role] = rows[0] ?? [];
  if (level !== 'logical')
    throw new Error(`PostgreSQL has wal_level=${level}. ${ADVICE_BY_ROLE[String(role)] ?? ADVICE}`);
}
