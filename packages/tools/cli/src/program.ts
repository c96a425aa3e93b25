import type { ConfigTarget } from '@moldau/client';
import { Command, InvalidArgumentError, Option } from 'commander';
import { packageVersion } from './commands/version.ts';
import { addConnect } from './connect-program.ts';
import { addConsole } from './console-program.ts';
import type { Context } from './context.ts';
import { addGateway } from './gateway-program.ts';
import { OPERATION_FLAGS, RESOURCE_HELP, type Right } from './input/acl-rights.ts';
import { bytesPerSecond } from './input/byte-rate.ts';
import { ENCODINGS } from './input/encoding.ts';
import { KAFKA_TOOLS } from './input/kafka-words.ts';
import { collect, integer } from './input/option-values.ts';
import { OFFSET_HELP } from './input/start-offset.ts';
import type { CliIo } from './io.ts';
import { addMirror } from './mirror-program.ts';
import { FORMAT_HELP } from './output/record-format.ts';
import { addQuota } from './quota-program.ts';
import { addSchemas } from './schema-program.ts';
import { addStreams } from './streams-program.ts';
import { addWhy } from './why-program.ts';

/** Runs the code of a command in a new context, and stores its exit code. */
export type Act = (command: Command, work: (context: Context) => Promise<number>) => Promise<void>;

/**
 * Builds the tree of commands: nouns first, then verbs. The code of a command is imported when it runs, so that help
 * and usage errors appear at once.
 */
export function buildProgram(io: CliIo, act: Act): Command {
  const program = new Command('moldau')
    .description('Moldau: an event-streaming platform')
    .option(
      '-b, --bootstrap-server <addresses>',
      'brokers to connect to first, HOST:PORT,... or kafka://HOST:PORT,... (env MOLDAU_BOOTSTRAP_SERVER; default: the current profile, else the local cluster)',
    )
    .option('--profile <name>', 'addresses, TLS and login from this profile (env MOLDAU_PROFILE)')
    .option('--command-config <file>', "TLS and login from a properties file of Kafka's clients")
    .addOption(
      new Option('-o, --output <format>', 'output format').choices(['table', 'json', 'jsonl']).default('table'),
    )
    .option('--no-headers', 'omit the header line of tables')
    .option('--timeout <duration>', 'time limit of each call', '30s')
    .option('-y, --yes', 'skip confirmation')
    .option('--dry-run', 'show what would be done without changing anything')
    .option('-q, --quiet', 'no notes or progress on stderr')
    .option(
      '-v, --verbose',
      'log the activity of the client; twice for more detail',
      (_, count: number) => count + 1,
      0,
    )
    .option('--no-color', 'no colored output (also env NO_COLOR)')
    .configureHelp({ showGlobalOptions: true })
    .configureOutput({ writeOut: (text) => void io.stdout.write(text), writeErr: (text) => void io.stderr.write(text) })
    .version(packageVersion(), '-V, --version', 'print the version')
    .helpCommand(false)
    .exitOverride();
  program
    .command('help [commands...]')
    .description('show help for a command, such as help topic create')
    .action((names: string[]) => commandOf(program, names).outputHelp());
  addTopic(program, act);
  addRecords(program, act);
  addGroup(program, act);
  addTransaction(program, act);
  addUser(program, act);
  addProfile(program, act);
  addCluster(program, act);
  addAcl(program, act);
  addQuota(program, act);
  addWhy(program, act);
  addLeader(program, act);
  addReassign(program, act);
  addMirror(program, act);
  addConnect(program, act);
  addSchemas(program, act);
  addStreams(program, act);
  addConsole(program, act);
  addGateway(program, act);
  addDebug(program, act);
  addServer(program, act);
  addSecurity(program, act);
  addDev(program, act);
  addChaos(program, act);
  addKafkaTools(program);
  program
    .command('version')
    .description('print the version')
    .action((_, command: Command) =>
      act(command, async (context) => (await import('./commands/version.ts')).version(context)),
    );
  return program;
}

