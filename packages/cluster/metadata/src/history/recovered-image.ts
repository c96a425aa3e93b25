/**
 * The first metadata of a recovered quorum. The lost quorum may have given out higher numbers than any survivor knows.
 * So all counters continue from the time of the recovery, as after the failover of a mirror (failover-epoch.ts).
 */
import { type MetadataOffset, NO_LEADER, type Random, RequestError, randomUuid } from '@moldau/base';
import type { MetadataRecord } from '@moldau/proto';
import { allPartitions, type ClusterImage, EMPTY_IMAGE } from '../image/cluster-image.ts';
import { historyOf, isHistoryNote, noteRecord, notesOf, recoveryEpochOf } from '../image/history.ts';
import { ImageBuilder } from '../image/image-builder.ts';
import { imageToRecords, producerIdsRecord } from '../image/snapshot.ts';
import { failoverEpochAt, failoverEpochOfId, firstProducerIdOf } from '../partition/failover-epoch.ts';
import { unelectedOf, unelectedRecord } from './unelected.ts';

/** The distance from the highest known epoch, for the case that the clock is not ahead of it. */
const UNSEEN_EPOCHS = 1_000;
const EPOCH_MAX = 2 ** 31 - 1;
const OFFSETS_PER_EPOCH = 2 ** 20;

/** Returns the offset of a recovery's first metadata. */
export function recoveryOffsetOf(recoveryId: string): MetadataOffset {
  return recoveryEpochOf(recoveryId) * OFFSETS_PER_EPOCH;
}

/**
 * @param at.termMax the highest term that any node has told of
 * @throws RequestError if the epochs are at their end
 */
export function newRecoveryId(
  source: ClusterImage,
  at: { readonly wallMs: number; readonly termMax: number },
  random: Random,
): string {
  const ofOffset = Math.ceil(source.offset / OFFSETS_PER_EPOCH);
  let known = Math.max(at.termMax, source.epoch, ofOffset, failoverEpochOfId(source.nextProducerId));
  for (const { leaderEpoch, partitionEpoch } of allPartitions(source))
    known = Math.max(known, leaderEpoch, partitionEpoch);
  const epoch = Math.max(known, failoverEpochAt(at.wallMs)) + UNSEEN_EPOCHS;
  if (epoch + UNSEEN_EPOCHS > EPOCH_MAX)
    throw new RequestError('INVALID_REQUEST', `the metadata has the epoch ${known}, which cannot be raised`);
  return `${epoch}-${randomUuid(random)}`;
}

/** Returns the source with all brokers fenced, no leaders, and raised counters. Its level stays. */
export function recoveredImage(source: ClusterImage, id: string): ClusterImage {
  const at = { epoch: recoveryEpochOf(id), offset: recoveryOffsetOf(id) };
  const builder = new ImageBuilder(EMPTY_IMAGE, at);
  for (const record of imageToRecords(source)) {
    const kept = recoveredRecord(record, at);
    if (kept !== undefined) builder.apply(kept);
  }
  builder.apply(producerIdsRecord(firstProducerIdOf(at.epoch)));
  const { recoveryId, marks } = historyOf(source);
  const notes = new Map(notesOf(source, 'recovery')).set('id', id).set('clusterManifest', source.clusterManifest);
  // A broker may have metadata from before the first mark.
  for (const markId of ['', marks[0]?.id]) notes.set(sourceKey(recoveryId, markId), String(source.offset));
  for (const [name, value] of notes) builder.apply(noteRecord('recovery', name, value));
  for (const state of allPartitions(source)) {
    const ofEarlierRecovery = unelectedOf(source, state);
    builder.apply(
      unelectedRecord(ofEarlierRecovery ?? { state, listed: [...state.isr, ...state.elr], incomplete: [] }),
    );
  }
  return builder.finish().image;
}

/** Whether metadata from before a recovery has batches that the source of that recovery lacked. */
export function hasUnrecoveredBatches({ own, recovered }: Record<'own' | 'recovered', ClusterImage>): boolean {
  return own.offset > (sourceOffset({ own, recovered }) ?? 0);
}

/** Whether metadata from before a recovery is that of emptied controllers, and has no topic to lose. */
export function isOfEmptyQuorum({ own, recovered }: Record<'own' | 'recovered', ClusterImage>): boolean {
  return own.topics.size === 0 && sourceOffset({ own, recovered }) === undefined;
}

/** Returns up to where the history of `own` was recovered; undefined if no recovery was made from it. */
function sourceOffset({ own, recovered }: Record<'own' | 'recovered', ClusterImage>): MetadataOffset | undefined {
  const { recoveryId, marks } = historyOf(own);
  const note = notesOf(recovered, 'recovery').get(sourceKey(recoveryId, marks[0]?.id));
  return note === undefined ? undefined : Number(note);
}

/** Whether no cluster manifest was saved since a recovery. The lost quorum may then have stored a later name. */
export function hasRecoveredManifest(image: ClusterImage): boolean {
  return notesOf(image, 'recovery').get('clusterManifest') === image.clusterManifest;
}

/** Names the history from which a recovery was made. */
function sourceKey(recoveryId: string, firstMarkId = ''): string {
  return `source/${recoveryId}/${firstMarkId}`;
}

function recoveredRecord(
  whole: MetadataRecord,
  { epoch, offset }: Pick<ClusterImage, 'epoch' | 'offset'>,
): MetadataRecord | undefined {
  const { record } = whole;
  switch (record?.kind) {
    case 'registerBroker':
      // No run has this epoch and incarnation, so each broker registers again.
      return { record: { ...record, value: { ...record.value, brokerEpoch: offset, incarnationId: '' } } };
    case 'partition': {
      const unled = { leader: NO_LEADER, isr: [], elr: [], leaderEpoch: epoch, partitionEpoch: epoch };
      return { record: { ...record, value: { ...record.value, ...unled } } };
    }
    case 'config':
      return isHistoryNote({ type: record.value.resourceType, name: record.value.resourceName }) ? undefined : whole;
    case 'brokerState':
    case 'stopReservation':
      return undefined;
    default:
      return whole;
  }
}
