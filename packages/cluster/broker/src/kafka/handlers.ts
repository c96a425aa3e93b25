import { assert } from '@moldau/base';
import { ApiTable } from '@moldau/kafka-protocol';
import { produceHandler } from './handlers/00-produce.ts';
import { fetchHandler } from './handlers/01-fetch.ts';
import { listOffsetsHandler } from './handlers/02-list-offsets.ts';
import { metadataHandler } from './handlers/03-metadata.ts';
import { findCoordinatorHandler } from './handlers/10-find-coordinator.ts';
import { saslHandshakeHandler } from './handlers/17-sasl-handshake.ts';
import { apiVersionsHandler } from './handlers/18-api-versions.ts';
import { createTopicsHandler } from './handlers/19-create-topics.ts';
import { deleteTopicsHandler } from './handlers/20-delete-topics.ts';
import { deleteRecordsHandler } from './handlers/21-delete-records.ts';
import { offsetForLeaderEpochHandler } from './handlers/23-offset-for-leader-epoch.ts';
import { writeTxnMarkersHandler } from './handlers/27-write-txn-markers.ts';
import { describeAclsHandler } from './handlers/29-describe-acls.ts';
import { createAclsHandler } from './handlers/30-create-acls.ts';
import { deleteAclsHandler } from './handlers/31-delete-acls.ts';
import { describeConfigsHandler } from './handlers/32-describe-configs.ts';
import { alterConfigsHandler } from './handlers/33-alter-configs.ts';
import { alterReplicaLogDirsHandler } from './handlers/34-alter-replica-log-dirs.ts';
import { describeLogDirsHandler } from './handlers/35-describe-log-dirs.ts';
import { saslAuthenticateHandler } from './handlers/36-sasl-authenticate.ts';
import { createPartitionsHandler } from './handlers/37-create-partitions.ts';
import { electLeadersHandler } from './handlers/43-elect-leaders.ts';
import { incrementalAlterConfigsHandler } from './handlers/44-incremental-alter-configs.ts';
import { alterPartitionReassignmentsHandler } from './handlers/45-alter-partition-reassignments.ts';
import { listPartitionReassignmentsHandler } from './handlers/46-list-partition-reassignments.ts';
import { describeClientQuotasHandler } from './handlers/48-describe-client-quotas.ts';
import { alterClientQuotasHandler } from './handlers/49-alter-client-quotas.ts';
import { describeUserScramCredentialsHandler } from './handlers/50-describe-user-scram-credentials.ts';
import { alterUserScramCredentialsHandler } from './handlers/51-alter-user-scram-credentials.ts';
import { describeQuorumHandler } from './handlers/55-describe-quorum.ts';
import { updateFeaturesHandler } from './handlers/57-update-features.ts';
import { describeClusterHandler } from './handlers/60-describe-cluster.ts';
import { describeProducersHandler } from './handlers/61-describe-producers.ts';
import { unregisterBrokerHandler } from './handlers/64-unregister-broker.ts';
import { listConfigResourcesHandler } from './handlers/74-list-config-resources.ts';
import { describeTopicPartitionsHandler } from './handlers/75-describe-topic-partitions.ts';
import { shareFetchHandler } from './handlers/78-share-fetch.ts';
import { shareAcknowledgeHandler } from './handlers/79-share-acknowledge.ts';
import { addRaftVoterHandler } from './handlers/80-add-raft-voter.ts';
import { removeRaftVoterHandler } from './handlers/81-remove-raft-voter.ts';
import { groupHandlers } from './handlers/group-handlers.ts';
import { shareOffsetHandlers } from './handlers/share-offset-handlers.ts';
import { tokenHandlers } from './handlers/token-handlers.ts';
import { transactionHandlers } from './handlers/transaction-handlers.ts';
import type { KafkaContext } from './kafka-context.ts';
import type { KafkaHandler, KafkaInterceptor } from './kafka-handler.ts';

/** Handlers of the Kafka API. ApiVersions advertises exactly the APIs that have a handler here. */
function handlersOf(context: KafkaContext): KafkaHandler[] {
  return [
    produceHandler(context),
    fetchHandler(context),
    listOffsetsHandler(context),
    metadataHandler(context),
    createTopicsHandler(context),
    deleteTopicsHandler(context),
    deleteRecordsHandler(context),
    offsetForLeaderEpochHandler(context),
    findCoordinatorHandler(context),
    ...groupHandlers(context.groups, context.requests),
    ...transactionHandlers(context),
    writeTxnMarkersHandler(context),
    describeAclsHandler(context),
    createAclsHandler(context),
    deleteAclsHandler(context),
    describeConfigsHandler(context),
    alterConfigsHandler(context),
    alterReplicaLogDirsHandler(context),
    describeLogDirsHandler(context),
    createPartitionsHandler(context),
    electLeadersHandler(context),
    incrementalAlterConfigsHandler(context),
    alterPartitionReassignmentsHandler(context),
    listPartitionReassignmentsHandler(context),
    describeClientQuotasHandler(context),
    alterClientQuotasHandler(context),
    describeUserScramCredentialsHandler(context),
    alterUserScramCredentialsHandler(context),
    saslHandshakeHandler(),
    saslAuthenticateHandler(),
    ...tokenHandlers(context),
    describeQuorumHandler(context),
    updateFeaturesHandler(context),
    describeClusterHandler(context),
    describeProducersHandler(context),
    unregisterBrokerHandler(context),
    listConfigResourcesHandler(context),
    shareFetchHandler(context),
    shareAcknowledgeHandler(context),
    ...shareOffsetHandlers(context),
    describeTopicPartitionsHandler(context),
    addRaftVoterHandler(context),
    removeRaftVoterHandler(context),
  ];
}

export interface KafkaApis {
  readonly table: ApiTable;
  readonly handler: (apiKey: number) => KafkaHandler;
}

export function kafkaApis(context: KafkaContext, intercept: KafkaInterceptor = (handler) => handler): KafkaApis {
  const served = [...handlersOf(context), apiVersionsHandler(context, () => table.advertised)];
  const handlers = served.map((handler) => {
    const wrapper = intercept(handler);
    // A wrapper may pass the request on later.
    return wrapper === handler ? handler : { ...wrapper, borrowsRequest: false };
  });
  const table = new ApiTable(handlers.map(({ api }) => api));
  const byKey = new Map(handlers.map((handler) => [handler.api.key, handler]));
  const handler = (apiKey: number): KafkaHandler => {
    const found = byKey.get(apiKey);
    assert(found !== undefined, 'every API of the table has a handler', { apiKey });
    return found;
  };
  return { table, handler };
}
