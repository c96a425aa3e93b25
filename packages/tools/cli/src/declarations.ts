/** What a command can declare about the global options, and the check of those options before it runs. */
import type { Command } from 'commander';
import { usageError } from './cli-error.ts';
import type { GlobalOptions } from './context.ts';

type OptionName = keyof GlobalOptions;

export interface CommandDeclaration {
  /**
   * `reads`: it never changes anything. `previews`: with `--dry-run` its code shows the change and does not make it.
   * Otherwise the option is refused for this reason, and the code does not run.
   */
  readonly dryRun: 'reads' | 'previews' | { readonly refused: string };
  /** Global options without an effect on it. They get a warning. */
  readonly ignores?: readonly OptionName[];
  /** An option of the command with which it contacts no cluster. */
  readonly localWith?: string;
}

const OF_CLIENT: readonly OptionName[] = ['bootstrapServer', 'profile', 'commandConfig', 'verbose'];
/** The options that concern calls to a cluster. */
export const OF_CALLS: readonly OptionName[] = [...OF_CLIENT, 'timeout'];

export const READS: CommandDeclaration = { dryRun: 'reads' };
export const PREVIEWS: CommandDeclaration = { dryRun: 'previews' };
export const refuses = (refused: string): CommandDeclaration => ({ dryRun: { refused } });
/** It calls a registry, which `--url` or a properties file names. */
export const ofRegistry = (declaration: CommandDeclaration): CommandDeclaration => ({
  ...declaration,
  ignores: ['bootstrapServer', 'verbose'],
});
/** It calls a Connect worker, which `--url` names. */
export const ofService = (declaration: CommandDeclaration): CommandDeclaration => ({
  ...declaration,
  ignores: OF_CLIENT,
});
/** It works on the files and processes of this machine. */
export const local = (declaration: CommandDeclaration): CommandDeclaration => ({ ...declaration, ignores: OF_CALLS });
export const HTTP_SERVER: CommandDeclaration = {
  ...refuses('it serves requests that change the cluster'),
  ignores: ['timeout'],
};

/** The words of a command after `moldau`. */
export function wordsOf(command: Command): string {
  return command.parent === null ? '' : `${wordsOf(command.parent)} ${command.name()}`.trim();
}

/**
 * Returns a warning for each given global option that the command ignores.
 *
 * @throws CliError for `--dry-run`, unless the command has declared that it then changes nothing
 */
export function checkGlobalOptions(command: Command, declaration: CommandDeclaration): readonly string[] {
  const words = wordsOf(command);
  const { dryRun, ignores = [], localWith } = declaration;
  const isGiven = (name: string): boolean => (command.getOptionValueSourceWithGlobals(name) ?? 'default') !== 'default';
  if (isGiven('dryRun') && typeof dryRun === 'object')
    throw usageError(`${words} has no dry run: ${dryRun.refused}. Nothing was changed`, 'leave out --dry-run');
  const ignored: readonly string[] = localWith !== undefined && isGiven(localWith) ? OF_CALLS : ignores;
  const hint = command.options.some(({ long }) => long === '--url') ? '; its server is named by --url' : '';
  return globalsOf(command)
    .filter((option) => ignored.includes(option.attributeName()) && isGiven(option.attributeName()))
    .map(({ long }) => `${long} has no effect on ${words}${long === '--verbose' ? '' : hint}`);
}

function globalsOf(command: Command): Command['options'] {
  return command.parent === null ? command.options : globalsOf(command.parent);
}
