import { type Invariant, violationReporter } from '../checker.ts';

/** A leader of the quorum steps down after one second without a majority (check-quorum). */
const SILENCE_MS_MAX = 2_500;
/** A leader that was stalled itself restarts its followers' timeouts as soon as it notices the stall. */
const NOTICING_MS_MAX = 1_500;

/**
 * Responses of such a leader may be long out of date, and no other checker would notice: without followers it commits
 * nothing. What the broker knows is read from its metadata. How long its lease lasts is computed in true time from the
 * heartbeats on the network. The broker's own computation is judged by both.
 */
export const deposedLeaderIsSilent: Invariant = {
  name: 'replication/deposed-leader-is-silent',
  // Limits of the check: whether an in-sync follower is disconnected is taken from the leader; that a broker knows it
  // is fenced is taken from its metadata, not from its heartbeats.
  sentence:
    'A partition leader serves no requests when it knows that it is fenced or deposed, or when its lease has expired and an in-sync follower is disconnected. A quorum leader steps down when no majority answers it, and does not answer requests that it receives after another leader was elected.',
  create() {
    const check = violationReporter(deposedLeaderIsSilent.name);
    const silentFrom = new Map<string, number>();
    return (observation) => {
      const { staleResponses } = observation.ghost;
      check(staleResponses.length === 0, () => staleResponses.join('; '));
      for (const broker of observation.brokers) {
        for (const replica of broker.replicas) {
          if (replica.role !== 'leader' || !replica.serving) continue;
          const what = (): string =>
            `broker ${broker.brokerId} still serves ${replica.key} in epoch ${replica.leaderEpoch}`;
          check(replica.isNamed, () => `${what()} although it knows that it is fenced or deposed`);
          check(
            !broker.leaseOver || !replica.isrStreamDown,
            () => `${what()} without a lease and without its followers`,
          );
        }
      }
      for (const node of observation.quorum) {
        if (node.role !== 'leader') continue;
        const { majoritySilentMs } = node;
        if (majoritySilentMs <= SILENCE_MS_MAX && silentFrom.size === 0) continue;
        const reign = `${node.nodeId} ${node.life} ${node.term}`;
        if (majoritySilentMs <= SILENCE_MS_MAX) {
          silentFrom.delete(reign);
          continue;
        }
        const from = silentFrom.get(reign) ?? majoritySilentMs;
        silentFrom.set(reign, from);
        check(
          majoritySilentMs - from <= NOTICING_MS_MAX,
          () =>
            `node ${node.nodeId} leads term ${node.term} although no majority has answered for ${majoritySilentMs} ms`,
        );
      }
    };
  },
};
