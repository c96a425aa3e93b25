import { ENCODINGS } from '@moldau/base';
import { Option } from 'commander';
import type { CliCommand } from '../../cli-command.ts';
import { PREVIEWS } from '../../declarations.ts';
import { collect, integer, keyFormatOption } from '../../input/option-values.ts';

/** Adds `moldau produce`. */
export function addProduce(program: CliCommand): void {
  program
    .command('produce <topic>')
    .description('send each line of standard input as a record')
    .excessHint('give the records on standard input: echo hello | npx moldau produce TOPIC')
    .addOption(
      new Option('--input <kind>', 'lines: a value each; jsonl: a record each; csv: a JSON object of each row')
        .choices(['lines', 'jsonl', 'csv'])
        .default('lines'),
    )
    .addOption(new Option('--encoding <name>', 'convert the input from this encoding to UTF-8').choices(ENCODINGS))
    .option('-k, --key <key>', 'use this key for all records')
    .addOption(keyFormatOption())
    .option(
      '--if-version <version>',
      'write all records, which have one key, only if it has this version; none: a new key',
    )
    .option('-K, --key-separator <text>', 'text between key and value in each line (\\t is a tab)')
    .option('--separator <text>', 'CSV: text between cells; default: the tab, ; , or | of the header')
    .option('--columns <names>', 'CSV without a header: the names of its columns, such as id,name')
    .option('--key-column <name>', 'CSV: the column with the key')
    .option('--value-column <name>', 'CSV: the column with the value; default: all, as a JSON object')
    .option('--header <name=value>', 'add a header to all records; repeatable', collect)
    .option('--acks <acks>', 'acknowledgements to wait for: 0, 1 or all', 'all')
    .addOption(
      new Option('--compression <codec>', 'compression of each batch')
        .choices(['none', 'gzip', 'snappy', 'lz4', 'zstd'])
        .default('none'),
    )
    .option('-p, --partition <number>', 'default: chosen by the key; without a key, any', integer(0))
    .runs(PREVIEWS, async (context, topic: string, options) =>
      (await import('./produce.ts')).produce(context, topic, options),
    );
}