function addTopic(program: Command, act: Act): void {
  const load = () => import('./commands/topic.ts');
  const topic = program.command('topic').alias('topics').description('topics and their settings');
  topic
    .command('create <names...>')
    .description('create topics')
    .option('-p, --partitions <count>', "default: the cluster's num.partitions", integer(1))
    .option('-r, --replication-factor <count>', "default: the cluster's default.replication.factor", integer(1))
    .option('-c, --config <name=value>', 'topic setting; repeatable', collect)
    .action((names: string[], options, command: Command) =>
      act(command, async (context) => (await load()).createTopics(context, names, options)),
    );
  topic
    .command('list')
    .description('list all topics')
    .action((_, command: Command) => act(command, async (context) => (await load()).listTopics(context)));
  topic
    .command('describe <names...>')
    .description('show the leader, replicas and offsets of each partition')
    .action((names: string[], _, command: Command) =>
      act(command, async (context) => (await load()).describeTopics(context, names)),
    );
  topic
    .command('add-partitions <name>')
    .description('add partitions to a topic; keys may then map to other partitions')
    .requiredOption('--to <count>', 'new total number of partitions', integer(1))
    .action((name: string, options: { to: number }, command: Command) =>
      act(command, async (context) => (await load()).addPartitions(context, name, options.to)),
    );
  topic
    .command('delete-records <name>')
    .description('delete the oldest records of a topic')
    .requiredOption('--before <place>', `first record to keep: ${OFFSET_HELP}`)
    .option('-p, --partitions <numbers>', 'such as 0,2; default: all', integers)
    .action((name: string, options, command: Command) =>
      act(command, async (context) =>
        (await import('./commands/delete-records.ts')).deleteRecords(context, name, options),
      ),
    );
  topic
    .command('delete <names...>')
    .description('delete topics and all their records')
    .action((names: string[], _, command: Command) =>
      act(command, async (context) => (await load()).deleteTopics(context, names)),
    );
  addConfig(topic, act, 'topic');
}

/** Adds `config get|set|unset` to a noun. Only the settings of the cluster take no name. */
function addConfig(noun: Command, act: Act, type: ConfigTarget['type']): void {
  const load = () => import('./commands/config.ts');
  const config = noun
    .command('config')
    .description(type === 'cluster' ? 'default settings of the cluster' : `settings of a ${type}`);
  const target = type === 'cluster' ? '' : type === 'broker' ? '<id> ' : `<${type}> `;
  const action = (work: (context: Context, target: ConfigTarget, rest: readonly string[]) => Promise<number>) =>
    function (this: Command): Promise<void> {
      const [name = '', ...rest] = type === 'cluster' ? ['', ...this.args] : this.args;
      return act(this, (context) => work(context, { type, name }, rest));
    };
  config
    .command(`get ${target}[settings...]`)
    .description('show values and their sources')
    .action(action(async (context, of, wanted) => (await load()).getConfig(context, of, wanted)));
  config
    .command(`set ${target}<name=value...>`)
    .description('change settings; either all changes apply or none')
    .action(
      action(async (context, of, texts) => {
        const { settings } = await import('./input/settings.ts');
        return (await load()).changeConfig(context, of, settings(texts));
      }),
    );
  config
    .command(`unset ${target}<settings...>`)
    .description('reset settings to their defaults')
    .action(
      action(async (context, of, names) => {
        const changes = names.map((each) => [each, undefined] as const);
        return (await load()).changeConfig(context, of, changes);
      }),
    );
}

