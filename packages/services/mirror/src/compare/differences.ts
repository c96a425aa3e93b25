import type { MirrorDifference } from '@moldau/proto';
import { type Call, type Clusters, failureOf } from '../cluster/call.ts';
import type { StateSync, SyncRound } from '../sync/state-sync.ts';
import { STATE_SYNCS } from '../sync/state-syncs.ts';
import { recordDifferences, savedDifferences } from './record-differences.ts';
import { settingDifferences } from './setting-differences.ts';
import { topicDifferences } from './topic-differences.ts';

const CHECKS: readonly Pick<StateSync, 'name' | 'differences'>[] = [
  { name: 'topics', differences: topicDifferences },
  { name: 'settings', differences: settingDifferences },
  { name: 'saved records', differences: savedDifferences },
  { name: 'mirrors', differences: (_, of) => Promise.resolve(movedMirrors(of)) },
  ...STATE_SYNCS,
  { name: 'records', differences: recordDifferences },
];

/** Lists what programs will find different in the target after a failover, and what could not be compared. */
export async function findDifferences(
  clusters: Clusters,
  of: Pick<SyncRound, 'link' | 'store'> & { readonly withHistory?: boolean },
  call: Call,
): Promise<MirrorDifference[]> {
  const found = CHECKS.map(async ({ name, differences }) => {
    try {
      return await differences(clusters, of, call);
    } catch (error) {
      const { code, message } = failureOf(error, call.signal);
      const remedy = remedyFor(code);
      return [{ kind: name, message: `the ${name} of the clusters could not be compared: ${message}`, remedy }];
    }
  });
  return (await Promise.all(found)).flat();
}

/** Only the operator knows which of the mirrors has the topics of the clients. */
function movedMirrors({ link, store }: Pick<SyncRound, 'link' | 'store'>): MirrorDifference[] {
  if (link.generation > 0) return [];
  return store
    .linksFrom(link.sourceClusterId)
    .filter(({ state, generation }) => state === 'failed-over' && generation > 0)
    .map(({ name }) => ({
      kind: 'mirrors',
      message: `mirror ${name} of this source has failed over. If it did so before this mirror was created, clients with a standby use this cluster for all topics`,
      remedy: `fail this mirror over too. If those clients belong in the source, and no failback is needed, delete mirror ${name}`,
    }));
}

function remedyFor(code: string): string {
  if (code === 'UNSUPPORTED_VERSION')
    return 'they are not copied. Look them up with the tools of the source, and set here what your programs need';
  if (code === 'CLUSTER_AUTHORIZATION_FAILED')
    return 'run moldau mirror check as a user with Describe and DescribeConfigs on both clusters';
  return code.endsWith('AUTHORIZATION_FAILED')
    ? 'run moldau mirror check as a user who may describe them in both clusters'
    : 'compare them yourself, or run moldau mirror check later';
}
