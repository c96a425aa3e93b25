/** The right of a caller to something that the brokers do not know, such as connectors, is a right on the cluster. */
import { MoldauError } from '@moldau/client';
import { HttpError } from '../http-error.ts';
import type { Caller } from './caller.ts';

const CHECK_MS_MAX = 10_000;

/**
 * The rights on the cluster that servers check. `DescribeConfigs` lets a user see how the cluster is set up.
 * `Alter` is the highest right, because with it a user can grant itself any other.
 */
export type ClusterRight = 'DescribeConfigs' | 'Alter';

/**
 * Whether the caller has a right on the cluster. On a cluster without logins everybody has all rights.
 * @throws MoldauError if the brokers do not decide
 */
export async function hasClusterRight(caller: Caller, right: ClusterRight): Promise<boolean> {
  return caller.login === undefined || (await brokersGrant(caller, right));
}

/** Like {@link hasClusterRight}, but asks the brokers also about a caller without a login. */
export async function brokersGrant({ client }: Caller, right: ClusterRight): Promise<boolean> {
  const admin = client.admin();
  const call = { timeoutMs: CHECK_MS_MAX };
  try {
    // Test the right with an empty reassignment. It changes nothing, but the brokers still check the right.
    if (right === 'Alter') await admin.alterPartitionReassignments([], call);
    else await admin.describeConfigs([{ type: 'cluster', name: '' }], call);
    return true;
  } catch (error) {
    if (error instanceof MoldauError && error.code === 'CLUSTER_AUTHORIZATION_FAILED') return false;
    throw error;
  }
}

/**
 * Throws unless the caller has a right on the cluster.
 * @param purpose what the right is needed for, such as `change connectors`
 * @throws HttpError, MoldauError
 */
export async function requireClusterRight(caller: Caller, right: ClusterRight, purpose: string): Promise<void> {
  if (await hasClusterRight(caller, right)) return;
  const message = `to ${purpose}, ${caller.name} needs the right ${right} on the cluster: ask an administrator for this ACL`;
  throw new HttpError(403, 'CLUSTER_AUTHORIZATION_FAILED', message);
}