function addRecords(program: Command, act: Act): void {
  program
    .command('produce <topic>')
    .description('send each line of standard input as a record')
    .addOption(new Option('--input <kind>', 'format of each line').choices(['lines', 'jsonl']).default('lines'))
    .addOption(
      new Option(
        '--encoding <name>',
        'encoding of the input; default: that of its byte order mark, else UTF-8',
      ).choices(ENCODINGS),
    )
    .option('-k, --key <key>', 'use this key for all records')
    .option('-K, --key-separator <text>', 'text between key and value in each line (\\t is a tab)')
    .option('--header <name=value>', 'add a header to all records; repeatable', collect)
    .option('--acks <acks>', 'acknowledgements to wait for: 0, 1 or all', 'all')
    .addOption(
      new Option('--compression <codec>', 'compression of each batch')
        .choices(['none', 'gzip', 'snappy', 'lz4', 'zstd'])
        .default('none'),
    )
    .option('-p, --partition <number>', 'default: chosen by the key; without a key, any', integer(0))
    .action((topic: string, options, command: Command) =>
      act(command, async (context) => (await import('./commands/produce.ts')).produce(context, topic, options)),
    );
  program
    .command('consume <topics...>')
    .description('print records as they arrive; produce --input jsonl reads the output of -o jsonl')
    .option('-O, --offset <place>', OFFSET_HELP, 'start')
    .option('-n, --count <count>', 'stop after this number of records', integer(0))
    .option('-p, --partitions <numbers>', 'such as 0,2; default: all', integers)
    .option('--until-end', 'read up to the current end, then stop')
    .option('-f, --format <format>', FORMAT_HELP)
    .option('-g, --group <group>', 'join this group: start at its committed offsets, commit printed records')
    .option('--rack <zone>', 'read from an in-sync replica in this zone, if the cluster allows it')
    .addOption(
      new Option('--isolation <level>', 'read-committed: skip records of open and aborted transactions')
        .choices(['read-committed', 'read-uncommitted'])
        .default('read-committed'),
    )
    .action((topics: string[], options, command: Command) =>
      act(command, async (context) => (await import('./commands/consume.ts')).consume(context, topics, options)),
    );
}

function addGroup(program: Command, act: Act): void {
  const load = () => import('./commands/group.ts');
  const group = program.command('group').alias('groups').description('consumer groups and their offsets');
  group
    .command('list')
    .description('list all groups')
    .action((_, command: Command) => act(command, async (context) => (await load()).listGroups(context)));
  group
    .command('describe <groups...>')
    .description('show committed offsets, lag and assigned members')
    .option('--members', 'show the members instead')
    .action((groups: string[], options: { members?: boolean }, command: Command) =>
      act(command, async (context) => (await load()).describeGroups(context, groups, options)),
    );
  group
    .command('seek <group>')
    .description('change the committed offsets of an empty group; shows the old and new offsets, then asks')
    .option('--to <place>', OFFSET_HELP)
    .option('--shift-by <count>', 'move by this number of records; a negative number moves back', signedInteger)
    .option('--to-group <group>', 'copy the committed offsets of that group')
    .option('--to-file <file>', 'read offsets from lines of TOPIC PARTITION OFFSET, or from CSV')
    .option(
      '--topics <topic[:partitions]>',
      'such as a or a:0,1; repeatable; default: partitions with committed offsets',
      collect,
    )
    .action((name: string, options, command: Command) =>
      act(command, async (context) => (await import('./commands/group-seek.ts')).seekGroup(context, name, options)),
    );
  group
    .command('delete <groups...>')
    .description('delete empty groups and their committed offsets')
    .action((groups: string[], _, command: Command) =>
      act(command, async (context) => (await load()).deleteGroups(context, groups)),
    );
  addConfig(group, act, 'group');
}

