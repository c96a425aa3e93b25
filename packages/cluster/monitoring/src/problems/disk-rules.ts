/**
 * Predicts when a disk will be full. Retention deletes whole segments, so free space falls for a long time and then
 * jumps up. Falling space is therefore no problem if the growing logs reach their retention limits before the disk is
 * full.
 */
import { bytesText, durationText, lagTrend, type NodeId } from '@moldau/base';
import { aboutBroker, problemOf, type TopicConfig } from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';

/**
 * Numbers of recent samples in which a falling trend of free space is looked for. By default they span 90 s, 10 min and
 * an hour.
 */
const WINDOW_STEPS = [9, 60, 360];
/** A full disk is predicted at most this many times as far ahead as the samples behind the prediction reach back. */
const LOOKAHEAD_FACTOR = 24;
/** A disk is nearly full when less than this share of it is free. */
const FREE_SHARE_MIN = 0.15;
/**
 * A nearly full disk is no problem if the logs are smaller than this share of the free space: other files have filled
 * it.
 */
const LOGS_SHARE_MIN = 0.1;
/** Number of samples over which the growth rate of a topic is averaged. */
const RATE_STEPS = 30;
const NEXT_STEP =
  'shorten the retention of large topics with `moldau topic config set`, enlarge the disk, or move replicas to other brokers with `moldau reassign apply`';
const WAITING_STEP =
  'delete other files on that disk, or enlarge it. Until then, retention and deleted topics free nothing';

/** One sample of a data directory: the space of its disk, and the size of its topics. */
export interface DiskFacts {
  readonly nodeId: NodeId;
  readonly path: string;
  readonly wallMs: number;
  readonly stepMs: number;
  readonly freeBytes: number;
  readonly totalBytes: number;
  /** Bytes that can be written before records are rejected. */
  readonly roomBytes: number;
  /** Whether not even the writes that free space find any. */
  readonly isWaitingForSpace: boolean;
  readonly topics: ReadonlyMap<string, TopicOnDisk>;
}

export interface TopicOnDisk {
  readonly bytes: number;
  /** How much of its growth since the last sample is in replicas that a reassignment adds. Such a copy ends. */
  readonly copiedBytes: number;
  readonly partitions: readonly number[];
  readonly config: Pick<TopicConfig, 'localRetentionBytes' | 'localRetentionMs' | 'segmentBytes' | 'isTiered'>;
}

interface Growing extends TopicOnDisk {
  readonly topic: string;
  readonly bytesPerMs: number;
  /** Number of samples since the topic began to grow, up to {@link RATE_STEPS}. */
  readonly steps: number;
}

/** Decides whether the disk of one data directory is full, nearly full, or will be full soon. */
export class DiskRules {
  problem: ClusterProblem | undefined;
  #samples: { readonly freeBytes: number; readonly logBytes: number }[] = [];
  #topics = new Map<string, Growing>();

