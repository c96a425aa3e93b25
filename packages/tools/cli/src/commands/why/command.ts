import { Option } from 'commander';
import type { CliCommand } from '../../cli-command.ts';
import { READS } from '../../declarations.ts';
import { collect, integer } from '../../input/option-values.ts';

const EVENTS = { events: true };

/** Adds `moldau why`. */
export function addWhy(program: CliCommand): void {
  program
    .command('why [subject] [name]')
    .usage(
      '[options] [topic TOPIC[:PARTITION] | group|queue|transaction|connector|application|mirror NAME | broker ID | controller ID]',
    )
    .description('show what is wrong, since when, why and what to do')
    .option('--events', 'first show elections, ISR changes, rebalances and throttles with their causes')
    .addOption(
      new Option('--since <time>', 'show events of this last duration, or from this time on')
        .default('1h')
        .implies(EVENTS),
    )
    .addOption(
      new Option('--kind <kind>', 'show events of this kind, such as leader-elected; repeatable')
        .argParser(collect)
        .implies(EVENTS),
    )
    .addOption(
      new Option('--limit <count>', 'show at most this many events, the latest')
        .argParser(integer(1))
        .default(100)
        .implies(EVENTS),
    )
    .runs(READS, async (context, subject: string | undefined, name: string | undefined, options) =>
      (await import('./why.ts')).why(context, { subject, name }, options),
    );
}
