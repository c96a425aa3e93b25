/**
 * A broker's part in the recovery of a lost quorum: it hands out its metadata, and describes its logs for the elections.
 *
 * Acting on the recovered metadata destroys evidence: a missing log is created empty, one that is not assigned is set aside,
 * and newer metadata is replaced. So the broker first stores notes of all three.
 */
import {
  counted,
  type KeyValueStore,
  type NodeId,
  RequestError,
  type RpcHandler,
  topicPartitionKey,
  unaryHandler,
} from '@moldau/base';
import type { PartitionLog } from '@moldau/log';
import {
  aboutBroker,
  allUnelected,
  type ClusterImage,
  diffImages,
  encodeSnapshot,
  hasUnrecoveredBatches,
  isOfEmptyQuorum,
  type PartitionState,
  partitionOf,
  problemOf,
  recoveryIdOf,
  surveyOf,
  unelectedOf,
} from '@moldau/metadata';
import {
  type ClusterProblem,
  type DescribeLogsResponse,
  type LogDoubt,
  RecoveryNotes,
  RecoveryService,
  SurvivingLog,
} from '@moldau/proto';
import { incarnationNumber } from '../partitions/incarnation-number.ts';
import type { BrokerParts } from './broker-parts.ts';

/** Sorts after the keys of the applied metadata. Newer metadata is kept as a snapshot under `~recovery/ID`. */
const NOTES_KEY = '~recovery';
/** A log that has missed more leader epochs than these is simply behind. */
const EPOCHS_MAX = 4;
const REPORTED_MS = 7 * 86_400_000;

export async function loadRecoveryNotes(store: KeyValueStore): Promise<RecoveryNotes> {
  return RecoveryNotes.decode((await store.get(NOTES_KEY)) ?? new Uint8Array());
}

export class QuorumRecovery {
  readonly #parts: () => BrokerParts;
  #notes: RecoveryNotes;

  constructor(notes: RecoveryNotes, parts: () => BrokerParts) {
    this.#notes = notes;
    this.#parts = parts;
  }

