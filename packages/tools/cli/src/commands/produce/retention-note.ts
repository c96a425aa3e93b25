import { unlessRejected } from '@moldau/admin-plans';
import type { Context } from '../../context.ts';
import { timeText } from '../../output/time-text.ts';

/** Says so if the retention of a topic has already passed for the time of a record. A user who may only write gets no note. */
export async function noteRetention(context: Context, topic: string, timestamp: number): Promise<void> {
  const admin = await context.admin();
  const described = await unlessRejected(
    context.call,
    admin.describeConfigs([{ type: 'topic', name: topic }], context.call),
  );
  if (described instanceof Error) return;
  const config = (wanted: string): string => described[0]?.entries.find(({ name }) => name === wanted)?.value ?? '';
  const retentionMs = Number(config('retention.ms'));
  const isByTime = config('cleanup.policy').includes('delete') && config('message.timestamp.type') === 'CreateTime';
  if (config('queue.groups') !== '') return;
  if (!isByTime || retentionMs < 0 || timestamp >= Date.now() - retentionMs) return;
  context.note(
    `a record of ${timeText(timestamp)} is older than retention.ms=${retentionMs} of ${topic}, and may be deleted at once`,
  );
}
