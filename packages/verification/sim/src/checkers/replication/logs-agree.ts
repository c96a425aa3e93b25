import type { Offset } from '@moldau/base';
import type { ReplicaLog } from '../../ghost/replica-log.ts';
import type { ReplicaView } from '../../observation.ts';
import { changedReplicas } from '../changes.ts';
import { type Invariant, violationReporter } from '../checker.ts';

/** How far two logs were found equal, and the sum of their rewrites at that time. */
interface Compared {
  readonly rewrites: number;
  readonly end: Offset;
}

export const logsAgree: Invariant = {
  name: 'replication/logs-agree',
  // Limits of the check: compares the records since the last check, and all records after a log was rewritten.
  sentence:
    'Two replicas of a partition hold the same records below the smaller of their high watermarks, except records that retention or compaction may delete. After an unclean election, this covers only replicas that have been in the ISR since.',
  create() {
    const check = violationReporter(logsAgree.name);
    const compared = new Map<ReplicaLog, Map<ReplicaLog, Compared>>();
    return (observation) => {
      const { ghost, nowMs } = observation;
      const byKey = new Map<string, ReplicaView[]>();
      for (const replica of changedReplicas(observation)) {
        if (ghost.isOutdated(replica.key, replica.brokerId)) continue;
        const others = byKey.get(replica.key);
        if (others === undefined) byKey.set(replica.key, [replica]);
        else others.push(replica);
      }
      for (const [key, replicas] of byKey) {
        const partition = ghost.partition(key);
        const legalStart = partition?.legalStart;
        for (const left of replicas) {
          const leftLog = ghost.log(left.brokerId, key);
          let withLeft = compared.get(leftLog);
          if (withLeft === undefined) {
            withLeft = new Map();
            compared.set(leftLog, withLeft);
          }
          for (const right of replicas) {
            if (right.brokerId <= left.brokerId) continue;
            const rightLog = ghost.log(right.brokerId, key);
            const end = Math.min(left.highWatermark, right.highWatermark);
            const rewrites = leftLog.rewrites + rightLog.rewrites;
            const before = withLeft.get(rightLog);
            if (before?.rewrites === rewrites && before.end === end) continue;
            const from = before?.rewrites === rewrites ? before.end : 0;
            // The ghost knows nothing of a topic that is being deleted.
            const start = legalStart ?? Math.max(leftLog.startOffset, rightLog.startOffset);
            for (let offset = Math.max(from, start, partition?.firstOffset ?? 0); offset < end; offset++) {
              const a = partition?.recordAt(leftLog, offset) ?? leftLog.at(offset);
              const b = partition?.recordAt(rightLog, offset) ?? rightLog.at(offset);
              // Each replica compacts its own log, also while it downloads the log from the bucket.
              if ((a === undefined) !== (b === undefined)) {
                const { highWatermark } = a === undefined ? left : right;
                const known = ghost.backup.unborn.get(key)?.downloadedBelow(highWatermark) ?? ghost.everKnown.get(key);
                if (known?.mayLack(offset, nowMs)) continue;
              }
              check(
                a?.value === b?.value && a?.epoch === b?.epoch,
                () =>
                  `${key} offset ${offset}: broker ${left.brokerId} has ${a?.value} of epoch ${a?.epoch}, broker ${right.brokerId} has ${b?.value} of epoch ${b?.epoch}`,
              );
            }
            withLeft.set(rightLog, { rewrites, end });
          }
        }
      }
    };
  },
};
