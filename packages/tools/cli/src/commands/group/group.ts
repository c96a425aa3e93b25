import { deleteGroup, groupOwner, offsetsVersionOf, ownerText } from '@moldau/admin-plans';
import { counted } from '@moldau/base';
import type { Admin, GroupDescription, GroupDescriptionOptions, GroupListing, QueueDescription } from '@moldau/client';
import { explain } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import type { InternalOptions } from '../../input/allow-internal.ts';
import type { JsonError } from '../../output/json.ts';
import { partialList } from '../../output/partial-list.ts';
import type { Column } from '../../output/table.ts';
import { checkNotOwned } from '../../partitions/owned-state.ts';
import { findQueues, noteLosses, QUEUE, type QueueRow, stateOf, workersOf } from './queues.ts';

export async function listGroups(context: Context): Promise<number> {
  const admin = await context.admin();
  const errors: JsonError[] = [];
  const listed = await admin.listGroups(partialList(context, errors));
  const isExpected = listed.some(({ protocolType }) => protocolType === 'share');
  const queues = await findQueues(context, admin, { names: 'all', isExpected, errors });
  // Workers with a gRPC address may use the id of a consumer group. It then has two rows.
  const items: (GroupListing & QueueRow)[] = [
    ...listed.filter(({ groupId, protocolType }) => protocolType !== 'share' || !queues.has(groupId)),
    ...Array.from(queues.values(), (queue) => {
      return { groupId: queue.groupId, protocolType: 'share', state: stateOf(queue), queue: queue.counts ?? null };
    }),
  ].sort((left, right) => (left.groupId < right.groupId ? -1 : Number(left.groupId > right.groupId)));
  for (const queue of queues.values()) noteLosses(context, queue);
  const columns: readonly Column<GroupListing & QueueRow>[] = [
    { header: 'GROUP', value: (group) => group.groupId },
    { header: 'STATE', value: (group) => group.state },
    { header: 'TYPE', value: (group) => group.protocolType },
    ...(queues.size > 0 ? QUEUE : []),
  ];
  return await context.show({ kind: 'GroupList', items, columns, errors });
}

interface PartitionRow extends QueueRow {
  readonly group: string;
  readonly state: string;
  readonly topic: string;
  readonly partition: number;
  /** null: no offset is committed. */
  readonly committedOffset: bigint | null;
  /** null: the partition has no leader, or the leader did not answer. */
  readonly endOffset: bigint | null;
  readonly lag: bigint | null;
  readonly memberId: string;
}

const PARTITION: readonly Column<PartitionRow>[] = [
  { header: 'GROUP', value: (row) => row.group },
  { header: 'TOPIC', value: (row) => row.topic },
  { header: 'PARTITION', value: (row) => row.partition, right: true },
];

const OFFSETS: readonly Column<PartitionRow>[] = [
  { header: 'COMMITTED', value: (row) => row.committedOffset ?? '-', right: true },
  { header: 'END', value: (row) => row.endOffset ?? (row.queue === undefined ? '?' : '-'), right: true },
  { header: 'LAG', value: (row) => row.lag ?? (row.queue === undefined ? '?' : '-'), right: true },
  { header: 'MEMBER', value: (row) => row.memberId },
];

interface MemberRow {
  readonly group: string;
  readonly memberId: string;
  readonly instanceId: string;
  readonly clientId: string;
  readonly host: string;
  readonly topics: readonly string[];
  readonly assignment: GroupDescription['members'][number]['assignment'];
}

const MEMBER: readonly Column<MemberRow>[] = [
  { header: 'GROUP', value: (row) => row.group },
  { header: 'MEMBER', value: (row) => row.memberId },
  { header: 'INSTANCE', value: (row) => row.instanceId },
  { header: 'CLIENT', value: (row) => row.clientId },
  { header: 'HOST', value: (row) => row.host },
  { header: 'PARTITIONS', value: (row) => row.assignment.length, right: true },
  { header: 'TOPICS', value: (row) => row.topics.join(',') },
];

