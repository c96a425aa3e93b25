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

/**
 * Builds the tree of commands: nouns first, then verbs. The code of a command is imported when it runs, so that help
 * and usage errors appear at once.
 */
export function buildProgram(io: CliIo, act: Act): CliCommand {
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
  addTopic(program);
  addProduce(program);
  addConsume(program);
  addGroup(program);
  addQueue(program);
  addDeadLetter(program);
  addTransaction(program);
  addUser(program);
  addProfile(program);
  addCluster(program);
  addBroker(program);
  addAcl(program);
  addQuota(program);
  addWhy(program);
  addLeader(program);
  addReplica(program);
  addReassign(program);
  addStorage(program);
  addBackup(program);
  addMirror(program);
  addConnect(program);
  addOutbox(program);
  addRegistry(program);
  addSchema(program);
  addStreams(program);
  addConsole(program);
  addGateway(program);
  addDebug(program);
  addServer(program);
  addSecurity(program);
  addDev(program);
  addChaos(program);
  addKafkaTools(program);
  addCompletion(program);
  addVersion(program);
  return program;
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