  step(facts: DiskFacts): void {
    const { nodeId, path, freeBytes, totalBytes, roomBytes } = facts;
    const topics = [...facts.topics].map(([topic, now]) => this.#grown(topic, now, facts.stepMs));
    const logBytes = topics.reduce((sum, { bytes }) => sum + bytes, 0);
    this.#topics = new Map(topics.map((each) => [each.topic, each]));
    // Copied bytes count as if they had always been there, so they take room and make no trend.
    const copiedBytes = topics.reduce((sum, each) => sum + each.copiedBytes, 0);
    const earlier = this.#samples
      .slice(1 - Math.max(...WINDOW_STEPS))
      .map((each) => ({ freeBytes: each.freeBytes - copiedBytes, logBytes: each.logBytes + copiedBytes }));
    this.#samples = [...earlier, { freeBytes, logBytes }];
    const filling = WINDOW_STEPS.map((steps) => this.#filling(facts, steps)).find((each) => each !== undefined);
    const isFull = roomBytes <= 0;
    const isLow = freeBytes < totalBytes * FREE_SHARE_MIN && logBytes > freeBytes * LOGS_SHARE_MIN;
    const sinceMs = this.problem?.sinceMs ?? Math.round(facts.wallMs);
    this.problem = undefined;
    if (!isFull && !isLow && filling === undefined) return;
    const state = filling === undefined ? 'is nearly full' : `will be full in about ${durationText(filling.leftMs)}`;
    const measure = filling === undefined ? 'bytes' : 'bytesPerMs';
    const [top] = filling?.isByOthers ? [] : topics.sort((left, right) => right[measure] - left[measure]);
    const growth = top && filling ? `, and grows by ${bytesText(top.bytesPerMs * 60_000)} a minute` : '';
    const filler = top
      ? `topic ${top.topic} takes ${bytesText(top.bytes)}${growth}`
      : 'files outside this directory fill it';
    this.problem = problemOf('disk-filling', {
      ...aboutBroker(nodeId),
      summary: `the disk of broker ${nodeId} ${isFull ? 'is full, and takes no more records' : state}`,
      cause: `${filler}; ${bytesText(freeBytes)} of ${bytesText(totalBytes)} are free at ${path}`,
      nextStep: facts.isWaitingForSpace
        ? WAITING_STEP
        : top
          ? NEXT_STEP
          : 'find what else writes to the disk, or enlarge it',
      topics: top ? [{ topic: top.topic, partitions: top.partitions }] : [],
      isWarning: !isFull,
      sinceMs,
    });
  }

  #grown(topic: string, now: TopicOnDisk, stepMs: number): Growing {
    const before = this.#topics.get(topic) ?? { ...now, topic, bytesPerMs: 0, steps: 0 };
    const rate = (now.bytes - now.copiedBytes - before.bytes) / stepMs;
    // Keep the previous growth rate if the topic has shrunk: deleted segments hide how much was written.
    if (rate < 0 || (rate === 0 && before.steps === 0)) return { ...before, ...now };
    const steps = Math.min(before.steps + 1, RATE_STEPS);
    return { ...now, topic, steps, bytesPerMs: before.bytesPerMs + (rate - before.bytesPerMs) / steps };
  }

  /**
   * Predicts from the last `steps` samples how soon the disk is full, and whether files other than the logs fill it.
   * Undefined if the samples show no such trend.
   */
  #filling(
    { stepMs, roomBytes, freeBytes }: DiskFacts,
    steps: number,
  ): { leftMs: number; isByOthers: boolean } | undefined {
    const samples = this.#samples.slice(-steps);
    const [first, last] = [samples[0], samples.at(-1)];
    const trend = lagTrend(
      samples.map((each) => each.freeBytes),
      stepMs,
      steps,
    );
    if (first === undefined || last === undefined || trend?.direction !== 'falling') return undefined;
    const leftMs = (roomBytes / -trend.perSecond) * 1000;
    if (leftMs > samples.length * stepMs * LOOKAHEAD_FACTOR) return undefined;
    // Blame other files only if the logs grew by less than an eighth of the lost space. The journal holds a second copy
    // of new records for a while, and the brokers of a local cluster share a disk.
    const isByOthers = last.logBytes - first.logBytes < (first.freeBytes - last.freeBytes) / 8;
    const isTrend = isByOthers
      ? this.#samples.every((each) => each.freeBytes >= freeBytes)
      : [...this.#topics.values()].reduce((sum, each) => sum + furtherBytes(each, leftMs * LOOKAHEAD_FACTOR), 0) >=
        roomBytes;
    // Also use the rate of the newest third of the samples. `lagTrend` alone predicts too much time when the growth has
    // just begun, because it takes the slower of two rates.
    const third = Math.floor(samples.length / 3);
    const latestBytesPerMs = Math.max(1, (samples.at(-1 - third) ?? first).freeBytes - freeBytes) / (third * stepMs);
    return isTrend ? { leftMs: Math.min(leftMs, roomBytes / latestBytesPerMs), isByOthers } : undefined;
  }
}

/** Returns by how much a topic grows in this time, as far as its retention lets it. */
function furtherBytes({ bytes, bytesPerMs, partitions, config }: Growing, timeMs: number): number {
  const bySize =
    config.localRetentionBytes < 0 ? Number.POSITIVE_INFINITY : config.localRetentionBytes * partitions.length;
  const byAge = config.localRetentionMs < 0 ? Number.POSITIVE_INFINITY : config.localRetentionMs * bytesPerMs;
  const bytesMax = Math.min(bySize, byAge) + config.segmentBytes * partitions.length;
  // Ignore the retention limit of a tiered topic that already exceeds it: its uploads are behind, and local segments
  // are deleted only after their upload.
  if (config.isTiered && bytes > bytesMax) return bytesPerMs * timeMs;
  return Math.max(0, Math.min(bytesMax - bytes, bytesPerMs * timeMs));
}
