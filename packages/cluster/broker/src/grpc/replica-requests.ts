import { enforce, RequestError, type RpcHandler, unaryHandler } from '@moldau/base';
import type { UnfinishedRecords } from '@moldau/log';
import { ControllerService, type RepairReplicaResponse, ReplicaApiService } from '@moldau/proto';
import type { Queues } from '@moldau/queues';
import { changeMetadata } from '../controller-link/controller-requests.ts';
import type { Partition } from '../partitions/partition.ts';
import { withAudit } from '../requests/forwarding/forward.ts';
import { summarizeReplica } from '../requests/reading/replica-summary.ts';
import type { Services } from '../requests/services.ts';

/** Handlers that compare and repair replicas. */
export function replicaHandlers(
  services: Services,
  share: Queues,
  copyAnew: (replica: Partition) => void,
): RpcHandler[] {
  const { authorizer, requests } = services;
  /** The logs that repairs were to replace. */
  const rejected = new WeakSet<Partition['log']>();
  return [
    unaryHandler(ReplicaApiService.summarizeReplica, async (request, call) => {
      const access = authorizer.admit(call);
      enforce(access.clusterRejection('compareReplicas'));
      // Also without keys: a checksum gives away a record that can be guessed.
      enforce(access.topicIdRejection('consume', request.topicId));
      const replica = replicaOf(services, request);
      const needsQueues = replica.config.queueGroups.length > 0 && request.keySecret.length > 0;
      return await summarizeReplica(
        requests,
        replica,
        request,
        needsQueues ? await unfinishedIn(share, replica) : undefined,
      );
    }),
    unaryHandler(ReplicaApiService.repairReplica, async (request, call) => {
      const access = authorizer.admit(call);
      enforce(access.clusterRejection('repairReplica'));
      const { brokerId, sourceId, partition, validateOnly } = request;
      if (brokerId !== requests.nodeId)
        throw new RequestError('INVALID_REQUEST', `send this request to broker ${brokerId}`);
      const resource = `partition ${replicaOf(services, request).topic}-${partition} from broker ${sourceId}`;
      const repair = async (): Promise<RepairReplicaResponse> => {
        const response = await changeMetadata(services, ControllerService.prepareRepair, request);
        if (validateOnly) return response;
        const replica = replicaOf(services, request);
        if (replica.role.kind !== 'follower' || replica.role.leader !== sourceId)
          throw new RequestError('NOT_LEADER_OR_FOLLOWER', `the replica does not follow broker ${sourceId} yet`);
        copyAnew(replica);
        rejected.add(replica.log);
        return response;
      };
      return await withAudit(access, repair, () => (validateOnly ? [] : [{ action: 'repairReplica', resource }]));
    }),
    unaryHandler(ReplicaApiService.describeReplicaCopy, async (request, call) => {
      enforce(authorizer.admit(call).clusterRejection('compareReplicas'));
      const replica = requests.partition(request.topicId, request.partition);
      return {
        metadataOffset: requests.image().offset,
        isCopying: replica?.isCopyingAnew ?? false,
        isGivenUp: replica?.isCopyingAnew === false && rejected.has(replica.log),
        copiedEnd: replica?.newCopy?.endOffset ?? 0,
        isInSync: replica?.servesReads('any replica') ?? false,
      };
    }),
  ];
}

function replicaOf({ requests }: Services, at: Pick<Partition, 'topicId' | 'partition'>): Partition {
  const replica = requests.partition(at.topicId, at.partition);
  if (replica !== undefined) return replica;
  throw new RequestError('NOT_LEADER_OR_FOLLOWER', 'this broker has no usable replica of the partition');
}

async function unfinishedIn(share: Queues, replica: Partition): Promise<Omit<UnfinishedRecords, 'confirm'>> {
  const unfinished = await share.storage.unfinishedIn(replica);
  if (unfinished !== undefined) return unfinished;
  throw new RequestError('COORDINATOR_NOT_AVAILABLE', "the replica cannot read the states of the topic's queues");
}