function addAcl(program: Command, act: Act): void {
  const load = () => import('./commands/acl.ts');
  const acl = program.command('acl').alias('acls').description('who may do what');
  const withRights = (verb: 'create' | 'delete' | 'check', description: string, hostDefault: string): Command => {
    const rights: Right[] = [];
    const command = acl
      .command(verb)
      .description(description)
      .requiredOption('--user <name>', "whose right it is; '*' is every user; repeatable", collect)
      .option('--host <ip>', `address of the client; repeatable; default: ${hostDefault}`, collect)
      .addHelpText('after', `\n${RESOURCE_HELP}`)
      .action((options) =>
        act(command, async (context) => (await load())[`${verb}Acls`](context, { ...options, rights })),
      );
    for (const [operation, help] of OPERATION_FLAGS)
      command.option(`--${operation} <resource>`, help, (resource) => rights.push({ operation, resource }));
    return command;
  };
  withRights('create', 'allow operations: --user ann --read orders --read group:billing', 'any').option(
    '--deny',
    'deny them instead; a denial outweighs all other ACLs',
  );
  acl
    .command('list [resource]')
    .description('list all ACLs, or those that apply to a resource')
    .option('--user <name>', 'only ACLs that name this user')
    .addHelpText('after', `\n${RESOURCE_HELP}`)
    .action((resource: string | undefined, options: { user?: string }, command: Command) =>
      act(command, async (context) => (await load()).listAcls(context, resource, options.user)),
    );
  withRights('delete', 'delete ACLs, named as for create; without an operation, all of the user', 'all').option(
    '--deny',
    'delete ACLs that deny',
  );
  withRights('check', 'show the rule that decides: --user ann --write orders; exit code 3 if denied', 'your own');
}

function addTransaction(program: Command, act: Act): void {
  const load = () => import('./commands/transaction.ts');
  const transaction = program.command('txn').description('transactions of producers');
  transaction
    .command('list')
    .description('list all transactional ids')
    .action((_, command: Command) => act(command, async (context) => (await load()).listTransactions(context)));
  transaction
    .command('describe <id>')
    .description('show the state, start and partitions of a transaction')
    .action((id: string, _, command: Command) =>
      act(command, async (context) => (await load()).describeTransaction(context, id)),
    );
  transaction
    .command('abort <id>')
    .description('abort an open transaction, for example of a producer that is gone; its producer is stopped')
    .action((id: string, _, command: Command) =>
      act(command, async (context) => (await load()).abortTransaction(context, id)),
    );
}

function addUser(program: Command, act: Act): void {
  const load = () => import('./commands/user.ts');
  const user = program.command('user').alias('users').description('users and their passwords');
  for (const [verb, work, description, usual] of [
    ['create', 'createUser', 'create a user', ['both', '4096']],
    ['passwd', 'changePassword', 'change the password of a user', ['unchanged', 'unchanged']],
  ] as const) {
    user
      .command(`${verb} <name>`)
      .description(`${description}; asks for the password, or reads it from standard input`)
      .option('--password-env <variable>', 'read the password from this variable')
      .addOption(
        new Option('--mechanism <name>', `only this one; default: ${usual[0]}`).choices([
          'scram-sha-256',
          'scram-sha-512',
        ]),
      )
      .option('--iterations <count>', `rounds of the hash, 4096 to 16384; default: ${usual[1]}`, integer(1))
      .action((name: string, options, command: Command) =>
        act(command, async (context) => (await load())[work](context, name, options)),
      );
  }
  user
    .command('list')
    .description('list all users that have a password')
    .action((_, command: Command) => act(command, async (context) => (await load()).listUsers(context)));
  user
    .command('delete <names...>')
    .description('delete the passwords of users')
    .action((names: string[], _, command: Command) =>
      act(command, async (context) => (await load()).deleteUsers(context, names)),
    );
}

