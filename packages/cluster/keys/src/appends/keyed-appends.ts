// How a topic with an index of keys takes a batch (docs/design/keys.md#conditions):
//
//   check ──> take the conditions off ──> wait for its turn ──> look the keys up ──> judge ──> drop conflicts ──> append
//
// A partition takes one batch at a time, also one without conditions. So a verdict still holds when its batch is appended.
import { concatBytes, type Denial, type Offset, present, RequestError, WorkQueues } from '@moldau/base';
import { topicById } from '@moldau/metadata';
import type { Verdicts } from '@moldau/proto';
import { type BatchHeader, NO_VERSION, type RecordBatches, versionText } from '@moldau/records';
import type { BrokerView, Partition, ProduceRejection } from '../broker-view.ts';
import type { KeyIndex } from '../indexing/key-index.ts';
import { lastEntries, reachEnd } from '../lookups.ts';
import { epochAt, isOfThisLog } from '../stored-batches.ts';
import { batchRejection, conditionsRejection, placementRejection, rejection } from './batch-rules.ts';
import { type SentRecord, takeConditions } from './conditions.ts';
import { firstVerdicts } from './first-verdicts.ts';
import { conflictsIn, type Judged } from './judge.ts';

/** Longest wait for the index, or for the replicas before a conflict is told. The producer then sends its batch again. */
const WAIT_MS_MAX = 2_000;
/** Batches that an idempotent producer may have in flight for a partition. */
const IN_FLIGHT_MAX = 5;

/** The broker's outcome for a batch that the log has. */
interface Appended {
  readonly kind: 'done' | 'waits';
  readonly baseOffset: Offset;
  readonly verdicts?: Verdicts | undefined;
}

type Outcome<A> = A | ProduceRejection;

/** Valid batches of a producer. */
interface KeyedBatch<A = Appended> {
  readonly partition: Partition;
  readonly records: RecordBatches;
  readonly hasConditions: boolean;
  /** Whether the producer has asked for acks=all. */
  readonly awaitsReplicas: boolean;
  /** Whether the response can tell a verdict for each record. Kafka's cannot, so there a conflict fails the batch. */
  readonly takesVerdicts: boolean;
  /** Returns why the producer may not read the topic. A verdict tells something about a key. */
  readonly readDenial: () => Denial | undefined;
  /** Appends synchronously or not at all. */
  readonly append: (records: RecordBatches) => Outcome<A> | Promise<Outcome<A>>;
}

/** A batch whose `records` lack their conditions. */
interface Conditional<A = Appended> extends KeyedBatch<A> {
  readonly sent: readonly SentRecord[];
  readonly deadlineMs: number;
}

/** A conflict that may be told when the log is replicated up to `end`. */
interface Refusal {
  readonly kind: 'refusal';
  readonly rejection: ProduceRejection;
  readonly end: Offset;
}

export class KeyedAppends {
  conflictCount = 0;
  readonly #broker: BrokerView;
  readonly #indexOf: (partition: Partition) => KeyIndex;
  readonly #turns = new WorkQueues<Partition>();

  constructor(broker: BrokerView, indexOf: (partition: Partition) => KeyIndex) {
    this.#broker = broker;
    this.#indexOf = indexOf;
  }

