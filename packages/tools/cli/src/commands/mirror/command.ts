import type { CliCommand } from '../../cli-command.ts';
import { PREVIEWS, READS, refuses } from '../../declarations.ts';
import { bytesPerSecond } from '../../input/byte-rate.ts';

const RATE_HELP = 'bytes per second, such as 500kB or 20MiB; 0 for no limit';

/** Adds `moldau mirror`. Each of its commands connects to the cluster that has the copies. */
export function addMirror(program: CliCommand): void {
  const links = () => import('./links.ts');
  const status = () => import('./status.ts');
  const recovery = () => import('./recovery.ts');
  const mirror = program
    .command('mirror')
    .alias('mirrors')
    .description('copies of the topics of another cluster; connect to the cluster that has the copies');
  const withSource = (verb: string, description: string): CliCommand =>
    mirror
      .command(verb.includes(' ') ? verb : `${verb} <name>`)
      .description(description)
      .option('--source <addresses>', 'Kafka listeners of the source, kafka://HOST:PORT,...')
      .option('--source-profile <name>', 'addresses, TLS and login of the source from this profile')
      .option('--source-config <file>', "TLS and login of the source from a properties file of Kafka's clients");
  const withScope = (verb: string, description: string): CliCommand =>
    withSource(verb, description)
      .option('--topics <patterns>', "names, or prefixes with *: 'orders,payments.*'", list)
      .option('--groups <patterns>', "groups whose offsets are copied; '' for none (default: '*')", list)
      .option('--exclude-topics <patterns>', 'topics that are left out', list)
      .option('--exclude-groups <patterns>', 'groups that are left out', list)
      .option('--queues', 'copy the state of queues and the configs of groups (default)')
      .option('--no-queues', 'do not copy queues and the configs of groups')
      .option('--acls', 'copy ACLs (default)')
      .option('--no-acls', 'do not copy ACLs')
      .option('--quotas', 'copy quotas (default, if the rights allow it)')
      .option('--no-quotas', 'do not copy quotas')
      .option('--users', 'copy SCRAM users from a Moldau cluster; needs TLS, and a right on the brokers of both')
      .option('--no-users', 'do not copy users (default)')
      .option('--source-registry <url>', 'import the schemas of this registry (login: env MOLDAU_SOURCE_REGISTRY_*)')
      .option('--registry <url>', "this cluster's registry, which gets them (login: env MOLDAU_REGISTRY_*)")
      .option('--no-registries', 'end the import of schemas');
  withScope('check [name]', 'list what will differ after a failover, with remedies; exit code 3 if anything does').runs(
    READS,
    async (context, name: string | undefined, options) =>
      (await import('./check.ts')).checkMirror(context, name, options),
  );
  withScope('edit', 'change what a mirror copies, or the addresses of its source; a list replaces the stored one').runs(
    PREVIEWS,
    async (context, name: string, options) => (await links()).editMirror(context, name, options),
  );
  withScope('create', 'create a mirror and its read-only topics; mirror run fills them')
    .option('--throttle <rate>', RATE_HELP, rate, 0)
    .runs(PREVIEWS, async (context, name: string, options) => (await links()).createMirror(context, name, options));
  withSource('run', 'copy until this process is stopped; several may run')
    .option('--admin-listener <address>', 'serve /livez, /readyz and /metrics on HOST:PORT')
    .option('--exit-on-renewal', 'end when a certificate file changes, for a supervisor that starts the copier again')
    .runs(refuses('it copies records'), async (context, name: string, options) =>
      (await import('./run.ts')).runMirror(context, name, options),
    );
  mirror
    .command('list')
    .description('list all mirrors')
    .runs(READS, async (context) => (await status()).listMirrors(context));
  mirror
    .command('status <name>')
    .description('show the lag of each topic in records and seconds; exit code 3 if there is a problem')
    .option('--partitions', 'show each partition')
    .runs(READS, async (context, name: string, options) => (await status()).mirrorStatus(context, name, options));
  for (const [verb, state, description] of [
    ['pause', 'paused', 'stop copying; the topics stay read-only'],
    ['resume', 'active', 'continue copying, also the topics that stopped with an error'],
  ] as const) {
    mirror
      .command(`${verb} <name>`)
      .description(description)
      .runs(PREVIEWS, async (context, name: string) => (await links()).changeMirror(context, name, { state }));
  }
  mirror
    .command('throttle <name>')
    .description('limit the rate of copying')
    .argument('<rate>', RATE_HELP, rate)
    .runs(PREVIEWS, async (context, name: string, bytesPerSecondMax: number) =>
      (await links()).changeMirror(context, name, { bytesPerSecondMax }),
    );
  withSource('repair', 'make copies follow a source that has lost records; saves what it removes from them')
    .option('--topics <patterns>', 'the copies to repair: names, or prefixes with *', list)
    .option('--anew', 'copy all their partitions again, also where no difference is found')
    .runs(PREVIEWS, async (context, name: string, options) =>
      (await import('./repair.ts')).repairMirror(context, name, options),
    );
  withSource('drill', 'show what a failover would lose now and how long it takes; uses temporary topics').runs(
    refuses('it creates and deletes temporary topics'),
    async (context, name: string, options) => (await recovery()).drillMirror(context, name, options),
  );
  withSource('failover', 'close the source to producers, wait up to --timeout for lag 0, and make the copies writable')
    .option('--topics <patterns>', 'move only these topics; the rest goes on being copied', list)
    .option('--groups <patterns>', 'move only these groups; the rest goes on being copied', list)
    .option('--fence', 'close the topics of Apache Kafka by an ACL')
    .option('--no-fence', 'leave the source writable; stop its producers yourself')
    .option(
      '--accept-loss',
      'wait only for the records, and go on if offsets, jobs, schemas or deletions are not copied',
    )
    .option('--force', 'do not wait: for a source that is gone. It is closed when it answers')
    .runs(PREVIEWS, async (context, name: string, options) =>
      (await recovery()).failOverMirror(context, name, options),
    );
  withSource('failback', 'on the old source: mirror the cluster that took over; saves the records that it lacks')
    .option('--accept-loss', 'has no effect: a failback saves what it removes')
    .runs(PREVIEWS, async (context, name: string, options) =>
      (await import('./failback.ts')).failBackMirror(context, name, options),
    );
  mirror
    .command('open <name>')
    .description('on the old source: make the topics that a failover has closed writable, if the other cluster is gone')
    .option('--topics <patterns>', 'open only these topics', list)
    .option('--peer <id>', 'id of the other cluster, if several have a mirror of this name')
    .runs(PREVIEWS, async (context, name: string, options) =>
      (await import('./open.ts')).openMirror(context, name, options),
    );
  mirror
    .command('delete <name>')
    .description('delete a mirror that has no read-only copies left')
    .runs(PREVIEWS, async (context, name: string) => (await links()).deleteMirror(context, name));
}

function list(text: string): readonly string[] {
  return [...new Set(text.split(',').map((each) => each.trim()))].filter((each) => each !== '');
}

function rate(text: string): number {
  return text === '0' ? 0 : bytesPerSecond(text);
}
