// The commands that make a topic from what the bucket has.
import type { MadeTopic } from '@moldau/client';
import { CliError, EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { uniqueSettings } from '../../input/settings.ts';
import { parseTime, parseTimeOfDay } from '../../input/time.ts';
import type { Column } from '../../output/table.ts';
import { instantText, timeText } from '../../output/time-text.ts';
import { chooseDeleted, notKept } from './deleted.ts';

const KIND = 'MadeTopicList';
const COLUMNS: readonly Column<MadeTopic>[] = [
  { header: 'NAME', value: (topic) => topic.name },
  { header: 'PARTITIONS', value: (topic) => topic.partitions, right: true },
  { header: 'ID', value: (topic) => topic.topicId },
];

interface ForkOptions {
  readonly source: string;
  readonly name: string | undefined;
  readonly at?: string;
  readonly point?: string;
  readonly store?: string;
  readonly partial?: true;
  readonly replicationFactor?: number;
  readonly config?: readonly string[];
}

interface UndeleteOptions {
  readonly name: string;
  readonly newName: string | undefined;
  readonly id?: string;
  readonly partial?: true;
  readonly config?: readonly string[];
}

export async function forkTopic(context: Context, options: ForkOptions): Promise<number> {
  const { source, name = `${source}-fork`, at, point, store, replicationFactor, config = [] } = options;
  const configs = Object.fromEntries(uniqueSettings(config));
  const timeMs = at === undefined ? undefined : instantOf(context, at);
  const admin = await context.admin();
  if (context.options.dryRun === true) {
    if (point === undefined && store === undefined) await checkTiered(context, source);
    return await preview(context, { name, replicationFactor, configs }, `this forks ${source} as ${name}`);
  }
  const spec = { source, name, timeMs, pointId: point, storeId: store, replicationFactor, configs };
  const made = { ...(await admin.forkTopic(spec, context.call)), timeMs };
  return await report(context, made, options);
}

export async function undeleteTopic(context: Context, options: UndeleteOptions): Promise<number> {
  const { name, newName = name, id, config = [] } = options;
  const configs = Object.fromEntries(uniqueSettings(config));
  const chosen = await chooseDeleted(context, name, id);
  if (context.options.dryRun === true) {
    if (chosen === undefined) throw notKept(name, id);
    for (const line of chosen.omissions) context.warn(line);
    const what = `this brings back ${name}, deleted ${timeText(chosen.deletedMs)}, as ${newName}`;
    return await preview(context, { name: newName, configs }, what);
  }
  // If none is listed, the cluster says why.
  const spec = { name, newName, topicId: chosen?.topicId ?? id, configs };
  return await report(context, await (await context.admin()).undeleteTopic(spec, context.call), options);
}

function instantOf(context: Context, text: string): number {
  const nowMs = Date.now();
  const timeMs = parseTimeOfDay(text, nowMs) ?? parseTime(text, nowMs);
  if (timeMs > nowMs)
    throw usageError(`--at ${text} is ${timeText(timeMs)}, which is in the future`, 'add your zone, such as +02:00');
  context.note(`--at ${text} is ${instantText(timeMs, nowMs)}`);
  return timeMs;
}

/** @throws CliError, MoldauError */
async function checkTiered(context: Context, name: string): Promise<void> {
  const [configs] = await (await context.admin()).describeConfigs([{ type: 'topic', name }], context.call);
  if (configs?.entries.some((entry) => entry.name === 'remote.storage.enable' && entry.value === 'true')) return;
  const hint = `moldau topic config set ${name} remote.storage.enable=true`;
  throw new CliError('INVALID_REQUEST', `${name} is not tiered, so it cannot be forked`, {
    exitCode: EXIT.someFailed,
    hint,
  });
}

/** Checks the new topic as a creation would. */
async function preview(
  context: Context,
  {
    replicationFactor = 1,
    ...topic
  }: { name: string; replicationFactor?: number | undefined; configs: Record<string, string> },
  what: string,
): Promise<number> {
  const wanted = { ...topic, partitions: 1, replicationFactor };
  await (await context.admin()).createTopics([wanted], { ...context.call, validateOnly: true });
  context.note(
    `${what}: --dry-run, nothing was created. The records, and the rights to read and write them, were not checked`,
  );
  return await context.show({ kind: KIND, items: [], columns: COLUMNS });
}

async function report(context: Context, made: MadeTopic, { partial }: { readonly partial?: true }): Promise<number> {
  const { name, warnings, hasGroupOffsets, isPartial } = made;
  for (const warning of warnings) context.warn(warning);
  context.note(
    hasGroupOffsets
      ? `groups continue at the offsets that they had in ${name}`
      : `groups have no offsets in ${name}, so they start where their auto.offset.reset says`,
  );
  const code = await context.show({ kind: KIND, items: [made], columns: COLUMNS });
  if (!isPartial || partial === true) return code;
  context.warn(`${name} exists, but is incomplete or was not fully checked. With --partial, the exit code is 0 then`);
  return EXIT.incomplete;
}
