import type { CliCommand } from '../src/cli-command.ts';
import { wordsOf } from '../src/declarations.ts';
import type { CliIo } from '../src/io.ts';
import { buildProgram } from '../src/program.ts';

const below = (command: CliCommand): CliCommand[] => command.commands.flatMap((each) => [each, ...below(each)]);

/** Every command and every group of commands, by its words. */
export const COMMANDS: ReadonlyMap<string, CliCommand> = new Map(
  below(buildProgram({} as CliIo, () => Promise.resolve())).map((command) => [wordsOf(command), command]),
);

/** The words of all commands that run code, sorted. */
export function allCommands(): string[] {
  return [...COMMANDS.values()]
    .filter(({ declaration }) => declaration !== undefined)
    .map(wordsOf)
    .sort();
}
