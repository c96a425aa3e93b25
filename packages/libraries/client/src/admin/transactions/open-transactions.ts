/**
 * Finds open transactions from both sides (KIP-664). It asks the partitions, then the coordinators, then the partitions again.
 * A transaction that is open in a partition both times, and that no coordinator has listed in between, is orphaned.
 */
import { errorCodeFromNumber, getOrCreate, NO_ERROR, Semaphore } from '@moldau/base';
import { ApiService, type ProducerInfo } from '@moldau/proto';
import { errorFromCall, MoldauError } from '../../core/base/errors.ts';
import { type PartitionName, partitionKey } from '../../core/base/partition-name.ts';
import { throwIfAborted } from '../../core/base/waiting.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { LATEST } from '../../core/cluster/list-offsets.ts';
import { LeaderSurvey, silentLeaders } from '../calls/leader-survey.ts';
import type { ListingOptions } from '../calls/list-everywhere.ts';
import { describeTransaction, listTransactions } from './transaction-admin.ts';
import type { HeldPartition, OpenTransaction, TransactionDescription } from './transaction-types.ts';

const OPEN_STATES = ['Ongoing', 'PrepareCommit', 'PrepareAbort', 'PrepareEpochFence'];
/** Transactions that are described at the same time. */
const DESCRIPTIONS_AT_ONCE = 16;
/**
 * Kafka does not tell whether it hides transactions from the caller. There an orphan must also have been silent for the
 * default of `transaction.max.timeout.ms`.
 */
const ORPHAN_SILENT_MS_MIN = 900_000;

interface PartitionEnd extends PartitionName {
  readonly end: number;
}

/** An open transaction in one partition. */
interface Hold {
  readonly at: PartitionEnd;
  readonly producer: ProducerInfo;
}

/** Returns the open transactions, the oldest first. @throws MoldauError */
export async function describeOpenTransactions(
  source: ClientParts,
  options: ListingOptions,
): Promise<OpenTransaction[]> {
  const { known, holds, strays, isOrphaned } = await findOpen(source, options);
  const byKey = new Map(holds.map((hold) => [keyOf(hold.producer, hold.at), hold]));
  const held = (of: { readonly producerId: number }, { topic, partition }: PartitionName): HeldPartition => {
    const hold = byKey.get(keyOf(of, { topic, partition }));
    return {
      topic,
      partition,
      firstOffset: hold && BigInt(hold.producer.transactionStartOffset),
      endOffset: hold && BigInt(hold.at.end),
    };
  };
  const named = known.flatMap(({ transactionalId, producerId, state, startedMs, timeoutMs, partitions }) =>
    startedMs === undefined
      ? []
      : {
          transactionalId,
          producerId,
          state,
          startedMs,
          timeoutMs,
          partitions: partitions.map((at) => held({ producerId }, at)),
        },
  );
  const nameless = Array.from(
    strays,
    ([producerId, own]): OpenTransaction => ({
      transactionalId: undefined,
      producerId,
      state: own.every(isOrphaned) ? 'Orphaned' : 'Unknown',
      startedMs: own.reduce((first, { producer }) => Math.min(first, producer.lastTimestamp), Infinity),
      timeoutMs: undefined,
      partitions: own.map(({ at }) => held({ producerId }, at)),
    }),
  );
  return [...named, ...nameless].sort((left, right) => left.startedMs - right.startedMs);
}

/** Aborts a transaction in each partition in which it is orphaned now. @throws MoldauError */
export async function abortOrphanedTransaction(
  source: ClientParts,
  producerId: number,
  options: ListingOptions,
): Promise<void> {
  const missing: string[] = [];
  const { strays, isOrphaned, survey } = await findOpen(source, {
    ...options,
    onPartial: ({ message }) => void missing.push(message),
    // A missing right is named first, because waiting does not help.
    onUnverified: ({ message }) => void missing.unshift(message),
  });
  const own = strays.get(producerId);
  if (own === undefined || !own.every(isOrphaned)) {
    const reason =
      own === undefined
        ? `no orphaned transaction of producer ${producerId} was found`
        : `a coordinator may still commit the transaction of producer ${producerId}: all coordinators must answer, you must be allowed to describe all transactional ids, and with Kafka it must be silent for ${ORPHAN_SILENT_MS_MIN / 60_000} minutes`;
    throw new MoldauError('INVALID_TXN_STATE', [reason, ...missing.slice(0, 1)].join('; '));
  }
  const { signal, timeoutMs } = options;
  for (const { at, producer } of own) {
    const { channel, topicId } = await survey.leaderOf(at);
    await channel
      .call(
        ApiService.abortInPartition,
        { topicId, partition: at.partition, producer },
        { timeoutMs, ...(signal && { signal }) },
      )
      .catch((error: unknown) => Promise.reject(errorFromCall(error)));
  }
}

