import type { BrokerCalls } from './broker-calls.ts';
import type { DeniedTopics } from './denied-topics.ts';
import type { LeaderSource } from './leader-calls.ts';
import type { OwnCommits } from './own-commits.ts';
import type { TransactionFailures } from './transaction-failures.ts';

/** The ports, connections and metadata of a client, which its producers, consumers and admin share. */
export interface ClientParts extends LeaderSource {
  readonly calls: BrokerCalls;
  readonly ownCommits: OwnCommits;
  readonly transactionFailures: TransactionFailures;
  readonly deniedTopics: DeniedTopics;
  readonly isKafka: boolean;
}
