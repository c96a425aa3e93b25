import { type Command, Option } from 'commander';
import { type Act, CliCommand } from './cli-command.ts';
import { addAcl } from './commands/acl/command.ts';
import { addBackup } from './commands/backup/command.ts';
import { addBroker } from './commands/broker/command.ts';
import { addChaos } from './commands/chaos/command.ts';
import { addCluster } from './commands/cluster/command.ts';
import { addCompletion } from './commands/completion/command.ts';
import { addConnect } from './commands/connect/command.ts';
import { addConsole } from './commands/console/command.ts';
import { addConsume } from './commands/consume/command.ts';
import { addDeadLetter } from './commands/dead-letter/command.ts';
import { addDebug } from './commands/debug/command.ts';
import { addDev } from './commands/dev/command.ts';
import { addGateway } from './commands/gateway/command.ts';
import { addGroup } from './commands/group/command.ts';
import { addKafkaTools } from './commands/kafka-tools/command.ts';
import { addLeader } from './commands/leader/command.ts';
import { addMirror } from './commands/mirror/command.ts';
import { addOutbox } from './commands/outbox/command.ts';
import { addProduce } from './commands/produce/command.ts';
import { addProfile } from './commands/profile/command.ts';
import { addQueue } from './commands/queue/command.ts';
import { addQuota } from './commands/quota/command.ts';
import { addReassign } from './commands/reassign/command.ts';
import { addRegistry } from './commands/registry/command.ts';
import { addReplica } from './commands/replica/command.ts';
import { addSchema } from './commands/schema/command.ts';
import { addSecurity } from './commands/security/command.ts';
import { addServer } from './commands/server/command.ts';
import { addStorage } from './commands/storage/command.ts';
import { addStreams } from './commands/streams/command.ts';
import { addTopic } from './commands/topic/command.ts';
import { addTransaction } from './commands/txn/command.ts';
import { addUser } from './commands/user/command.ts';
import { addVersion } from './commands/version/command.ts';
import { addWhy } from './commands/why/command.ts';
import type { CliIo } from './io.ts';
import { packageVersion } from './package-version.ts';

/** In the order of the help. */
const NOUNS: ReadonlyMap<string, (program: CliCommand) => void> = new Map([
  ['topic', addTopic],
  ['produce', addProduce],
  ['consume', addConsume],
  ['group', addGroup],
  ['queue', addQueue],
  ['dead-letter', addDeadLetter],
  ['txn', addTransaction],
  ['user', addUser],
  ['profile', addProfile],
  ['cluster', addCluster],
  ['broker', addBroker],
  ['acl', addAcl],
  ['quota', addQuota],
  ['why', addWhy],
  ['leader', addLeader],
  ['replica', addReplica],
  ['reassign', addReassign],
  ['storage', addStorage],
  ['backup', addBackup],
  ['mirror', addMirror],
  ['connect', addConnect],
  ['outbox', addOutbox],
  ['registry', addRegistry],
  ['schema', addSchema],
  ['streams', addStreams],
  ['console', addConsole],
  ['gateway', addGateway],
  ['debug', addDebug],
  ['server', addServer],
  ['security', addSecurity],
  ['dev', addDev],
  ['chaos', addChaos],
  ['kafka-tools', addKafkaTools],
  ['completion', addCompletion],
  ['version', addVersion],
]);

/**
 * Builds the tree of commands: nouns first, then verbs. The code of a command is imported when it runs, so that help
 * and usage errors appear at once.
 *
 * @param argv with these, the tree may lack the nouns that they do not need
 */
export function buildProgram(io: CliIo, act: Act, argv: readonly string[] = []): CliCommand {
  const program = new CliCommand('moldau', act)
    .description('Moldau: an event-streaming platform')
    .option(
      '-b, --bootstrap-server <addresses>',
      'brokers to connect to first, HOST:PORT,... or kafka://HOST:PORT,... (env MOLDAU_BOOTSTRAP_SERVER; default: the current profile, else the local cluster)',
    )
    .option('--profile <name>', 'addresses, TLS and login from this profile (env MOLDAU_PROFILE)')
    .option(
      '--command-config <file>',
      "brokers, TLS, login and schema registry from a properties file of Kafka's clients (env MOLDAU_COMMAND_CONFIG)",
    )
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
  // To build all nouns takes a tenth of a short command. The hint for `topic consume` needs both of its nouns.
  const first = firstOperand(program, argv);
  const needsAll = first === undefined || first === 'completion' || !NOUNS.has(first);
  for (const [noun, add] of NOUNS) if (needsAll || argv.includes(noun)) add(program);
  return program;
}

/** Returns the first word after the global options; undefined if there is none, or another option comes before it. */
function firstOperand(program: Command, argv: readonly string[]): string | undefined {
  for (let at = 0; at < argv.length; at++) {
    const word = argv[at];
    if (!word?.startsWith('-')) return word;
    const option = program.options.find(({ short, long }) => word === short || word === long);
    if (option === undefined) break;
    if (option.required) at++;
  }
  return undefined;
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
