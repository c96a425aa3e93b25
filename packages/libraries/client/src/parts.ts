/** The inside of a client, for packages of this workspace that make calls of their own. It is not published. */

export {
  factsOfFailure,
  isValidTimestamp,
  JOB_GROUP,
  JOB_ID,
  withDeadLetterFacts,
} from '@moldau/records';
export { scheduleTopicOf } from '@moldau/schedules';
export { askMetadata } from './admin/calls/admin-calls.ts';
export { commonCoverage, type PlainSource, positionsByKafka } from './admin/calls/kafka-positions.ts';
export { silentLeaders } from './admin/calls/leader-survey.ts';
export { listEverywhere } from './admin/calls/list-everywhere.ts';
export { type GuardedOptions, MIRROR_GUARD } from './admin/calls/mirror-guard.ts';
export { alterConfigs } from './admin/cluster/config-admin.ts';
export { groupCommitter } from './admin/groups/group-admin.ts';
export { diagnosisOf } from './admin/monitoring/problem-admin.ts';
export { findJob } from './admin/queues/job-admin.ts';
export { queueRecords } from './admin/queues/queue-declarations.ts';
export { createAcls, deleteAcls } from './admin/security/acl-admin.ts';
export { declareLists, type OwnedRights, ownedRights } from './admin/security/cluster-file-admin.ts';
export { refuseSlip } from './admin/security/new-names.ts';
export { describeProxyTrust } from './admin/security/proxy-trust.ts';
export { alterQuotas, quotaEntityOf, quotaEntityParts } from './admin/security/quota-admin.ts';
export { alterTeams } from './admin/security/team-admin.ts';
export { deleteUsers, describeUserVersions, setPassword } from './admin/security/user-admin.ts';
export { createTopicIfMissing, describedConfigs, isSameConfigValue } from './admin/setup/internal-topics.ts';
export { TopicStore } from './admin/store/topic-store.ts';
export { CLIENT_ID_DEFAULT } from './core/base/client-id.ts';
export { errorFromCall, errorFromWire, unlessError, unlessWithheld } from './core/base/errors.ts';
export { partitionKey } from './core/base/partition-name.ts';
export { abortable, delay, LinkedAbortController } from './core/base/waiting.ts';
export type { ClientParts } from './core/cluster/client-parts.ts';
export { Coordinator } from './core/cluster/coordinator/coordinator.ts';
export { throwGroupError } from './core/cluster/coordinator/group-errors.ts';
export { fetchCommitted } from './core/cluster/coordinator/group-offsets.ts';
export { askLeaders } from './core/cluster/leader-calls.ts';
export { EARLIEST, LATEST, listOffsets } from './core/cluster/list-offsets.ts';
export { partsOf } from './core/cluster/parts-of.ts';
export { SHARE_OFFSETS } from './core/kafka/calls/share-calls.ts';
export {
  OUTBOX_ID,
  OUTBOX_TABLE_DEFAULT,
  type OutboxTable,
  outboxTable,
  outboxTableProblem,
} from './jobs/outbox/outbox-table.ts';
export { replyTopicOf } from './jobs/requests/reply-topic.ts';
export { checkScheduleTopic } from './jobs/schedules/schedule-log.ts';
