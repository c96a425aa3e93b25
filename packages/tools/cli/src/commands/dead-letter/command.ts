import { Option } from 'commander';
import type { CliCommand } from '../../cli-command.ts';
import { PREVIEWS, READS } from '../../declarations.ts';
import { allowInternal } from '../../input/allow-internal.ts';
import { integers } from '../../input/option-values.ts';
import { READ_OFFSET_HELP } from '../../input/start-offset.ts';

/** Adds `moldau dead-letter`. */
export function addDeadLetter(program: CliCommand): void {
  const letters = program
    .command('dead-letter')
    .alias('dead-letters')
    .description('records that workers, consumers, streams and connectors have given up');
  const verb = (usage: string, description: string): CliCommand =>
    letters
      .command(usage)
      .description(description)
      .option('-g, --group <group>', 'only the letters of this group')
      .option('--search <text>', 'only letters with this text in their error, key, value or headers; ignores case')
      .option(
        '--filter <cel>',
        "only letters for which this expression is true, as in the console: 'value.amount > 100'",
      )
      .option('-O, --offset <place>', READ_OFFSET_HELP, 'start')
      .option('-p, --partitions <numbers>', 'of the dead-letter topic, such as 0,2; default: all', integers)
      .option('--all', 'also the letters that were sent back or discarded before, and are not deleted yet')
      .option(
        '--without-headers',
        'take every record of the topic for a letter; the default if its name begins with dlq.',
      );
  verb('list <topic>', 'list the letters of a dead-letter topic with their errors').runs(
    READS,
    async (context, topic: string, options) => (await import('./list.ts')).listLetters(context, topic, options),
  );
  verb('discard <topic>', 'delete letters, so that their records are never handled; shows them, then asks')
    .addOption(allowInternal())
    .runs(PREVIEWS, async (context, topic: string, options) =>
      (await import('./discard.ts')).discardLetters(context, topic, options),
    );
  verb('resend <topic>', 'send letters back to the groups that have failed, and delete them; shows them, then asks')
    .option('--to <topic>', 'send them to this topic, also if other groups get them there')
    .option('--to-group <group>', 'send them to this group instead of the one that has failed')
    .addOption(
      new Option('--reused-ids <action>', 'for jobs whose ids were sent again; default: refuse').choices([
        'discard',
        'send',
      ]),
    )
    .addOption(allowInternal())
    .runs(PREVIEWS, async (context, topic: string, options) =>
      (await import('./resend.ts')).resendLetters(context, topic, options),
    );
}
