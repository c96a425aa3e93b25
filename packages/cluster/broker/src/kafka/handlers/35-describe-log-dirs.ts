import { DiskError, errorNumber, getOrCreate, NO_ERROR } from '@moldau/base';
import { describeLogDirs, type RequestOf, type ResponseInput } from '@moldau/kafka-protocol';
import type { LogDirectory } from '@moldau/log';
import type { ReplicaLogDir } from '@moldau/proto';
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
    const replicas = context.moves.describe().filter(({ topic, partition }) => isAsked(topic, partition));
    const usable = online.map((directory) => describe(context, directory, replicas));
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
  { cordons, disk, disks, requests }: KafkaContext,
  directory: LogDirectory,
  replicas: readonly ReplicaLogDir[],
): Promise<Directory> {
  const { path } = directory;
  const topics = topicsIn(path, replicas);
  // A new query of a stalled disk would wait too.
  const known = disks.unansweredMs(path) === undefined ? undefined : directory.lastSpace;
  try {
    const { totalBytes, freeBytes } = known ?? (await disk.space(path));
    const cordoned = cordons.isCordoned(directory);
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

/** A replica that moves is listed in its target too, as a future one. Only that one has a lag. */
function topicsIn(directory: string, replicas: readonly ReplicaLogDir[]): Topic[] {
  const topics = new Map<string, Partition[]>();
  for (const { topic, partition: partitionIndex, path, sizeBytes, future } of replicas) {
    const isFutureKey = future?.path === directory;
    if (path !== directory && !isFutureKey) continue;
    const [partitionSize, offsetLag] = isFutureKey ? [future.copiedBytes, future.offsetLag] : [sizeBytes, 0];
    getOrCreate(topics, topic, () => []).push({ partitionIndex, partitionSize, offsetLag, isFutureKey });
  }
  return [...topics].map(([name, partitions]) => ({ name, partitions }));
}