function addProfile(program: Command, act: Act): void {
  const load = () => import('./commands/profile.ts');
  const profile = program.command('profile').alias('profiles').description('addresses and logins of clusters');
  profile
    .command('create <name>')
    .description('store the addresses of -b with these options, or with the path of --command-config; stores no secret')
    .option('--tls', 'use TLS, and trust the public authorities')
    .option('--ca <file>', 'use TLS, and trust these authorities (PEM)')
    .option('--cert <file>', 'certificate for mutual TLS: PEM, or PKCS12 with its key')
    .option('--key <file>', 'key of the certificate (PEM), if --cert does not contain it')
    .option('--key-password-env <variable>', 'variable with the password of the key')
    .option('--key-password-command <command>', 'command that prints the password of the key')
    .option('--user <name>', 'log in as this user; by default each command asks for the password')
    .option('--mechanism <name>', 'scram-sha-256 (default), scram-sha-512 or plain', (text) => text.toLowerCase())
    .option('--password-env <variable>', 'variable with the password')
    .option('--password-command <command>', 'command that prints the password')
    .option('--delegation-token', 'user and password are the id and the HMAC of a delegation token')
    .option('--token-env <variable>', 'variable with an OAuth token')
    .option('--token-command <command>', 'command that prints an OAuth token')
    .action((name: string, options, command: Command) =>
      act(command, async (context) => (await load()).createProfile(context, name, options)),
    );
  profile
    .command('use [name]')
    .description('make a profile the current one, which commands use by default')
    .option('--none', 'use the local cluster again')
    .action((name: string | undefined, options, command: Command) =>
      act(command, async (context) => (await load()).useProfile(context, name, options)),
    );
  profile
    .command('list')
    .description('list all profiles')
    .action((_, command: Command) => act(command, async (context) => (await load()).listProfiles(context)));
  profile
    .command('delete <name>')
    .description('delete a profile')
    .action((name: string, _, command: Command) =>
      act(command, async (context) => (await load()).deleteProfile(context, name)),
    );
}

