/** The configs of the cluster, of brokers and of topics have the same routes. */

import { planConfigChange, unlessRejected } from '@moldau/admin-plans';
import {
  type BrokerDescription,
  type ConfigAlteration,
  type ConfigDescription,
  type ConfigTarget,
  MoldauError,
} from '@moldau/client';
import { idleTopicConfigs, isManagedConfig } from '@moldau/settings';
import type { Route } from '../../app/route.ts';
import { type AdminScope, adminRoute, type PathValues, requireFound } from '../admin-route.ts';
import type { Links } from '../links.ts';
import { findBroker, findTopic } from '../lookups.ts';
import { InternalQuery } from '../owned-state.ts';
import { AlterConfigsRequest, ConfigData, PlanConfigsRequest, UpdateConfigRequest } from '../shapes/config.ts';
import { listOf, PlannedEffects } from '../shapes/resource.ts';
import { forgetPolicies, readableConfigs } from '../views/topic-configs.ts';

const SOURCES: Readonly<Record<string, ConfigData['source']>> = {
  topic: 'DYNAMIC_TOPIC_CONFIG',
  broker: 'DYNAMIC_BROKER_CONFIG',
  cluster: 'DYNAMIC_DEFAULT_BROKER_CONFIG',
  static: 'STATIC_BROKER_CONFIG',
  default: 'DEFAULT_CONFIG',
};

type Owner = 'Cluster' | 'Broker' | 'Topic';
type ConfigRequest = AdminScope & { readonly path: Partial<PathValues> };
type ChangeRequest = ConfigRequest & { readonly query: { readonly allow_internal?: boolean | undefined } | undefined };

export function configRoutes(): Route[] {
  return [
    adminRoute(
      {
        method: 'get',
        path: '/topics/-/configs',
        id: 'listAllTopicConfigs',
        summary: 'List the configs of all topics',
        response: listOf(ConfigData),
      },
      async ({ admin, call, links }) => {
        const described = await readableConfigs(admin, await admin.listTopics(call), call);
        return links.list(
          'TopicConfig',
          described.flatMap((each) => configData(links, each)),
        );
      },
    ),
    adminRoute(
      {
        method: 'get',
        path: '/brokers/-/configs',
        id: 'listAllBrokerConfigs',
        summary: 'List the configs of all running brokers',
        response: listOf(ConfigData),
      },
      async ({ admin, call, links }) => {
        const running = (await admin.describeCluster(call)).brokers.filter(({ fenced }) => !fenced);
        const ask = ({ brokerId }: BrokerDescription) =>
          admin.describeConfigs([{ type: 'broker', name: String(brokerId) }], { ...call, brokerId });
        const described = (await Promise.all(running.map(ask))).flat();
        return links.list(
          'BrokerConfig',
          described.flatMap((each) => configData(links, each)),
        );
      },
    ),
    ...routesOf('Cluster', '/broker-configs'),
    ...routesOf('Broker', '/brokers/{broker_id}/configs'),
    ...routesOf('Topic', '/topics/{topic_name}/configs'),
  ];
}

function routesOf(owner: Owner, path: string): Route[] {
  const whose = owner === 'Cluster' ? 'of all brokers' : `of a ${owner.toLowerCase()}`;
  const one = `${path}/{name}` as const;
  const guarded = owner === 'Topic' && { query: InternalQuery };
  return [
    adminRoute(
      {
        method: 'get',
        path,
        id: `list${owner}Configs`,
        summary: `List the configs ${whose}`,
        response: listOf(ConfigData),
      },
      async (request) => {
        const listed = (await describe(request)).filter(({ name }) => !isManagedConfig(name));
        return request.links.list(`${owner}Config`, listed);
      },
    ),
    adminRoute(
      {
        method: 'post',
        path: `${path}:alter`,
        id: `alter${owner}Configs`,
        summary: `Change configs ${whose}: all or none`,
        ...guarded,
        body: AlterConfigsRequest,
        // A value may be a password.
        subject: ({ body }) => body.data.map(({ name }) => name),
      },
      (request) => alter(request, request.body),
    ),
    adminRoute(
      {
        method: 'post',
        path: `${path}:plan`,
        id: `plan${owner}Configs`,
        summary: `Check a change of configs ${whose}, and show what it would lose`,
        onlyPlans: true,
        ...guarded,
        body: PlanConfigsRequest,
        response: PlannedEffects,
      },
      async (request) => {
        const { admin, call, body } = request;
        const { target } = await targetOf(request);
        const alterations = alterationsOf(target, body);
        await admin.alterConfigs(alterations, { ...call, validateOnly: true });
        return { effects: await plan(request, target, alterations) };
      },
    ),
    adminRoute(
      {
        method: 'get',
        path: one,
        id: `get${owner}Config`,
        summary: `Describe a config ${whose}`,
        response: ConfigData,
      },
      async (request) => {
        const { name } = request.path;
        const config = (await describe(request)).find((each) => each.name === name);
        return requireFound(config, `there is no config ${name} ${whose}: list the configs to see their names`);
      },
    ),
    adminRoute(
      {
        method: 'put',
        path: one,
        id: `update${owner}Config`,
        summary: `Set a config ${whose}`,
        ...guarded,
        body: UpdateConfigRequest,
      },
      (request) => alter(request, { data: [{ name: request.path.name, value: request.body.value }] }),
    ),
    adminRoute(
      {
        method: 'delete',
        path: one,
        id: `delete${owner}Config`,
        summary: `Give a config ${whose} its default`,
        ...guarded,
      },
      (request) => alter(request, { data: [{ name: request.path.name, operation: 'DELETE' }] }),
    ),
  ];
}

