import { renameSync } from 'node:fs';
import { expect } from 'vitest';
import { type Release, TIMEOUT } from './release.ts';

export const BROKERS = ['moldau-broker-0', 'moldau-broker-1', 'moldau-broker-2'];
export const BUDGET_SAYS_NO = "violate the pod's disruption budget";
/** Values of a role that give its pods a new template. */
export const CHANGED = { env: [{ name: 'CHANGED', value: 'true' }] };

export async function expectReplicasOn(release: Release, brokerId: number): Promise<void> {
  expect(await release.list('broker', 'drain', String(brokerId), '--dry-run')).not.toEqual([]);
}

export async function volumeOf(release: Release, pod: string): Promise<string> {
  const volume = await release.kubectl('get', `pvc/data-${pod}`, '--output=jsonpath={.spec.volumeName}');
  return await release.kubectl('get', `pv/${volume}`, '--output=jsonpath={.spec.local.path}');
}

/** Keeps a node down, whatever its template. Returns what ends that. */
export async function detachVolume(release: Release, pod: string): Promise<() => void> {
  const folder = await volumeOf(release, pod);
  renameSync(folder, `${folder}-detached`);
  await release.kubectl('delete', 'pod', pod, TIMEOUT);
  return () => renameSync(`${folder}-detached`, folder);
}

export function evict({ cluster, namespace }: Release, name: string): Promise<string> {
  const eviction = JSON.stringify({ apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } });
  return cluster.hub.run(
    ['kubectl', 'create', `--raw=/api/v1/namespaces/${namespace}/pods/${name}/eviction`, '--filename=-'],
    eviction,
  );
}
