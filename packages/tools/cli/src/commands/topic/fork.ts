// The commands that make a topic from what the bucket has.
import { bytesText } from '@moldau/base';
import type { MadeTopic } from '@moldau/client';
import { usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { settings } from '../../input/settings.ts';
import { parseTime, parseTimeOfDay } from '../../input/time.ts';
import { instantText, timeText } from '../../output/time-text.ts';

interface ForkOptions {
  readonly source: string;
  readonly name: string | undefined;
  readonly at?: string;
  readonly point?: string;
  readonly store?: string;
  readonly replicationFactor?: number;
  readonly config?: readonly string[];
}

interface UndeleteOptions {
  readonly name: string;
  readonly newName: string | undefined;
  readonly id?: string;
  readonly config?: readonly string[];
}

export async function forkTopic(context: Context, options: ForkOptions): Promise<number> {
  const { source, name = `${source}-fork`, at, point, store, replicationFactor, config = [] } = options;
  const configs = Object.fromEntries(settings(config));
  const timeMs = at === undefined ? undefined : instantOf(context, at);
  const spec = { source, name, timeMs, pointId: point, storeId: store, replicationFactor, configs };
  return await make(context, async () => ({
    ...(await (await context.admin()).forkTopic(spec, context.call)),
    timeMs,
  }));
}

export async function undeleteTopic(
  context: Context,
  { name, newName, id, config = [] }: UndeleteOptions,
): Promise<number> {
  const spec = { name, newName, topicId: id, configs: Object.fromEntries(settings(config)) };
  return await make(context, async () => (await context.admin()).undeleteTopic(spec, context.call));
}

export async function listDeletedTopics(context: Context): Promise<number> {
  return await context.show({
    kind: 'KeptTopicList',
    items: await (await context.admin()).listDeletedTopics(context.call),
    columns: [
      { header: 'NAME', value: (topic) => topic.name },
      { header: 'PARTITIONS', value: (topic) => topic.partitions, right: true },
      { header: 'SIZE', value: (topic) => bytesText(topic.bytes), right: true },
      { header: 'DELETED', value: (topic) => timeText(topic.deletedMs) },
      { header: 'KEPT-UNTIL', value: (topic) => timeText(topic.expiresMs) },
      { header: 'ID', value: (topic) => topic.topicId },
    ],
  });
}

function instantOf(context: Context, text: string): number {
  const nowMs = Date.now();
  const timeMs = parseTimeOfDay(text, nowMs) ?? parseTime(text, nowMs);
  if (timeMs > nowMs)
    throw usageError(`--at ${text} is ${timeText(timeMs)}, which is in the future`, 'add your zone, such as +02:00');
  context.note(`--at ${text} is ${instantText(timeMs, nowMs)}`);
  return timeMs;
}

async function make(context: Context, create: () => Promise<MadeTopic>): Promise<number> {
  const items = context.options.dryRun === true ? [] : [await create()];
  if (items.length === 0) context.note('nothing was checked or created: --dry-run');
  for (const { name, warnings } of items) {
    for (const warning of warnings) context.note(`warning: ${warning}`);
    context.note(`groups have no offsets in ${name}, so they start where their auto.offset.reset says`);
  }
  return await context.show({
    kind: 'MadeTopicList',
    items,
    columns: [
      { header: 'NAME', value: (topic) => topic.name },
      { header: 'PARTITIONS', value: (topic) => topic.partitions, right: true },
      { header: 'ID', value: (topic) => topic.topicId },
    ],
  });
}