  async append<A extends Appended>(batch: KeyedBatch<A>): Promise<Outcome<A>> {
    const broker = this.#broker;
    const { partition, records, awaitsReplicas } = batch;
    const refused = batchRejection(records) ?? (await this.#misplaced(batch));
    if (refused !== undefined) return refused;
    if (!batch.hasConditions) return this.#turns.run(partition, () => batch.append(records));
    const denial = batch.readDenial();
    if (denial !== undefined) return { kind: 'rejected', ...denial };
    const header = headerOf(records);
    const { plain, records: sent } = await broker.open(records.bytes, header, (all) => takeConditions(all, header));
    const bare =
      conditionsRejection(sent, { header, awaitsReplicas }) ??
      (await broker.rewrite(records, { plain, count: sent.length }, partition.config));
    if ('kind' in bare) return bare;
    try {
      return await this.#appendIf({ ...batch, records: bare, sent, deadlineMs: broker.clock.nowMs() + WAIT_MS_MAX });
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      if (partition.leader !== undefined) return broker.tryAgain(error.message);
      return rejection('NOT_LEADER_OR_FOLLOWER', 'the leader changed before the batch was appended');
    }
  }

  #misplaced({ partition: { topicId, partition }, records }: KeyedBatch) {
    const partitionCount = topicById(this.#broker.image(), topicId)?.partitions.length ?? 1;
    if (partitionCount === 1) return undefined;
    const header = headerOf(records);
    const place = { partition, partitionCount };
    return this.#broker.open(records.bytes, header, (plain) => placementRejection(plain, header, place));
  }

  /** @throws RequestError, only before an append */
  async #appendIf<A extends Appended>(batch: Conditional<A>): Promise<Outcome<A>> {
    const { partition, deadlineMs } = batch;
    const index = this.#indexOf(partition);
    // Batches without conditions need not wait while the index is built.
    await reachEnd(this.#broker, partition, index, deadlineMs);
    const outcome = await this.#turns.run(partition, () => this.#inTurn(batch, index));
    if (outcome.kind !== 'refusal') return outcome;
    // Another leader may have appended an earlier attempt, and the record that conflicts may still be lost.
    await Promise.all([partition.confirmLeadership(deadlineMs), partition.replicated(outcome.end, deadlineMs)]);
    return outcome.rejection;
  }

  async #inTurn<A extends Appended>(batch: Conditional<A>, index: KeyIndex): Promise<Outcome<A> | Refusal> {
    const { partition, records, sent, takesVerdicts } = batch;
    const { leader, log, foreignIdEnd } = partition;
    const header = headerOf(records);
    const knownCount = log.certainBatchCount(header, foreignIdEnd);
    const mayBeRepeated = knownCount < IN_FLIGHT_MAX;
    if (!log.isNextOfProducer(header, foreignIdEnd)) {
      // The log rejects the batch, or knows it.
      const outcome = await batch.append(records);
      if (outcome.kind === 'rejected' || !takesVerdicts) return outcome;
      const first = await firstVerdicts(this.#broker, partition, { baseOffset: outcome.baseOffset, sent });
      return { ...outcome, verdicts: { ...first, mayBeRepeated } };
    }
    const judged = await this.#lookUp(batch, index);
    const conflicts = conflictsIn(judged, (version) => isOfThisLog(partition, version));
    const kept = takesVerdicts && conflicts.length > 0 ? await this.#without(batch, new Set(conflicts)) : records;
    if ('kind' in kept) return kept;
    if (leader === undefined || partition.leader !== leader)
      throw new RequestError('NOT_LEADER_OR_FOLLOWER', 'the leader changed while the conditions were checked');
    this.conflictCount += conflicts.length;
    const [first] = conflicts;
    if (first !== undefined && !takesVerdicts) {
      const refusal = conflictRejection(partition, { index: first, ...present(judged[first], 'a record') }, knownCount);
      return { kind: 'refusal', rejection: refusal, end: log.endOffset };
    }
    const outcome = await batch.append(kept);
    if (outcome.kind === 'rejected') return outcome;
    return { ...outcome, verdicts: { conflicts, unknown: [], mayBeRepeated, leaderEpoch: leader.leaderEpoch } };
  }

  /** @throws RequestError */
  async #lookUp({ partition, sent, deadlineMs }: Conditional, index: KeyIndex): Promise<Judged[]> {
    await reachEnd(this.#broker, partition, index, deadlineMs);
    const digests = sent.map(({ key }) => index.digestOf(key));
    const needed = digests.map((digest, at) => (sent[at]?.condition === undefined ? undefined : digest));
    const stored = await lastEntries(index, needed);
    return sent.map(({ condition, isTombstone }, at) => {
      return { condition, isTombstone, digest: present(digests[at], 'a digest'), stored: stored[at] };
    });
  }

  #without({ partition, records, sent }: Conditional, dropped: ReadonlySet<number>) {
    const left = sent.filter((_, index) => !dropped.has(index)).map(({ bytes }) => bytes);
    return this.#broker.rewrite(records, { plain: concatBytes(left), count: left.length }, partition.config);
  }
}

/** Returns what a Kafka client is told. It has one batch in flight, and the broker cannot see whether that is a retry. */
function conflictRejection(
  partition: Partition,
  { index, stored }: Judged & { readonly index: number },
  knownCount: number,
): ProduceRejection {
  const hasValue = stored !== undefined && !stored.isTombstone;
  const version = hasValue ? versionText({ ...stored, leaderEpoch: epochAt(partition, stored.offset) }) : NO_VERSION;
  const found = `the condition of record ${index} fails; before this batch its key has the version ${version}`;
  if (knownCount > 0)
    return rejection('INVALID_RECORD', `conflict: ${found}. Nothing was appended: read the key again`);
  const doubt = 'The log may have forgotten this producer, so an earlier attempt may have made that version';
  return rejection('UNKNOWN_SERVER_ERROR', `outcome unknown: ${found}. ${doubt}: read the key`);
}

function headerOf({ batches }: RecordBatches): BatchHeader {
  return present(batches[0], 'a produced batch').header;
}
