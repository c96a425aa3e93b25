/** The admin's calls for the data directories of a broker. */

import { ApiService } from '@moldau/proto';
import { checkList, checkPartitions } from '../../core/base/checks.ts';
import { MoldauError } from '../../core/base/errors.ts';
import { checkTopicNames } from '../../core/base/topic-name.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import type { AdminOptions } from '../calls/admin-options.ts';
import type { LogDirDescription, ReplicaLogDir, ReplicaLogDirMove, ReplicaSize } from '../calls/admin-types.ts';
import { throwRejected } from '../calls/item-outcomes.ts';
import { logDirOf } from '../monitoring/usage-admin.ts';
import { askBroker } from './cluster-admin.ts';

export async function describeLogDirs(
  source: ClientParts,
  brokerId: number,
  options: AdminOptions & { readonly withSpace?: boolean | undefined },
): Promise<readonly LogDirDescription[]> {
  const request = { topics: [], withSpace: options.withSpace };
  return (await askBroker(source, brokerId, ApiService.describeLogDirs, request, options)).logDirs.map(logDirOf);
}

export async function describeReplicaLogDirs(
  source: ClientParts,
  brokerId: number,
  options: AdminOptions,
): Promise<readonly ReplicaLogDir[]> {
  return (await askBroker(source, brokerId, ApiService.describeReplicaLogDirs, {}, options)).replicas;
}

export async function describeReplicaSizes(
  source: ClientParts,
  brokerId: number,
  topics: readonly string[],
  options: AdminOptions,
): Promise<readonly ReplicaSize[]> {
  checkList('topics', topics);
  checkTopicNames(topics);
  return (await askBroker(source, brokerId, ApiService.describeLogDirs, { topics, withSpace: undefined }, options))
    .replicas;
}

export async function alterReplicaLogDirs(
  source: ClientParts,
  brokerId: number,
  moves: readonly ReplicaLogDirMove[],
  options: AdminOptions,
): Promise<void> {
  checkPartitions('moves', moves);
  checkTopicNames(moves.map(({ topic }) => topic));
  if (moves.some(({ path }) => typeof path !== 'string'))
    throw new MoldauError('INVALID_ARGUMENT', 'each move needs a path');
  const { outcomes } = await askBroker(source, brokerId, ApiService.alterReplicaLogDirs, { moves }, options);
  throwRejected(
    moves.map(({ topic, partition }) => ({ name: `${topic}/${partition}`, topic, partition })),
    outcomes,
  );
}

export async function replaceLogDir(
  source: ClientParts,
  brokerId: number,
  logDir: string,
  options: AdminOptions,
): Promise<void> {
  await askBroker(source, brokerId, ApiService.replaceLogDir, { logDir }, options);
}

/** A replica that a broker has set aside. It may be the last copy of its records. */
export interface StrayReplica {
  /** Its folder on the broker. */
  readonly path: string;
  readonly topicId: string;
  /** Empty if the metadata does not know the topic. */
  readonly topic: string;
  readonly partition: number;
  readonly sizeBytes: number;
}

/** The replicas that one broker has set aside. */
export interface StrayList {
  /** At most 10,000. */
  readonly strays: readonly StrayReplica[];
  /** Including those that are left out. */
  readonly count: number;
}

export function describeStrays(source: ClientParts, brokerId: number, options: AdminOptions): Promise<StrayList> {
  return askBroker(source, brokerId, ApiService.describeStrays, {}, options);
}

export async function discardStrays(
  source: ClientParts,
  brokerId: number,
  paths: readonly string[],
  options: AdminOptions,
): Promise<void> {
  checkList('paths', paths);
  if (paths.some((path) => typeof path !== 'string'))
    throw new MoldauError('INVALID_ARGUMENT', 'each path must be a string');
  await askBroker(source, brokerId, ApiService.discardStrays, { paths }, options);
}
