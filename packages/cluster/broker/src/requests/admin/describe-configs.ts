import { enforce, RequestError } from '@moldau/base';
import {
  type ConfigResource,
  describeConfigs,
  describeNodeConfigs,
  type ResolvedConfig,
  topicByName,
} from '@moldau/metadata';
import type { Access } from '../../access/authorization/access.ts';
import { configRejection } from '../../access/authorization/config-access.ts';
import type { RequestContext } from '../request-context.ts';

/** Maximum number of resources in one request. A client with more sends several requests. */
export const RESOURCES_MAX = 10_000;

/** Returns all configs of a topic, a broker or the cluster. @throws RequestError */
export function describeResource(context: RequestContext, access: Access, resource: ConfigResource): ResolvedConfig[] {
  enforce(configRejection(access, 'describe', resource));
  const { image, nodeId, givenConfigs } = context;
  const { type, name } = resource;
  if (type === 'unspecified' || type === 'founding')
    throw new RequestError('INVALID_REQUEST', 'the resource type is missing; use topic, group, broker or cluster');
  if (type === 'topic' && topicByName(image(), name) === undefined)
    throw new RequestError('UNKNOWN_TOPIC_OR_PARTITION', `There is no topic "${name}". Check the name.`);
  const dynamic = describeConfigs(image(), resource);
  if (type !== 'broker' || name !== String(nodeId)) return dynamic;
  return [...dynamic, ...describeNodeConfigs(givenConfigs)];
}
