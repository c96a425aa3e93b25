import { changedReplicas } from '../changes.ts';
import { type Invariant, violationReporter } from '../checker.ts';

/** A replica that catches up opens its new subscription only after the old one is closed. */
export const oneFetcher: Invariant = {
  name: 'replication/one-fetcher',
  sentence: 'A follower has at most one subscription to a leader, and a leader has none.',
  create() {
    const check = violationReporter(oneFetcher.name);
    return (observation) => {
      for (const replica of changedReplicas(observation)) {
        const most = replica.role === 'follower' ? 1 : 0;
        check(
          replica.fetcherCount <= most,
          () =>
            `broker ${replica.brokerId}, ${replica.role} of ${replica.key}, has ${replica.fetcherCount} subscriptions`,
        );
      }
    };
  },
};