function addCluster(program: Command, act: Act): void {
  const load = () => import('./commands/cluster.ts');
  const cluster = program.command('cluster').description('the cluster: state, controllers, default settings');
  cluster
    .command('info')
    .description('show the cluster id, brokers and topics')
    .action((_, command: Command) => act(command, async (context) => (await load()).clusterInfo(context)));
  cluster
    .command('health')
    .description('check the cluster; exit code 3 if a check fails')
    .option('--watch', 'keep running, and print the checks after each change')
    .action((options: { watch?: boolean }, command: Command) =>
      act(command, async (context) => (await load()).clusterHealth(context, options)),
    );
  cluster
    .command('apply <file>')
    .description('create and change the settings, topics, users and ACLs that a JSON file declares; can be repeated')
    .option('--brokers <count>', 'wait for this number of brokers before creating partitions', integer(1))
    .action((file: string, options, command: Command) =>
      act(command, async (context) => (await import('./commands/apply.ts')).applyFile(context, file, options)),
    );
  const quorum = cluster
    .command('quorum')
    .description('show the controllers and which of them are voters')
    .action((_, command: Command) => act(command, async (context) => (await load()).describeQuorum(context)));
  quorum
    .command('add')
    .description('make a running controller a voter')
    .requiredOption('--id <id>', 'node id', integer(0))
    .requiredOption('--directory <id>', 'id of its metadata directory; after a disk is wiped, the id is new')
    .requiredOption('--address <host:port>', 'address at which other controllers reach it')
    .action((options, command: Command) => act(command, async (context) => (await load()).addVoter(context, options)));
  quorum
    .command('remove')
    .description('remove a controller from the voters')
    .requiredOption('--id <id>', 'node id', integer(0))
    .requiredOption('--directory <id>', 'id of its metadata directory')
    .action((options, command: Command) =>
      act(command, async (context) => (await load()).removeVoter(context, options)),
    );
  quorum
    .command('replace')
    .description('make a controller that lost its disk a voter again; start it with an empty directory first')
    .requiredOption('--id <id>', 'node id', integer(0))
    .action((options: { id: number }, command: Command) =>
      act(command, async (context) => (await import('./commands/replace-voter.ts')).replaceVoter(context, options)),
    );
  cluster
    .command('balance')
    .description('even out replicas and leaders over all brokers with few moves: shows the plan, asks, and waits')
    .addOption(rateOption())
    .action((options: { rate?: number }, command: Command) =>
      act(command, async (context) => (await import('./commands/balance.ts')).balanceCluster(context, options)),
    );
  addConfig(cluster, act, 'cluster');
  const broker = program.command('broker').alias('brokers').description('brokers');
  broker
    .command('list')
    .description('list all brokers')
    .action((_, command: Command) => act(command, async (context) => (await load()).listBrokers(context)));
  broker
    .command('may-stop')
    .argument('<id>', 'node id of a broker or a controller', integer(0))
    .description('ask the controllers whether a node may stop now; a yes reserves the stop; exit code 3: no')
    .option('--wait', 'ask until the answer is yes, for as long as --timeout says')
    .action((id: number, options: { wait?: boolean }, command: Command) =>
      act(command, async (context) => (await import('./commands/may-stop.ts')).mayStop(context, id, options)),
    );
  broker
    .command('drain')
    .argument('<id>', 'broker id', integer(0))
    .description(
      'move all replicas off a broker: shows the plan, then asks; new topics may still be placed on it unless it is cordoned',
    )
    .option('--wait', WAIT_HELP)
    .addOption(rateOption())
    .action((id: number, options, command: Command) =>
      act(command, async (context) => (await import('./commands/empty-broker.ts')).drainBroker(context, id, options)),
    );
  broker
    .command('remove')
    .argument('<id>', 'broker id', integer(0))
    .description('cordon and empty a broker, and unregister it once it is stopped; exit code 3 if it still runs')
    .addOption(rateOption())
    .action((id: number, options, command: Command) =>
      act(command, async (context) => (await import('./commands/empty-broker.ts')).removeBroker(context, id, options)),
    );
  broker
    .command('replace-directory')
    .argument('<id>', 'broker id', integer(0))
    .argument('<directory>', 'path or directory id, as shown by cluster health')
    .description(
      'give up an offline data directory for good and recreate its replicas; shows which records are lost, then asks',
    )
    .option('--stopped', 'for a broker that cannot start: run on its machine, as its user, with its settings')
    .addOption(new Option('--config <file>', 'properties file of the stopped broker').implies({ stopped: true }))
    .addOption(
      new Option('--set <name=value>', 'setting of the stopped broker; repeatable')
        .argParser(collect)
        .implies({ stopped: true }),
    )
    .action((id: number, directory: string, options, command: Command) =>
      act(command, async (context) =>
        options.stopped === true
          ? (await import('./commands/replace-while-stopped.ts')).replaceWhileStopped(context, id, directory, options)
          : (await import('./commands/replace-directory.ts')).replaceDirectory(context, id, directory),
      ),
    );
  addConfig(broker, act, 'broker');
}

function addLeader(program: Command, act: Act): void {
  program
    .command('leader')
    .description('partition leaders')
    .command('elect [partitions...]')
    .description('elect the preferred leader (the first replica) of TOPIC or TOPIC/PARTITION')
    .option('--all', 'all partitions of the cluster')
    .option(
      '--unclean',
      'if no in-sync replica is left, elect one that lacks records; these are lost, so it asks first',
    )
    .action((names: string[], options, command: Command) =>
      act(command, async (context) => (await import('./commands/leader.ts')).electLeaders(context, names, options)),
    );
}

const WAIT_HELP = 'wait until all replicas have moved; Ctrl-C ends the wait, not the moves';

function rateOption(): Option {
  const help = 'bytes per second that each broker sends and fetches for the moves, such as 50MiB';
  return new Option('--rate <bytes>', help).argParser(bytesPerSecond);
}

