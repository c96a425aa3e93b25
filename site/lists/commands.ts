import type { CliCommand } from '../../packages/tools/cli/src/cli-command.ts';
import { wordsOf } from '../../packages/tools/cli/src/declarations.ts';
import type { CliIo } from '../../packages/tools/cli/src/io.ts';
import { buildProgram } from '../../packages/tools/cli/src/program.ts';
import { table } from './table.ts';

type Argument = CliCommand['registeredArguments'][number];
type Option = CliCommand['options'][number];

/** Returns a section for each command, with the text of its help. */
export function commandList(): string {
  const program = declaredProgram();
  const blocks = [
    '## All commands',
    subcommandTable(program),
    '## Global options',
    'Every command accepts these options. A command warns if you give one that has no effect on it.',
    optionTable(program),
    ...subcommandsOf(program).flatMap(sectionsOf),
  ];
  return blocks.filter((block) => block !== '').join('\n\n');
}

/** Returns what scripts rely on: a line for each command, and one for each argument and option with its values. */
export function commandNames(command: CliCommand = declaredProgram()): string[] {
  const line = (term: string, { argChoices = [], defaultValue }: Argument | Option): string =>
    `  ${[term, argChoices.join('|'), String(defaultValue ?? '') && `= ${defaultValue}`].filter(Boolean).join(' ')}`;
  return [
    [wordsOf(command) || command.name(), ...command.aliases()].join(', '),
    ...command.registeredArguments.map((argument) => line(termOf(argument), argument)),
    ...command.options.map((option) => line(option.flags + (option.mandatory ? ' required' : ''), option)),
    ...subcommandsOf(command).flatMap((each) => commandNames(each)),
  ];
}

/** No command runs, so the program needs no input or output. */
function declaredProgram(): CliCommand {
  return buildProgram({} as CliIo, () => Promise.resolve());
}

/** Returns the blocks of a command, and of those below it. */
function sectionsOf(command: CliCommand): string[] {
  const words = wordsOf(command);
  const below = subcommandsOf(command);
  const isOnlyGroup = below.length > 0 && command.declaration === undefined;
  const aliases = command.aliases().map((alias) => ` You can write \`${alias}\` for \`${command.name()}\`.`);
  const more = extraHelp(command);
  return [
    `${words.includes(' ') ? '###' : '##'} moldau ${words}`,
    sentence(command.description()) + aliases.join('') + dryRunNote(command),
    isOnlyGroup ? '' : `\`\`\`text\n${usageOf(command)}\n\`\`\``,
    table(['argument', 'meaning', 'default'], command.registeredArguments.filter(isDescribed).map(argumentRow)),
    optionTable(command),
    more === '' ? '' : `\`\`\`text\n${more}\n\`\`\``,
    subcommandTable(command),
    ...below.flatMap(sectionsOf),
  ];
}

/** Without the hidden commands that have the names of Kafka's tools. */
function subcommandsOf(command: CliCommand): CliCommand[] {
  const visible = command.createHelp().visibleCommands(command);
  return command.commands.filter((each) => visible.includes(each));
}

function usageOf(command: CliCommand): string {
  const required = command.options.filter(({ mandatory }) => mandatory).map(({ flags }) => flags.replace(/^-\w, /, ''));
  const others = command.options.length > required.length ? ['[options]'] : [];
  return ['moldau', wordsOf(command), ...command.registeredArguments.map(termOf), ...required, ...others].join(' ');
}

function dryRunNote(command: CliCommand): string {
  const dryRun = command.declaration?.dryRun;
  if (typeof dryRun === 'object') return ` It refuses \`--dry-run\`, because ${dryRun.refused}.`;
  return dryRun === 'previews' ? ' You can try it with `--dry-run`, which changes nothing.' : '';
}

/** Returns the text of `addHelpText`, which Commander only prints. */
function extraHelp(command: CliCommand): string {
  let printed = '';
  command.configureHelp({ formatHelp: () => '' });
  command.configureOutput({
    writeOut: (text) => {
      printed += text;
    },
  });
  command.outputHelp();
  return printed.replace(/^\n+/, '').trimEnd();
}

function subcommandTable(command: CliCommand): string {
  const rows = subcommandsOf(command).map((each) => {
    const words = wordsOf(each);
    return [`[\`${words}\`](#moldau-${words.replaceAll(' ', '-')})`, prose(each.description())];
  });
  return table(['command', 'what it is for'], rows);
}

function optionTable({ options }: CliCommand): string {
  const rows = options.map((option) => {
    const meaning = `${option.mandatory ? '**required**: ' : ''}${meaningOf(option)}`;
    return [`\`${option.flags}\``, meaning, defaultOf(option)];
  });
  return table(['option', 'meaning', 'default'], rows);
}

function argumentRow(argument: Argument): string[] {
  return [`\`${termOf(argument)}\``, meaningOf(argument), defaultOf(argument)];
}

/** Whether there is more to say about an argument than the line of usage does. */
function isDescribed(argument: Argument): boolean {
  return argumentRow(argument).slice(1).join('') !== '';
}

function termOf(argument: Argument): string {
  const name = argument.name() + (argument.variadic ? '...' : '');
  return argument.required ? `<${name}>` : `[${name}]`;
}

function meaningOf({ description, argChoices }: Argument | Option): string {
  const choices = argChoices?.map((choice) => `\`${choice}\``).join(', ');
  return [prose(description), choices === undefined ? '' : `one of ${choices}`].filter(Boolean).join('; ');
}

function defaultOf({ defaultValue, defaultValueDescription }: Argument | Option): string {
  if (defaultValueDescription !== undefined) return prose(defaultValueDescription);
  const text = String(defaultValue ?? '');
  return text === '' ? '' : `\`${text}\``;
}

/** A first word that is a name, such as `gRPC` or `acks=all`, keeps its spelling. */
function sentence(help: string): string {
  const text = prose(help).replace(/^[a-z](?=[a-z'-]*[ ,;]|[a-z]*$)/, (first) => first.toUpperCase());
  return text === '' || text.endsWith('.') ? text : `${text}.`;
}

/** Marks as code each option, and each word with signs that Markdown or the site would interpret. */
function prose(help: string): string {
  return help.replaceAll(/\s+/g, ' ').replaceAll(/`[^`]*`|[^\s`]+/g, (word) => {
    const [, before = '', core = '', after = ''] = /^(\(?)(.*?)(\)?[,;:]?|\)?(?<!\.)\.)$/.exec(word) ?? [];
    const isCode = !word.startsWith('`') && /^--?[a-zA-Z]|[<>{}[\]*_\\$~@&]|:\/\//.test(core);
    return isCode ? `${before}\`${core}\`${after}` : word;
  });
}
