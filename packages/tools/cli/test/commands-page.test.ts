import { fileURLToPath } from 'node:url';
import type { Argument, Command, Option } from 'commander';
import { expect, test } from 'vitest';
import { DECLARATIONS, wordsOf } from '../src/declarations.ts';
import type { CliIo } from '../src/io.ts';
import { buildProgram } from '../src/program.ts';
import { allCommands } from './all-commands.ts';

const PAGE = fileURLToPath(new URL('../../../../docs/reference/commands.md', import.meta.url));
const WRITE_AGAIN = 'npx vitest run commands-page -u';

const INTRODUCTION = `# Commands

This page lists every command of \`moldau\`, with its arguments and options. In a project that has Moldau installed, run a command as \`npx moldau topic list\`.
Add \`--help\` to see the same text in a terminal. \`<name>\` is required, \`[name]\` is optional, and \`...\` means that you can give several.
[Errors and exit codes](errors.md) says what a failure means.

The page is generated from the source, by \`${WRITE_AGAIN}\`.`;

test('commands page: it has every command as the source defines it', async () => {
  await expect(page()).toMatchFileSnapshot(PAGE, `the page is out of date; write it again with: ${WRITE_AGAIN}`);
});

test('commands page: each command that runs has a heading', () => {
  const lines = page().split('\n');
  const missing = allCommands().filter((words) => !lines.some((line) => line.endsWith(`## moldau ${words}`)));
  expect(missing).toEqual([]);
});

function page(): string {
  const program = buildProgram({} as CliIo, () => Promise.resolve());
  const blocks = [
    INTRODUCTION,
    subcommandTable(program),
    '## Global options',
    'Every command accepts these options. A command warns if you give one that has no effect on it.',
    optionTable(program),
    ...subcommandsOf(program).flatMap(sectionsOf),
  ];
  return `${blocks.filter((block) => block !== '').join('\n\n')}\n`;
}

/** Returns the blocks of a command, and of those below it. */
function sectionsOf(command: Command): string[] {
  const words = wordsOf(command);
  const below = subcommandsOf(command);
  const isOnlyGroup = below.length > 0 && DECLARATIONS[words] === undefined;
  const aliases = command.aliases().map((alias) => ` You can write \`${alias}\` for \`${command.name()}\`.`);
  const more = extraHelp(command);
  return [
    `${words.includes(' ') ? '###' : '##'} moldau ${words}`,
    sentence(command.description()) + aliases.join('') + dryRunNote(words),
    isOnlyGroup ? '' : `\`\`\`text\n${usageOf(command)}\n\`\`\``,
    table(['argument', 'meaning', 'default'], command.registeredArguments.filter(isDescribed).map(argumentRow)),
    optionTable(command),
    more === '' ? '' : `\`\`\`text\n${more}\n\`\`\``,
    subcommandTable(command),
    ...below.flatMap(sectionsOf),
  ];
}

/** Without the hidden commands that have the names of Kafka's tools. */
function subcommandsOf(command: Command): Command[] {
  const visible = command.createHelp().visibleCommands(command);
  return command.commands.filter((each) => visible.includes(each));
}

function usageOf(command: Command): string {
  const required = command.options.filter(({ mandatory }) => mandatory).map(({ flags }) => flags.replace(/^-\w, /, ''));
  const others = command.options.length > required.length ? ['[options]'] : [];
  return ['moldau', wordsOf(command), ...command.registeredArguments.map(termOf), ...required, ...others].join(' ');
}

function dryRunNote(words: string): string {
  const dryRun = DECLARATIONS[words]?.dryRun;
  if (typeof dryRun === 'object') return ` It refuses \`--dry-run\`, because ${dryRun.refused}.`;
  return dryRun === 'previews' ? ' You can try it with `--dry-run`, which changes nothing.' : '';
}

/** Returns the text of `addHelpText`, which Commander only prints. */
function extraHelp(command: Command): string {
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

function subcommandTable(command: Command): string {
  const rows = subcommandsOf(command).map((each) => {
    const words = wordsOf(each);
    return [`[\`${words}\`](#moldau-${words.replaceAll(' ', '-')})`, prose(each.description())];
  });
  return table(['command', 'what it is for'], rows);
}

function optionTable({ options }: Command): string {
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

/** Leaves out a column without content. */
function table(headers: readonly string[], rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return '';
  const used = (cells: readonly string[]): string[] => cells.filter((_, at) => rows.some((row) => row[at] !== ''));
  const line = (cells: readonly string[]): string =>
    `| ${used(cells)
      .map((cell) => cell.replaceAll('|', '\\|'))
      .join(' | ')} |`;
  return [line(headers), `|${'---|'.repeat(used(headers).length)}`, ...rows.map(line)].join('\n');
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
