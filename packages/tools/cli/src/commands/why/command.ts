import type { CliCommand } from '../../cli-command.ts';
import { READS } from '../../declarations.ts';
import { collect, integer } from '../../input/option-values.ts';

/** Adds `moldau why`. */
export function addWhy(program: CliCommand): void {
  program
    .command('why [subject] [name]')
    .usage(
      '[options] [topic TOPIC[:PARTITION] | group|queue|transaction|connector|application|mirror NAME | broker ID | controller ID]',
    )
    .description(
      'show what is wrong, since when, why and what to do, then elections, ISR changes, rebalances and throttles with their causes',
    )
    .option('--since <time>', 'show events of this last duration, or from this time on', '1h')
    .option('--kind <kind>', 'only events of this kind, such as leader-elected; repeatable', collect)
    .option('--limit <count>', 'show at most this many events, the latest', integer(1), 100)
    .runs(READS, async (context, subject: string | undefined, name: string | undefined, options) =>
      (await import('./why.ts')).why(context, { subject, name }, options),
    );
}
