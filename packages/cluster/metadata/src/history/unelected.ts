/**
 * The partitions that have had no leader since a recovery. Their ISR and ELR are empty, so that no usual rule elects a
 * replica. A note for each keeps what the election from the logs must know: `TOPIC_ID/PARTITION` = `LISTED;INCOMPLETE`.
 */

import { NO_LEADER, type NodeId } from '@moldau/base';
import type { MetadataRecord } from '@moldau/proto';
import { type ClusterImage, partitionOf } from '../image/cluster-image.ts';
import { noteRecord, notesOf } from '../image/history.ts';
import { lastRecoveryEpoch } from '../image/last-recovery.ts';
import type { PartitionState } from '../image/partition-state.ts';

export interface Unelected {
  readonly state: PartitionState;
  /** ISR and ELR of the surviving metadata. They have what was acknowledged until that metadata, and maybe no more. */
  readonly listed: readonly NodeId[];
  /** The replicas that may have lost records since that metadata. */
  readonly incomplete: readonly NodeId[];
}

export function unelectedOf(image: ClusterImage, state: PartitionState | undefined): Unelected | undefined {
  const note = state && notesOf(image, 'unelected').get(keyOf(state));
  if (state === undefined || note === undefined || state.isr.length + state.elr.length > 0) return undefined;
  if (!isInRecoveryEpoch(image, state)) return undefined;
  const [listed = [], incomplete = []] = note.split(';').map((ids) => (ids === '' ? [] : ids.split(',').map(Number)));
  return { state, listed, incomplete };
}

export function allUnelected(image: ClusterImage): Unelected[] {
  return [...notesOf(image, 'unelected').keys()].flatMap((key) => byKey(image, key) ?? []);
}

export function unelectedRecord({ state, listed, incomplete }: Unelected): MetadataRecord {
  return noteRecord('unelected', keyOf(state), `${listed.join()};${incomplete.join()}`);
}

/** Notes that replicas of this broker may have lost records. The broker tells that only once. */
export function incompleteRecords(
  image: ClusterImage,
  brokerId: NodeId,
  hasLost: (state: PartitionState) => boolean,
): MetadataRecord[] {
  return allUnelected(image)
    .filter(({ state, incomplete }) => !incomplete.includes(brokerId) && hasLost(state))
    .map((each) => unelectedRecord({ ...each, incomplete: [...each.incomplete, brokerId] }));
}

/** Removes the notes of partitions that have got a leader, or were deleted. */
export function electedRecords(image: ClusterImage): MetadataRecord[] {
  const ended = [...notesOf(image, 'unelected').keys()].filter((key) => byKey(image, key) === undefined);
  return ended.map((key) => noteRecord('unelected', key));
}

/** Belongs into the batch that elects a log with all acknowledged records. After an unclean election the note goes later. */
export function provenRecord(partition: Pick<PartitionState, 'topicId' | 'partition'>): MetadataRecord {
  return noteRecord('unelected', keyOf(partition));
}

/** Whether the batch that has made this image has elected a leader that may lack acknowledged records. */
export function isUncleanElection(image: ClusterImage, before: PartitionState, leader: NodeId): boolean {
  if (before.leader !== NO_LEADER || [...before.isr, ...before.elr].includes(leader)) return false;
  const isFirst = before.leaderEpoch > 0 && before.leaderEpoch === lastRecoveryEpoch(image);
  return !isFirst || notesOf(image, 'unelected').has(keyOf(before));
}

/** The failover of a mirror raises the epoch without an election. */
function isInRecoveryEpoch(image: ClusterImage, { leaderEpoch, failoverEpoch }: PartitionState): boolean {
  return leaderEpoch === lastRecoveryEpoch(image) || leaderEpoch === failoverEpoch;
}

function keyOf({ topicId, partition }: Pick<PartitionState, 'topicId' | 'partition'>): string {
  return `${topicId}/${partition}`;
}

function byKey(image: ClusterImage, key: string): Unelected | undefined {
  const [topicId = '', partition] = key.split('/');
  return unelectedOf(image, partitionOf(image, topicId, Number(partition)));
}
