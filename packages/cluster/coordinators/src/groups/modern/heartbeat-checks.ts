import { assignmentSize } from './assignment.ts';
import { CONSUMER_ASSIGNORS } from './group-draft.ts';
import { LEAVING, LEAVING_FOR_A_WHILE, type ModernHeartbeat, type Rejection, reject } from './modern-group.ts';
import type { ModernGroupType } from './modern-records.ts';

/** Maximum length of the ids and names that a member sends. */
const MEMBER_TEXT_LENGTH_MAX = 1024;
/** Maximum length of all topic names of a member. It can subscribe to more topics with a regular expression. */
const SUBSCRIPTION_LENGTH_MAX = 256 * 1024;

/**
 * Returns why a heartbeat is malformed; undefined if it is not.
 *
 * @param needsMemberId whether the client generates its member id itself
 */
export function heartbeatFault(
  type: ModernGroupType,
  request: ModernHeartbeat,
  { needsMemberId }: { readonly needsMemberId: boolean },
): Rejection | undefined {
  const { memberId, epoch, instanceId, rackId, assignor } = request;
  if (memberId === '' && (needsMemberId || epoch !== 0)) return invalidRequest('The member id must not be empty.');
  if (instanceId === '') return invalidRequest('The instance id must not be empty.');
  if (rackId === '') return invalidRequest('The rack id must not be empty.');
  if ([memberId, instanceId, rackId].some((text) => text !== null && text.length > MEMBER_TEXT_LENGTH_MAX)) {
    return invalidRequest(`Ids of members may have at most ${MEMBER_TEXT_LENGTH_MAX} characters.`);
  }
  if (epoch < (type === 'share' ? LEAVING : LEAVING_FOR_A_WHILE))
    return invalidRequest(`The member epoch ${epoch} is invalid.`);
  if (epoch === LEAVING_FOR_A_WHILE && instanceId === null) {
    return invalidRequest('Only a member with an instance id can leave for a while.');
  }
  if (assignor !== null && !CONSUMER_ASSIGNORS.has(assignor)) {
    const known = [...CONSUMER_ASSIGNORS.keys()].join(', ');
    return reject('UNSUPPORTED_ASSIGNOR', `The coordinator does not have this assignor. It has: ${known}.`);
  }
  return subscriptionFault(request) ?? (epoch === 0 ? joinFault(type, request) : undefined);
}

/**
 * Checks a subscription. As in Kafka, an invalid topic name passes: after an error librdkafka would give up all its
 * topics.
 */
function subscriptionFault({ topics }: ModernHeartbeat): Rejection | undefined {
  if (topics === null) return undefined;
  let length = 0;
  for (const name of topics) {
    if (name.length > MEMBER_TEXT_LENGTH_MAX)
      return invalidRequest(`Names in a subscription may have at most ${MEMBER_TEXT_LENGTH_MAX} characters.`);
    length += name.length;
    if (length > SUBSCRIPTION_LENGTH_MAX)
      return invalidRequest('The member names too many topics. Use a regular expression.');
  }
  return undefined;
}

function joinFault(type: ModernGroupType, request: ModernHeartbeat): Rejection | undefined {
  const { topics, pattern, rebalanceTimeoutMs, owned } = request;
  if (topics === null && (pattern === null || pattern === '')) {
    return invalidRequest('A member that joins must subscribe to topics.');
  }
  if (type === 'share') return undefined;
  if (rebalanceTimeoutMs < 0) return invalidRequest('A member that joins must send its rebalance timeout.');
  if (owned === null || assignmentSize(owned) > 0)
    return invalidRequest('A member that joins must not have partitions.');
  return undefined;
}

function invalidRequest(message: string): Rejection {
  return reject('INVALID_REQUEST', message);
}
