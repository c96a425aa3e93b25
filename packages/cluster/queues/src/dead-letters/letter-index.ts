import { getOrCreate, type Offset, RequestError, WorkQueues } from '@moldau/base';
import { DELIVERY_COUNT_MAX } from '@moldau/coordinators';
import type { InspectLettersRequest, InspectLettersResponse } from '@moldau/proto';
import { cutError, type DeadLetterFacts, deadLetterFacts, readRecords, tallyKey } from '@moldau/records';
import type { BrokerView, Partition, PartitionLeader } from '../broker-view.ts';
import { type OffsetRange, READ_BYTES, readBatches } from '../ids/stored-jobs.ts';
import { countSettled } from './letter-calls.ts';

// Several queues may share a dead-letter topic, so its offsets do not tell how many jobs of one have failed. The leader
// reads the letters once, and keeps a summary of each read. The summaries take about 400 bytes for each read.

/** Time for which one call reads. The next call continues. */
const READ_MS_MAX = 1500;
/** Time without a call after which the summaries of a partition are dropped. */
const IDLE_MS = 3_600_000;
const LETTERS_PER_STEP = 200;
/** Maximum number of queues in a summary. One read holds fewer batches of brokers, so only forged letters reach it. */
const QUEUES_MAX = 1000;

/** The letters of one queue in a summary, and the lowest and the highest offset of their jobs. */
type Tally = Record<'count' | 'oldestMs' | 'offsetMin' | 'offsetMax', number>;

interface Summary extends OffsetRange {
  readonly bytes: number;
  /** By {@link tallyKey}. */
  readonly tallies: ReadonlyMap<string, Tally>;
}

interface IndexedLog {
  /** Under another leader the log may have been truncated. */
  readonly leader: PartitionLeader;
  /** In order. */
  summaries: Summary[];
  usedMs: number;
}

/** Counts and finds the letters of queues in the partitions that this broker leads. */
export class LetterIndex {
  readonly #broker: BrokerView;
  readonly #logs = new Map<Partition, IndexedLog>();
  readonly #calls = new WorkQueues<Partition>();

  constructor(broker: BrokerView) {
    this.#broker = broker;
  }

  /** @throws RequestError */
  async inspect(request: InspectLettersRequest): Promise<InspectLettersResponse> {
    const { groupId: group, jobTopic: topic, jobPartition, jobOffset } = request;
    const partition = this.#broker.ledPartition(request);
    const deadlineMs = this.#broker.clock.nowMs() + READ_MS_MAX;
    const summaries = await this.#calls.run(partition, () => this.#summarize(partition, deadlineMs));
    const name = tallyKey({ group, topic });
    let [count, oldestMs] = [0, 0];
    let letter: DeadLetterFacts | undefined;
    for (const summary of summaries.toReversed()) {
      const tally = summary.tallies.get(name);
      if (tally === undefined) continue;
      count += tally.count;
      oldestMs = tally.oldestMs;
      if (letter !== undefined || jobOffset === undefined || jobOffset < tally.offsetMin || jobOffset > tally.offsetMax)
        continue;
      await this.#read(partition, summary, (facts) => {
        if (tallyKey(facts) === name && facts.partition === `${jobPartition}` && facts.offset === `${jobOffset}`)
          letter = facts;
      });
    }
    if (count > 0 && jobOffset === undefined)
      count -= Math.min(count, await countSettled(this.#broker, partition, name));
    // Any producer can write a letter.
    const deliveryCount = Math.min(Number(letter?.['delivery.count']) >>> 0, DELIVERY_COUNT_MAX);
    return { count, oldestMs, error: letter && cutError(letter.message ?? ''), deliveryCount };
  }

  /** Frees the summaries that are of no more use. */
  sweep(nowMs: number): void {
    for (const [partition, { leader, usedMs }] of this.#logs)
      if (partition.leader !== leader || nowMs - usedMs > IDLE_MS) this.#logs.delete(partition);
  }

  /** Returns summaries that cover the log. @throws RequestError */
  async #summarize(partition: Partition, deadlineMs: number): Promise<readonly Summary[]> {
    const { clock } = this.#broker;
    const { leader, highWatermark, history } = partition;
    if (leader?.reachedEpochStart !== true)
      throw new RequestError('NOT_LEADER_OR_FOLLOWER', 'the leader of the dead-letter topic has just changed');
    if (this.#logs.get(partition)?.leader !== leader) this.#logs.delete(partition);
    const log = getOrCreate(this.#logs, partition, () => ({ leader, summaries: [], usedMs: 0 }));
    log.usedMs = clock.nowMs();
    let first: Offset = history.knownStart();
    log.summaries = log.summaries.filter((summary) => summary.first >= first);
    // A short end is read again, or each letter would leave a summary.
    const last = log.summaries.at(-1);
    if (last !== undefined && last.end < highWatermark && last.bytes < READ_BYTES / 2) log.summaries.pop();
    for (let at = 0; first < highWatermark; at++) {
      let summary = log.summaries[at];
      if (summary === undefined || summary.first > first) {
        if (clock.nowMs() >= deadlineMs)
          throw new RequestError('REQUEST_TIMED_OUT', 'the broker is still reading the dead letters');
        summary = await this.#summaryOf(partition, { first, end: summary?.first ?? highWatermark });
        log.summaries.splice(at, 0, summary);
      }
      first = summary.end;
    }
    return log.summaries;
  }

  async #summaryOf(partition: Partition, range: OffsetRange): Promise<Summary> {
    const tallies = new Map<string, Tally>();
    const { end, bytes } = await this.#read(partition, range, (facts, oldestMs) => {
      const name = tallyKey(facts);
      if (tallies.size >= QUEUES_MAX && !tallies.has(name)) return;
      const offset = Number(facts.offset) || 0;
      const tally = getOrCreate(tallies, name, () => ({ count: 0, oldestMs, offsetMin: offset, offsetMax: offset }));
      tally.count++;
      tally.offsetMin = Math.min(tally.offsetMin, offset);
      tally.offsetMax = Math.max(tally.offsetMax, offset);
    });
    return { first: range.first, end, bytes, tallies };
  }

  #read(
    partition: Partition,
    range: OffsetRange,
    visit: (facts: DeadLetterFacts, timeMs: number) => void,
  ): ReturnType<typeof readBatches> {
    return readBatches(this.#broker, partition, range, function* (records, header) {
      for (const { offset, headers, timestampMs } of readRecords(records, header)) {
        if (offset >= range.first) visit(deadLetterFacts(headers), Number.isSafeInteger(timestampMs) ? timestampMs : 0);
        if (offset % LETTERS_PER_STEP === 0) yield;
      }
    });
  }
}
