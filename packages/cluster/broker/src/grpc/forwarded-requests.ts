import { RequestError, type RpcHandler, type UnaryMethod, unaryHandler } from '@moldau/base';
import { ApiService } from '@moldau/proto';
import type { QuotaClient } from '../access/quotas/client-limit.ts';
import {
  forwardAddVoter,
  forwardAdoptPartitions,
  forwardAlterClientQuotas,
  forwardAlterScramCredentials,
  forwardAlterTeams,
  forwardCreateAcls,
  forwardDeclareLists,
  forwardDeleteAcls,
  forwardElectLeaders,
  forwardMayStop,
  forwardReassignments,
  forwardRemoveVoter,
  forwardResetStorage,
  forwardUnregisterBroker,
  forwardUpdateFeatures,
} from '../requests/forwarding/cluster-changes.ts';
import { forwardAlterConfigs } from '../requests/forwarding/config-changes.ts';
import type { Forward } from '../requests/forwarding/forward.ts';
import {
  forwardCreatePartitions,
  forwardCreateTopics,
  forwardDeleteTopics,
} from '../requests/forwarding/topic-changes.ts';
import { importUsers } from '../requests/mirrors/user-copies.ts';
import type { Services } from '../requests/services.ts';

/** Handlers that forward administrative requests to the active controller. */
export function forwardedHandlers(services: Services): RpcHandler[] {
  const handler = <Request, Response>(
    method: UnaryMethod<Request, Response>,
    forward: Forward<Request, Response>,
  ): RpcHandler =>
    unaryHandler(method, async (request, call) => {
      const charge = (cost: number): void => chargeMutations(services, call, cost);
      return await forward({ services, access: services.authorizer.admit(call), charge }, request);
    });
  return [
    handler(ApiService.createTopics, forwardCreateTopics),
    handler(ApiService.deleteTopics, forwardDeleteTopics),
    handler(ApiService.createPartitions, forwardCreatePartitions),
    handler(ApiService.alterConfigs, forwardAlterConfigs),
    handler(ApiService.alterPartitionReassignments, forwardReassignments),
    handler(ApiService.alterClientQuotas, forwardAlterClientQuotas),
    handler(ApiService.alterScramCredentials, forwardAlterScramCredentials),
    unaryHandler(ApiService.importUsers, (request, call) => importUsers(services, call, request)),
    handler(ApiService.alterTeams, forwardAlterTeams),
    handler(ApiService.declareLists, forwardDeclareLists),
    handler(ApiService.electLeaders, forwardElectLeaders),
    handler(ApiService.adoptPartitions, forwardAdoptPartitions),
    handler(ApiService.resetStorage, forwardResetStorage),
    handler(ApiService.updateFeatures, forwardUpdateFeatures),
    handler(ApiService.unregisterBroker, forwardUnregisterBroker),
    handler(ApiService.mayStop, forwardMayStop),
    handler(ApiService.addVoter, forwardAddVoter),
    handler(ApiService.removeVoter, forwardRemoveVoter),
    handler(ApiService.createAcls, forwardCreateAcls),
    handler(ApiService.deleteAcls, forwardDeleteAcls),
  ];
}

/** @throws RequestError while the client exceeds its `controller_mutation_rate` */
export function chargeMutations({ quotas }: Pick<Services, 'quotas'>, client: QuotaClient, cost: number): void {
  if (cost === 0) return;
  const key = 'controller_mutation_rate';
  const delayMs = quotas.delayMs(key, client);
  if (delayMs > 0) {
    quotas.refused(key, client);
    const message = `the client exceeds its quota ${key}; nothing was changed; try again in ${delayMs} ms`;
    throw new RequestError('THROTTLING_QUOTA_EXCEEDED', message);
  }
  quotas.charge(key, client, cost);
}
