// Kafka tells a client its own rights on a resource that it may describe, with one bit for each operation (KIP-430).
import { errorCodeFromNumber, NO_ERROR, RequestError } from '@moldau/base';
import { describeCluster, describeGroups, findCoordinator, metadata } from '@moldau/kafka-protocol';
import { type AclOperation, aclOperationCodec, type CheckAccessRequest } from '@moldau/proto';
import { type KafkaCallContext, throwRejection } from './kafka-call.ts';

/** Each of these includes Describe, so a client that may not describe a resource has none of them. */
const WITH_DESCRIBE: readonly AclOperation[] = ['describe', 'read', 'write', 'delete', 'alter'];
/** Up to this version, DescribeGroups has the bits for a group of any type. */
const ANY_GROUP_VERSION_MAX = 5;
/** The last version of FindCoordinator with one key. */
const ONE_KEY_VERSION_MAX = 3;

/** Returns whether the caller may do an operation. @throws RequestError, UNSUPPORTED_VERSION if Kafka does not tell */
export async function isOwnAccessAllowed(request: CheckAccessRequest, context: KafkaCallContext): Promise<boolean> {
  const { principal, resourceType, resourceName } = request;
  if (principal !== '' || resourceName === '') throw untold();
  // The cluster has no bit for Delete. Kafka's tools grant that only with All, which also sets the bit of ClusterAction.
  const operation = resourceType === 'cluster' && request.operation === 'delete' ? 'cluster-action' : request.operation;
  const bits = await operationBits(request, context);
  // A broker that does not fill the field leaves a negative number.
  if (bits < 0 || (bits === 0 && !WITH_DESCRIBE.includes(request.operation))) throw untold();
  return (bits & (1 << aclOperationCodec.number(operation))) !== 0;
}

/** Returns 0 if the caller may not describe the resource. @throws RequestError */
async function operationBits(
  { resourceType, resourceName: name }: CheckAccessRequest,
  { ask, askBroker }: KafkaCallContext,
): Promise<number> {
  if (resourceType === 'cluster') {
    const cluster = await ask(describeCluster, () => ({ includeClusterAuthorizedOperations: true }));
    return isDenied(cluster) ? 0 : cluster.clusterAuthorizedOperations;
  }
  if (resourceType === 'topic') {
    const request = { topics: [{ name }], allowAutoTopicCreation: false, includeTopicAuthorizedOperations: true };
    const [topic] = (await ask(metadata, () => request)).topics;
    if (topic === undefined) throw untold();
    return isDenied(topic) ? 0 : topic.topicAuthorizedOperations;
  }
  if (resourceType !== 'group') throw untold();
  const coordinator = await ask(findCoordinator, () => ({ key: name }), ONE_KEY_VERSION_MAX);
  if (isDenied(coordinator)) return 0;
  const request = { groups: [name], includeAuthorizedOperations: true };
  const [group] = (await askBroker(coordinator.nodeId, describeGroups, () => request, ANY_GROUP_VERSION_MAX)).groups;
  if (group === undefined) throw untold();
  return isDenied(group) ? 0 : group.authorizedOperations;
}

/** @throws RequestError for each other error */
function isDenied({ errorCode }: { readonly errorCode: number }): boolean {
  if (errorCode !== NO_ERROR && errorCodeFromNumber(errorCode).endsWith('_AUTHORIZATION_FAILED')) return true;
  throwRejection(errorCode);
  return false;
}

function untold(): RequestError {
  return new RequestError(
    'UNSUPPORTED_VERSION',
    'the Kafka protocol tells a client only its own rights on a topic, a group or a cluster that it may describe: use the gRPC address of a Moldau cluster, without kafka://',
  );
}
