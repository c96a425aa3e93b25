import { type AbortSignalLike, NO_ERROR } from '@moldau/base';
import { ShareApiService } from '@moldau/proto';
import { MoldauError } from '../../core/base/errors.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import type { KnownTopic } from '../../core/cluster/cluster-metadata.ts';
import { askLeaders } from '../../core/cluster/leader-calls.ts';
import type { WorkerSettings } from './worker-options.ts';
import type { GroupOfTopic, WorkerProtocol } from './worker-protocol.ts';

/** Timeout of one attempt to set start offsets. Attempts are repeated until the worker is closed. */
const ATTEMPT_TIMEOUT_MS = 10_000;
/** Partitions in one call, which is below the limit of brokers. */
const PARTITIONS_PER_CALL = 1_000;

/** A worker over gRPC. It reads all partitions without joining its group, and stores their start offsets itself. */
export class GrpcProtocol implements WorkerProtocol {
  readonly memberId = '';
  readonly coordinatorFailure: undefined;
  readonly hasOffers = true;
  readonly #source: ClientParts;
  readonly #of: GroupOfTopic;

  constructor(source: ClientParts, of: GroupOfTopic) {
    this.#source = source;
    this.#of = of;
  }

  adapt(settings: WorkerSettings): WorkerSettings {
    return settings;
  }

  join(): Promise<void> {
    return Promise.resolve();
  }

  isAssigned(): boolean {
    return true;
  }

  leave(): Promise<void> {
    return Promise.resolve();
  }

  async checkRights({ topicId }: KnownTopic, signal: AbortSignalLike): Promise<void> {
    // This call needs the rights to read.
    await this.#listStarted(topicId, signal);
  }

  async start(
    { topicId, partitionCount }: KnownTopic,
    onStarted: (partitions: readonly number[]) => void,
    signal: AbortSignalLike,
  ): Promise<boolean> {
    const started = new Set(await this.#listStarted(topicId, signal));
    onStarted([...started]);
    const missing = Array.from({ length: partitionCount }, (_, index) => index).filter((each) => !started.has(each));
    for (let at = 0; at < missing.length; at += PARTITIONS_PER_CALL)
      await this.#store({ topicId, partitions: missing.slice(at, at + PARTITIONS_PER_CALL) }, onStarted, signal);
    return missing.length > 0;
  }

  async #listStarted(topicId: string, signal: AbortSignalLike): Promise<readonly number[]> {
    const request = { groupId: this.#of.group, topicId };
    const { partitions } = await this.#source.calls.any(
      (channel, options) => channel.call(ShareApiService.listShareStarts, request, options),
      { timeoutMs: ATTEMPT_TIMEOUT_MS, signal },
    );
    return partitions;
  }

  async #store(
    { topicId, partitions }: { readonly topicId: string; readonly partitions: readonly number[] },
    onStarted: (partitions: readonly number[]) => void,
    signal: AbortSignalLike,
  ): Promise<void> {
    const { group: groupId, topic } = this.#of;
    const queries = partitions.map((partition) => ({ topic, partition }));
    try {
      await askLeaders(this.#source, queries, {
        what: 'start offsets',
        timeoutMs: ATTEMPT_TIMEOUT_MS,
        signal,
        call: async (channel, asked, timeoutMs) => {
          const ofLeader = asked.map(({ partition }) => partition);
          const request = { groupId, topicId, start: 'earliest', partitions: ofLeader } as const;
          const { results } = await channel.call(ShareApiService.startShare, request, { timeoutMs, signal });
          // These are read at once, also if another partition is offline.
          onStarted(ofLeader.filter((_, index) => results[index]?.errorCode === NO_ERROR));
          return results;
        },
      });
    } catch (cause) {
      if (signal.aborted || this.#source.metadata.topic(topic)?.topicId === topicId) throw cause;
      throw new MoldauError('UNKNOWN_TOPIC_ID', `topic ${topic} was deleted`, { cause, retriable: true });
    }
  }
}
