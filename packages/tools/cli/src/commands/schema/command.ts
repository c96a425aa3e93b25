import type { CliCommand } from '../../cli-command.ts';
import { ofRegistry, PREVIEWS, READS } from '../../declarations.ts';
import { collect, integer } from '../../input/option-values.ts';

type Optional = string | undefined;

const FILE_HELP = 'Avro, JSON Schema (also as .yaml) or Protobuf; - for standard input';

/** Adds `moldau schema`, which connects to a registry. */
export function addSchema(program: CliCommand): void {
  const show = () => import('./show.ts');
  const change = () => import('./change.ts');
  const settings = () => import('./settings.ts');
  const schema = program.command('schema').description('the schemas in a registry');
  const remote = (usage: string, description: string): CliCommand =>
    schema
      .command(usage)
      .description(description)
      .option('--url <url>', 'of the registry (env MOLDAU_REGISTRY_URL); default http://127.0.0.1:8081')
      .option(
        '--user <name>',
        'login there (env MOLDAU_REGISTRY_USER); the password is typed, or in MOLDAU_REGISTRY_PASSWORD',
      )
      .option('--ca <file>', 'authorities of its certificate (env MOLDAU_REGISTRY_CA); default: the public ones');
  const withFile = (command: CliCommand): CliCommand =>
    command
      .option('--type <type>', 'avro, json or protobuf; default: as the name or the text of the file shows')
      .option('--reference <name=subject[@version]>', 'a schema that this one uses; repeatable', collect);
  const withSchema = (command: CliCommand): CliCommand =>
    withFile(command.requiredOption('-f, --file <file>', FILE_HELP)).option(
      '--normalize',
      'disregard orders and spellings that have no meaning',
    );
  remote('list [subject]', 'list the subjects, or the versions of one')
    .option('--prefix <text>', 'only subjects that begin with it; :.NAME: is a context, :*: any context')
    .option('--deleted', 'include what is soft-deleted')
    .runs(ofRegistry(READS), async (context, subject: Optional, options) =>
      (await show()).list(context, subject, options),
    );
  remote('get [subject] [version]', 'print a schema; by default the latest version')
    .option('--id <id>', 'the schema with this id, as records carry it', integer(0))
    .option('--deleted', 'include what is soft-deleted')
    .runs(ofRegistry(READS), async (context, subject: Optional, version: Optional, options) =>
      (await show()).get(context, { subject, version }, options),
    );
  withSchema(remote('register <subject>', 'add a version, unless the subject has this schema'))
    .option('--id <id>', 'its id, in the mode IMPORT', integer(1))
    .option('--as-version <number>', 'its version; except in the mode IMPORT it must be the next one', integer(1))
    .runs(ofRegistry(PREVIEWS), async (context, subject: string, options) =>
      (await change()).register(context, subject, options),
    );
  withSchema(
    remote('check <subject> [version]', 'compare a schema as register does; exit code 3 if it is incompatible'),
  ).runs(ofRegistry(READS), async (context, subject: string, version: Optional, options) =>
    (await show()).check(context, { subject, version }, options),
  );
  withFile(remote('diff <subject> [from] [to]', 'show the changed lines; by default those of the latest version'))
    .option('-f, --file <file>', `compare a version with this file: ${FILE_HELP}`)
    .runs(ofRegistry(READS), async (context, subject: string, from: Optional, to: Optional, options) =>
      (await import('./diff.ts')).diff(context, { subject, from, to }, options),
    );
  remote('delete <subject> [version]', 'soft-delete a subject or one version; the ids still resolve')
    .option('--permanent', 'remove the schemas; records that carry their ids may become unreadable')
    .runs(ofRegistry(PREVIEWS), async (context, subject: string, version: Optional, options) =>
      (await change()).remove(context, { subject, version }, options),
    );
  remote('compatibility [subject]', 'show or change the compatibility level of a subject, or of the registry')
    .option('--set <level>', 'backward, forward or full, each also with _transitive; or none')
    .option('--reset', 'remove the config, so that the default applies')
    .runs(ofRegistry(PREVIEWS), async (context, subject: Optional, options) =>
      (await settings()).compatibility(context, subject, options),
    );
  remote('mode [subject]', 'show or change the mode of a subject, or of the registry')
    .option('--set <mode>', 'import, readwrite, readonly or readonly_override')
    .option('--force', 'allow import where schemas exist')
    .option('--reset', 'remove the mode, so that the default applies')
    .runs(ofRegistry(PREVIEWS), async (context, subject: Optional, options) =>
      (await settings()).mode(context, subject, options),
    );
}
