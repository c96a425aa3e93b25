import { getOrCreate, NO_ERROR, RpcError, sleep, type UnaryMethod } from '@moldau/base';
import {
  ApiService,
  type LogDirInfo,
  type MetadataResponse,
  type RecordCount,
  type StoredPartition,
} from '@moldau/proto';
import { checkList } from '../../core/base/checks.ts';
import { errorFromCall, MoldauError } from '../../core/base/errors.ts';
import { partitionKey } from '../../core/base/partition-name.ts';
import { checkTopicNames } from '../../core/base/topic-name.ts';
import { throwIfAborted } from '../../core/base/waiting.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import type { CoordinatorOptions } from '../../core/cluster/coordinator/coordinator.ts';
import { EARLIEST, LATEST } from '../../core/cluster/list-offsets.ts';
import { askMetadata } from '../calls/admin-calls.ts';
import { type AdminOptions, callOptions } from '../calls/admin-options.ts';
import type { BrokerDescription, LogDirDescription } from '../calls/admin-types.ts';
import { LeaderSurvey } from '../calls/leader-survey.ts';
import type {
  BrokerTraffic,
  ClusterTraffic,
  PartitionStorage,
  PartitionUsage,
  StorageDescription,
  TopicUsage,
  TrafficCounts,
} from './usage-types.ts';

/** Time for which one silent broker delays the responses of the others. */
const BROKER_TIMEOUT_MS = 3_000;
/** A channel that found nobody listening refuses calls until its next dial, which comes within this time. */
const NEXT_DIAL_MS = 300;

export async function describeTopicUsage(
  source: ClientParts,
  names: readonly string[],
  options: AdminOptions & { readonly withRecords?: boolean | undefined },
): Promise<readonly TopicUsage[]> {
  checkList('names', names);
  checkTopicNames(names);
  const metadata = (): Promise<MetadataResponse> =>
    askMetadata(source, { topics: [...new Set(names)], brokersOnly: false }, options);
  const limits = { ...callOptions(options), withRecords: options.withRecords ?? false };
  return await describeUsage(source, new LeaderSurvey(source, metadata, limits), limits);
}

/** Topics that do not exist or that the caller may not describe are left out. @throws MoldauError without metadata */
async function describeUsage(
  source: ClientParts,
  survey: LeaderSurvey,
  options: CoordinatorOptions & { readonly withRecords: boolean },
): Promise<readonly TopicUsage[]> {
  const { brokers, topics: all } = await survey.metadata();
  const topics = all
    .filter(({ errorCode }) => errorCode === NO_ERROR)
    .sort((left, right) => (left.name < right.name ? -1 : 1))
    .map(({ name: topic, partitions }) => ({
      topic,
      partitions: [...partitions]
        .sort((left, right) => left.partition - right.partition)
        .map(({ partition, leaderId }) => ({
          leaderId,
          start: { topic, partition, timestamp: EARLIEST },
          end: { topic, partition, timestamp: LATEST },
        })),
    }));
  const questions = topics.flatMap(({ partitions }) => partitions.flatMap(({ start, end }) => [start, end]));
  const request = { topics: topics.map(({ topic }) => topic), withSpace: undefined };
  const [offsets, counts, { answers }] = await Promise.all([
    survey.offsets(questions, { readCommitted: false }),
    survey.recordCounts(options.withRecords ? questions.filter(({ timestamp }) => timestamp === LATEST) : []),
    askBrokers(source, brokers, ApiService.describeLogDirs, request, options),
  ]);
  const sizes = new Map<string, PartitionUsage['replicas'][number][]>();
  for (const { brokerId, response } of answers) {
    for (const each of response.replicas)
      getOrCreate(sizes, partitionKey(each), () => []).push({ brokerId, sizeBytes: each.sizeBytes });
  }
  return topics.map(({ topic, partitions }) => ({
    name: topic,
    partitions: partitions.map(({ leaderId, start, end }) => {
      const replicas = sizes.get(partitionKey(start)) ?? [];
      const largest = replicas.length === 0 ? undefined : Math.max(...replicas.map(({ sizeBytes }) => sizeBytes));
      const records =
        options.withRecords && recordsOf(counts.get(end), { start: offsets.get(start), end: offsets.get(end) });
      return {
        partition: start.partition,
        ...(records && { records }),
        startOffset: bigintOf(offsets.get(start)),
        endOffset: bigintOf(offsets.get(end)),
        sizeBytes: replicas.find(({ brokerId }) => brokerId === leaderId)?.sizeBytes ?? largest,
        replicas,
      };
    }),
  }));
}

/** Without a count by the leader, each offset may be a record. */
function recordsOf(
  counted: RecordCount | undefined,
  { start, end }: Record<'start' | 'end', number | undefined>,
): PartitionUsage['records'] {
  if (counted !== undefined) return { count: BigInt(counted.records), isExact: counted.isExact };
  return start === undefined || end === undefined ? undefined : { count: BigInt(end - start), isExact: start === end };
}

/** @throws MoldauError when no broker answers, as with the Kafka protocol */
export async function describeTraffic(
  source: ClientParts,
  brokers: readonly BrokerDescription[],
  options: CoordinatorOptions,
): Promise<ClusterTraffic> {
  const { answers, failures } = await askBrokers(source, brokers, ApiService.describeTraffic, {}, options);
  if (answers.length === 0 && failures[0] !== undefined) throw failures[0].error;
  const silent = [
    ...brokers.filter(({ fenced }) => fenced).map(({ brokerId }) => ({ nodeId: brokerId, reason: 'it is fenced' })),
    ...failures.map(({ brokerId, error }) => ({ nodeId: brokerId, reason: error.message })),
  ];
  return {
    brokers: answers.map(({ brokerId, response }): BrokerTraffic => {
      const sum = (name: keyof TrafficCounts): number => response.topics.reduce((all, each) => all + each[name], 0);
      const bytes = { bytesIn: sum('bytesIn'), bytesOut: sum('bytesOut') };
      return { brokerId, ...bytes, recordsIn: sum('recordsIn'), recordsOut: sum('recordsOut'), ...response };
    }),
    unanswered: silent.map((each) => ({ ...each, role: 'broker' })),
  };
}

