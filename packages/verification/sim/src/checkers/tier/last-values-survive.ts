import { changedReplicas } from '../changes.ts';
import { type Invariant, violationReporter } from '../checker.ts';

export const lastValuesSurvive: Invariant = {
  name: 'tier/last-values-survive',
  // Limits of the check: not for tombstones from before tiering began. After an unclean election, a replica is
  // judged when it is in the ISR again: until then it may have compacted by records that are lost.
  sentence:
    'While a manifest has a value of a key, neither that manifest nor a replica drops the last record of the key. So no deleted key comes back.',
  create() {
    const check = violationReporter(lastValuesSurvive.name);
    return (observation) => {
      for (const { key, brokerId, startOffset, highWatermark } of changedReplicas(observation)) {
        const partition = observation.ghost.partition(key);
        if (partition?.compaction === undefined) continue;
        const isOutdated = observation.ghost.isOutdated(key, brokerId);
        const local = observation.ghost.log(brokerId, key);
        for (const copy of new Set([partition.uploaded, partition.saved])) {
          if (copy === undefined) continue;
          for (const { offset, key: recordKey = '', value } of copy.log.records()) {
            const last = partition.lastOf(recordKey) ?? offset;
            if (value === '' || last <= offset || last < copy.manifest.firstCopyEnd) continue;
            const what = (): string => `${key}: the bucket has the value at ${offset}, but its tombstone at ${last}`;
            check(last >= copy.manifest.end || copy.log.at(last) !== undefined, () => `${what()} is gone there`);
            check(
              isOutdated || last < startOffset || last >= highWatermark || local.at(last) !== undefined,
              () => `${what()} is gone on broker ${brokerId}`,
            );
          }
        }
      }
    };
  },
};
