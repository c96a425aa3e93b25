import type { Command } from 'commander';

/**
 * What may follow at one place of a command line:
 *
 * ```
 * moldau topic       the verbs, or the values of the arguments
 * moldau topic -     its own options
 * moldau --output    the values of an option; only those that take a value have a place
 * ```
 */
export interface Place {
  /** Its spellings, with aliases and short options. */
  readonly keys: readonly string[];
  readonly offers: readonly { readonly word: string; readonly description: string }[];
  readonly takesFiles: boolean;
}

/** In the name of an argument, or of the value of an option. */
const FILE = /\b(files?|directory|path)\b/;

/** Returns the places of a command and of those below it, without what help hides. */
export function completionTable(command: Command, keys: readonly string[] = [command.name()]): Place[] {
  const help = command.createHelp();
  const [verbs, options] = [help.visibleCommands(command), help.visibleOptions(command)];
  const below = (words: readonly (string | undefined)[]): string[] =>
    keys.flatMap((key) => words.flatMap((word) => (word === undefined ? [] : `${key} ${word}`)));
  const choicesOf = ({ argChoices = [] }: { readonly argChoices?: readonly string[] }) =>
    argChoices.map((word) => ({ word, description: '' }));
  return [
    {
      keys,
      offers: [
        ...verbs.map((verb) => ({ word: verb.name(), description: verb.description() })),
        ...command.registeredArguments.flatMap(choicesOf),
      ],
      takesFiles: command.registeredArguments.some((argument) => FILE.test(argument.name())),
    },
    {
      keys: below(['-']),
      offers: options
        // The options of the program are offered everywhere.
        .filter((option) => command.parent === null || command.options.includes(option))
        .map(({ long, short = '', description }) => ({ word: long ?? short, description })),
      takesFiles: false,
    },
    ...options
      .filter(({ required }) => required)
      .map((option) => ({
        keys: below([option.short, option.long]),
        offers: choicesOf(option),
        takesFiles: FILE.test(option.flags.slice(option.flags.indexOf('<'))),
      })),
    // Without a place of its own, help is followed by the same words as its parent.
    ...verbs
      .filter((verb) => verb.name() !== 'help')
      .flatMap((verb) => completionTable(verb, below([verb.name(), ...verb.aliases()]))),
  ];
}