/** The broker with the newest metadata names the topics, and the epochs of their leaders. @throws MoldauError when none answers */
export async function describeStorage(
  source: ClientParts,
  brokers: readonly BrokerDescription[],
  topics: readonly string[],
  options: CoordinatorOptions,
): Promise<StorageDescription> {
  const { answers, failures } = await askBrokers(source, brokers, ApiService.describeStorage, { topics }, options);
  const responses = answers.map(({ response }) => response).sort((a, b) => b.metadataOffset - a.metadataOffset);
  const [newest] = responses;
  if (newest === undefined) throw failures[0]?.error ?? new MoldauError('BROKER_NOT_AVAILABLE', 'all brokers are down');
  const byLeadership = (list: 'partitions' | 'diskOnlyPartitions'): Map<string, PartitionStorage> => {
    const all = responses.flatMap((response) => (response.storeId === newest.storeId ? response[list] : []));
    return new Map(all.map((each) => [`${partitionKey(each)}@${each.leaderEpoch}`, storageOf(each)]));
  };
  const [known, diskOnly] = [byLeadership('partitions'), byLeadership('diskOnlyPartitions')];
  const described = newest.topics.map(({ name, leaderEpochs, undeleteMs }) => {
    const keys = leaderEpochs.map((epoch, partition) => `${partitionKey({ topic: name, partition })}@${epoch}`);
    const diskOnlyPartitions = keys.flatMap((key) => diskOnly.get(key) ?? []);
    return {
      name,
      partitions: keys.flatMap((key) => known.get(key) ?? []),
      unknownPartitions: keys.flatMap((key, partition) => (known.has(key) ? [] : partition)),
      ...(diskOnlyPartitions.length > 0 && { diskOnlyPartitions }),
      undeleteMs,
    };
  });
  const { location, storeId } = newest;
  return { location, storeId, topics: described.sort((left, right) => (left.name < right.name ? -1 : 1)) };
}

function storageOf({ partition, bucketBytes, localBytes, ...stored }: StoredPartition): PartitionStorage {
  return {
    partition,
    startOffset: BigInt(stored.startOffset),
    localStartOffset: BigInt(stored.localStartOffset),
    uploadedEndOffset: BigInt(stored.uploadedEndOffset),
    endOffset: BigInt(stored.endOffset),
    bucketBytes,
    localBytes,
    damagedOffsets: stored.damagedOffsets,
    replicas: stored.replicas.map((each) => ({ ...each, localStartOffset: BigInt(each.localStartOffset) })),
  };
}

export function logDirOf({
  sizeBytes,
  totalBytes,
  usableBytes,
  fileSystem,
  cordoned,
  drained,
  stalledMs,
  ...directory
}: LogDirInfo): LogDirDescription {
  return {
    ...directory,
    ...(sizeBytes !== undefined && { sizeBytes }),
    ...(totalBytes !== undefined && { totalBytes }),
    ...(usableBytes !== undefined && { usableBytes }),
    ...(fileSystem !== undefined && { fileSystem }),
    ...(cordoned !== undefined && { cordoned }),
    ...(drained !== undefined && { drained }),
    ...(stalledMs !== undefined && { stalledMs }),
  };
}

/** Asks each unfenced broker. One that refuses may just have restarted, and is asked once more. The results are sorted by broker. */
async function askBrokers<Request, Response>(
  { connections, ports }: ClientParts,
  brokers: readonly BrokerDescription[],
  method: UnaryMethod<Request, Response>,
  request: Request,
  { timeoutMs, signal }: CoordinatorOptions,
): Promise<{
  readonly answers: readonly { readonly brokerId: number; readonly response: Response }[];
  readonly failures: readonly { readonly brokerId: number; readonly error: MoldauError }[];
}> {
  const limits = { timeoutMs: Math.min(timeoutMs, BROKER_TIMEOUT_MS), ...(signal && { signal }) };
  const asked = brokers.filter(({ fenced }) => !fenced).sort((left, right) => left.brokerId - right.brokerId);
  const ask = async (address: string): Promise<Response> => {
    try {
      return await connections.channel(address).call(method, request, limits);
    } catch (error) {
      const leftMs = limits.timeoutMs - NEXT_DIAL_MS;
      if (!(error instanceof RpcError && error.code === 'refused') || leftMs <= 0) throw error;
      await sleep(ports.timers, NEXT_DIAL_MS, signal);
      return await connections.channel(address).call(method, request, { ...limits, timeoutMs: leftMs });
    }
  };
  const results = await Promise.all(
    asked.map(async ({ brokerId, grpcAddress }) => {
      try {
        return { brokerId, response: await ask(grpcAddress) };
      } catch (thrown) {
        throwIfAborted(signal);
        const error = errorFromCall(thrown);
        if (error instanceof MoldauError) return { brokerId, error };
        throw error;
      }
    }),
  );
  return {
    answers: results.flatMap((each) => (each.error === undefined ? [each] : [])),
    failures: results.flatMap((each) => (each.error === undefined ? [] : [each])),
  };
}

function bigintOf(offset: number | undefined): bigint | undefined {
  return offset === undefined ? undefined : BigInt(offset);
}
