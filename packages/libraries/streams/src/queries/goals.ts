/**
 * Follows records through a topology. A **goal** is the position that the reader of a partition must reach.
 *
 * A task commits its offsets after its outputs are in the log. So when the group has reached the goals of a topic's
 * feeders, all that follows from the records lies below the high watermarks of that topic, which become its goals.
 */
import type { AbortSignalLike } from '@moldau/base';
import { type Client, type PartitionName, partitionKey } from '@moldau/client';
import type { TopicRef } from '../task/topic-ref.ts';
import type { Position } from './hosted-stores.ts';
import type { SentRecord } from './query.ts';
import { type Hop, withFeeders } from './upstream.ts';

const CALL_TIMEOUT_MS = 5_000;

/** The application whose records are followed. */
export interface Followed {
  readonly client: Client;
  readonly applicationId: string;
  /** Returns the name in the cluster. */
  readonly topicOf: (source: TopicRef) => string;
}

/** The goals of the sources on the way to some hops. They become known one hop after the other. */
export class Goals {
  readonly #followed: Followed;
  readonly #hops: readonly Hop[];
  readonly #sent: SentRecord | undefined;
  readonly #goals = new Map<TopicRef, readonly Position[]>();
  /** The sources whose goals the group has reached. */
  readonly #committed = new Set<TopicRef>();

  /** @param sent the record to follow. Default: all that the sources have at the first `advance`. */
  constructor(followed: Followed, last: readonly Hop[], sent?: SentRecord) {
    this.#followed = followed;
    this.#hops = withFeeders(last);
    this.#sent = sent;
  }

  /**
   * Asks the cluster, and goes as far as it can without waiting. Returns a topic that holds it up; undefined once all
   * goals are known, or committed.
   *
   * @throws MoldauError
   */
  async advance(until: 'known' | 'committed', signal: AbortSignalLike): Promise<string | undefined> {
    const { client, applicationId, topicOf } = this.#followed;
    const isCommitted = ({ source }: Hop): boolean => this.#committed.has(source);
    for (;;) {
      const ready = this.#hops.filter(({ source, feeders }) => !this.#goals.has(source) && feeders.every(isCommitted));
      await Promise.all(ready.map(async (hop) => this.#goals.set(hop.source, await this.#goalsOf(hop, signal))));
      const known = this.#hops.filter(({ source }) => this.#goals.has(source));
      if (until === 'known' && known.length === this.#hops.length) return undefined;
      // The group has no offsets for a global table, which feeds no topic.
      const open = known.filter((hop) => !hop.isGlobal && !isCommitted(hop));
      const [first] = open;
      if (first === undefined) return undefined;
      const commits = await client.admin().listGroupOffsets(applicationId, { signal, timeoutMs: CALL_TIMEOUT_MS });
      const reached = open.filter(({ source }) => reaches(commits, this.#goals.get(source) ?? []));
      for (const { source } of reached) this.#committed.add(source);
      if (reached.length === 0) return topicOf(first.source);
    }
  }

  /**
   * Whether a partition of a store has reached its goals. Its state follows a commit by a moment, so its own positions
   * count. Only for an instance of 0.3.0, which names none, those of the group do.
   *
   * @param hops the sources of the store
   */
  isReached(hops: readonly Hop[], partition: number, positions: readonly Position[] | undefined): boolean {
    return hops.every(({ source, isGlobal }) => {
      const goals = this.#goals.get(source)?.filter((goal) => isGlobal || goal.partition === partition);
      return goals !== undefined && (positions === undefined ? this.#committed.has(source) : reaches(positions, goals));
    });
  }

  async #goalsOf({ source, feeders }: Hop, signal: AbortSignalLike): Promise<readonly Position[]> {
    const topic = this.#followed.topicOf(source);
    const sent = this.#sent;
    if (sent === undefined || feeders.some((feeder) => this.#goals.get(feeder.source)?.length))
      return await this.#endsOf(topic, signal);
    const goal = { topic, partition: sent.partition, offset: sent.offset + 1n };
    if (sent.topic !== undefined || source.isInternal) return sent.topic === topic ? [goal] : [];
    // The record may be in any source that has come so far.
    return reaches(await this.#endsOf(topic, signal), [goal]) ? [goal] : [];
  }

  async #endsOf(topic: string, signal: AbortSignalLike): Promise<readonly Position[]> {
    const admin = this.#followed.client.admin();
    const call = { signal, timeoutMs: CALL_TIMEOUT_MS };
    const length = (await admin.countPartitions([topic], call)).get(topic) ?? 0;
    const partitions = Array.from({ length }, (_, partition) => ({ topic, partition, at: 'latest' as const }));
    const ends = await admin.listOffsets(partitions, { ...call, isolation: 'read-uncommitted' });
    return ends.map(({ offset }, partition) => ({ topic, partition, offset }));
  }
}

function reaches(
  positions: readonly (PartitionName & { readonly offset?: bigint | undefined })[],
  goals: readonly Position[],
): boolean {
  const offsets = new Map(positions.map((each) => [partitionKey(each), each.offset]));
  return goals.every((goal) => (offsets.get(partitionKey(goal)) ?? 0n) >= goal.offset);
}
