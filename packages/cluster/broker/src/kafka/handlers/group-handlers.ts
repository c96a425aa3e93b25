import type { CutOffView } from '../../requests/groups/cut-off-coordinators.ts';
import type { GroupsOf } from '../../requests/services.ts';
import type { KafkaHandler } from '../kafka-handler.ts';
import { offsetCommitHandler } from './08-offset-commit.ts';
import { offsetFetchHandler } from './09-offset-fetch.ts';
import { joinGroupHandler } from './11-join-group.ts';
import { heartbeatHandler } from './12-heartbeat.ts';
import { leaveGroupHandler } from './13-leave-group.ts';
import { syncGroupHandler } from './14-sync-group.ts';
import { describeGroupsHandler } from './15-describe-groups.ts';
import { listGroupsHandler } from './16-list-groups.ts';
import { txnOffsetCommitHandler } from './28-txn-offset-commit.ts';
import { deleteGroupsHandler } from './42-delete-groups.ts';
import { offsetDeleteHandler } from './47-offset-delete.ts';
import { consumerGroupHeartbeatHandler } from './68-consumer-group-heartbeat.ts';
import { consumerGroupDescribeHandler } from './69-consumer-group-describe.ts';
import { shareGroupHeartbeatHandler } from './76-share-group-heartbeat.ts';
import { shareGroupDescribeHandler } from './77-share-group-describe.ts';

/** Handlers of all APIs about consumer groups. */
export function groupHandlers(groups: GroupsOf, view: CutOffView): readonly KafkaHandler[] {
  return [
    offsetCommitHandler(groups),
    offsetFetchHandler(groups),
    joinGroupHandler(groups, view),
    heartbeatHandler(groups),
    leaveGroupHandler(groups),
    syncGroupHandler(groups, view),
    describeGroupsHandler(groups),
    listGroupsHandler(groups),
    txnOffsetCommitHandler(groups),
    deleteGroupsHandler(groups),
    offsetDeleteHandler(groups),
    consumerGroupHeartbeatHandler(groups),
    consumerGroupDescribeHandler(groups),
    shareGroupHeartbeatHandler(groups),
    shareGroupDescribeHandler(groups),
  ];
}
