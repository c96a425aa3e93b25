import { counted } from '@moldau/base';
import { compareClusters, failBack, planFailback, type SavedRecords, type Surplus } from '@moldau/mirror';
import type { MirrorDifference } from '@moldau/proto';
import { EXIT } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { type Column, Table } from '../../output/table.ts';
import { noteDifferences } from './check.ts';
import { openRegistries } from './registries.ts';
import { openSource, openTarget, reachSource, type SourceOptions } from './source.ts';

const SURPLUS: readonly Column<Surplus>[] = [
  { header: 'TOPIC', value: (each) => each.topic },
  { header: 'PARTITION', value: (each) => each.partition, right: true },
  { header: 'FROM', value: (each) => each.startOffset, right: true },
  { header: 'END', value: (each) => each.endOffset, right: true },
  { header: 'OFFSETS', value: (each) => each.endOffset - each.startOffset, right: true },
];

export async function failBackMirror(context: Context, name: string, options: SourceOptions): Promise<number> {
  const { client, named } = await openSource(context, options);
  await using source = client;
  const clusters = { source, target: await openTarget(context) };
  await reachSource(context, source);
  const plan = await planFailback(clusters, { name, ...named }, context.call);
  const { surplus, topics, warnings } = plan;
  for (const warning of warnings) context.warn(warning);
  const count = surplus.reduce((sum, { startOffset, endOffset }) => sum + endOffset - startOffset, 0);
  const moves = `, and moves up to ${counted(count, 'record')} that only this cluster has into topics named __failback.*`;
  const what = `this turns ${counted(topics.length, 'topic')} of this cluster into read-only copies${count > 0 ? moves : ''}`;
  // As in a failover, rights that the mirror does not copy are only a warning.
  const isUndone = ({ kind }: MirrorDifference): boolean =>
    kind === 'rights' && (plan.link.copiesAcls || plan.link.copiesUsers);
  let differences: readonly MirrorDifference[] = [];
  let saved: readonly SavedRecords[] = [];
  if (context.options.dryRun === true) context.note(`${what}: --dry-run, nothing was changed`);
  else {
    if (count > 0 && context.options.yes !== true)
      context.io.stderr.write(new Table(SURPLUS, { headers: true }).rows(surplus));
    const undo =
      count > 0 ? 'This cannot be undone: other records get their offsets' : 'A failover makes them writable again';
    await context.confirm(`${what}. ${undo}`, count > 0 ? { text: name, what: 'the name of the mirror' } : undefined);
    const onSaved = (all: readonly SavedRecords[]): void => noteSaved(context, all);
    saved = await failBack(clusters, plan, { ...context.call, onSaved }).catch((error: unknown) => {
      if (context.call.signal.aborted)
        context.warn('the failback is not undone, and may be unfinished: run the same command again');
      throw error;
    });
    context.note(`mirror ${name} is reversed: this cluster is now the standby, and its copies are read-only`);
    context.note(`to copy, keep this running: moldau mirror run ${name}`);
    context.note(`only if your programs are to move here: moldau mirror failover ${name}`);
    const registries = openRegistries(context, clusters.target, options);
    differences = await compareClusters({ ...clusters, registries }, plan.link, context.call);
    noteDifferences(
      context,
      differences.filter((each) => !isUndone(each)),
    );
  }
  const savedTopics = new Map(saved.map(({ topic, savedTopic }) => [topic, savedTopic]));
  const items = surplus.map((each) => ({ ...each, savedTopic: savedTopics.get(each.topic) ?? null }));
  const errors = plan.taken.map((topic) => ({
    code: 'FAILED',
    message: `topic ${topic} cannot be copied: each cluster has its own topic of this name`,
    hint: 'export the one here with moldau consume, and only then delete it',
  }));
  for (const { message, remedy } of differences.filter(isUndone))
    errors.push({ code: 'FAILED', message, hint: remedy });
  if (items.length === 0 && context.options.output === 'table') for (const error of errors) context.tellError(error);
  else await context.show({ kind: 'DroppedRecordsList', items, columns: SURPLUS, errors });
  return errors.length === 0 ? EXIT.done : EXIT.no;
}

function noteSaved(context: Context, saved: readonly SavedRecords[]): void {
  for (const { topic, savedTopic, records } of saved)
    context.note(`saved ${counted(records, 'record')} of ${topic}: moldau consume ${savedTopic} --until-end`);
  if (saved.length > 0)
    context.note(
      'consumers and workers may have handled these records here: if you send them again, that work is repeated',
    );
}