/**
 * Returns the target of a request. `brokerId` is set for a running broker: the others know only its dynamic configs.
 */
async function targetOf(request: ConfigRequest): Promise<{ target: ConfigTarget; brokerId?: number }> {
  const { topic_name, broker_id } = request.path;
  if (topic_name !== undefined) return { target: { type: 'topic', name: topic_name } };
  if (broker_id === undefined) return { target: { type: 'cluster', name: '' } };
  const { brokerId, fenced } = await findBroker(request, broker_id);
  return { target: { type: 'broker', name: String(brokerId) }, ...(!fenced && { brokerId }) };
}

async function describe(request: ConfigRequest): Promise<ConfigData[]> {
  const { target, brokerId } = await targetOf(request);
  // The id comes first, so that it cannot belong to a newer topic than the values do.
  const topic = target.type === 'topic' && (await unlessRejected(request.call, findTopic(request, target.name)));
  const id = topic && !(topic instanceof MoldauError) && { topic_id: topic.topicId };
  const described = await request.admin.describeConfigs([target], { ...request.call, brokerId });
  return described.flatMap((each) => configData(request.links, each)).map((config) => ({ ...config, ...id }));
}

function plan(
  { admin, call, query }: ChangeRequest,
  target: ConfigTarget,
  alterations: readonly ConfigAlteration[],
): Promise<string[]> {
  const changes = alterations.map(({ setting, value }) => [setting, value] as const);
  return planConfigChange(admin, { target, changes, allowInternal: query?.allow_internal }, call);
}

async function alter(request: ChangeRequest, body: AlterConfigsRequest): Promise<void> {
  const { target } = await targetOf(request);
  const alterations = alterationsOf(target, body);
  // Only the plan of a topic refuses anything.
  if (target.type === 'topic') await plan(request, target, alterations);
  await request.admin.alterConfigs(alterations, { ...request.call, validateOnly: body.validate_only });
  forgetPolicies(request.client);
}

function alterationsOf(target: ConfigTarget, { data, expected_topic_id }: AlterConfigsRequest): ConfigAlteration[] {
  return data.map(({ name, value, operation, expected_value }) => {
    const change = { ...target, setting: name, expectedTopicId: expected_topic_id, expectedValue: expected_value };
    if (operation === 'DELETE') return { ...change, value: undefined };
    if (typeof value === 'string') return { ...change, value };
    throw new MoldauError('INVALID_ARGUMENT', `${name} has no value: give one, or delete the config`);
  });
}

function configData(links: Links, { type, name: owner, entries }: ConfigDescription): ConfigData[] {
  const head = (name: string) => {
    if (type === 'cluster')
      return { ...links.resource('ClusterConfig', 'broker-configs', name), config_type: 'BROKER' as const };
    return type === 'topic'
      ? { ...links.resource('TopicConfig', 'topics', owner, 'configs', name), topic_name: owner }
      : { ...links.resource('BrokerConfig', 'brokers', owner, 'configs', name), broker_id: Number(owner) };
  };
  const named = (name: string) => entries.find((entry) => entry.name === name);
  const isOwn = (name: string): boolean => named(name)?.source === 'topic';
  const idle = type === 'topic' ? idleTopicConfigs((name) => named(name)?.value, isOwn) : [];
  return entries.map((entry) => {
    const warning = idle.find((line) => line.split(/[ =]/, 1)[0] === entry.name);
    const is_sensitive = entry.type === 'password';
    const own = {
      name: entry.name,
      value: is_sensitive ? null : entry.value,
      source: SOURCES[entry.source] ?? 'UNKNOWN',
    };
    return {
      ...head(entry.name),
      ...own,
      is_default: own.source === 'DEFAULT_CONFIG',
      is_read_only: entry.readOnly,
      is_sensitive,
      synonyms: [own],
      type: entry.type,
      documentation: entry.documentation,
      ...(warning !== undefined && { warning }),
    };
  });
}
