import { changeLink, createLink, deleteLink, editLink, readLink } from '@moldau/mirror';
import { usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import type { Column } from '../../output/table.ts';
import { noteDifferences } from './check.ts';
import { noteImportMode, openRegistries } from './registries.ts';
import { DEFAULT_SCOPE, type ScopeOptions, scopeOf } from './scope.ts';
import { openSource, openTarget, reachSource } from './source.ts';
import { listMirrors } from './status.ts';

interface CreateOptions extends ScopeOptions {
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

/** What remains in the target when a mirror stops copying a kind of state. */
const LEFT_BEHIND = [
  ['copiesAcls', 'copied ACLs stay in force here, even if the source revokes them: see moldau acl list'],
  [
    'copiesUsers',
    'copied users stay here with their passwords, even if the source changes or deletes them: see moldau user list',
  ],
  [
    'copiesQuotas',
    'copied quotas stay in force here, even if the source changes or removes them: see moldau quota list',
  ],
  [
    'copiesQueues',
    'copied queues stay as they are here, with their configs: jobs that the source finishes from now on run again after a failover',
  ],
] as const;

export async function createMirror(context: Context, name: string, options: CreateOptions): Promise<number> {
  if (options.topics === undefined) throw usageError('the topics are missing', "add --topics, such as --topics '*'");
  const validateOnly = context.options.dryRun === true;
  const { client, named } = await openSource(context, options);
  await using source = client;
  const target = await openTarget(context);
  const link = { name, ...named, ...DEFAULT_SCOPE, ...scopeOf(options), bytesPerSecondMax: options.throttle };
  const clusters = { source, target, registries: openRegistries(context, target, options) };
  await reachSource(context, source);
  const created = await createLink(clusters, link, {
    ...context.call,
    validateOnly,
    // `mirror check` may not show them: some end once the copies exist, and a dry run leaves no mirror to check.
    onDifferences: (found) => {
      for (const { kind, message, remedy } of found) context.note(`${kind}: ${message}; ${remedy}`);
    },
  });
  if (created.length === 0) context.note('no topic of the source matches yet');
  context.note(
    validateOnly ? '--dry-run, nothing was created' : `to copy, keep this running: moldau mirror run ${name}`,
  );
  const items = created.map(({ name: topic, partitions = 0 }) => ({ topic, partitions }));
  return await context.show({ kind: 'MirroredTopicList', items, columns: COPIES });
}

export async function editMirror(context: Context, name: string, options: ScopeOptions): Promise<number> {
  const scope = scopeOf(options);
  const hasAddresses = options.source !== undefined;
  if (Object.keys(scope).length === 0 && !hasAddresses)
    throw usageError('nothing is to be changed', 'add an option such as --topics');
  const validateOnly = context.options.dryRun === true;
  const target = await openTarget(context);
  const old = await readLink(target, name, context.call);
  const { client, named } = await openSource(context, options, old);
  await using source = client;
  const change = { ...scope, ...(hasAddresses && { sourceAddresses: named.sourceAddresses }) };
  const clusters = { source, target, registries: openRegistries(context, target, options) };
  await reachSource(context, source);
  const link = await editLink(clusters, name, change, {
    ...context.call,
    validateOnly,
    onDifferences: (found) => noteDifferences(context, found),
  });
  for (const [field, text] of LEFT_BEHIND) if (old[field] && !link[field]) context.note(text);
  if (link.sourceAddresses.join() !== old.sourceAddresses.join())
    context.note(
      link.sourceProfile === ''
        ? 'copiers use the new addresses after a restart, unless their own options name the source'
        : `copiers take the addresses from their profile ${link.sourceProfile}: change them there too, and restart the copiers`,
    );
  if (options.sourceProfile !== undefined && options.sourceProfile !== link.sourceProfile)
    context.note('--source-profile applies only to this command, and is not stored');
  if (link.targetRegistry !== old.targetRegistry) noteImportMode(context, old);
  if (validateOnly) context.note('--dry-run, nothing was changed');
  return await listMirrors(context, name);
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
  const { isFenceDue } = await deleteLink(target, name, { ...context.call, validateOnly: true });
  if (isFenceDue)
    context.warn(
      `the source has not learnt how the last failover ended, and without the mirror it never will. If its topics stay closed, moldau mirror open ${name} opens them there. Topics that have moved are then writable in both clusters`,
    );
  noteImportMode(context, await readLink(target, name, context.call));
  const what = `this deletes mirror ${name} and its failover points, which a failback needs`;
  const isDry = context.options.dryRun === true;
  if (isDry) context.note(`${what}: --dry-run, nothing was deleted`);
  else {
    await context.confirm(`${what}. This cannot be undone`);
    await deleteLink(target, name, context.call);
    context.note(`mirror ${name} is deleted`);
  }
  const columns: readonly Column<{ readonly name: string }>[] = [{ header: 'MIRROR', value: (each) => each.name }];
  return await context.show({ kind: 'DeletedMirrorList', items: isDry ? [] : [{ name }], columns });
}