function addReassign(program: Command, act: Act): void {
  const load = () => import('./commands/reassign.ts');
  const noun = program.command('reassign').description('move replicas to other brokers');
  noun
    .command('apply <partitions...>')
    .description(
      'move the replicas of TOPIC or TOPIC/PARTITION, by default evenly over all brokers; shows the plan, then asks',
    )
    .option('--brokers <ids>', 'allowed brokers, such as 1,2,4; default: all that are running', integers)
    .option('-r, --replication-factor <count>', 'default: unchanged', integer(1))
    .option('--replicas <ids>', 'replicas of each partition, the preferred leader first', integers)
    .option('--wait', WAIT_HELP)
    .addOption(rateOption())
    .action((names: string[], options, command: Command) =>
      act(command, async (context) => (await load()).reassign(context, names, options)),
    );
  noun
    .command('status [topics...]')
    .description('show reassignments in progress, of these topics or of all, with the bytes and the time left')
    .option('--wait', WAIT_HELP)
    .action((names: string[], options: { wait?: boolean }, command: Command) =>
      act(command, async (context) => (await load()).reassignStatus(context, names, options)),
    );
  noun
    .command('cancel [partitions...]')
    .description('cancel reassignments of TOPIC or TOPIC/PARTITION; the original replicas stay')
    .option('--all', 'cancel all reassignments in progress')
    .action((names: string[], options: { all?: boolean }, command: Command) =>
      act(command, async (context) => (await load()).cancelReassignments(context, names, options)),
    );
}

function addDebug(program: Command, act: Act): void {
  const debug = program.command('debug').description('tools for finding faults');
  debug
    .command('bundle')
    .description('write one archive with what a maintainer needs, without secrets or records')
    .option('--file <path>', 'a new file; default: moldau-bundle-TIME.tar.gz')
    .option(
      '--admin <address>',
      'add metrics and readiness of this admin port, [https://]HOST:PORT; repeatable',
      collect,
    )
    .option(
      '--node [file]',
      'add settings and file names of the local node, from this properties file and the environment',
    )
    .option('--log <file>', "add the end of a node's log")
    .action((options, command: Command) =>
      act(command, async (context) => (await import('./commands/bundle.ts')).writeBundle(context, options)),
    );
  debug
    .command('dump-log <file>')
    .description('print the batches of a segment file; needs no broker')
    .option('--records', 'print the records instead')
    .action((file: string, options: { records?: boolean }, command: Command) =>
      act(command, async (context) => (await import('./commands/dump-log.ts')).dumpLog(context, file, options)),
    );
}

function addServer(program: Command, act: Act): void {
  program
    .command('server')
    .description('run a node as broker, controller or both')
    .option('--config <file>', 'properties file')
    .option('--set <name=value>', 'setting that overrides file and environment; repeatable', collect)
    .action((options, command: Command) =>
      act(command, async (context) => (await import('./commands/server.ts')).serve(context, options)),
    );
}

function addSecurity(program: Command, act: Act): void {
  const security = program.command('security').description('a small authority for the certificates of a cluster');
  for (const [action, description] of [
    ['init', 'make an authority, and certificates for nodes (default: this machine) and the user admin'],
    ['issue', 'make certificates for further nodes and users'],
    ['renew', 'replace the keys and certificates of nodes and users; default: all'],
  ] as const) {
    security
      .command(action)
      .description(description)
      .option('--dir <directory>', 'directory of the authority', 'moldau-security')
      .option('--node <hosts>', 'names and addresses of one machine, HOST,...; repeatable', collect)
      .option('--user <name>', 'user of a client certificate; repeatable', collect)
      .option('--days <count>', 'how long the certificates are valid; default 365', integer(1))
      .action((options, command: Command) =>
        act(command, async (context) => (await import('./commands/security.ts')).certify(context, action, options)),
      );
  }
}

