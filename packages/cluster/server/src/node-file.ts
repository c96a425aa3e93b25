import { readFile, rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { isError, type NodeId } from '@moldau/base';
import { diskError, retryWhileBusy } from '@moldau/host';

/** Description of a running node in `node.json` in its directory. A clean stop deletes the file. */
export interface NodeInfo {
  readonly role: 'broker' | 'controller' | 'combined';
  readonly id: NodeId;
  /** The process to signal for a stop. For a shard, this is the supervisor of its unit. */
  readonly pid: number;
  /** The own process of a shard. */
  readonly shardPid?: number;
  /** A random id among the arguments of that process. It tells the shard from a later process with its pid. */
  readonly shardRunId?: string | undefined;
  /** `host:port` for clients and peers; for a combined node that of the broker. */
  readonly grpc: string;
  /** `host:port` for Kafka clients; absent if the node does not serve them. */
  readonly kafka?: string;
  readonly admin: string;
  /** Unix time in ms. */
  readonly startedAt: number;
}

const NODE_FILE = 'node.json';

/** Replaces the file atomically: a reader sees the old file, no file, or the complete new one. @throws DiskError */
export async function writeNodeInfo(directory: string, info: NodeInfo): Promise<void> {
  const file = path.join(directory, NODE_FILE);
  const temporary = `${file}.${info.pid}.tmp`;
  try {
    await writeFile(temporary, `${JSON.stringify(info, undefined, 2)}\n`);
    await retryWhileBusy(() => rename(temporary, file));
  } catch (error) {
    throw diskError(error, file, 'write');
  }
}

export async function removeNodeInfo(directory: string): Promise<void> {
  await retryWhileBusy(() => rm(path.join(directory, NODE_FILE), { force: true }));
}

/** Returns the node that runs in this directory, or ran until it was killed; undefined if there is none. */
export async function readNodeInfo(directory: string): Promise<NodeInfo | undefined> {
  try {
    return JSON.parse(await readFile(path.join(directory, NODE_FILE), 'utf8')) as NodeInfo;
  } catch (error) {
    if (isError(error) && 'code' in error && (error.code === 'ENOENT' || error.code === 'ENOTDIR')) {
      return undefined;
    }
    throw error;
  }
}
