import { partsOf } from '@moldau/client/parts';
import { failoverEpochAt } from '@moldau/metadata';
import { SOURCE_EPOCH_CONFIG } from '@moldau/settings';
import { configOf, listTopics, setConfigs } from '../../cluster/topics.ts';
import type { StateSync } from '../state-sync.ts';

/**
 * A failover takes its leader epochs and producer ids from the clock. Those of a source are ahead of the clock for a while
 * after the recovery of its quorum. The copies then note its highest epoch, and the controller continues above that.
 */
export const EPOCH_SYNC: StateSync = {
  name: 'leader epochs',
  everyMs: 5_000,

  async copy({ source, target }, { link, copies, mayChange }, call) {
    const { name } = SOURCE_EPOCH_CONFIG;
    const { clusterId, leaderEpochMax } = await listTopics(source, call);
    const isAhead = leaderEpochMax > failoverEpochAt(partsOf(target).ports.clock.wallMs());
    if (!isAhead || clusterId !== link.sourceClusterId) return [];
    const behind = copies.filter((copy) => Number(configOf(copy, name)) < leaderEpochMax);
    if (behind.length > 0 && (await mayChange()))
      await setConfigs(target, behind, () => ({ [name]: String(leaderEpochMax) }), call);
    return [];
  },

  differences: async () => [],
};
