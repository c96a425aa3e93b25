/** The archives in `samples/`, which hold what earlier versions have stored, and the nodes that run on them. */
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { freePort } from '@moldau/harness';
import type { NodeInfo } from '@moldau/server';
import type { CommandProcess } from '../support/command.ts';
import { step } from '../support/installed.ts';
import { combined, type LoneNodes } from '../support/lone-nodes.ts';

/** The commit of each release, and its highest level of `metadata.version`. Each has a sample `release-COMMIT`. */
export const RELEASES = [
  { commit: '375fce7', level: 1 },
  { commit: '5398f3a8', level: 9 },
  { commit: '723931fd', level: 16 },
  { commit: '42947a44', level: 17 },
  { commit: 'e32c85bea', level: 18 },
] as const;

/** The levels from which a release has transactions, workers, mirrors, streams and Connect; a bucket; declared queues. */
export const SINCE = { services: 9, bucket: 16, queues: 17 } as const;

export function archiveOf(sample: string): string {
  return path.join(import.meta.dirname, 'samples', `${sample}.tar.gz`);
}

/** Unpacks a sample into a folder, and returns that folder. */
export async function unpack(sample: string, folder: string): Promise<string> {
  mkdirSync(folder, { recursive: true });
  await step('tar', ['-x', '-z', '-f', archiveOf(sample), '-C', folder]);
  return folder;
}

/** Returns the settings of a broker whose bucket is the folder `bucket` of a sample. */
export function bucketOf(folder: string): Readonly<Record<string, string>> {
  return {
    'remote.log.storage.system.enable': 'true',
    'remote.log.storage.url': pathToFileURL(path.join(folder, 'bucket')).href,
    'remote.log.storage.secrets': 'the-public-secret-of-the-stored-sample',
  };
}

/** The nodes of a release's sample: a cluster of two brokers, of which one is the controller, and the source of its mirror. */
export interface ReleaseNodes {
  readonly grpc: readonly string[];
  /** Absent if the release has no mirrors. */
  readonly source: NodeInfo | undefined;
  readonly processes: readonly CommandProcess[];
}

/** @param of.checkout the folder of the release; by default this version runs */
export async function startReleaseNodes(
  nodes: LoneNodes,
  of: { readonly level: number; readonly checkout?: string; readonly settings?: Readonly<Record<string, string>> },
): Promise<ReleaseNodes> {
  const { level, checkout, settings } = of;
  const port = await freePort(2);
  const ofCluster = (name: string) => ({
    ...combined(port, path.join(nodes.root, name)),
    'default.replication.factor': '2',
    'group.initial.rebalance.delay.ms': '0',
    ...(level >= SINCE.bucket && bucketOf(nodes.root)),
    ...settings,
  });
  const source = {
    ...combined(port + 1, path.join(nodes.root, 'source')),
    listeners: `GRPC://127.0.0.1:0,KAFKA://127.0.0.1:0,CONTROLLER://127.0.0.1:${port + 1}`,
    'offsets.topic.num.partitions': '1',
  };
  const started = Object.entries({
    first: ofCluster('first'),
    second: { ...ofCluster('second'), 'node.id': '2', 'process.roles': 'broker', listeners: 'GRPC://127.0.0.1:0' },
    ...(level >= SINCE.services && { source }),
  }).map(([name, properties]) => ({ name, command: nodes.start(name, properties, [], checkout) }));
  const infos = await Promise.all(started.map(({ name, command }) => nodes.untilReady(name, command)));
  return {
    grpc: infos.slice(0, 2).map(({ grpc }) => grpc),
    source: infos[2],
    processes: started.map(({ command }) => command),
  };
}
