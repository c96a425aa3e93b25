/**
 * Turns the wait for a partition that takes no records into a refusal, so that a source can go on with its other records.
 * A producer would keep trying until its delivery timeout. The cluster is asked only before the first batch of a topic, while
 * a send is late, and for a while after it has shown an outage.
 */

import { MoldauError, type PartitionDescription, type Producer, partitionOfKey } from '@moldau/client';
import type { Attempt } from './attempt.ts';
import type { OutgoingRecord } from './pipeline.ts';

/** Time between two looks at the partitions of records that are not acknowledged, and the limit of each look. */
const LOOK_GAP_MS = 1000;
/** For this time after an outage was seen, each batch is checked before it is sent. */
const CAUTION_MS = 60_000;

type Place = Pick<OutgoingRecord, 'topic' | 'partition' | 'key'>;

interface PartitionState extends Pick<PartitionDescription, 'partition' | 'leaderId'> {
  readonly isDown: boolean;
}

export class PartitionOutages {
  readonly #attempt: Attempt;
  /** The partitions of the topics that had an outage at the last look. */
  readonly #troubled = new Map<string, readonly PartitionState[]>();
  /**
   * The topics that this run has seen. Over Kafka's protocol even a refused send adds its partition to the transaction, so
   * without a first look each restart during an outage would leave another batch id stuck.
   */
  readonly #seen = new Set<string>();
  /** By topic: the partitions that had a leader and too few replicas at the last look. */
  readonly #short = new Map<string, ReadonlySet<number>>();
  /** The records on their way, with the function that ends the wait for each. */
  readonly #pending = new Map<OutgoingRecord, (error: unknown) => void>();
  #timer: NodeJS.Timeout | undefined;
  #cautiousUntilMs = 0;
  /** Chooses the partition for the records of a batch that may go to any. */
  #turn = 0;

  constructor(attempt: Attempt) {
    this.#attempt = attempt;
  }