/** Shows the committed offsets of groups and the jobs of queues, or the members. A note on stderr has the state of each group. */
export async function describeGroups(
  context: Context,
  names: readonly string[],
  { members: ofMembers = false }: { readonly members?: boolean },
): Promise<number> {
  const { groups, queues, errors } = await describeEach(context, await context.admin(), names, { lagRecords: true });
  for (const { groupId, state, protocol, members, partitions, coordinatorId } of groups) {
    const shares = protocol === '' ? '' : `, ${protocol}`;
    context.note(
      `${groupId}: ${state}${shares}, ${counted(members.length, 'member')}, ${behindText(partitions)}, coordinator ${coordinatorId}`,
    );
  }
  for (const group of groups) {
    const owner = groupOwner(group);
    if (owner !== undefined) context.note(`${group.groupId} ${ownerText(owner)}`);
  }
  for (const queue of queues) {
    const unnamed = ofMembers ? '; the workers of a queue are not listed' : '';
    context.note(
      `${queue.groupId}: ${stateOf(queue)}, ${queue.isPaused ? 'paused ' : ''}queue, ${queue.counts === undefined ? 'at least ' : ''}${counted(workersOf(queue), 'worker')}${unnamed}`,
    );
    noteLosses(context, queue);
  }
  if (ofMembers) {
    const items = groups.flatMap(({ groupId, members }) => members.map((each) => ({ group: groupId, ...each })));
    return await context.show({ kind: 'GroupMemberList', items, columns: MEMBER, errors });
  }
  const offsets = groups.flatMap(({ groupId, state, partitions }) =>
    partitions.map(({ topic, partition, committedOffset = null, endOffset = null, lag = null, memberId }) => {
      return { group: groupId, state, topic, partition, committedOffset, endOffset, lag, memberId };
    }),
  );
  const jobs = queues.flatMap((queue) => {
    const of = { group: queue.groupId, state: stateOf(queue) };
    const none = { committedOffset: null, endOffset: null, lag: null, memberId: '' };
    return queue.partitions.map(({ counts = null, ...name }) => ({ ...of, ...name, ...none, queue: counts }));
  });
  const hasOffsets = groups.length > 0 || queues.length === 0;
  const columns = [...PARTITION, ...(hasOffsets ? OFFSETS : []), ...(queues.length > 0 ? QUEUE : [])];
  return await context.show<PartitionRow>({
    kind: 'GroupPartitionList',
    items: [...offsets, ...jobs],
    columns,
    errors,
  });
}

/** Says how many records wait for a group. The column LAG counts offsets, as Kafka's tools do, and so may be higher. */
function behindText(partitions: GroupDescription['partitions']): string {
  const lag = partitions.reduce((sum, each) => sum + (each.lag ?? 0n), 0n);
  const records = partitions.reduce((sum, each) => sum + (each.lagRecords?.count ?? each.lag ?? 0n), 0n);
  const isPartial = partitions.some((each) => each.committedOffset !== undefined && each.lag === undefined);
  const isUpperBound = partitions.some((each) => each.lagRecords?.isExact === false);
  const rest = records < lag ? ` (LAG also counts ${counted(lag - records, 'offset')} with nothing to read)` : '';
  const text = `${counted(records, 'record')} behind${rest}`;
  if (isUpperBound) return `${isPartial ? 'about' : 'at most'} ${text}`;
  return isPartial ? `at least ${text}` : text;
}

interface GroupRow {
  readonly group: string;
}

const GROUP: readonly Column<GroupRow>[] = [{ header: 'GROUP', value: (row) => row.group }];

