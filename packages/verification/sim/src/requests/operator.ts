/** Sets up the users of a cluster, and takes back what an administrator may rightly have done to other clients. */
import { type Ports, present, type UnaryMethod, utf8Encode } from '@moldau/base';
import { type ClusterImage, closingMirrors, EMPTY_IMAGE, isInternalTopic } from '@moldau/metadata';
import { type Acl, AclFilter, ConfigChange, ControllerService, type MessageCodec, ScramUpsertion } from '@moldau/proto';
import { BROKER_IDS, CONTROLLER_IDS, controllerAddress } from '../world/names.ts';
import { NAME_PREFIX } from './boundaries.ts';
import type { Active } from './claims.ts';
import type { Login } from './connections.ts';
import { type RequestCluster, SUPER_USER } from './request-cluster.ts';
import { WITNESS_PREFIX } from './witness.ts';

export const LOGINS: Readonly<Record<'few' | 'all' | 'witness', Login>> = {
  few: { user: 'application', password: 'a' },
  all: { user: SUPER_USER, password: 'b' },
  witness: { user: 'witness', password: 'c' },
};

const ITERATIONS = 4_096;
const CALL_MS = 30_000;

/** Returns the ACLs that let a user do everything to the topics, groups and transactional ids with a prefix. */
function aclsOf({ user }: Login, resourceName: string): Acl[] {
  const acl = { principal: `User:${user}`, host: '*', permission: 'allow', operation: 'all', resourceName } as const;
  return (['topic', 'group', 'transactional-id'] as const).map((resourceType) => {
    return { ...acl, resourceType, patternType: 'prefixed' };
  });
}

/** Asks the active controller directly, so that no quota and no ACL applies. */
export class Operator {
  readonly #cluster: RequestCluster;
  readonly #ports: Ports;
  #configs: ClusterImage['configs'] = EMPTY_IMAGE.configs;

  constructor(cluster: RequestCluster, ports: Ports) {
    this.#cluster = cluster;
    this.#ports = ports;
  }

  /** Undefined while no controller is active. */
  get active(): Active | undefined {
    const views = this.#cluster.controllers.map(({ node }) => node?.inspect());
    const index = views.findIndex((view) => view?.active);
    const [nodeId, view] = [CONTROLLER_IDS[index], views[index]];
    return nodeId === undefined || view === undefined ? undefined : { ...view, nodeId };
  }

  async createUsers(): Promise<void> {
    const upsertions = await Promise.all(
      Object.values(LOGINS).map(async ({ user, password }) => {
        const [salt, iterations] = [utf8Encode(user.padEnd(16)), ITERATIONS];
        const hashed = this.#ports.crypto.pbkdf2('sha-256', { password: utf8Encode(password), salt, iterations });
        return ScramUpsertion.create({ user, mechanism: 'sha-256', iterations, salt, saltedPassword: await hashed });
      }),
    );
    await this.#call(ControllerService.alterScramCredentials, { upsertions });
    await this.#createAcls();
  }

  /** Notes the configs that {@link restore} gives to the internal topics. */
  noteConfigs(): void {
    this.#configs = present(this.active, 'the active controller').image.configs;
  }

  /** Removes quotas, ACLs, fences of all topics, and the configs of brokers and of the cluster. Internal topics get their own configs back. */
  async restore(): Promise<void> {
    const { image } = present(this.active, 'the active controller');
    for (const { name, peerClusterId } of closingMirrors(image, WITNESS_PREFIX))
      await this.#call(ControllerService.alterMirror, {
        name,
        peerClusterId,
        change: { kind: 'opening', value: { topics: [] } },
      });
    const alterations = [...image.quotas.values()].map(({ entity, values }) => {
      return {
        entity,
        changes: [...values.keys()].map((key) => ({ key, value: undefined, expectedValue: undefined })),
      };
    });
    await this.#call(ControllerService.alterClientQuotas, { alterations });
    const any = AclFilter.create({ resourceType: 'any', patternType: 'any', operation: 'any', permission: 'any' });
    await this.#call(ControllerService.deleteAcls, { filters: [any] });
    await this.#createAcls();
    const changes = [...image.configs].flatMap(([key, { type: resourceType, name: resourceName, values }]) => {
      const isShared = resourceType === 'topic' ? isInternalTopic(resourceName) : resourceType !== 'group';
      if (!isShared || resourceType === 'founding') return [];
      // An internal topic that was created later has no noted configs, and must not lose those that it began with.
      if (resourceType === 'topic' && !this.#configs.has(key)) return [];
      const wanted = new Map(resourceType === 'topic' ? this.#configs.get(key)?.values : undefined);
      const names = new Set([...values.keys(), ...wanted.keys()]);
      // It cannot return to `flushed` while a topic relies on it, and its refusal would keep all configs of the cluster.
      if (resourceType === 'cluster') names.delete('durability');
      return [...names].map((name) =>
        ConfigChange.create({ resourceType, resourceName, name, value: wanted.get(name) }),
      );
    });
    const { outcomes } = await this.#call(ControllerService.alterConfigs, { changes });
    const refused = outcomes.find(({ errorCode }) => errorCode !== 0);
    if (refused !== undefined) throw new Error(`a config stays: ${refused.message}`);
    const reassignments = [...image.topics.values()]
      .filter(({ name }) => isInternalTopic(name))
      .flatMap(({ name: topic, partitions }) =>
        [...partitions.values()]
          .filter(({ replicas }) => replicas.length < BROKER_IDS.length)
          .map(({ partition }) => ({ topic, partition, replicas: { brokerIds: BROKER_IDS } })),
      );
    await this.#call(ControllerService.alterPartitionReassignments, {
      reassignments,
      allowReplicationFactorChange: true,
    });
  }

  async #createAcls(): Promise<void> {
    const acls = [
      ...aclsOf(LOGINS.few, NAME_PREFIX),
      ...[WITNESS_PREFIX, `dlq.${WITNESS_PREFIX}`].flatMap((prefix) => aclsOf(LOGINS.witness, prefix)),
    ];
    await this.#call(ControllerService.createAcls, { acls });
  }

  async #call<Request, Response>(method: UnaryMethod<Request, Response>, request: Partial<Request>): Promise<Response> {
    const address = controllerAddress(present(this.active, 'the active controller').nodeId);
    const channel = this.#ports.rpc.connect(address, { purpose: 'operator', clientId: 'operator' });
    const response = await channel.call(method, (method.request as MessageCodec<Request>).create(request), {
      timeoutMs: CALL_MS,
    });
    channel.close();
    return response;
  }
}