  /** Begins a batch. Returns the records that must not be sent. */
  async refusals(records: readonly OutgoingRecord[]): Promise<[OutgoingRecord, MoldauError][]> {
    this.#troubled.clear();
    if (performance.now() >= this.#cautiousUntilMs && records.every(({ topic }) => this.#seen.has(topic))) return [];
    this.#turn++;
    await this.#look(records, { areLate: false });
    return records.flatMap((record): [OutgoingRecord, MoldauError][] => {
      const error = this.#errorOf(this.#placed(record));
      return error === undefined ? [] : [[record, error]];
    });
  }

  /** Sends a record. After a rejection for an outage, the sender still has it. */
  send(sender: Pick<Producer, 'send'>, record: OutgoingRecord): Promise<unknown> {
    const placed = this.#placed(record);
    const { promise, resolve, reject } = Promise.withResolvers<unknown>();
    this.#pending.set(placed, reject);
    this.#timer ??= setInterval(() => {
      this.#giveUpLate().catch((error: unknown) => {
        for (const end of this.#pending.values()) end(error);
      });
    }, LOOK_GAP_MS);
    sender.send(placed.topic, placed).then(resolve, reject);
    return promise.finally(() => {
      this.#pending.delete(placed);
      if (this.#pending.size > 0) return;
      clearInterval(this.#timer);
      this.#timer = undefined;
    });
  }

  /** Calls `onStuck` once if a decided transaction of this id has a partition that is down. Returns what ends the watch. */
  whenStuck(transactionalId: string, onStuck: () => Promise<void>): () => void {
    let isWatching = true;
    const look = async (): Promise<void> => {
      if (!((await this.#isStuck(transactionalId)) && isWatching)) return;
      stop();
      await onStuck();
    };
    const timer = setInterval(() => {
      // The transaction itself reports a cluster that does not answer.
      look().catch((err: unknown) =>
        this.#attempt.link.logger.debug('connect.transaction_unknown', { transactionalId, err }),
      );
    }, LOOK_GAP_MS);
    const stop = (): void => {
      isWatching = false;
      clearInterval(timer);
    };
    return stop;
  }

  async #isStuck(transactionalId: string): Promise<boolean> {
    const admin = this.#attempt.client.admin();
    const { state, partitions } = await admin.describeTransaction(transactionalId, { timeoutMs: LOOK_GAP_MS });
    if (state !== 'PrepareCommit' && state !== 'PrepareAbort') return false;
    await this.#look(partitions, { areLate: true });
    return partitions.some((partition) => this.#errorOf(partition) !== undefined);
  }

  async #giveUpLate(): Promise<void> {
    const late = new Map(this.#pending);
    await this.#look([...late.keys()], { areLate: true });
    for (const [record, reject] of late) {
      const error = this.#errorOf(record);
      if (error !== undefined) reject(error);
    }
  }

  async #look(records: readonly Place[], { areLate }: { readonly areLate: boolean }): Promise<void> {
    const { client, link } = this.#attempt;
    const lookAt = async (topic: string): Promise<void> => {
      try {
        const [found] = await client.admin().describeTopics([topic], { timeoutMs: LOOK_GAP_MS });
        this.#seen.add(topic);
        const described = found?.partitions ?? [];
        const isrMin = described.some(isInDoubt) ? await this.#isrMin(topic) : 0;
        const late = areLate ? records.filter((each) => each.topic === topic) : [];
        const waiting = new Set(late.map((each) => partitionOf(each, described.length)));
        // Replicas that are being added do not raise the minimum. If they are unknown, a shortage needs a second sign.
        const mayBeGrowing = ({ partition, offlineReplicas }: PartitionDescription): boolean =>
          found?.reassignmentsUnknown === true &&
          offlineReplicas.length === 0 &&
          !(waiting.has(partition) || waiting.has(undefined) || this.#short.get(topic)?.has(partition));
        const partitions = described.map((each) => stateOf(each, mayBeGrowing(each) ? 0 : isrMin));
        const short = partitions.filter(({ isDown, leaderId }) => isDown && leaderId >= 0);
        this.#short.set(topic, new Set(short.map(({ partition }) => partition)));
        this.#troubled.delete(topic);
        if (!partitions.some(({ isDown }) => isDown)) return;
        this.#troubled.set(topic, partitions);
        this.#cautiousUntilMs = performance.now() + CAUTION_MS;
      } catch (error) {
        if (!(error instanceof MoldauError)) throw error;
        this.#troubled.delete(topic);
        // The send reports a missing topic, or a cluster that does not answer.
        link.logger.debug('connect.partitions_unknown', { topic, err: error });
      }
    };
    await Promise.all([...new Set(records.map(({ topic }) => topic))].map(lookAt));
  }

  /** Returns `min.insync.replicas`, or 0 if it cannot be read. That needs DescribeConfigs, which a worker may lack. */
  async #isrMin(topic: string): Promise<number> {
    const { client, link } = this.#attempt;
    try {
      const [configs] = await client
        .admin()
        .describeConfigs([{ type: 'topic', name: topic }], { timeoutMs: LOOK_GAP_MS });
      return Number(configs?.entries.find(({ name }) => name === 'min.insync.replicas')?.value ?? 0);
    } catch (error) {
      if (!(error instanceof MoldauError)) throw error;
      link.logger.debug('connect.minimum_unknown', { topic, err: error });
      return 0;
    }
  }

  #placed(record: OutgoingRecord): OutgoingRecord {
    if (record.key || record.partition !== undefined) return record;
    const working = this.#troubled.get(record.topic)?.filter((each) => !each.isDown);
    return working?.length ? { ...record, partition: working[this.#turn % working.length]?.partition } : record;
  }

  #errorOf(place: Place): MoldauError | undefined {
    const { topic } = place;
    const partitions = this.#troubled.get(topic);
    if (partitions === undefined) return undefined;
    const own = partitionOf(place, partitions.length);
    const down = partitions.find((each) => each.isDown && (own === undefined || each.partition === own));
    if (down === undefined) return undefined;
    const { partition, leaderId } = down;
    const message = `partition ${partition} has ${leaderId < 0 ? 'no leader' : 'too few in-sync replicas'}: see npx moldau why`;
    return new MoldauError(leaderId < 0 ? 'LEADER_NOT_AVAILABLE' : 'NOT_ENOUGH_REPLICAS', message, {
      topic,
      partition,
    });
  }
}

/** Whether this is the error of an outage. A producer never ends a send with these codes. */
export function isOutage({ code }: MoldauError): boolean {
  return code === 'LEADER_NOT_AVAILABLE' || code === 'NOT_ENOUGH_REPLICAS';
}

/** Returns undefined for a record that may go to any partition. */
function partitionOf({ partition, key }: Place, partitionCount: number): number | undefined {
  return partition ?? (key ? partitionOfKey(key, partitionCount) : undefined);
}

/** A partition has an ELR only while its ISR is below the minimum. */
function stateOf(described: PartitionDescription, isrMin: number): PartitionState {
  const { partition, leaderId, isr, elr } = described;
  return {
    partition,
    leaderId,
    isDown: leaderId < 0 || elr.length > 0 || (isInDoubt(described) && isr.length < isrMin),
  };
}

/** Whether only the minimum tells if a partition takes records. Kafka's metadata has no ELR, and a raised minimum adds none. */
function isInDoubt({ leaderId, replicas, addingReplicas, isr, elr }: PartitionDescription): boolean {
  return leaderId >= 0 && elr.length === 0 && isr.length < replicas.length - addingReplicas.length;
}
