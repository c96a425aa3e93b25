import {
  firstRecords,
  type RecordPlace,
  recordLossText,
  type TopicWithQueues,
  topicsForRecordDeletion,
} from '@moldau/admin-plans';
import { usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import type { InternalOptions } from '../../input/allow-internal.ts';
import { parseStartOffset } from '../../input/start-offset.ts';
import type { Column } from '../../output/table.ts';
import { timeText } from '../../output/time-text.ts';
import { checkNotOwned } from '../../partitions/owned-state.ts';
import { keyOf, partitionsOf } from '../../partitions/partition-arguments.ts';
import { readDeletions } from '../../partitions/plan-file.ts';
import { type Place, placesAt, placesIn } from '../../partitions/record-places.ts';

export interface DeleteRecordsOptions extends InternalOptions {
  /** First record to keep, in the syntax of `-O`. */
  readonly before?: string;
  readonly file?: string;
  readonly partitions?: readonly number[];
}

interface Deletion {
  readonly topic: string;
  readonly partition: number;
  readonly startOffset: bigint;
  readonly newStartOffset: bigint;
  readonly records: bigint;
  /** Times of the first and the last deleted record, in Unix ms; null if unknown. */
  readonly firstTimestamp: number | null;
  readonly lastTimestamp: number | null;
}

const DELETION: readonly Column<Deletion>[] = [
  { header: 'TOPIC', value: (row) => row.topic },
  { header: 'PARTITION', value: (row) => row.partition, right: true },
  { header: 'START', value: (row) => row.startOffset, right: true },
  { header: 'NEW START', value: (row) => row.newStartOffset, right: true },
  { header: 'RECORDS', value: (row) => row.records, right: true },
  { header: 'FIRST-TIME', value: (row) => shownTime(row.firstTimestamp) },
  { header: 'LAST-TIME', value: (row) => shownTime(row.lastTimestamp) },
];

/** Shows the deletions, asks, and deletes up to the shown offsets. Records that arrive meanwhile stay. */
export async function deleteRecords(
  context: Context,
  name: string | undefined,
  options: DeleteRecordsOptions,
): Promise<number> {
  const { topics, places } = await wantedPlaces(context, name, options);
  await checkNotOwned(
    context,
    'topic',
    places.map(({ topic }) => topic),
    options,
  );
  const admin = await context.admin();
  const items = await deletionsOf(context, places);
  const code = await context.show({ kind: 'RecordDeletionList', items, columns: DELETION });
  const going = items.filter(({ records }) => records > 0n);
  const loss = recordLossText(topics, going, periodOf(going));
  if (going.length === 0) {
    context.note(loss);
    return code;
  }
  if (context.options.dryRun === true) {
    context.note(loss);
    context.note('nothing was deleted: --dry-run');
    return code;
  }
  await context.confirm(loss);
  const deletions = going.map(({ topic, partition, newStartOffset: before }) => {
    return { topic, partition, before, expectedTopicId: topics.find((each) => each.name === topic)?.topicId };
  });
  await admin.deleteRecords(deletions, context.call);
  return code;
}

/** @throws CliError */
async function wantedPlaces(
  context: Context,
  name: string | undefined,
  { before, partitions, file }: DeleteRecordsOptions,
): Promise<{ readonly topics: readonly TopicWithQueues[]; readonly places: readonly Place[] }> {
  const describe = async (names: readonly string[]) =>
    topicsForRecordDeletion(await context.client(), names, context.call);
  if (file === undefined && name !== undefined && before !== undefined) {
    const start = parseStartOffset(before, Date.now());
    const topics = await describe([name]);
    return { topics, places: await placesIn(context, topics, partitions, start) };
  }
  if (file === undefined || (name ?? before ?? partitions) !== undefined)
    throw usageError('give a topic with --before, or only -f with a file of kafka-delete-records');
  const deletions = await readDeletions(context, file);
  const names = [...new Set(deletions.map(({ topic }) => topic))];
  const topics = await describe(names);
  const wanted = deletions.flatMap((deletion) => {
    const start = parseStartOffset(deletion.offset < 0 ? 'end' : String(deletion.offset), 0);
    return partitionsOf(keyOf(deletion), topics).map((each) => ({ ...each, start }));
  });
  return { topics, places: await placesAt(context, wanted) };
}

async function deletionsOf(context: Context, places: readonly Place[]): Promise<readonly Deletion[]> {
  const going = places.filter(({ first, start }) => start > first);
  const [firsts, lasts] = await Promise.all([
    recordTimes(
      context,
      going.map(({ topic, partition, first }) => ({ topic, partition, offset: first })),
    ),
    recordTimes(
      context,
      going.map(({ topic, partition, start }) => ({ topic, partition, offset: start - 1n })),
    ),
  ]);
  return places.map((place) => {
    const { topic, partition, first, start } = place;
    const index = going.indexOf(place);
    return {
      topic,
      partition,
      startOffset: first,
      newStartOffset: start,
      records: start - first,
      firstTimestamp: firsts[index] ?? null,
      lastTimestamp: lasts[index] ?? null,
    };
  });
}

/** The period between the oldest and the newest of these times; empty if none is known. */
function periodOf(going: readonly Deletion[]): string {
  const times = going.flatMap(({ firstTimestamp, lastTimestamp }) => [firstTimestamp, lastTimestamp]);
  const known = times.filter((time) => time !== null).sort((left, right) => left - right);
  const [oldest, youngest] = [known.at(0), known.at(-1)];
  return oldest === undefined || youngest === undefined ? '' : `, from ${timeText(oldest)} to ${timeText(youngest)}`;
}

function shownTime(timestamp: number | null): string {
  return timestamp === null ? '-' : timeText(timestamp);
}

/** Damaged records cannot be read, but they can be deleted. Their time is then unknown. */
const TIMES_WAIT_MS_MAX = 5_000;

/** Returns the timestamps of single records in Unix ms; undefined for one that has none or cannot be read. */
async function recordTimes(context: Context, places: readonly RecordPlace[]): Promise<readonly (number | undefined)[]> {
  const found = await firstRecords(await context.client(), places, { ...context.call, timeoutMs: TIMES_WAIT_MS_MAX });
  return found.map((record, index) =>
    typeof record === 'object' && record.offset === places[index]?.offset && record.timestamp >= 0
      ? record.timestamp
      : undefined,
  );
}
