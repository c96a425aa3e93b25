import { type Command, CommanderError } from 'commander';
import type { Act, Invocation } from './cli-command.ts';
import { CliError, EXIT, explain } from './cli-error.ts';
import { Context, type GlobalOptions } from './context.ts';
import { checkGlobalOptions } from './declarations.ts';
import { translateKafkaOptions } from './input/kafka-words.ts';
import { type CliIo, write } from './io.ts';
import { envelope, type JsonError } from './output/json.ts';
import { buildProgram } from './program.ts';

/**
 * Runs one command and returns its exit code. An error that is a bug is thrown.
 *
 * @param argv without the name of the program
 */
export async function run(argv: readonly string[], io: CliIo): Promise<number> {
  let code: number = EXIT.done;
  const act: Act = async (invocation) => {
    code = await runCommand(invocation, io);
  };
  const program = buildProgram(io, act, argv);
  if (argv.length === 0) {
    program.outputHelp();
    return EXIT.done;
  }
  try {
    await program.parseAsync(translateArguments(program, argv), { from: 'user' });
    return code;
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    // Commander has printed the error. Requested help is a success; help because of a missing verb is a usage error.
    if (error.exitCode === 0) return EXIT.done;
    if (program.opts<GlobalOptions>().output === 'json')
      await write(io.stdout, envelope('Error', [], [usageJsonError(error)]));
    return EXIT.usage;
  }
}

/** @throws CommanderError for options of Kafka's tools that have no equivalent */
function translateArguments(program: Command, argv: readonly string[]): readonly string[] {
  try {
    return translateKafkaOptions(argv);
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    return program.error(`error: ${error.message}\n  try: ${error.hint}`);
  }
}

function usageJsonError({ code, message }: CommanderError): JsonError {
  const isVerbMissing = code === 'commander.help';
  return {
    code: 'USAGE',
    message: isVerbMissing ? 'a verb is missing' : message.replace(/^error: /, ''),
    hint: '--help',
  };
}

async function runCommand({ command, declaration, work }: Invocation, io: CliIo): Promise<number> {
  const isTimeoutGiven = command.getOptionValueSourceWithGlobals('timeout') === 'cli';
  const context = new Context(io, {
    ...withDefaultConfig(command.optsWithGlobals<GlobalOptions>(), io),
    isTimeoutGiven,
  });
  try {
    for (const warning of checkGlobalOptions(command, declaration)) context.warn(warning);
    return await work(context);
  } catch (error) {
    return await reportFailure(context, error);
  } finally {
    await context.close();
  }
}

/** The login of the environment never goes to a cluster that a flag or MOLDAU_PROFILE names. */
function withDefaultConfig(options: GlobalOptions, { env }: CliIo): GlobalOptions {
  const commandConfig = env['MOLDAU_COMMAND_CONFIG'];
  const isNamed = (options.commandConfig ?? options.profile ?? options.bootstrapServer) !== undefined;
  return !commandConfig || isNamed || env['MOLDAU_PROFILE']
    ? options
    : { ...options, commandConfig, isConfigOfEnv: true };
}

async function reportFailure(context: Context, error: unknown): Promise<number> {
  const explained = explain(error);
  if (explained === undefined) throw error;
  await context.fail(explained);
  return explained.exitCode;
}
