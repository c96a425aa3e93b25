import type { CliCommand } from '../../cli-command.ts';
import { ofService, PREVIEWS, READS, refuses } from '../../declarations.ts';
import { collect, integer } from '../../input/option-values.ts';

/** Adds `moldau connect`. `worker` connects to the cluster, and the other commands to the REST API of a worker. */
export function addConnect(program: CliCommand): void {
  const apply = () => import('./apply.ts');
  const show = () => import('./show.ts');
  const control = () => import('./control.ts');
  const offsets = () => import('./offsets.ts');
  const connect = program
    .command('connect')
    .description('connectors, which move data between topics and other systems');
  connect
    .command('worker')
    .description(
      'run connectors until this process is stopped; several workers share them. Env MOLDAU_CONNECT_SECRET_KEYS encrypts their passwords',
    )
    .option('--listen <address>', 'HOST:PORT of the REST API; default 127.0.0.1:8083')
    .option('--group <id>', 'workers with the same id share their connectors; default moldau-connect')
    .option('--plugin <file>', 'module with your connectors, converters or transforms; repeatable', collect)
    .option('--allow-dir <directory>', 'let connectors read and write the files below it; repeatable', collect)
    .option('--allow-cloud-credentials', "let connectors use this machine's role, profiles and keys of AWS")
    .option('--secret-env <name>', `let \${env:NAME} read this variable; NAME* for a prefix; repeatable`, collect)
    .option('--secret-dir <directory>', `let \${file:PATH:KEY} read the files below it; repeatable`, collect)
    .option('--default <name=value>', 'setting of the connectors that do not have it; repeatable', collect)
    .option('--cert <file>', 'certificate of the REST API with its chain, as PEM')
    .option('--key <file>', 'key of that certificate, unless it is in the same file')
    .option('--users <file>', "logins of the REST API instead of the cluster's: a properties file of NAME=PASSWORD")
    .option('--metrics-user <name>', 'one of these users, who may only read /metrics')
    .option('--insecure', 'listen on any address without --cert and logins')
    .option('-r, --replication-factor <count>', "of the worker's topics; default: that of the cluster", integer(1))
    .option('--task-memory <MiB>', 'limit of each task; default 512', integer(128))
    .option('--session-timeout <duration>', 'silence after which other workers take over; default 10s')
    .runs(refuses('it runs connectors'), async (context, options) =>
      (await import('./worker.ts')).runWorker(context, options),
    );
  const remote = (usage: string, description: string, parent = connect): CliCommand =>
    withWorkerOptions(parent.command(usage).description(description));
  remote('plugins [name]', 'list the plugins of a worker, or the settings of one').runs(
    ofService(READS),
    async (context, name: string | undefined, options) => (await show()).showPlugins(context, name, options),
  );
  for (const [verb, declaration, description] of [
    ['validate', ofService(READS), 'check the connectors in a file; exit code 1 if one is not valid'],
    ['apply', ofService(PREVIEWS), 'create or change the connectors in a file, and show the differences'],
  ] as const) {
    remote(verb, description)
      .requiredOption(
        '-f, --file <file>',
        'JSON or YAML with one connector or a list, or a properties file; repeatable',
        collect,
      )
      .runs(declaration, async (context, options) => (await apply())[verb](context, options));
  }
  remote('list', 'list all connectors').runs(ofService(READS), async (context, options) =>
    (await show()).listConnectors(context, options),
  );
  remote('status [names...]', 'show each task; exit code 3 if one is not in the state of its connector').runs(
    ofService(READS),
    async (context, names: string[], options) => (await show()).showStatus(context, names, options),
  );
  for (const [verb, description] of [
    ['pause', 'move no records; the tasks stay'],
    ['resume', 'continue paused or stopped connectors'],
    ['stop', 'end the tasks; the offsets can then be changed'],
    ['restart', 'start the tasks again'],
    ['delete', 'delete connectors; their offsets stay'],
  ] as const) {
    const each = remote(`${verb} <names...>`, description).runs(
      ofService(PREVIEWS),
      async (context, names: string[], options) => (await control()).control(context, verb, names, options),
    );
    if (verb === 'restart') each.option('--failed', 'only the tasks that have failed');
  }
  const group = connect.command('offsets').description('how far a connector has come');
  remote('get <name>', 'show the committed offsets', group).runs(
    ofService(READS),
    async (context, name: string, options) => (await offsets()).getOffsets(context, name, options),
  );
  remote('set <name>', 'change one offset of a stopped connector', group)
    .argument('<partition>', 'JSON as offsets get shows it; for a sink also TOPIC/PARTITION')
    .argument('<offset>', 'JSON, or null to delete it; for a sink also a number')
    .runs(ofService(PREVIEWS), async (context, name: string, partition: string, offset: string, options) =>
      (await offsets()).setOffset(context, name, { partition, offset }, options),
    );
  remote('reset <name>', 'delete all offsets of a stopped connector, so that it starts from the beginning', group).runs(
    ofService(PREVIEWS),
    async (context, name: string, options) => (await offsets()).resetOffsets(context, name, options),
  );
}

/** Adds the options that name the REST API of a worker. */
export function withWorkerOptions(command: CliCommand): CliCommand {
  return command
    .option('--url <url>', 'REST API of a worker (env MOLDAU_CONNECT_URL); default http://127.0.0.1:8083')
    .option(
      '--user <name>',
      'login there (env MOLDAU_CONNECT_USER); the password is typed, or in MOLDAU_CONNECT_PASSWORD',
    )
    .option('--ca <file>', 'authorities of its certificate (env MOLDAU_CONNECT_CA); default: the public ones');
}
