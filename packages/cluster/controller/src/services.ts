import {
  NO_LEADER,
  type Ports,
  RequestError,
  type RpcHandler,
  streamHandler,
  type UnaryMethod,
  unaryHandler,
} from '@moldau/base';
import { type ClusterImage, checkMirrorGuard, historyOf } from '@moldau/metadata';
import type { MirrorGuard } from '@moldau/proto';
import { ControllerService, type DescribeQuorumResponse, type QuorumReplica, RecoveryService } from '@moldau/proto';
import { type Replica, replicaName } from '@moldau/raft';
import { createWhenStarted } from './brokers/create-when-started.ts';
import { createAcls, deleteAcls } from './managers/acls.ts';
import { registerBroker, unregisterBroker } from './managers/brokers.ts';
import { beginAdoption, finishAdoption } from './managers/bucket-recoveries.ts';
import { alterClientQuotas } from './managers/client-quotas.ts';
import { alterConfigs } from './managers/configs.ts';
import type { Decision, DecisionContext } from './managers/decision.ts';
import { declareLists } from './managers/declared-lists.ts';
import { createDelegationToken, setDelegationTokenExpiry } from './managers/delegation-tokens.ts';
import { withFailovers } from './managers/failovers.ts';
import { describeFeatures, updateFeatures } from './managers/features.ts';
import { withinBudget } from './managers/metadata-budget.ts';
import { alterMirrorPoint } from './managers/mirror-points.ts';
import { alterMirror, withinMirrorBudget } from './managers/mirrors.ts';
import { withinPartitionMemory } from './managers/partition-memory.ts';
import { allocateProducerIds } from './managers/producer-ids.ts';
import { deleteQueue, storeQueue } from './managers/queue-declarations.ts';
import { alterPartitionReassignments } from './managers/reassignments.ts';
import { renewLeaders } from './managers/renewals.ts';
import { prepareRepair } from './managers/repairs.ts';
import { alterPartition, electLeaders, reportReplicas } from './managers/replication.ts';
import { beginRestore, continueRestore, createFromHeads, openStore } from './managers/restores.ts';
import { alterScramCredentials } from './managers/scram-credentials.ts';
import { removeTail } from './managers/tail-removals.ts';
import { alterTeams } from './managers/teams.ts';
import { confirmKeeper, resetStore } from './managers/tiers.ts';
import { createPartitions, deleteTopics } from './managers/topics.ts';
import { importUsers } from './managers/user-imports.ts';
import { withConvertedPoint } from './old-formats/index.ts';
import type { QuorumController } from './quorum-controller.ts';
import type { QuorumNode } from './quorum-node.ts';
import { answerMayStop } from './stops/may-stop.ts';
import type { BatchCause } from './timeline/batch-events.ts';

