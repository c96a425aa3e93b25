import type { Command } from 'commander';
import { wordsOf } from '../declarations.ts';

/** Returns the command that was meant by a verb in the wrong place, as in `topic consume` or `list topics`. */
export function misplacedVerbHint(command: Command): string | undefined {
  const [verb, noun = ''] = command.args;
  const owner = command.parent ?? command.commands.find((each) => [each.name(), `${each.name()}s`].includes(noun));
  const meant = owner?.commands.find((each) => each.name() === verb);
  return meant && `npx moldau ${wordsOf(meant)} ${meant.usage()}`;
}
