import { type ErrorCode, errorCodeFromNumber, NO_ERROR } from '@moldau/base';
import { MoldauError, type MoldauErrorDetails } from '../../base/errors.ts';

/** Explanations of a coordinator's error codes for users. */
const EXPLANATIONS: Partial<Record<ErrorCode, string>> = {
  FENCED_INSTANCE_ID: 'another consumer with the same instanceId was started: give each consumer a different one',
  UNKNOWN_MEMBER_ID:
    'this consumer is no longer a member, because it sent no heartbeat for too long: another member may read its partitions from the last commit on',
  ILLEGAL_GENERATION:
    'the group rebalanced without this consumer: another member may read its partitions from the last commit on',
  INCONSISTENT_GROUP_PROTOCOL: 'its members have no assignor in common with this consumer: all members need one',
  INVALID_SESSION_TIMEOUT:
    'the broker does not allow this sessionTimeoutMs: see group.min.session.timeout.ms and group.max.session.timeout.ms',
  INVALID_GROUP_ID: 'a group cannot have this name',
  GROUP_MAX_SIZE_REACHED:
    'it has the maximum number of members, their metadata has the maximum size, or its broker has no memory for more: see group.max.size and the log of the broker',
  INVALID_COMMIT_OFFSET_SIZE:
    'the commit is too large, or the group or its broker has no room for more offsets: delete unused groups or offsets',
  GROUP_AUTHORIZATION_FAILED: 'this client lacks a permission on the group: ask an administrator for an ACL',
  TOPIC_AUTHORIZATION_FAILED: 'this client lacks a permission on a topic of the group: ask an administrator for an ACL',
  CONFLICT: 'its offset or the topic has changed since this was planned: look at it again, and decide anew',
  GROUP_ID_NOT_FOUND: 'there is no such group',
  NON_EMPTY_GROUP: 'it has members: stop its consumers first',
  GROUP_SUBSCRIBED_TO_TOPIC: 'its members read this topic',
  REBALANCE_IN_PROGRESS: 'it is rebalancing',
  COORDINATOR_LOAD_IN_PROGRESS:
    'its coordinator is loading the committed offsets, or the failover of a mirror has moved it to another cluster',
  COORDINATOR_NOT_AVAILABLE: 'it has no coordinator at the moment',
  NOT_COORDINATOR: 'its coordinator is another broker now',
  OFFSET_METADATA_TOO_LARGE: 'the metadata of a commit is larger than offset.metadata.max.bytes',
  UNKNOWN_TOPIC_OR_PARTITION: 'the partition does not exist',
  UNKNOWN_TOPIC_ID: 'the topic is gone',
};

/** Returns the error for a coordinator's error code, with the name of the group and advice. */
export function groupError(code: ErrorCode, groupId: string, details: MoldauErrorDetails = {}): MoldauError {
  return new MoldauError(
    code,
    `group ${groupId}: ${EXPLANATIONS[code] ?? `the coordinator answered ${code}`}`,
    details,
  );
}

/** @throws MoldauError unless the coordinator has answered with success */
export function throwGroupError(errorCode: number, groupId: string): void {
  if (errorCode !== NO_ERROR) throw groupError(errorCodeFromNumber(errorCode), groupId);
}

/** Returns whether another broker is the coordinator, or this broker cannot coordinate the group yet. */
export function isCoordinatorUnavailable(error: ErrorCode): boolean {
  return (
    error === 'NOT_COORDINATOR' || error === 'COORDINATOR_NOT_AVAILABLE' || error === 'COORDINATOR_LOAD_IN_PROGRESS'
  );
}