async function findOpen(source: ClientParts, options: ListingOptions) {
  const survey = new LeaderSurvey(source, () => options.metadataOf('all'), options);
  const holds = await holdsIn(survey, await unstablePartitions(survey, options), options);
  const { known, hasAll } = await knownTransactions(source, options);
  const claimed = new Set(known.flatMap((each) => each.partitions.map((at) => keyOf(each, at))));
  const startOf = ({ producer, at }: Hold): string => `${keyOf(producer, at)} ${producer.transactionStartOffset}`;
  const unclaimed = holds.filter(({ producer, at }) => !claimed.has(keyOf(producer, at)));
  const starts = new Set(unclaimed.map(startOf));
  const strays = new Map<number, Hold[]>();
  for (const hold of await holdsIn(survey, [...new Set(unclaimed.map(({ at }) => at))], options))
    if (starts.has(startOf(hold))) getOrCreate(strays, hold.producer.producerId, () => []).push(hold);
  const isOrphaned = ({ producer }: Hold): boolean =>
    hasAll ?? source.ports.clock.wallMs() - producer.lastTimestamp > ORPHAN_SILENT_MS_MIN;
  return { known, holds, strays, isOrphaned, survey };
}

/** Returns the partitions whose last stable offset lies before their end. */
async function unstablePartitions(survey: LeaderSurvey, { onPartial }: ListingOptions): Promise<PartitionEnd[]> {
  const all = (await survey.metadata()).topics.flatMap(({ name: topic, partitions }) =>
    partitions.map(({ partition }) => ({ topic, partition, timestamp: LATEST })),
  );
  const ends = await survey.offsets(all, { readCommitted: false });
  const stable = await survey.offsets([...ends.keys()], { readCommitted: true });
  if (stable.size < all.length) onPartial(silentLeaders(all.filter((each) => !stable.has(each))));
  return [...ends].flatMap(([at, end]) => ((stable.get(at) ?? end) < end ? { ...at, end } : []));
}

async function holdsIn(
  survey: LeaderSurvey,
  partitions: readonly PartitionEnd[],
  { onPartial }: ListingOptions,
): Promise<Hold[]> {
  const found = await survey.producers(partitions);
  if (found.size < partitions.length) onPartial(silentLeaders(partitions.filter((each) => !found.has(each))));
  return [...found].flatMap(([at, { errorCode, producers }]) => {
    if (errorCode !== NO_ERROR) {
      const code = errorCodeFromNumber(errorCode);
      onPartial(
        new MoldauError(code, `${partitionKey(at)} has an open transaction, but does not name its producer (${code})`),
      );
    }
    return producers.flatMap((producer) => (producer.transactionStartOffset >= 0 ? { at, producer } : []));
  });
}

async function knownTransactions(source: ClientParts, options: ListingOptions) {
  const { clock } = source.ports;
  const { listings, hasAll } = await listTransactions(source, OPEN_STATES, options);
  const deadlineMs = clock.nowMs() + options.timeoutMs;
  const known: TransactionDescription[] = [];
  let failure: MoldauError | undefined;
  const describe = async (id: string): Promise<void> => {
    if (failure !== undefined) return;
    try {
      known.push(
        await describeTransaction(source, id, { ...options, timeoutMs: Math.max(deadlineMs - clock.nowMs(), 1) }),
      );
    } catch (error) {
      throwIfAborted(options.signal);
      if (!(error instanceof MoldauError)) throw error;
      failure = error;
    }
  };
  const queue = new Semaphore(DESCRIPTIONS_AT_ONCE);
  await Promise.all(listings.map(({ transactionalId }) => queue.run(() => describe(transactionalId))));
  if (failure !== undefined) options.onPartial(failure);
  return { known, hasAll: failure === undefined && hasAll };
}

function keyOf({ producerId }: { readonly producerId: number }, at: PartitionName): string {
  return `${producerId} ${partitionKey(at)}`;
}
