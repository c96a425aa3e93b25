import { changeLink, createLink, deleteLink, readLink } from '@moldau/mirror';
import type { Context } from '../../context.ts';
import type { Column } from '../../output/table.ts';
import { openSource, openTarget, type SourceOptions } from './source.ts';
import { listMirrors } from './status.ts';

interface CreateOptions extends SourceOptions {
  readonly topics: readonly string[];
  readonly groups: readonly string[];
  readonly acls: boolean;
  readonly throttle: number;
}

interface CopyRow {
  readonly topic: string;
  readonly partitions: number;
}

const COPIES: readonly Column<CopyRow>[] = [
  { header: 'TOPIC', value: (each) => each.topic },
  { header: 'PARTITIONS', value: (each) => each.partitions, right: true },
];

export async function createMirror(context: Context, name: string, options: CreateOptions): Promise<number> {
  const { topics, groups, acls: copiesAcls, throttle: bytesPerSecondMax } = options;
  const validateOnly = context.options.dryRun === true;
  const { client, named } = await openSource(context, options);
  await using source = client;
  const target = await openTarget(context);
  const link = { name, ...named, topics, groups, copiesAcls, bytesPerSecondMax };
  const created = await createLink({ source, target }, link, { ...context.call, validateOnly });
  if (created.length === 0) context.note('no topic of the source matches yet');
  context.note(
    validateOnly ? '--dry-run, nothing was created' : `to copy, keep this running: moldau mirror run ${name}`,
  );
  const items = created.map(({ name: topic, partitions = 0 }) => ({ topic, partitions }));
  return await context.show({ kind: 'MirroredTopicList', items, columns: COPIES });
}

export async function changeMirror(
  context: Context,
  name: string,
  change: Parameters<typeof changeLink>[2],
): Promise<number> {
  const target = await openTarget(context);
  if (context.options.dryRun === true) {
    await readLink(target, name, context.call);
    context.note('--dry-run, nothing was changed');
  } else await changeLink(target, name, change, context.call);
  return await listMirrors(context, name);
}

export async function deleteMirror(context: Context, name: string): Promise<number> {
  const target = await openTarget(context);
  await deleteLink(target, name, { ...context.call, validateOnly: true });
  const what = `this deletes mirror ${name} and its failover points, which a failback needs`;
  const isDry = context.options.dryRun === true;
  if (isDry) context.note(`${what}: --dry-run, nothing was deleted`);
  else {
    await context.confirm(`${what}. This cannot be undone`);
    await deleteLink(target, name, context.call);
  }
  const columns: readonly Column<{ readonly name: string }>[] = [{ header: 'MIRROR', value: (each) => each.name }];
  return await context.show({ kind: 'DeletedMirrorList', items: isDry ? [] : [{ name }], columns });
}
