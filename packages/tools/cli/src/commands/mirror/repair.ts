import { counted } from '@moldau/base';
import { type RepairedPartition, readLink, repairCopies } from '@moldau/mirror';
import { usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { type Column, Table } from '../../output/table.ts';
import { openSource, openTarget, reachSource, type SourceOptions } from './source.ts';

const REPAIRS: readonly Column<RepairedPartition>[] = [
  { header: 'TOPIC', value: (each) => each.topic },
  { header: 'PARTITION', value: (each) => each.partition, right: true },
  { header: 'FROM', value: (each) => each.startOffset, right: true },
  { header: 'END', value: (each) => each.endOffset, right: true },
  { header: 'SAVED-IN', value: (each) => each.savedTopic ?? '-' },
  { header: 'REASON', value: (each) => each.reason },
];

interface RepairOptions extends SourceOptions {
  readonly topics?: readonly string[];
  readonly anew?: boolean;
}

export async function repairMirror(context: Context, name: string, options: RepairOptions): Promise<number> {
  const { topics = [], anew: isAnew } = options;
  if (topics.length === 0) throw usageError('the topics are missing', "add --topics, such as --topics '*'");
  const target = await openTarget(context);
  await using source = (await openSource(context, options, await readLink(target, name, context.call))).client;
  await reachSource(context, source);
  const repair = (validateOnly: boolean): Promise<RepairedPartition[]> =>
    repairCopies({ source, target }, { name, topics, isAnew, validateOnly }, context.call);
  let items = await repair(true);
  const what = `this moves records of ${counted(items.length, 'partition')} from the copies into topics named __failback.*`;
  if (context.options.dryRun === true) context.note(`${what}: --dry-run, nothing was changed`);
  else {
    if (items.length > 0) {
      if (context.options.yes !== true) context.io.stderr.write(new Table(REPAIRS, { headers: true }).rows(items));
      await context.confirm(`${what}. This cannot be undone: the records of the source get their offsets`);
    }
    items = await repair(false);
    context.note(
      items.length === 0
        ? 'no copy was found to differ from its source'
        : `a copier fills these partitions again: see moldau mirror status ${name}`,
    );
  }
  return await context.show({ kind: 'RepairedCopyList', items, columns: REPAIRS });
}