function addDev(program: Command, act: Act): void {
  const load = () => import('./commands/dev.ts');
  const data = (): Option => new Option('--data <directory>', 'data directory of the cluster; default .moldau');
  const dev = program.command('dev').description('a local cluster for development');
  dev
    .command('up')
    .description('start the cluster and run it until Ctrl-C')
    .addOption(data())
    .option('--brokers <count>', 'default 3', integer(1))
    .option('--controllers <count>', 'default 3', integer(1))
    .option('--port <port>', 'first port of the range; 0: any free ports', integer(0))
    .option('--kafka-ports <ports>', 'ports for Kafka clients, one for each broker; default 9092,9093,9094')
    .option('--set <name=value>', 'setting of every node; repeatable', collect, [])
    .option('--restart', 'restart killed nodes')
    .option('--connect', 'add a Connect worker; its REST API is on port 8083, or with --port on a free one')
    .option('--no-console', 'do not serve the console, the schema registry and the HTTP gateway (ports 8080 to 8082)')
    .option('--no-example', 'do not create the trading example')
    .action((options, command: Command) => act(command, async (context) => (await load()).up(context, options)));
  for (const [action, description] of [
    ['down', 'stop the cluster from another shell'],
    ['status', 'show the nodes'],
  ] as const) {
    dev
      .command(action)
      .description(description)
      .addOption(data())
      .action((options: { data?: string }, command: Command) =>
        act(command, async (context) => (await load()).control(context, action, options)),
      );
  }
  for (const [action, description] of [
    ['kill', 'kill a node with SIGKILL'],
    ['stop', 'stop a node cleanly'],
    ['start', 'start a node that was killed or stopped'],
  ] as const) {
    dev
      .command(`${action} <node>`)
      .description(description)
      .addOption(data())
      .action((node: string, options: { data?: string }, command: Command) =>
        act(command, async (context) => (await load()).control(context, action, { ...options, node })),
      );
  }
}

function addChaos(program: Command, act: Act): void {
  const load = () => import('./commands/chaos.ts');
  const chaos = program
    .command('chaos')
    .description('inject faults into real processes under load, and check the results');
  chaos
    .command('list')
    .description('list the built-in scenarios')
    .action((_, command: Command) => act(command, async (context) => (await load()).listScenarios(context)));
  chaos
    .command('run <scenario>')
    .description(
      'run a scenario from the list or a file on a new cluster (with -b or --profile on that one), then check the history; exit code 1: a guarantee was broken',
    )
    .option('--cycles <count>', 'number of times the faults are repeated', integer(1))
    .option('--out <directory>', 'directory for the history and the report; default: a new one in .moldau/chaos')
    .option('--compose <project>', 'with -b or --profile: cause the faults in the containers of this Compose project')
    .option('--kubernetes <namespace/release>', 'with -b or --profile: cause the faults in the pods of this release')
    .option('--kube-context <name>', 'context of kubectl for --kubernetes')
    .action((name: string, options, command: Command) =>
      act(command, async (context) => (await load()).runScenario(context, name, options)),
    );
  chaos
    .command('check <file>')
    .description('check the history of an earlier run again')
    .action((file: string, _, command: Command) =>
      act(command, async (context) => (await load()).checkRun(context, file)),
    );
}

/** Adds a hidden command for each of Kafka's tools, whose error shows the equivalent of this CLI. */
function addKafkaTools(program: Command): void {
  for (const [tool, lines] of KAFKA_TOOLS) {
    program
      .command(`${tool} [words...]`, { hidden: true })
      .alias(`${tool}.sh`)
      .helpOption(false)
      .allowUnknownOption()
      .action((_words: string[], _options, command: Command) =>
        command.error(`error: ${tool} is a tool of Kafka, not of Moldau\n  try: npx moldau ${lines}`),
      );
  }
}

/** @throws CommanderError for an unknown command */
function commandOf(program: Command, names: readonly string[]): Command {
  let found = program;
  for (const name of names) {
    const next = found.commands.find((each) => each.name() === name);
    if (next === undefined)
      return found.error(`error: unknown command '${name}'`, { code: 'commander.unknownCommand' });
    found = next;
  }
  return found;
}

function signedInteger(text: string): bigint {
  if (/^[+-]?\d+$/.test(text)) return BigInt(text);
  throw new InvalidArgumentError('It must be a whole number.');
}

function integers(text: string): readonly number[] {
  return text.split(',').map((each) => integer(0)(each.trim()));
}
