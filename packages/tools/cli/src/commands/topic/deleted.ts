// The deleted topics that the bucket keeps.
import { bytesText, counted, durationText, printable } from '@moldau/base';
import { type Admin, type DeletedTopic, MoldauError } from '@moldau/client';
import { CliError, EXIT, explain, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { prompt } from '../../input/prompt.ts';
import type { JsonError } from '../../output/json.ts';
import type { Column } from '../../output/table.ts';
import { timeText } from '../../output/time-text.ts';

const COLUMNS: readonly Column<DeletedTopic>[] = [
  { header: 'NAME', value: (topic) => topic.name },
  { header: 'PARTITIONS', value: (topic) => topic.partitions, right: true },
  { header: 'SIZE', value: (topic) => bytesText(topic.bytes), right: true },
  { header: 'DELETED', value: (topic) => timeText(topic.deletedMs) },
  { header: 'KEPT-UNTIL', value: (topic) => timeText(topic.expiresMs) },
  { header: 'ID', value: (topic) => topic.topicId },
];

export async function listDeletedTopics(context: Context): Promise<number> {
  const items = await (await context.admin()).listDeletedTopics(context.call);
  return await context.show({ kind: 'KeptTopicList', items, columns: COLUMNS });
}

export async function purgeTopics(context: Context, names: readonly string[], id: string | undefined): Promise<number> {
  const admin = await context.admin();
  const kept = (await admin.listDeletedTopics(context.call)).filter(
    ({ name, topicId }) => names.includes(name) && topicId === (id ?? topicId),
  );
  const errors: JsonError[] = names
    .filter((name) => !kept.some((each) => each.name === name))
    .map((name) => {
      const { code, message, hint } = notKept(name, id);
      return { name, code, message, hint };
    });
  const items: DeletedTopic[] = [];
  const bytes = bytesText(kept.reduce((sum, topic) => sum + topic.bytes, 0));
  const what = `this gives up ${counted(kept.length, 'deleted topic')} (${[...new Set(kept.map(({ name }) => name))].join(', ')}; ${bytes}). It cannot be undone. The bucket frees the records within two days, unless restore points or forks have them`;
  if (kept.length > 0 && context.options.dryRun === true) context.note(what);
  for (const topic of kept.length > 0 && (await context.mayChange(what)) ? kept : []) {
    try {
      await admin.purgeDeletedTopic(topic, context.call);
      items.push(topic);
    } catch (error) {
      const explained = explain(error);
      if (explained === undefined || explained.exitCode === EXIT.interrupted) throw error;
      errors.push({ name: topic.name, code: explained.code, message: explained.message, hint: explained.hint });
    }
  }
  const columns = COLUMNS.filter(({ header }) => header !== 'KEPT-UNTIL');
  return await context.show({ kind: 'PurgedTopicList', items, columns, errors });
}

/** Returns the deleted topic that the user means; undefined if none is listed. Among several, only the user can choose. */
export async function chooseDeleted(
  context: Context,
  name: string,
  id: string | undefined,
): Promise<DeletedTopic | undefined> {
  const all = await (await context.admin()).listDeletedTopics(context.call);
  const found = all.filter((each) => each.name === name && each.topicId === (id ?? each.topicId));
  if (found.length <= 1) return found[0];
  const lines = found.map(
    ({ deletedMs, partitions, bytes, topicId }, index) =>
      `${index + 1}: deleted ${timeText(deletedMs)}, ${counted(partitions, 'partition')}, ${bytesText(bytes)}, id ${topicId}`,
  );
  const several = [`${found.length} deleted topics have the name ${name}`, ...lines];
  if (context.io.stdin.isTTY !== true || context.options.yes === true)
    throw usageError(several.join('\n'), 'choose one with --id');
  context.io.stderr.write(`${several.map(printable).join('\n  ')}\n`);
  const response = (await prompt(context.io, `Which one comes back? [1-${found.length}] `)).trim();
  const chosen = found.find((_, index) => response === String(index + 1));
  if (chosen === undefined) throw usageError('nothing was changed');
  return chosen;
}

export function notKept(name: string, id: string | undefined): CliError {
  const message = `no deleted topic ${name}${id === undefined ? '' : ` with the id ${id}`} is kept; only tiered topics are`;
  return new CliError('UNKNOWN_TOPIC_OR_PARTITION', message, {
    exitCode: EXIT.someFailed,
    hint: 'moldau topic list --deleted',
  });
}

/** Returns lines that say whether the deletion of these topics can be undone, and for how long. */
export async function undoLines(context: Context, admin: Admin, names: readonly string[]): Promise<string[]> {
  const keptMs = await keptTimes(context, admin, names);
  const lines = Map.groupBy(names, (name) => undoText(keptMs.get(name)));
  return [...lines].map(([text, some]) => `deleting ${some.join(', ')} ${text}`);
}

type Keeping = number | 'not tiered' | undefined;

function undoText(keptMs: Keeping): string {
  if (keptMs === undefined) return 'may be final: only a tiered topic is kept, for its undelete.retention.ms';
  if (keptMs === 'not tiered') return 'cannot be undone: only tiered topics are kept';
  const copies = 'Copies in restore points and forks stay until those are deleted';
  if (keptMs === 0) return `cannot be undone: undelete.retention.ms is 0. ${copies}`;
  return `can be undone with moldau topic undelete: the records are kept for ${durationText(keptMs)}. ${copies}`;
}

/** The configs list the time only if it is set. The storage always has it, but needs a right on the cluster and gRPC. */
async function keptTimes(context: Context, admin: Admin, names: readonly string[]): Promise<Map<string, Keeping>> {
  const targets = names.map((name) => ({ type: 'topic', name }) as const);
  const times = new Map<string, Keeping>();
  for (const { name, entries } of (await unlessRefused(admin.describeConfigs(targets, context.call))) ?? []) {
    const value = (setting: string) => entries.find((entry) => entry.name === setting)?.value;
    const keptMs = value('undelete.retention.ms');
    if (value('remote.storage.enable') !== 'true') times.set(name, 'not tiered');
    else if (keptMs) times.set(name, Number(keptMs));
  }
  const unknown = names.filter((name) => !times.has(name));
  const storage = unknown.length === 0 ? undefined : await unlessRefused(admin.describeStorage(unknown, context.call));
  if (storage === undefined) return times;
  for (const name of unknown) times.set(name, 'not tiered');
  for (const { name, undeleteMs } of storage.topics) times.set(name, undeleteMs);
  return times;
}

/** A user who may delete a topic needs no other right for it. */
function unlessRefused<T>(call: Promise<T>): Promise<T | undefined> {
  return call.catch((error: unknown) => {
    if (!(error instanceof MoldauError) || explain(error)?.exitCode === EXIT.interrupted) throw error;
    return undefined;
  });
}
