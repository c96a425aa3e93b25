// Changes that need one permission on the cluster. Each names its action and says what the audit log gets.
import { enforce, type UnaryMethod } from '@moldau/base';
import { aclText, declaredListText, membershipText } from '@moldau/metadata';
import {
  type AddVoterRequest,
  type AddVoterResponse,
  type AdoptionResponse,
  type AlterClientQuotasRequest,
  type AlterClientQuotasResponse,
  type AlterPartitionReassignmentsRequest,
  type AlterPartitionReassignmentsResponse,
  type AlterScramCredentialsRequest,
  type AlterScramCredentialsResponse,
  type AlterTeamsRequest,
  type AlterTeamsResponse,
  type BeginAdoptionRequest,
  ControllerService,
  type CreateAclsRequest,
  type CreateAclsResponse,
  type DeclareListsRequest,
  type DeclareListsResponse,
  type DeleteAclsRequest,
  type DeleteAclsResponse,
  type ElectLeadersRequest,
  type ElectLeadersResponse,
  type MayStopRequest,
  type MayStopResponse,
  type RemoveVoterRequest,
  type RemoveVoterResponse,
  type ResetStoreRequest,
  type ResetStoreResponse,
  type UnregisterBrokerRequest,
  type UnregisterBrokerResponse,
  type UpdateFeaturesRequest,
  type UpdateFeaturesResponse,
} from '@moldau/proto';
import type { ClusterAction } from '../../access/authorization/permissions.ts';
import { askController, changeMetadata } from '../../controller-link/controller-requests.ts';
import { checkAuthorizer } from '../security/acls.ts';
import { type Change, type Forward, type Forwarding, withAudit } from './forward.ts';

export const forwardCreateAcls: Forward<CreateAclsRequest, CreateAclsResponse> = withAuthorizer(
  onCluster('createAcls', ControllerService.createAcls, changeMetadata, ({ acls }, response) =>
    acls.map((acl, index) => ({ resource: aclText(acl), outcome: response?.outcomes[index] })),
  ),
);

export const forwardDeleteAcls: Forward<DeleteAclsRequest, DeleteAclsResponse> = withAuthorizer(
  onCluster('deleteAcls', ControllerService.deleteAcls, changeMetadata, ({ filters }, response) =>
    filters.flatMap((filter, index) => {
      const { acls = [], outcome } = response?.results[index] ?? {};
      const resources = acls.length > 0 ? acls.map(aclText) : [`filter ${JSON.stringify(filter)}`];
      return resources.map((resource) => ({ resource, outcome }));
    }),
  ),
);

export const forwardAlterScramCredentials: Forward<AlterScramCredentialsRequest, AlterScramCredentialsResponse> =
  onCluster(
    'alterUsers',
    ControllerService.alterScramCredentials,
    changeWithPlaceholders,
    ({ deletions, upsertions }, response) => {
      const outcomes = new Map(response?.outcomes.map(({ user, outcome }) => [user, outcome]));
      return [...deletions, ...upsertions].map(({ user, mechanism }, index) => ({
        resource: `user ${user}: ${index < deletions.length ? 'delete' : 'set'} scram-${mechanism}`,
        outcome: outcomes.get(user),
      }));
    },
  );

export const forwardAlterTeams: Forward<AlterTeamsRequest, AlterTeamsResponse> = withAuthorizer(
  onCluster('alterTeams', ControllerService.alterTeams, changeMetadata, ({ additions, removals, validateOnly }) =>
    (validateOnly ? [] : [...additions, ...removals]).map((each, index) => ({
      resource: `${membershipText(each)}: ${index < additions.length ? 'add' : 'remove'}`,
    })),
  ),
);

export const forwardDeclareLists: Forward<DeclareListsRequest, DeclareListsResponse> = withAuthorizer(
  onCluster('declareLists', ControllerService.declareLists, changeWithPlaceholders, ({ declared, revoked }) => [
    ...declared.map((list) => ({ resource: `${declaredListText(list)}: cluster file ${list.file || '(none)'}` })),
    ...revoked.map((list) => ({ resource: `${declaredListText(list)}: revoke` })),
  ]),
);

export const forwardAlterClientQuotas: Forward<AlterClientQuotasRequest, AlterClientQuotasResponse> = onCluster(
  'alterQuotas',
  ControllerService.alterClientQuotas,
  changeMetadata,
  ({ alterations, validateOnly }, response) =>
    (validateOnly ? [] : alterations).map(({ entity, changes }, index) => {
      const of = entity.map(({ type, name = '(default)' }) => `${type} ${name}`);
      const values = changes.map(({ key, value }) => (value === undefined ? `reset ${key}` : `set ${key}=${value}`));
      return { resource: `${of.join(', ')}: ${values.join(', ')}`, outcome: response?.outcomes[index] };
    }),
);