/** Returns the handlers of one controller. Only the active controller answers requests that change metadata. */
export function controllerHandlers(
  ports: Pick<Ports, 'crypto' | 'clock' | 'timers'>,
  controller: QuorumController,
  quorum: QuorumNode,
): readonly RpcHandler[] {
  const decided = <Request, Response>(
    method: UnaryMethod<Request, Response>,
    decide: (image: ClusterImage, request: Request, context: DecisionContext) => Decision<Response>,
    /** Returns the cause for the timeline. Only requests that can change brokers or partitions have one. */
    causeOf?: (request: Request) => BatchCause,
  ): RpcHandler =>
    unaryHandler(method, (request) =>
      controller.submit((image, context) => decide(image, request, context), causeOf?.(request)),
    );
  /** For requests with which clients add metadata. What the cluster writes to stay in service is never refused. */
  const budgeted = <Request, Response>(
    method: UnaryMethod<Request, Response>,
    decide: (image: ClusterImage, request: Request, context: DecisionContext) => Decision<Response>,
  ): RpcHandler =>
    decided(method, (image, request, context) => withinBudget(image, decide(image, request, context), context));
  const requested = (what: string): BatchCause => ({ text: `a client requested ${what}` });

  const service = ControllerService;
  return [
    decided(service.registerBroker, (image, request) => {
      const refusal = controller.refusalOf(request.history);
      if (refusal !== undefined) throw new RequestError('NOT_CONTROLLER', refusal);
      const decision = registerBroker(image, request, quorum.state.voters);
      if (request.registration !== undefined)
        controller.starting.heard(request.registration.brokerId, ports.clock.nowMs());
      return decision;
    }),
    decided(
      service.alterPartition,
      (image, request) => alterPartition(image, request, () => controller.clears(request.brokerId)),
      ({ brokerId }) => ({ text: '', brokerId, isProposal: true }),
    ),
    decided(service.reportReplicas, reportReplicas, ({ brokerId, replicas }) => {
      const faults = [
        ...new Set(replicas.map(({ fault }) => (fault === 'offline' ? 'in a failed directory' : 'damaged'))),
      ];
      return { text: `broker ${brokerId} reported that its replica is ${faults.sort().join(' or ')}`, brokerId };
    }),
    decided(service.allocateProducerIds, allocateProducerIds),
    unaryHandler(service.createTopics, (request, { deadlineMs }) =>
      createWhenStarted(ports, controller, request, deadlineMs),
    ),
    decided(service.deleteTopics, deleteTopics),
    decided(service.deleteKeptTopics, deleteTopics),
    decided(service.createPartitions, (image, request, context) =>
      withinPartitionMemory(image, guarded(createPartitions)(image, request, context), context),
    ),
    decided(
      service.alterConfigs,
      (image, request, context) => {
        const decision = withFailovers(image, alterConfigs(image, request, context), ports.clock.wallMs());
        // The steps of a mirror's failover are changes of configs, and must not stop half-way.
        return request.guard === undefined ? withinBudget(image, decision, context) : decision;
      },
      () => requested('a change of configs'),
    ),
    decided(service.alterPartitionReassignments, alterPartitionReassignments, () => requested('other replicas')),
    budgeted(service.storeQueue, storeQueue),
    decided(service.deleteQueue, deleteQueue),
    budgeted(service.alterClientQuotas, guarded(alterClientQuotas)),
    budgeted(service.alterScramCredentials, (image, request) => alterScramCredentials(image, request, ports.crypto)),
    budgeted(
      service.importUsers,
      guarded((image, request) => importUsers(image, request, ports.crypto)),
    ),
    decided(service.alterMirror, (image, request, context) =>
      withinMirrorBudget(image, request, { decision: alterMirror(image, request, ports.clock.wallMs()), context }),
    ),
    decided(service.alterMirrorPoint, guarded(alterMirrorPoint)),
    budgeted(service.alterTeams, guarded(alterTeams)),
    budgeted(service.declareLists, declareLists),
    decided(service.prepareRepair, prepareRepair, ({ brokerId }) =>
      requested(`a repair of the replica on broker ${brokerId}`),
    ),
    decided(service.electLeaders, electLeaders, ({ unclean }) =>
      requested(unclean ? 'an unclean election' : 'the preferred leader'),
    ),
    unaryHandler(service.describeFeatures, async (_, { clientId }) => {
      const waitingId = /^waiting-broker-(\d+)$/.exec(clientId)?.[1];
      if (waitingId !== undefined) controller.conversion?.brokerWaits(Number(waitingId));
      controller.requireActive();
      const voters = await quorum.voterFeatures();
      return controller.submit((image) => ({ records: [], respond: () => describeFeatures(image, voters) }));
    }),
    unaryHandler(service.updateFeatures, async (request) => {
      controller.requireActive();
      const voters = await quorum.voterFeatures();
      return controller.submit((image) => updateFeatures(image, request, voters));
    }),
    decided(service.unregisterBroker, unregisterBroker, () => requested('its removal')),
    unaryHandler(service.mayStop, (request) => answerMayStop(controller, quorum, request)),
    decided(service.beginAdoption, beginAdoption, () => requested('a recovery from the bucket')),
    decided(service.finishAdoption, finishAdoption),
    decided(service.renewLeaders, renewLeaders, () => ({ text: 'a deletion of its topic was not completed' })),
    decided(service.removeTail, removeTail, () => requested('a failback')),
    decided(service.resetStore, resetStore),
    decided(service.confirmKeeper, confirmKeeper),
    decided(service.confirmMetadata, () => ({ records: [], respond: (metadataOffset) => ({ metadataOffset }) })),
    decided(service.openStore, (image, _request, context) => openStore(image, context)),
    decided(service.createFromHeads, createFromHeads),
    decided(service.beginRestore, beginRestore, () => requested('a restore')),
    decided(service.continueRestore, (image, request) =>
      withConvertedPoint(image, request, continueRestore(image, request)),
    ),
    budgeted(service.createAcls, guarded(createAcls)),
    decided(service.deleteAcls, guarded(deleteAcls)),
    budgeted(service.createDelegationToken, (image, request, { random }) =>
      createDelegationToken(image, request, { random, wallMs: ports.clock.wallMs() }),
    ),
    decided(service.setDelegationTokenExpiry, (image, request) =>
      setDelegationTokenExpiry(image, request, ports.clock.wallMs()),
    ),
    ...controller.timeline.handlers(
      () => [
        ...quorum.problems,
        ...controller.repairProblems,
        ...controller.zoneProblems,
        ...controller.targetProblems,
        ...(controller.elections?.problems ?? []),
      ],
      () => controller.requireActive(),
    ),
    unaryHandler(RecoveryService.listUnelected, async () => {
      controller.requireActive();
      return { partitions: controller.elections?.list() ?? [] };
    }),
    streamHandler(service.heartbeat, (stream) => controller.heartbeats(stream)),
    streamHandler(service.followMetadata, (stream) => controller.follow(stream)),
    unaryHandler(service.describeQuorum, async (_, { clientId }) => {
      const brokerId = Number(/^broker-(\d+)$/.exec(clientId)?.[1]);
      if (controller.committed.brokers.has(brokerId)) controller.visitors.visited(brokerId, ports.clock.nowMs());
      else if (!Number.isNaN(brokerId)) controller.starting.heard(brokerId, ports.clock.nowMs());
      return describeQuorum(controller, quorum);
    }),
    unaryHandler(service.listVisitors, async () => ({ brokerIds: controller.visitors.list(ports.clock.nowMs()) })),
    unaryHandler(service.addVoter, async (voter) => {
      controller.requireActive();
      await controller.voters.add(voter);
      return {};
    }),
    unaryHandler(service.removeVoter, async (voter) => {
      controller.requireActive();
      await controller.voters.remove(voter);
      return {};
    }),
  ];
}

