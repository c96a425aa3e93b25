import type { Client } from '@moldau/client';
import type { LocalCluster } from '@moldau/local-cluster';
import type { Links } from '../links/links.ts';
import type { Nodes } from '../nodes/nodes.ts';
import type { Victim } from '../scenarios/scenario.ts';

/** A process of a workload. */
interface Program {
  readonly name: string;
  start(): void;
  stop(): Promise<void>;
  kill(): Promise<void>;
}

/** The cluster of a fault, and the callbacks for its progress. */
export interface FaultContext {
  readonly nodes: Nodes;
  /** For faults that only the run's own cluster can have. */
  readonly cluster: LocalCluster;
  readonly client: Client;
  /** Present if the run's own cluster has link faults. */
  readonly links: Links | undefined;
  /** Topics of all workloads. */
  readonly topics: readonly string[];
  /** Names of the nodes that this fault must leave alone. */
  readonly spared: readonly string[];
  /** Makes nodes run this version from their next start on. */
  useThisVersion(): void;
  /** Runs a command as the administrator, and records its result. */
  moldau(line: string): Promise<void>;
  programsOf(load: number): readonly Program[];
  /** Returns the names of the nodes that the victim currently stands for. */
  victims(victim: Victim): Promise<readonly string[]>;
  /** Marks the start of the fault, from which its gap is measured. Call it just before the fault is injected. */
  begins(detail: string): void;
  /** Marks the start of the repair. Its gap is measured separately. */
  repairs(detail: string): void;
  /**
   * Resolves when each partition has acknowledged a record after this call. At the start of a fault that proves little,
   * because earlier records are still on their way. @throws StuckError
   */
  untilHeard(): Promise<void>;
  /** Resolves when all replicas of all workloads are in sync. @throws StuckError */
  untilInSync(): Promise<void>;
  /** Waits for the condition. `what` completes the message "waiting for ..." of the timeout. @throws StuckError */
  until(condition: () => boolean | Promise<boolean>, what: () => string): Promise<void>;
  /** @throws MoldauError ABORTED */
  pause(ms: number): Promise<void>;
}
