import type { BrokerCalls } from './broker-calls.ts';
import type { DeniedTopics } from './denied-topics.ts';
import type { LeaderSource } from './leader-calls.ts';
import type { OwnCommits } from './own-commits.ts';

/** Called for each transaction of a client that fails, because a group member may have records for it. */
export type FailureListeners = Set<(transactionalId: string) => void>;

/** The ports, connections and metadata of a client, which its producers, consumers and admin share. */
export interface ClientParts extends LeaderSource {
  readonly calls: BrokerCalls;
  readonly ownCommits: OwnCommits;
  readonly onTransactionFailed: FailureListeners;
  readonly deniedTopics: DeniedTopics;
  readonly isKafka: boolean;
}
