import { type Client, MoldauError } from '@moldau/client';

const clusterIds = new WeakMap<Client, string>();

/** Returns the id of the cluster, if a path names it or has `-` in its place. @throws MoldauError */
export async function clusterIdOf(client: Client, named: unknown, signal: AbortSignal | undefined): Promise<string> {
  const clusterId = clusterIds.get(client) ?? (await client.admin().describeCluster({ signal })).clusterId;
  clusterIds.set(client, clusterId);
  if (named === undefined || named === '-' || named === clusterId) return clusterId;
  throw new MoldauError('RESOURCE_NOT_FOUND', `this is cluster ${clusterId}: write that id in the path, or -`);
}
