import { type AbortSignalLike, present, RecentlyUsed, requiredLevel } from '@moldau/base';
import type { KeyReadResult } from '@moldau/proto';
import { partitionOfKey } from '@moldau/records';
import { MoldauError } from '../core/base/errors.ts';
import { LinkedAbortController, throwIfAborted } from '../core/base/waiting.ts';
import type { ClientParts } from '../core/cluster/client-parts.ts';
import { askLeaders } from '../core/cluster/leader-calls.ts';
import type { Deadline } from './deadline.ts';
import { SharedReads } from './shared-reads.ts';

/** The level of `metadata.version` that has `key.index`. */
const KEYS_LEVEL = 19;
/** Number of topics whose index is remembered. A forgotten one costs a read. */
const KNOWN_TOPICS_MAX = 10_000;

/** What to ask the leader of a partition. */
export interface KeyQuery {
  readonly topic: string;
  /** The partition, or a key that lies in it. */
  readonly at: number | Uint8Array;
  /** Without it, the leader tells only the end of the partition and the index of the topic. */
  readonly key?: Uint8Array;
  /** Asks for the history after this version, or with null for all of it. */
  readonly historyAfter?: string | null | undefined;
}

export interface KeyAnswer extends KeyReadResult {
  readonly partition: number;
}

/** The `key.index` of a topic, which holds as long as the topic and the cluster are the same. */
interface KnownIndex {
  readonly keyIndex: string;
  readonly topicId: string;
  readonly stay: AbortSignalLike | undefined;
}

/** Sends the reads by key of one client to the leaders. */
export class KeyReader {
  readonly #source: ClientParts;
  readonly #closed: AbortSignalLike;
  readonly #shared: SharedReads;
  readonly #known = new RecentlyUsed<string, KnownIndex>({ entriesMax: KNOWN_TOPICS_MAX });

  constructor(source: ClientParts, closed: AbortSignalLike) {
    this.#source = source;
    this.#closed = closed;
    this.#shared = new SharedReads(source.ports);
  }

  /** Returns the `key.index` of a topic, if the current cluster has told it. */
  knownIndex(topic: string): string | undefined {
    const { metadata, standby } = this.#source;
    const known = this.#known.get(topic);
    return known?.topicId === metadata.topic(topic)?.topicId && known?.stay === standby?.stay
      ? known?.keyIndex
      : undefined;
  }

  /** Follows the leader, also to a standby. @throws MoldauError UNSUPPORTED_VERSION, CLOSED, and like {@link askLeaders} */
  async read(query: KeyQuery, deadline: Deadline): Promise<KeyAnswer> {
    const signal = new LinkedAbortController(this.#closed, deadline.signal);
    try {
      for (;;) {
        throwIfAborted(signal);
        const answer = await this.#ask(query, deadline, signal).catch((error: unknown) => passable(error, query));
        // A response that other reads have filled has no room for the first record of this one.
        if (answer !== undefined && !(answer.hasMore && answer.records.length === 0)) return answer;
        if (deadline.leftMs === 0) throw deadline.late(`a key of topic ${query.topic} was not read`);
      }
    } finally {
      signal.unlink();
    }
  }

  async #ask(
    { topic, at, key, historyAfter }: KeyQuery,
    deadline: Deadline,
    signal: AbortSignalLike,
  ): Promise<KeyAnswer> {
    const { metadata, standby } = this.#source;
    const { partitionCount } =
      metadata.topic(topic) ?? (await metadata.awaitTopic(topic, { timeoutMs: deadline.leftMs, signal }));
    const partition = typeof at === 'number' ? at : partitionOfKey(at, partitionCount);
    const stay = standby?.stay;
    let topicId = '';
    const found = await askLeaders(this.#source, [{ topic, partition }], {
      what: 'answer to a read by key',
      timeoutMs: deadline.leftMs,
      signal,
      call: (channel, _, timeoutMs) => {
        topicId = metadata.topic(topic)?.topicId ?? '';
        const leaderEpoch = metadata.leader(topic, partition)?.leaderEpoch ?? -1;
        const history = { isHistory: historyAfter !== undefined, afterVersion: historyAfter ?? '' };
        return this.#shared.read(channel, { topicId, partition, leaderEpoch, key, ...history }, timeoutMs);
      },
    });
    const [result] = found.values();
    const { keyIndex } = present(result, 'the result of a read');
    if (this.knownIndex(topic) !== keyIndex) this.#known.set(topic, { keyIndex, topicId, stay });
    return { ...present(result, 'the result of a read'), partition };
  }
}

/** Returns if the read can be repeated in the cluster that has taken over. */
function passable(error: unknown, { topic }: KeyQuery): undefined {
  if (!(error instanceof MoldauError)) throw error;
  if (error.code === 'FAILOVER') return undefined;
  if (error.code !== 'UNSUPPORTED_VERSION') throw error;
  throw clusterTooOld(topic, error);
}

export function clusterTooOld(topic: string, cause: MoldauError): MoldauError {
  const message = `reads by key, conditional appends and leases need ${requiredLevel(KEYS_LEVEL)}`;
  return new MoldauError('UNSUPPORTED_VERSION', message, { topic, cause });
}