export async function deleteGroups(
  context: Context,
  names: readonly string[],
  options: InternalOptions,
): Promise<number> {
  await checkNotOwned(context, 'group', names, options);
  const kind = 'DeletedGroupList';
  const admin = await context.admin();
  const { groups, queues, errors } = await describeEach(context, admin, names);
  const active = groups.filter(({ state }) => state !== 'Empty');
  const busy = queues.filter((queue) => stateOf(queue) !== 'Empty');
  const rejected = [...errors, ...active.map(activeError), ...busy.map(busyError)];
  const going = [
    ...groups.filter(({ state }) => state === 'Empty'),
    ...queues.filter((queue) => !busy.includes(queue)),
  ];
  if (going.length === 0) return await context.show({ kind, items: [], columns: GROUP, errors: rejected });
  for (const { groupId } of queues.filter((queue) => queue.declaredTopics.length > 0 && going.includes(queue)))
    context.note(
      `${groupId} is a declared queue: its unfinished jobs will not run, and its schedules stay; npx moldau queue delete removes those too`,
    );
  const offsets = going.reduce((sum, { partitions }) => sum + partitions.length, 0);
  const found = going.map(({ groupId }) => groupId);
  const what = `this deletes ${found.join(', ')} with its committed offsets (${counted(offsets, 'partition')})`;
  if (context.options.dryRun === true) {
    context.note(`${what}: --dry-run, nothing was deleted`);
    return await context.show({ kind, items: [], columns: GROUP, errors: rejected });
  }
  const typed = { text: String(found.length), what: 'the number of groups' };
  await context.confirm(
    `${what}. This cannot be undone: the offsets are not kept`,
    found.length > 1 ? typed : undefined,
  );
  const items: GroupRow[] = [];
  for (const group of found) {
    try {
      const shown = groups.find(({ groupId }) => groupId === group);
      await deleteGroup(admin, group, shown && offsetsVersionOf(shown), context.call);
      items.push({ group });
    } catch (error) {
      rejected.push(itemError(group, error));
    }
  }
  return await context.show({ kind, items, columns: GROUP, errors: rejected });
}

/** Error for a group that still has members. */
export function activeError({ groupId, state, members }: GroupDescription): JsonError {
  const message = `group ${groupId} is ${state}, with ${counted(members.length, 'member')}: it must be empty`;
  const hint = `stop its consumers; npx moldau group describe ${groupId} --members shows them`;
  return { name: groupId, code: 'NON_EMPTY_GROUP', message, hint };
}

function busyError(queue: QueueDescription): JsonError {
  const message = `queue ${queue.groupId} is ${stateOf(queue)}, with ${counted(workersOf(queue), 'worker')}: it must be empty`;
  return { name: queue.groupId, code: 'NON_EMPTY_GROUP', message, hint: 'stop its workers' };
}

/** Returns the existing groups and queues, and an error for each other name. */
async function describeEach(
  context: Context,
  admin: Admin,
  names: readonly string[],
  options: GroupDescriptionOptions = {},
): Promise<{
  readonly groups: readonly GroupDescription[];
  readonly queues: readonly QueueDescription[];
  readonly errors: JsonError[];
}> {
  const groups: GroupDescription[] = [];
  const errors: JsonError[] = [];
  for (const name of new Set(names)) {
    try {
      groups.push(await admin.describeGroup(name, { ...context.call, ...options }));
    } catch (error) {
      errors.push(itemError(name, error));
    }
  }
  const others = errors.flatMap(({ name = '', code }) => (code === 'GROUP_ID_NOT_FOUND' ? [name] : []));
  const unlisted: JsonError[] = [];
  const queues = await findQueues(context, admin, { names: others, isExpected: false, errors: unlisted });
  // A name that an incomplete list lacks may still be a queue.
  const certain = errors.filter(({ name = '' }) => !(unlisted.length > 0 ? others.includes(name) : queues.has(name)));
  return { groups, queues: [...queues.values()], errors: [...certain, ...unlisted] };
}

/** Returns an error that concerns only this group. @throws any other error, since it would fail for every group */
function itemError(name: string, error: unknown): JsonError {
  const isOfGroup = error instanceof Error && 'code' in error && OF_GROUP.has(String(error.code));
  const explained = isOfGroup ? explain(error) : undefined;
  if (explained === undefined) throw error;
  return { name, code: explained.code, message: explained.message, hint: explained.hint };
}

const OF_GROUP: ReadonlySet<string> = new Set([
  'GROUP_ID_NOT_FOUND',
  'NON_EMPTY_GROUP',
  'INVALID_GROUP_ID',
  'CONFLICT',
]);
