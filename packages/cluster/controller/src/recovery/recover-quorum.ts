/**
 * `moldau cluster quorum recover`, on ports. It keeps no state: each run surveys the nodes, and does what is left.
 * Controllers are changed in the order of their ids, and only if they are as surveyed. Of two runs at once, the second
 * therefore fails at the first controller, or sees the quorum of the first and completes it.
 */
import { type NodeId, type Ports, present, RequestError, randomUuid } from '@moldau/base';
import {
  allUnelected,
  type ClusterImage,
  compareHistories,
  decodeSnapshot,
  encodeSnapshot,
  historyOf,
  inSyncMinimum,
  newRecoveryId,
  recoveredImage,
  recoveryIdOf,
  recoveryOffsetOf,
} from '@moldau/metadata';
import type { UnelectedPartition } from '@moldau/proto';
import { type BrokerLog, judgeLogs } from './judge-logs.ts';
import { planRecovery, type RecoveryPlan } from './plan-recovery.ts';
import { RecoveredQuorum } from './recovered-quorum.ts';
import { type SurveyStart, surveyCluster } from './survey-cluster.ts';

export interface RecoveryOptions extends SurveyStart {
  /** A node of the history to recover, if the nodes have several. */
  readonly from?: NodeId | undefined;
  /** Time for the new quorum to elect its leaders, in ms. */
  readonly waitMs: number;
  /** Called before any change. To approve of a plan of the kind `found` confirms that its silent nodes are stopped. */
  approve(plan: RecoveryPlan, atRisk: readonly UnelectedPartition[]): Promise<boolean>;
  /** Called with the partitions that stay offline. With true, the best log that has answered leads each. */
  acceptLoss(partitions: readonly UnelectedPartition[]): Promise<boolean>;
}

export type RecoveryOutcome =
  | { readonly kind: 'declined' }
  /** Too few of the controllers run. They go on by themselves when they are started. */
  | { readonly kind: 'installed' }
  | {
      readonly kind: 'active';
      readonly voterIds: readonly NodeId[];
      readonly offline: readonly UnelectedPartition[];
      /** Set if brokers run, but have not joined. They may have the missing records, so no loss was accepted. */
      readonly unjoinedIds?: readonly NodeId[];
    };

/** @throws RequestError, RpcError, DiskError, QuorumDirectoryError; it may then be called again */
export async function recoverQuorum(
  ports: Pick<Ports, 'rpc' | 'clock' | 'timers' | 'random'>,
  options: RecoveryOptions,
): Promise<RecoveryOutcome> {
  const shown = planRecovery(await surveyCluster(ports, options), options);
  const source = decodeSnapshot((await shown.source.survivor.survey({ withSnapshot: true })).snapshot);
  const imageOf = ({ kind, nodes }: RecoveryPlan): ClusterImage => {
    const at = {
      wallMs: ports.clock.wallMs(),
      termMax: Math.max(...nodes.map((node) => Math.max(node.term, node.history.epoch))),
    };
    return kind === 'found' ? recoveredImage(source, newRecoveryId(source, at, ports.random)) : source;
  };
  if (!(await options.approve(shown, atRisk(imageOf(shown), shown)))) return { kind: 'declined' };
  // The question may have been open for long, and the old quorum may be back.
  const plan = shown.kind === 'found' ? planRecovery(await surveyCluster(ports, options), options) : shown;
  const [read, newest] = [historyOf(source), plan.source.history];
  if (
    outline(plan) !== outline(shown) ||
    read.recoveryId !== newest.recoveryId ||
    compareHistories(read, newest) !== 'includes'
  )
    throw new RequestError(
      'INVALID_REQUEST',
      'the nodes have changed since they were shown. Nothing was done: run the command again',
    );
  const image = imageOf(plan);
  await install(ports, plan, image);

  const running = plan.controllers.filter(({ survivor }) => survivor.isRunning);
  if (running.length * 2 <= plan.controllers.length && !plan.source.hasQuorum) return { kind: 'installed' };
  const quorum = new RecoveredQuorum(ports, running, options.waitMs);
  const voterIds = await quorum.makeVoters();
  const brokers = plan.nodes.filter(
    (node) => !node.isController && node.survivor.isRunning && node.history.clusterId === source.clusterId,
  );
  const unjoinedIds = await quorum.awaitBrokers(brokers, recoveryIdOf(image));
  const joinedIds = brokers.map(({ nodeId }) => nodeId).filter((id) => !unjoinedIds.includes(id));
  let offline = await quorum.awaitElections(joinedIds);
  if (unjoinedIds.length > 0) return { kind: 'active', voterIds, offline, unjoinedIds };
  if (offline.length > 0 && (await options.acceptLoss(offline))) offline = await quorum.electBest(offline);
  return { kind: 'active', voterIds, offline };
}

async function install({ random }: Pick<Ports, 'random'>, plan: RecoveryPlan, image: ClusterImage): Promise<void> {
  const { clusterId, recoveryId } = historyOf(image);
  const isFirst = image.offset === recoveryOffsetOf(recoveryId);
  const snapshot = isFirst ? encodeSnapshot(image) : new Uint8Array();
  const voters = plan.kind === 'found' ? plan.controllers.flatMap(({ self }) => self ?? []) : plan.source.voters;
  for (const node of plan.controllers.filter((each) => each.recoveryId !== recoveryId)) {
    const { directoryId } = present(node.self, 'the directory of a controller');
    await node.survivor.install?.({
      clusterId,
      recoveryId,
      surveyedDirectoryId: directoryId,
      surveyedRecoveryId: node.recoveryId,
      // Once the quorum works, this may be an old copy of a directory that has voted in it.
      directoryId: isFirst ? directoryId : randomUuid(random),
      snapshot,
      voters: isFirst ? voters : [],
    });
  }
}

/** Returns the partitions that stay offline even if each broker with this history has its logs whole. */
function atRisk(image: ClusterImage, { nodes, source }: RecoveryPlan): UnelectedPartition[] {
  const kept = nodes.filter(
    ({ isController, history }) =>
      !isController && history.clusterId !== '' && compareHistories(source.history, history) === 'includes',
  );
  const logs = kept.map(
    ({ nodeId }): BrokerLog => ({ brokerId: nodeId, endOffset: 0, epochs: [], doubt: 'unspecified' }),
  );
  const silent = [...image.brokers.keys()].filter((id) => !kept.some(({ nodeId }) => nodeId === id));
  return allUnelected(image).flatMap((each) => {
    const topic = present(image.topics.get(each.state.topicId), 'the topic of a partition').name;
    const { doubt, silentIds } = judgeLogs(each, logs, silent, inSyncMinimum(image, topic));
    return doubt === undefined ? [] : [{ topic, partition: each.state.partition, reason: doubt, silentIds }];
  });
}

function outline({ kind, controllers, silent }: RecoveryPlan): string {
  return JSON.stringify([kind, ...[controllers, silent].map((nodes) => nodes.map(({ nodeId }) => nodeId).sort())]);
}
