import { checkCount, enforce, errorNumber, RequestError, type RpcHandler, unaryHandler } from '@moldau/base';
import {
  allowsDeclaredUsers,
  allowsExpiredJobs,
  type ClusterImage,
  isCordoned,
  isReplicaOffline,
  leaderZonesOf,
  type TopicImage,
  topicByName,
  topicMinInsyncZones,
} from '@moldau/metadata';
import { ApiService, BrokerInfo, ControllerService, MetadataResponse, PartitionInfo, TopicInfo } from '@moldau/proto';
import type { Access } from '../access/authorization/access.ts';
import { askController } from '../controller-link/controller-requests.ts';
import { checkCurrent } from '../requests/leadership.ts';
import { Repeats } from '../requests/limits/repeats.ts';
import { exportUsers } from '../requests/mirrors/user-copies.ts';
import { checkAccess, listAcls } from '../requests/security/acls.ts';
import { describeClientQuotas } from '../requests/security/client-quotas.ts';
import { describeScramCredentials } from '../requests/security/scram-credentials.ts';
import { describeTeams } from '../requests/security/teams.ts';
import type { Services } from '../requests/services.ts';

/** Maximum wait for newer metadata. After this the client should use another broker. */
const WAIT_MS_MAX = 1000;
const FORWARD_TIMEOUT_MS = 2000;
/** Maximum number of names in one request. A client that needs more asks for all topics. */
const NAMES_MAX = 100_000;

/** Handlers that answer from the applied metadata, which every broker has. */
export function metadataHandlers(services: Services): RpcHandler[] {
  const { observer, link, authorizer, requests } = services;
  return [
    unaryHandler(ApiService.metadata, async ({ topics, minMetadataOffset, brokersOnly }, call) => {
      if (!(await observer.awaitOffset(minMetadataOffset, WAIT_MS_MAX))) {
        const message = `this broker has applied metadata up to ${observer.image.offset}, not ${minMetadataOffset}`;
        throw new RequestError('REQUEST_TIMED_OUT', `${message}; try again, or use another broker`);
      }
      const { image } = observer;
      // A client begins with the list of brokers, also one that asks why there is no quorum. A broker with a new disk has
      // no cluster id yet, and would be taken for a broker of another cluster.
      checkCurrent(() => requests.isCurrent() || (brokersOnly && image.clusterId !== ''));
      return MetadataResponse.create({
        metadataOffset: image.offset,
        clusterId: image.clusterId,
        isUnconfirmed: !requests.isCurrent(),
        restoreId: image.restoreId,
        // A worker of 0.3.0 would otherwise make the jobs of schedules itself.
        makesTicks: true,
        wallMs: allowsExpiredJobs(image.features) ? Math.round(requests.clock.wallMs()) : undefined,
        controllerId: link.active?.nodeId ?? -1,
        brokers: brokerInfos(image),
        topics: brokersOnly ? [] : topicInfos(image, authorizer.admit(call), topics),
      });
    }),
    unaryHandler(ApiService.describeClientQuotas, (request, call) => {
      return Promise.resolve({ entries: describeClientQuotas(observer.image, authorizer.admit(call), request) });
    }),
    unaryHandler(ApiService.exportUsers, (request, call) => Promise.resolve(exportUsers(services, call, request))),
    unaryHandler(ApiService.describeScramCredentials, ({ users }, call) => {
      const { image } = observer;
      const described = describeScramCredentials(image, authorizer.admit(call), users);
      const hasLists = users.length === 0 && allowsDeclaredUsers(image.features);
      const declared = hasLists ? { lists: [...image.declaredLists.values()] } : undefined;
      return Promise.resolve({ users: described, declared });
    }),
    unaryHandler(ApiService.describeQuorum, async (request, call) => {
      enforce(authorizer.admit(call).clusterRejection('describeQuorum'));
      const quorum = await askController(services, ControllerService.describeQuorum, request, FORWARD_TIMEOUT_MS);
      return { ...quorum, history: undefined };
    }),
    unaryHandler(ApiService.describeFeatures, (request, call) => {
      enforce(authorizer.admit(call).clusterRejection('describeFeatures'));
      return askController(services, ControllerService.describeFeatures, request, FORWARD_TIMEOUT_MS);
    }),
    unaryHandler(ApiService.describeAcls, (filter, call) =>
      Promise.resolve({ acls: listAcls(services, call, filter) }),
    ),
    unaryHandler(ApiService.describeTeams, (_, call) => Promise.resolve(describeTeams(services, call))),
    unaryHandler(ApiService.checkAccess, (request, call) => Promise.resolve(checkAccess(services, call, request))),
  ];
}

function brokerInfos(image: ClusterImage): BrokerInfo[] {
  return [...image.brokers.values()].map((broker) =>
    BrokerInfo.create({
      brokerId: broker.brokerId,
      grpcAddress: broker.grpcAddress,
      kafkaAddress: broker.kafkaAddress,
      rack: broker.rack,
      host: broker.host,
      unit: broker.unit,
      brokerEpoch: broker.brokerEpoch,
      fenced: broker.fenced,
      shuttingDown: broker.shuttingDown,
      cordoned: isCordoned(image, broker.brokerId),
      demotedFor: broker.demotion?.evidence,
    }),
  );
}

function topicInfos(image: ClusterImage, access: Access, names: readonly string[]): TopicInfo[] {
  if (names.length === 0)
    return [...image.topics.values()]
      .filter(({ name }) => access.allows('describeTopic', name))
      .map((topic) => topicInfo(image, topic));
  checkCount(names.length, NAMES_MAX, 'topics');
  const repeats = new Repeats();
  return names.map((name) => {
    const denial = access.rejection('describeTopic', name);
    if (denial !== undefined)
      return TopicInfo.create({ errorCode: errorNumber(denial.code), message: denial.message, name });
    const topic = topicByName(image, name);
    if (topic !== undefined) return repeats.answer(name, topicInfo(image, topic));
    const errorCode = errorNumber('UNKNOWN_TOPIC_OR_PARTITION');
    return TopicInfo.create({ errorCode, message: `topic ${name} does not exist`, name });
  });
}

function topicInfo(image: ClusterImage, topic: TopicImage): TopicInfo {
  const leaderZones = leaderZonesOf(image, topic.name);
  const zones = topicMinInsyncZones(image, topic.name);
  return TopicInfo.create({
    name: topic.name,
    topicId: topic.topicId,
    minInsyncZones: zones > 1 ? zones : 0,
    leaderZones: leaderZones.preferred.length + leaderZones.drained.length > 0 ? leaderZones : undefined,
    partitions: topic.partitions.map((state) =>
      PartitionInfo.create({
        partition: state.partition,
        leaderId: state.leader,
        leaderEpoch: state.leaderEpoch,
        partitionEpoch: state.partitionEpoch,
        replicas: state.replicas.map((replica) => replica.brokerId),
        isr: state.isr,
        elr: state.elr,
        addingReplicas: state.addingReplicas,
        removingReplicas: state.removingReplicas,
        offlineReplicas: state.replicas
          .filter(({ brokerId }) => isReplicaOffline(state, brokerId))
          .map((replica) => replica.brokerId),
      }),
    ),
  });
}