  handlers(): RpcHandler[] {
    const { config, lease, link, observer, ports } = this.#parts();
    return [
      unaryHandler(RecoveryService.surveyNode, async (request) =>
        surveyOf(observer.image, request, {
          nodeId: config.nodeId,
          controllerAddresses: link.addresses,
          hasQuorum: !lease.over(ports.clock.nowMs()),
        }),
      ),
      unaryHandler(RecoveryService.describeLogs, async ({ recoveryId }) => this.#describeLogs(recoveryId)),
    ];
  }

  get problems(): ClusterProblem[] {
    const { config, ports } = this.#parts();
    const { lostChanges: cause, wallMs: sinceMs } = this.#notes;
    if (cause === '' || ports.clock.wallMs() > sinceMs + REPORTED_MS) return [];
    const summary = `broker ${config.nodeId} had newer metadata than the recovered quorum, and keeps a copy of it`;
    return [problemOf('metadata-lost', { summary, cause, sinceMs, ...aboutBroker(config.nodeId) })];
  }

  /** Stores the notes durably. The replicas must be idle, and the broker still has its earlier metadata. */
  async prepare(recovered: ClusterImage): Promise<void> {
    const recoveryId = recoveryIdOf(recovered);
    // The broker has stopped before it had saved the recovered metadata.
    if (this.#notes.recoveryId === recoveryId) return;
    const { config, directories, keyValues, logger, observer, ports } = this.#parts();
    const own = observer.image;
    const isNewer = hasUnrecoveredBatches({ own, recovered });
    const logs = this.#notes.logs.filter((log) => unelectedOf(own, partitionOf(own, log.topicId, log.partition)));
    for (const { state } of allUnelected(recovered)) {
      const { topicId, partition } = state;
      const found = directories.online.flatMap((directory) => directory.get(topicId, partition) ?? []);
      const id = incarnationOn(state, config.nodeId);
      const strays = found.filter(({ name }) => id === undefined || name.incarnation !== incarnationNumber(id));
      logs.push(...strays.map((log) => describeLog(log, 'stray')));
      const isMissing = found.length === strays.length && directories.offline.length === 0;
      const doubt = doubtOf(own, state, { nodeId: config.nodeId, isNewer, isMissing });
      if (doubt !== undefined) logs.push(SurvivingLog.create({ topicId, partition, doubt }));
    }
    const lostChanges = isNewer && !isOfEmptyQuorum({ own, recovered }) ? describeChanges(own, recovered) : '';
    const notes = { recoveryId, logs, lostChanges, wallMs: Math.floor(ports.clock.wallMs()) };
    const kept = isNewer ? [{ key: `${NOTES_KEY}/${recoveryId}`, value: encodeSnapshot(own) }] : [];
    await keyValues.write([...kept, { key: NOTES_KEY, value: RecoveryNotes.encode(notes) }], { sync: true });
    this.#notes = notes;
    const fields = { recoveryId, ownOffset: own.offset };
    if (lostChanges === '') logger.info('metadata continues from a recovered quorum', fields);
    else
      logger.warn('the recovered quorum lacks metadata of this broker, which keeps a copy', { ...fields, lostChanges });
  }

  #describeLogs(recoveryId: string): DescribeLogsResponse {
    const { observer, registration, replicas } = this.#parts();
    const { brokerEpoch } = registration;
    if (brokerEpoch === undefined || recoveryIdOf(observer.image) !== recoveryId)
      throw new RequestError('BROKER_NOT_AVAILABLE', 'this broker is not registered with the recovered quorum');
    const noted = Map.groupBy(this.#notes.logs, ({ topicId, partition }) => topicPartitionKey(topicId, partition));
    const logs = allUnelected(observer.image).flatMap(({ state: { topicId, partition } }) => {
      const notes = noted.get(topicPartitionKey(topicId, partition)) ?? [];
      const ofMoves = notes.filter(({ doubt }) => doubt !== 'incomplete');
      const replica = replicas.get(topicId, partition);
      if (replica?.role.kind !== 'idle' || replica.isChanging) return ofMoves;
      const doubt = ofMoves.length < notes.length ? 'incomplete' : 'unspecified';
      return [...ofMoves, describeLog(replica.log, replica.log.damagedAt === undefined ? doubt : 'damaged')];
    });
    return { brokerEpoch, logs };
  }
}

/** Returns what the broker's earlier metadata says against a partition of the recovered one. */
function doubtOf(
  own: ClusterImage,
  state: PartitionState,
  { nodeId, isNewer, isMissing }: { readonly nodeId: NodeId; readonly isNewer: boolean; readonly isMissing: boolean },
): LogDoubt | undefined {
  const known = partitionOf(own, state.topicId, state.partition);
  const areSame = (other: PartitionState) =>
    other.replicas.length === state.replicas.length &&
    other.replicas.every(({ brokerId, incarnationId }) => incarnationOn(state, brokerId) === incarnationId);
  if (isNewer && known !== undefined && !areSame(known)) return 'moved';
  const id = incarnationOn(state, nodeId);
  if (id === undefined) return undefined;
  // A broker that never learned of its replica has lost nothing.
  if (isMissing && (isNewer || own.offset === 0 || (known && incarnationOn(known, nodeId)) === id)) return 'incomplete';
  // It may have reported a loss to the old quorum, and does not repeat that.
  return isNewer && known !== undefined && ![...known.isr, ...known.elr].includes(nodeId) ? 'incomplete' : undefined;
}

function incarnationOn({ replicas }: PartitionState, nodeId: NodeId): string | undefined {
  return replicas.find(({ brokerId }) => brokerId === nodeId)?.incarnationId;
}

function describeLog({ name: { topicId, partition }, endOffset, epochs }: PartitionLog, doubt: LogDoubt): SurvivingLog {
  return { topicId, partition, endOffset, epochs: epochs.entries.slice(-EPOCHS_MAX), doubt };
}

/** It has no names, because a user may see a broker's problems without the right to describe its topics. */
function describeChanges(own: ClusterImage, recovered: ClusterImage): string {
  const delta = diffImages(recovered, own);
  const counts = {
    topic: delta.topicsCreated.length + delta.topicsDeleted.length,
    'added partition': delta.partitions.filter(({ before, after }) => !before && recovered.topics.has(after.topicId))
      .length,
    config: delta.configs.filter(({ type }) => type !== 'founding').length,
    ACL: delta.acls.length,
    login: delta.credentials.length + delta.tokens.length,
    'team member': delta.teamMembers.length,
    quota: delta.quotas.length,
  };
  const parts = Object.entries(counts).flatMap(([noun, count]) => (count === 0 ? [] : [counted(count, noun)]));
  return `the two differ ${parts.length === 0 ? 'only in the state of brokers and partitions' : `in ${parts.join(', ')}`}`;
}