export const forwardReassignments: Forward<AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponse> =
  onCluster(
    'reassignPartitions',
    ControllerService.alterPartitionReassignments,
    changeMetadata,
    ({ reassignments }, response) =>
      reassignments.map(({ topic, partition }, index) => ({
        resource: `partition ${topic}-${partition}`,
        outcome: response?.outcomes[index],
      })),
  );

export const forwardElectLeaders: Forward<ElectLeadersRequest, ElectLeadersResponse> = onCluster(
  'electLeaders',
  ControllerService.electLeaders,
  changeMetadata,
  ({ partitions, unclean }, response) => {
    if (!unclean) return [{ resource: `preferred leaders of ${partitions.length || 'all'} partitions` }];
    return partitions.map(({ topic, partition }, index) => ({
      resource: `unclean leader of ${topic}-${partition}`,
      outcome: response?.outcomes[index],
    }));
  },
);

export const forwardAdoptPartitions: Forward<BeginAdoptionRequest, AdoptionResponse> = onCluster(
  'adoptPartitions',
  ControllerService.beginAdoption,
  changeMetadata,
  ({ partitions }, response) =>
    partitions.map(({ topic, partition }, index) => ({
      resource: `partition ${topic}-${partition}`,
      outcome: response?.outcomes[index],
    })),
);

export const forwardResetStorage: Forward<ResetStoreRequest, ResetStoreResponse> = onCluster(
  'resetStorage',
  ControllerService.resetStore,
  async (services, method, request, timeoutMs) => {
    const { storeId, topics } = services.observer.image;
    // The controller rejects another id.
    if (!request.force && request.storeId === storeId) {
      const tiered = [...topics.values()].filter(({ tierId }) => tierId !== '');
      const [denial] = (await services.storageClient.fullerFollowerDenials(tiered)).values();
      enforce(denial);
    }
    return await changeMetadata(services, method, request, timeoutMs);
  },
  ({ storeId, force }) => [{ resource: `store ${storeId}${force ? ', with force' : ''}` }],
);

export const forwardUpdateFeatures: Forward<UpdateFeaturesRequest, UpdateFeaturesResponse> = onCluster(
  'updateFeatures',
  ControllerService.updateFeatures,
  changeMetadata,
  ({ name, level, validateOnly }) => (validateOnly ? [] : [{ resource: `feature ${name}=${level}` }]),
);

export const forwardUnregisterBroker: Forward<UnregisterBrokerRequest, UnregisterBrokerResponse> = onCluster(
  'unregisterBroker',
  ControllerService.unregisterBroker,
  changeMetadata,
  ({ brokerId }) => [{ resource: `broker ${brokerId}` }],
);

export const forwardMayStop: Forward<MayStopRequest, MayStopResponse> = onCluster(
  'reserveStop',
  ControllerService.mayStop,
  askController,
  // A no changes nothing, and a waiting client gets many.
  ({ nodeId, validateOnly }, response) =>
    validateOnly || response?.allowed === false ? [] : [{ resource: `node ${nodeId}` }],
);

// Voters are not part of the metadata. The quorum answers when the change is complete.

export const forwardAddVoter: Forward<AddVoterRequest, AddVoterResponse> = onCluster(
  'addVoter',
  ControllerService.addVoter,
  askController,
  ({ nodeId }) => [{ resource: `controller ${nodeId}` }],
);

export const forwardRemoveVoter: Forward<RemoveVoterRequest, RemoveVoterResponse> = onCluster(
  'removeVoter',
  ControllerService.removeVoter,
  askController,
  ({ nodeId }) => [{ resource: `controller ${nodeId}` }],
);

function onCluster<Request, Response>(
  action: ClusterAction,
  method: UnaryMethod<Request, Response>,
  send: (
    services: Forwarding['services'],
    to: UnaryMethod<Request, Response>,
    request: Request,
    timeoutMs?: number,
  ) => Promise<Response>,
  changesOf: (request: Request, response: Response | undefined) => readonly Omit<Change, 'action'>[],
): Forward<Request, Response> {
  return async ({ services, access, timeoutMs }, request) => {
    enforce(access.clusterRejection(action));
    return await withAudit(
      access,
      () => send(services, method, request, timeoutMs),
      (response) => changesOf(request, response).map((change) => ({ ...change, action })),
    );
  };
}

/** Sends a change that may remove the last ACL of a resource. Only brokers know whether that opens it to everyone. */
function changeWithPlaceholders<Request, Response extends { readonly metadataOffset: number }>(
  services: Forwarding['services'],
  method: UnaryMethod<Request, Response>,
  request: Request,
  timeoutMs?: number,
): Promise<Response> {
  const needsPlaceholders = services.authorizer.policy.allowsIfNoAclFound;
  return changeMetadata(services, method, { ...request, needsPlaceholders }, timeoutMs);
}

function withAuthorizer<Request, Response>(forward: Forward<Request, Response>): Forward<Request, Response> {
  return async (by, request) => {
    checkAuthorizer(by.access);
    return await forward(by, request);
  };
}
