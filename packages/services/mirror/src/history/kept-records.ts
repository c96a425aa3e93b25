/**
 * After a failback, a copy may have early records that its source lacks, or would delete sooner. While it has any of them,
 * it follows neither the source's log start nor a shorter retention. It removes only what the configs of both remove.
 */
import { listValue, type Offset } from '@moldau/base';
import type { MirroredResult } from '@moldau/proto';
import { KEPT_OFFSETS_CONFIG } from '@moldau/settings';
import { type ConfiguredTopic, configOf, isCompacted } from '../cluster/topics.ts';

export const KEPT_OFFSETS: string = KEPT_OFFSETS_CONFIG.name;
const LIMITS = ['retention.ms', 'retention.bytes'];
/** Keeps the value within the length of a config. */
const LISTED_MAX = 1_000;

/** Returns the value of the config for these ends of the kept records. Its last number holds for all further partitions. */
export function keptValue(ends: readonly Offset[]): string | undefined {
  if (ends.every((end) => end === 0)) return undefined;
  return [...ends.slice(0, LISTED_MAX), Math.max(0, ...ends.slice(LISTED_MAX))].join();
}

/** Returns the offset below which the partition keeps its records. */
export function keptEnd(topic: ConfiguredTopic, partition: number): Offset {
  const ends = configOf(topic, KEPT_OFFSETS).split(',', partition + 1);
  return Number(ends.at(-1)) || 0;
}

interface Copy {
  readonly topic: ConfiguredTopic;
  readonly at: { readonly partition: number };
  readonly copy: Pick<MirroredResult, 'logStartOffset' | 'endOffset'>;
}

export function keepsRecords({ topic, at, copy }: Copy): boolean {
  return copy.logStartOffset < Math.min(copy.endOffset, keptEnd(topic, at.partition));
}

/** Returns the log start that a copy takes on. One that the source's start has passed is saved, and then follows it. */
export function followedStart(of: Copy, sourceStart: Offset): Offset {
  return keepsRecords(of) && sourceStart <= of.copy.endOffset ? 0 : sourceStart;
}

/** Whether the configs of the original remove records that those of the copy keep. */
export function retainsLess({ original, copy }: Record<'original' | 'copy', ConfiguredTopic>): boolean {
  return (
    (isCompacted(original) && !isCompacted(copy)) ||
    LIMITS.some((name) => limitOf(original, name) < limitOf(copy, name))
  );
}

/** Returns the configs that keep whatever either topic keeps. */
export function widestRetention({
  original,
  copy,
}: Record<'original' | 'copy', ConfiguredTopic>): Record<string, string> {
  const limits = LIMITS.map((name) => {
    const limit = Math.max(limitOf(original, name), limitOf(copy, name));
    return [name, limit === Infinity ? '-1' : configOf(limit === limitOf(copy, name) ? copy : original, name)];
  });
  const policy = isCompacted(original) ? configOf(copy, 'cleanup.policy') : 'delete';
  return { 'cleanup.policy': policy, ...Object.fromEntries(limits) };
}

function limitOf(topic: ConfiguredTopic, name: string): number {
  const limit = listValue(configOf(topic, 'cleanup.policy')).includes('delete') ? Number(configOf(topic, name)) : -1;
  return limit < 0 ? Infinity : limit;
}

export function releaseText(topic: string): string {
  return `to give them up: moldau topic config unset ${topic} ${KEPT_OFFSETS}`;
}
