import { enforce, type MetadataOffset, RequestError, type RpcContext, type UnaryMethod } from '@moldau/base';
import { type ClusterImage, TIER_STATE_TOPIC, topicByName } from '@moldau/metadata';
import type { StorageCoordinatorClient } from '@moldau/object-storage';
import { ControllerService, type MadeTopicResponse } from '@moldau/proto';
import type { Access } from '../access/authorization/access.ts';
import type { Action, ClusterAction } from '../access/authorization/permissions.ts';
import { changeMetadata } from '../controller-link/controller-requests.ts';
import { withAudit } from '../requests/forwarding/forward.ts';
import type { Services } from '../requests/services.ts';
import { chargeMutations } from './forwarded-requests.ts';

/** The longest wait for the storage coordinator. A restore point may have to wait for a round of uploads. */
const STORAGE_COORDINATOR_TIMEOUT_MS_MAX = 600_000;

export interface Versioned {
  readonly metadataOffset: MetadataOffset;
}

/** One call of a client. All methods throw RequestError. */
export class BackupCall {
  readonly access: Access;
  readonly #requests: Services['requests'];
  readonly #services: Services;
  readonly #storageClient: StorageCoordinatorClient;
  readonly #context: RpcContext;

  constructor(services: Services, storageClient: StorageCoordinatorClient, context: RpcContext) {
    this.access = services.authorizer.admit(context);
    this.#requests = services.requests;
    this.#services = services;
    this.#storageClient = storageClient;
    this.#context = context;
  }

  get image(): ClusterImage {
    return this.#requests.image();
  }

  needs(action: ClusterAction): ClusterAction {
    enforce(this.access.clusterRejection(action));
    return action;
  }

  /**
   * Whether the cluster has a storage coordinator. Calling it would create `__tier_state`, which merely listing the
   * backups of a cluster without any must not do.
   */
  hasStorageCoordinator(): boolean {
    const image = this.#requests.image();
    return image.storeId !== '' && topicByName(image, TIER_STATE_TOPIC) !== undefined;
  }

  /** Nor must a call that is sure to fail. */
  needsStore(consequence: string): void {
    if (this.#requests.image().storeId === '')
      throw new RequestError('INVALID_REQUEST', `This cluster has no tiered topics. ${consequence}`);
  }

  async ask<Request extends Versioned, Response>(
    method: UnaryMethod<Request, Response>,
    request: Request,
  ): Promise<Response> {
    const metadataOffset = this.hasStorageCoordinator()
      ? this.#requests.image().offset
      : (await changeMetadata(this.#services, ControllerService.openStore, {})).metadataOffset;
    const timeoutMs = Math.min(
      Math.max(this.#context.deadlineMs - this.#requests.clock.nowMs(), 1),
      STORAGE_COORDINATOR_TIMEOUT_MS_MAX,
    );
    return await this.#storageClient.call(method, { ...request, metadataOffset }, timeoutMs);
  }

  /**
   * Forks or undeletes a topic. Only the storage coordinator knows its number of partitions, so the quota is charged
   * for one partition before the call, and for the rest after.
   */
  async makeTopic<Request extends Versioned>(
    action: Action,
    resource: string,
    method: UnaryMethod<Request, MadeTopicResponse>,
    request: Request,
  ): Promise<MadeTopicResponse> {
    chargeMutations(this.#services, this.#context, 1);
    const made = await this.change(action, resource, method, request);
    this.#services.quotas.charge('controller_mutation_rate', this.#context, made.partitions - 1);
    return made;
  }

  change<Request extends Versioned, Response>(
    action: Action,
    resource: string,
    method: UnaryMethod<Request, Response>,
    request: Request,
  ): Promise<Response> {
    return withAudit(
      this.access,
      () => this.ask(method, request),
      () => [{ action, resource }],
    );
  }
}
