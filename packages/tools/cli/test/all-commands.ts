import type { Command } from 'commander';
import { wordsOf } from '../src/declarations.ts';
import { KAFKA_TOOLS } from '../src/input/kafka-words.ts';
import type { CliIo } from '../src/io.ts';
import { buildProgram } from '../src/program.ts';

/** The words of all commands that run code, sorted. `help` and the names of Kafka's tools only print. */
export function allCommands(): string[] {
  const below = (command: Command): Command[] => command.commands.flatMap((each) => [each, ...below(each)]);
  // Commander has no public way to ask for the action.
  const hasAction = (command: Command): boolean => Reflect.get(command, '_actionHandler') !== null;
  const onlyPrint = new Set(['help', ...new Map(KAFKA_TOOLS).keys()]);
  return below(buildProgram({} as CliIo, () => Promise.resolve()))
    .filter(hasAction)
    .map(wordsOf)
    .filter((words) => !onlyPrint.has(words))
    .sort();
}
