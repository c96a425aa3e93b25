// A broker authorizes and audits the calls of BackupApi. The keeper does the work, and does not know the client.
import {
  type MetadataOffset,
  RequestError,
  type RpcContext,
  type RpcHandler,
  type UnaryMethod,
  unaryHandler,
} from '@moldau/base';
import type { Heads } from '@moldau/coordinators';
import { allowsBackups, TIER_STATE_TOPIC, topicByName } from '@moldau/metadata';
import {
  BackupApiService as Api,
  ControllerService,
  BackupKeeperService as Keeper,
  type MadeTopicResponse,
} from '@moldau/proto';
import { type Access, enforce } from '../authorization/access.ts';
import type { Action, ClusterAction } from '../authorization/permissions.ts';
import { changeMetadata } from '../controller-link/controller-requests.ts';
import { withAudit } from '../service/forwarding/forward.ts';
import { checkCurrent } from '../service/leadership.ts';
import type { Services } from '../service/services.ts';
import { chargeMutations } from './forwarded-requests.ts';

/** Time for which a call waits for the metadata that its client has seen. */
const METADATA_WAIT_MS = 1000;
/** Longest wait for the keeper. A restore point may have to wait for a round of uploads. */
const KEEPER_TIMEOUT_MS_MAX = 600_000;

interface Versioned {
  readonly metadataOffset: MetadataOffset;
}

export function backupHandlers(services: Services, heads: Heads): RpcHandler[] {
  const handler = <Request extends Versioned, Response>(
    method: UnaryMethod<Request, Response>,
    serve: (call: BackupCall, request: Request) => Promise<Response>,
  ): RpcHandler =>
    unaryHandler(method, async (request, context) => {
      await services.observer.awaitOffset(request.metadataOffset, METADATA_WAIT_MS);
      return await serve(new BackupCall(services, heads, context), request);
    });
  return [
    handler(Api.listBackups, async (call, request) => {
      call.needs('describeBackups');
      return request.allStores || call.hasKeeper() ? await call.ask(Keeper.listBackups, request) : { stores: [] };
    }),
    handler(Api.createBackup, (call, request) => {
      call.needs('createBackup');
      call.needsStore('A restore point needs a topic, and the cluster config backup.enable=true.');
      return call.change('createBackup', 'restore point', Keeper.createBackup, request);
    }),
    handler(Api.verifyBackup, (call, request) => {
      call.needs('verifyBackup');
      if (request.storeId === '') call.needsStore('So it has no restore point.');
      return call.ask(Keeper.verifyBackup, request);
    }),
    handler(Api.restoreBackup, (call, request) =>
      call.change(call.needs('restoreBackup'), `store ${request.storeId}`, Keeper.restoreBackup, request),
    ),
    handler(Api.describeRestore, async (call, request) => {
      call.needs('describeBackups');
      return call.hasKeeper() ? await call.ask(Keeper.describeRestore, request) : { ...request, restore: undefined };
    }),
    handler(Api.retireStore, (call, request) =>
      call.change(call.needs('retireStore'), `store ${request.storeId}`, Keeper.retireStore, request),
    ),
    handler(Api.forkTopic, (call, request) => {
      const { source, name, storeId } = request;
      call.needsToCopy({ source, name });
      if (storeId === '') call.needsStore('The source of a fork needs remote.storage.enable=true.');
      // This cluster's ACLs say nothing about the topics of another.
      if (storeId !== '' && storeId !== services.requests.image().storeId) call.needs('restoreBackup');
      return call.makeTopic('forkTopic', `topic ${name} from ${source}`, Keeper.forkTopic, request);
    }),
    handler(Api.undeleteTopic, (call, request) => {
      const name = request.newName || request.name;
      call.needsToCopy({ source: request.name, name });
      call.needsStore('Only those are kept after their deletion.');
      return call.makeTopic('undeleteTopic', `topic ${name} from ${request.name}`, Keeper.undeleteTopic, request);
    }),
    handler(Api.listDeletedTopics, async (call, request) => {
      const { topics } = call.hasKeeper() ? await call.ask(Keeper.listDeletedTopics, request) : { topics: [] };
      return { topics: topics.filter(({ name }) => call.access.allows('describeTopic', name)) };
    }),
  ];
}

/** One call of a client. All methods throw RequestError. */
class BackupCall {
  readonly access: Access;
  readonly #requests: Services['requests'];
  readonly #services: Services;
  readonly #heads: Heads;
  readonly #context: RpcContext;

  constructor(services: Services, heads: Heads, context: RpcContext) {
    this.access = services.authorizer.admit(context);
    this.#requests = services.requests;
    this.#services = services;
    this.#heads = heads;
    this.#context = context;
  }

  needs(action: ClusterAction): ClusterAction {
    enforce(this.access.clusterRejection(action));
    return action;
  }

  /** The new topic shows the records and the configs of its source. */
  needsToCopy({ source, name }: { readonly source: string; readonly name: string }): void {
    enforce(this.access.rejection('consume', source));
    enforce(this.access.rejection('describeTopicConfigs', source));
    enforce(this.access.rejection('createTopic', name));
  }

  /** Asking the keeper would create its topic, which a mere look at a cluster without backups must not do. */
  hasKeeper(): boolean {
    checkCurrent(this.#requests.isCurrent);
    const image = this.#requests.image();
    return allowsBackups(image.features) && image.storeId !== '' && topicByName(image, TIER_STATE_TOPIC) !== undefined;
  }

  /** Nor must a call that is sure to fail. */
  needsStore(consequence: string): void {
    checkCurrent(this.#requests.isCurrent);
    if (this.#requests.image().storeId === '')
      throw new RequestError('INVALID_REQUEST', `This cluster has no tiered topics. ${consequence}`);
  }

  async ask<Request extends Versioned, Response>(
    method: UnaryMethod<Request, Response>,
    request: Request,
  ): Promise<Response> {
    const metadataOffset = this.hasKeeper()
      ? this.#requests.image().offset
      : (await changeMetadata(this.#services, ControllerService.openStore, {})).metadataOffset;
    const timeoutMs = Math.min(
      Math.max(this.#context.deadlineMs - this.#requests.clock.nowMs(), 1),
      KEEPER_TIMEOUT_MS_MAX,
    );
    return await this.#heads.call(method, { ...request, metadataOffset }, timeoutMs);
  }

  /** Only the keeper knows the number of partitions. So the quota is charged with one before, and with the rest after. */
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
