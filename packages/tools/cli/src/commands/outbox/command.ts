import type { CliCommand } from '../../cli-command.ts';
import { local, ofService, PREVIEWS, READS } from '../../declarations.ts';
import { collect } from '../../input/option-values.ts';
import { withWorkerOptions } from '../connect/command.ts';

const DATABASE = [
  '--database <url>',
  'postgres://USER@HOST:PORT/DATABASE (env DATABASE_URL); the password is in it, or in PGPASSWORD',
] as const;
const TABLE = ['--table <name>', 'TABLE or SCHEMA.TABLE; default moldau_outbox'] as const;

/** Adds `moldau outbox`. */
export function addOutbox(program: CliCommand): void {
  const code = () => import('./create.ts');
  const outbox = program
    .command('outbox')
    .description('events that are published when a transaction of PostgreSQL commits');
  const create = outbox
    .command('create')
    .description('create the table, publication, slot and connector that are missing, and wait until they work')
    .option(...DATABASE)
    .option(...TABLE)
    .option('--name <name>', 'name of the connector; default outbox-DATABASE')
    .option('--set <name=value>', 'setting of the connector, such as its own database.user; repeatable', collect);
  withWorkerOptions(create).runs(ofService(PREVIEWS), async (context, options) =>
    (await code()).createOutbox(context, options),
  );
  const remove = outbox
    .command('delete')
    .description('delete the table, publication, slot and connector, unless the table has unsent rows')
    .option(...DATABASE)
    .option(...TABLE)
    .option('--name <name>', 'name of the connector, if it has another address of the database');
  withWorkerOptions(remove).runs(ofService(PREVIEWS), async (context, options) =>
    (await import('./delete.ts')).deleteOutbox(context, options),
  );
  outbox
    .command('sql')
    .description('print the SQL of the table and the publication, for a migration')
    .option(...TABLE)
    .runs(local(READS), async (context, options) => (await code()).printSql(context, options));
}
