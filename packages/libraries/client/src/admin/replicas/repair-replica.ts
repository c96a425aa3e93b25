import { topicConflict } from '@moldau/base';
import { ReplicaApiService } from '@moldau/proto';
import { checkPartition } from '../../core/base/checks.ts';
import { MoldauError } from '../../core/base/errors.ts';
import { delay } from '../../core/base/waiting.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { type ChangeOptions, callOptions } from '../calls/admin-options.ts';
import type { ExpectedTopicId } from '../calls/admin-types.ts';
import { locatePartition } from './replica-calls.ts';

/** A replica that is to be replaced with a copy of another one. */
export interface ReplicaRepair extends ExpectedTopicId {
  readonly topic: string;
  readonly partition: number;
  /** The broker whose replica is replaced. */
  readonly brokerId: number;
  /** The broker whose replica is right. */
  readonly sourceId: number;
}

/** Options of `Admin.repairReplica`. */
export interface RepairOptions extends ChangeOptions {
  /** Also repairs if the other in-sync replicas are too few for writes during the copy. Default false. */
  readonly allowWritePause?: boolean | undefined;
  /** Called with the offset that the new copy has reached. */
  readonly onProgress?: ((offset: bigint) => void) | undefined;
}

const POLL_MS = 200;

/** Implements `Admin.repairReplica`. */
export async function repairReplica(source: ClientParts, repair: ReplicaRepair, options: RepairOptions): Promise<void> {
  const { partition, brokerId, sourceId } = repair;
  checkPartition('brokerId', brokerId);
  checkPartition('sourceId', sourceId);
  const { validateOnly = false, allowWritePause = false } = options;
  const { topicId, ask } = await locatePartition(source, repair, options);
  const conflict = topicConflict(repair.topic, { expected: repair.expectedTopicId, present: topicId });
  if (conflict !== undefined) throw new MoldauError('CONFLICT', conflict);
  const request = { topicId, partition, brokerId, sourceId, validateOnly, allowWritePause };
  source.metadata.saw((await ask(brokerId, ReplicaApiService.repairReplica, request)).metadataOffset);
  if (validateOnly) return;
  const { clock, timers } = source.ports;
  const { timeoutMs, signal } = callOptions(options);
  for (let last = { offset: -1, atMs: clock.nowMs() }; clock.nowMs() - last.atMs < timeoutMs; ) {
    const copy = await ask(brokerId, ReplicaApiService.describeReplicaCopy, { topicId, partition });
    source.metadata.saw(copy.metadataOffset);
    if (copy.isGivenUp) {
      const message = `broker ${brokerId} keeps its old replica of ${repair.topic}/${partition}: it has no room for a second copy, or was elected meanwhile`;
      throw new MoldauError('REPLICA_NOT_AVAILABLE', message);
    }
    if (!copy.isCopying && copy.isInSync) return;
    if (copy.isCopying && copy.copiedEnd !== last.offset) {
      last = { offset: copy.copiedEnd, atMs: clock.nowMs() };
      options.onProgress?.(BigInt(copy.copiedEnd));
    }
    await delay(timers, POLL_MS, signal);
  }
  const message = `the repair of ${repair.topic}/${partition} on broker ${brokerId} has made no progress for ${timeoutMs} ms; the broker keeps trying, if the partition has a leader`;
  throw new MoldauError('TIMED_OUT', message);
}
