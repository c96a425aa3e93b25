import { commitsOf, planSeek, type Seek, type SeekTarget, type WantedSeek } from '@moldau/admin-plans';
import { counted } from '@moldau/base';
import type { Admin, GroupDescription, PartitionName, TopicDescription } from '@moldau/client';
import { CliError, EXIT, usageError } from '../../cli-error.ts';
import { type Context, itemErrors } from '../../context.ts';
import type { InternalOptions } from '../../input/allow-internal.ts';
import { parseStartOffset } from '../../input/start-offset.ts';
import type { JsonError } from '../../output/json.ts';
import type { Column } from '../../output/table.ts';
import { checkNotOwned } from '../../partitions/owned-state.ts';
import { keyOf } from '../../partitions/partition-arguments.ts';
import { checkPartitions } from '../../partitions/topic-lookup.ts';
import { activeError } from './group.ts';
import { readOffsetsFile } from './offsets-file.ts';

export interface SeekOptions extends InternalOptions {
  readonly to?: string;
  readonly shiftBy?: bigint;
  readonly toGroup?: string;
  readonly toFile?: string;
  /** Whether the nearest offset counts as success for a target outside the log. */
  readonly nearest?: boolean;
  /** `topic` or `topic:0,1`. */
  readonly topics?: readonly string[];
}

/** The group to move; `group` is undefined if it does not exist yet. */
interface SeekSubject {
  readonly name: string;
  readonly group: GroupDescription | undefined;
}

/** Old and new offset of a group in one partition. */
interface Move extends PartitionName {
  /** null: no offset is committed. */
  readonly from: bigint | null;
  readonly to: bigint;
}

const MOVE: readonly Column<Move>[] = [
  { header: 'TOPIC', value: (move) => move.topic },
  { header: 'PARTITION', value: (move) => move.partition, right: true },
  { header: 'FROM', value: (move) => move.from ?? '-', right: true },
  { header: 'TO', value: (move) => move.to, right: true },
];

/** Shows the old and new offsets, asks, and commits the new ones. A group with members is shown but not moved. */
export async function seekGroup(context: Context, name: string, options: SeekOptions): Promise<number> {
  const ways = [options.to, options.shiftBy, options.toGroup, options.toFile].filter((way) => way !== undefined);
  if (ways.length !== 1) {
    throw usageError('give exactly one target', '--to PLACE, --shift-by N, --to-group GROUP or --to-file FILE');
  }
  await checkNotOwned(context, 'group', [name], options);
  const admin = await context.admin();
  const group = await groupOrNothing(context, admin, name);
  const seeks = await seeksOf(context, admin, { name, group }, options);
  const moves = seeks.map(({ topic, partition, from, to }): Move => ({ topic, partition, from, to }));
  const missed = seeks.filter(({ target, to }) => to !== target).map(outOfRange);
  if (options.nearest === true) for (const { message } of missed) context.warn(message);
  const errors = options.nearest === true ? [] : missed;
  const changes = commitsOf(seeks);
  const code = await context.show({ kind: 'GroupSeekList', items: moves, columns: MOVE, errors });
  if (group !== undefined && group.state !== 'Empty') throw rejection(group);
  if (changes.length === 0) {
    context.note('there is nothing to change');
    return code;
  }
  if (context.options.dryRun === true) {
    context.note('nothing was changed: --dry-run');
    return code;
  }
  await context.confirm(
    `this moves group ${name} in ${counted(changes.length, 'partition')}. To undo it, seek to the offsets under FROM; only this output keeps them`,
  );
  try {
    await admin.alterGroupOffsets(name, changes, context.call);
    return code;
  } catch (error) {
    const partial = itemErrors(error);
    if (partial === undefined) throw error;
    for (const each of partial.errors) context.tellError(each);
    return EXIT.someFailed;
  }
}

function outOfRange(seek: Seek): JsonError {
  return {
    code: 'OFFSET_OUT_OF_RANGE',
    message: `${keyOf(seek)} has offsets ${seek.earliest} to ${seek.latest}: ${seek.target} becomes ${seek.to}`,
    hint: 'with --nearest this is only a warning',
  };
}

function rejection(group: GroupDescription): CliError {
  const { code, message, hint = '' } = activeError(group);
  return new CliError(code, message, { exitCode: EXIT.someFailed, hint });
}

/** Returns undefined for an unknown group: the first committed offset creates it. */
async function groupOrNothing(context: Context, admin: Admin, name: string): Promise<GroupDescription | undefined> {
  try {
    return await admin.describeGroup(name, context.call);
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'GROUP_ID_NOT_FOUND') return undefined;
    throw error;
  }
}

async function seeksOf(
  context: Context,
  admin: Admin,
  { name, group }: SeekSubject,
  options: SeekOptions,
): Promise<readonly Seek[]> {
  const wanted = await wantedOf(context, admin, { name, group }, options);
  if (wanted.length === 0) {
    const hint = 'name topics: --topics TOPIC; npx moldau group list shows the groups';
    throw new CliError('NOTHING_COMMITTED', 'there is no committed offset to move', {
      exitCode: EXIT.someFailed,
      hint,
    });
  }
  return await planSeek(admin, group, wanted, context.call);
}

/** Returns the partitions to move and their targets. @throws CliError */
async function wantedOf(
  context: Context,
  admin: Admin,
  { name, group }: SeekSubject,
  { to, shiftBy, toGroup, toFile, topics }: SeekOptions,
): Promise<readonly WantedSeek[]> {
  const named = topics === undefined ? undefined : await namedPartitions(context, admin, topics);
  const isWanted = (each: PartitionName): boolean =>
    named === undefined || named.some((other) => keyOf(other) === keyOf(each));
  if (toFile !== undefined) return (await readOffsetsFile(context, toFile, name)).filter(isWanted);
  if (toGroup !== undefined) {
    const { partitions } = await admin.describeGroup(toGroup, context.call);
    return partitions.filter(isWanted).flatMap(({ topic, partition, committedOffset }) => {
      return committedOffset === undefined
        ? []
        : [{ topic, partition, to: { kind: 'offset', offset: committedOffset } }];
    });
  }
  const place: SeekTarget =
    shiftBy === undefined ? parseStartOffset(to ?? '', Date.now()) : { kind: 'shift', by: shiftBy };
  const all = named ?? (group?.partitions ?? []).filter(({ committedOffset }) => committedOffset !== undefined);
  return all.map(({ topic, partition }) => ({ topic, partition, to: place }));
}

/** @throws CliError for unknown partitions */
async function namedPartitions(
  context: Context,
  admin: Admin,
  texts: readonly string[],
): Promise<readonly PartitionName[]> {
  const asked = texts.map((text) => {
    const [, topic = '', numbers] = /^([^:]+)(?::(\d+(?:,\d+)*))?$/.exec(text) ?? [];
    if (topic === '')
      throw usageError(`${JSON.stringify(text)} is not a list of partitions`, 'write TOPIC or TOPIC:0,1');
    return { topic, partitions: numbers?.split(',').map(Number) };
  });
  const described = await admin.describeTopics([...new Set(asked.map(({ topic }) => topic))], context.call);
  const found = new Map(described.map((topic): [string, TopicDescription] => [topic.name, topic]));
  const names = asked.flatMap(({ topic, partitions }) => {
    const description = found.get(topic);
    if (description === undefined) return [];
    checkPartitions(description, partitions ?? []);
    return (partitions ?? description.partitions.map(({ partition }) => partition)).map((partition) => ({
      topic,
      partition,
    }));
  });
  return [...new Map(names.map((each) => [keyOf(each), each])).values()];
}
