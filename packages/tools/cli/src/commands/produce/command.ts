import type { Command } from 'commander';
import { Option } from 'commander';
import type { Act } from '../../context.ts';
import { ENCODINGS } from '../../input/encoding.ts';
import { collect, integer } from '../../input/option-values.ts';

/** Adds `moldau produce`. */
export function addProduce(program: Command, act: Act): void {
  program
    .command('produce <topic>')
    .description('send each line of standard input as a record')
    .addOption(new Option('--input <kind>', 'format of each line').choices(['lines', 'jsonl']).default('lines'))
    .addOption(
      new Option(
        '--encoding <name>',
        'encoding of the input; default: that of its byte order mark, else UTF-8',
      ).choices(ENCODINGS),
    )
    .option('-k, --key <key>', 'use this key for all records')
    .option('-K, --key-separator <text>', 'text between key and value in each line (\\t is a tab)')
    .option('--header <name=value>', 'add a header to all records; repeatable', collect)
    .option('--acks <acks>', 'acknowledgements to wait for: 0, 1 or all', 'all')
    .addOption(
      new Option('--compression <codec>', 'compression of each batch')
        .choices(['none', 'gzip', 'snappy', 'lz4', 'zstd'])
        .default('none'),
    )
    .option('-p, --partition <number>', 'default: chosen by the key; without a key, any', integer(0))
    .action((topic: string, options, command: Command) =>
      act(command, async (context) => (await import('./produce.ts')).produce(context, topic, options)),
    );
}
