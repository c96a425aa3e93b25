import { Option } from 'commander';
import type { CliCommand } from '../../cli-command.ts';
import { PREVIEWS } from '../../declarations.ts';
import { allowInternal } from '../../input/allow-internal.ts';
import { integer, integers, keyFormatOption } from '../../input/option-values.ts';
import { READ_OFFSET_HELP } from '../../input/start-offset.ts';
import { FORMAT_HELP } from '../../output/record-format.ts';

/** Adds `moldau consume`. */
export function addConsume(program: CliCommand): void {
  program
    .command('consume <topics...>')
    .description('print records as they arrive; produce --input jsonl reads the output of -o jsonl')
    .option('-O, --offset <place>', READ_OFFSET_HELP, 'start')
    .option('-n, --count <count>', 'stop after this number of records', integer(0))
    .option('-p, --partitions <numbers>', 'such as 0,2; default: all', integers)
    .option(
      '-k, --key <key>',
      'only the records of this key; a topic with key.index is not scanned, and shows versions',
    )
    .addOption(keyFormatOption())
    .option('--after <version>', 'with -k and key.index=history: start after this version')
    .option('--last', 'with -k and key.index: print the last record, then stop; exit with 3 if there is none')
    .option('--until-end', 'read up to the current end, then stop; with -g, use -n instead')
    .option('-f, --format <format>', FORMAT_HELP)
    .option('-g, --group <group>', 'join this group: start at its committed offsets, commit printed records')
    .addOption(allowInternal())
    .option('--rack <zone>', 'read from an in-sync replica in this zone, if the cluster allows it')
    .addOption(
      new Option('--isolation <level>', 'read-committed: skip records of open and aborted transactions')
        .choices(['read-committed', 'read-uncommitted'])
        .default('read-committed'),
    )
    .runs(PREVIEWS, async (context, topics: string[], options) =>
      (await import('./consume.ts')).consume(context, topics, options),
    );
}
