import { DiskError, errorNumber, NO_ERROR } from '@moldau/base';
import { describeLogDirs, type RequestOf, type ResponseInput } from '@moldau/kafka-protocol';
import type { LogDirectory, PartitionLog } from '@moldau/log';
import { type ClusterImage, isCordoned, topicById } from '@moldau/metadata';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

type Asked = RequestOf<typeof describeLogDirs>['topics'];
type Directory = ResponseInput<typeof describeLogDirs>['results'][number];
type Topic = Directory['topics'][number];
type Partition = Topic['partitions'][number];

/** Lists every data directory of this broker, also offline ones and ones without any of the requested partitions. */
export function describeLogDirsHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(describeLogDirs, async ({ topics }, call) => {
    const denial = context.authorizer.admit(call).clusterRejection('describeLogDirs');
    if (denial !== undefined) return { errorCode: errorNumber(denial.code), results: [] };
    const isAsked = filterOf(topics);
    const { online, offline } = context.directories;
    const usable = online.map((directory) => describe(context, directory, isAsked));
    const unusable = offline.map(({ directoryId, path }) => offlineDirectory(path === '' ? directoryId : path));
    return { errorCode: NO_ERROR, results: [...(await Promise.all(usable)), ...unusable] };
  });
}

function filterOf(topics: Asked): (topic: string, partition: number) => boolean {
  if (topics === null) return () => true;
  const asked = new Map<string, Set<number>>();
  for (const { topic, partitions } of topics) {
    const numbers = asked.get(topic) ?? new Set();
    for (const partition of partitions) numbers.add(partition);
    asked.set(topic, numbers);
  }
  return (topic, partition) => asked.get(topic)?.has(partition) === true;
}

async function describe(
  { disk, requests }: KafkaContext,
  directory: LogDirectory,
  isAsked: (topic: string, partition: number) => boolean,
): Promise<Directory> {
  const { path } = directory;
  const topics = topicsIn(requests.image(), directory, isAsked);
  try {
    const { totalBytes, freeBytes } = await disk.space(path);
    const cordoned = isCordoned(requests.image(), requests.nodeId);
    return { errorCode: NO_ERROR, logDir: path, topics, totalBytes, usableBytes: freeBytes, isCordoned: cordoned };
  } catch (error) {
    if (!(error instanceof DiskError)) throw error;
    requests.logger.warn('cannot read the free space of a data directory', { path, err: error });
    return offlineDirectory(path);
  }
}

function offlineDirectory(logDir: string): Directory {
  return { errorCode: errorNumber('KAFKA_STORAGE_ERROR'), logDir, topics: [] };
}

/** Leaves out replicas of topics that the metadata does not contain: their names are unknown. */
function topicsIn(
  image: ClusterImage,
  directory: LogDirectory,
  isAsked: (topic: string, partition: number) => boolean,
): Topic[] {
  const topics = new Map<string, Partition[]>();
  for (const log of directory.logs()) {
    const name = topicById(image, log.name.topicId)?.name;
    if (name === undefined || !isAsked(name, log.name.partition)) continue;
    const partitions = topics.get(name);
    if (partitions === undefined) topics.set(name, [partitionOf(log)]);
    else partitions.push(partitionOf(log));
  }
  return [...topics].map(([name, partitions]) => ({ name, partitions }));
}

/** The lag is 0, since a log's high watermark never exceeds its end, and replicas do not move between directories. */
function partitionOf({ name, sizeBytes }: PartitionLog): Partition {
  return { partitionIndex: name.partition, partitionSize: sizeBytes, offsetLag: 0, isFutureKey: false };
}