function describeQuorum(controller: QuorumController, quorum: QuorumNode): DescribeQuorumResponse {
  const { leaderId, term, commitIndex, voters, followers, logEnd } = quorum.state;
  const seen = new Map(followers.map((follower) => [replicaName(follower.replica), follower]));
  const describe = (replica: Replica): QuorumReplica => {
    const follower = seen.get(replicaName(replica));
    const own = replica.directoryId === quorum.directoryId;
    return {
      nodeId: replica.nodeId,
      directoryId: replica.directoryId,
      address: replica.address,
      logEndOffset: own ? logEnd : (follower?.matchIndex ?? -1),
      lastContactMs: own ? 0 : Math.round(follower?.silentMs ?? -1),
      behindMs: own && leaderId === controller.controllerId ? 0 : Math.round(follower?.behindMs ?? -1),
    };
  };
  return {
    clusterId: quorum.clusterId ?? '',
    // Brokers must be able to find a successor.
    leaderId: controller.isOverdue ? NO_LEADER : leaderId,
    epoch: term,
    commitOffset: commitIndex,
    voters: voters.map(describe),
    observers: followers.filter(({ voter }) => !voter).map(({ replica }) => describe(replica)),
    nodeId: controller.controllerId,
    isConverted: controller.isConverted,
    history: leaderId === controller.controllerId ? historyOf(controller.projected) : undefined,
  };
}

/** Refuses a change by a mirror that has had a transition since. */
function guarded<Request extends { readonly guard?: MirrorGuard | undefined }, Context, Result>(
  decide: (image: ClusterImage, request: Request, context: Context) => Result,
): (image: ClusterImage, request: Request, context: Context) => Result {
  return (image, request, context) => {
    checkMirrorGuard(image, request.guard);
    return decide(image, request, context);
  };
}
