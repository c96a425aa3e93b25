import type { LoadClient } from '../clients/load-client.ts';

/** A system with one durability setting. Each start creates a new cluster. */
export interface Contestant {
  /** Name in tables. */
  readonly name: string;
  /** System to which it belongs. A system can take part with several durability settings. */
  readonly system: 'moldau' | 'kafka' | 'nats' | 'floor';
  /** Whether it opens compressed batches and checks their records. The rows with a codec verify that. */
  readonly validatesBatches: boolean;
  /**
   * Starts three nodes that store records, with their files in an empty directory.
   *
   * @throws DevError if it cannot be installed or started
   */
  start(directory: string, signal: AbortSignal): Promise<Cluster>;
}

/** Running cluster. The code that started it must close it. */
export interface Cluster {
  readonly client: LoadClient;
  /** Returns the processes that store records. @throws DevError if one has ended by itself */
  brokerPids(): number[];
  /** Returns all processes of the cluster, including controllers. @throws DevError if one has ended by itself */
  pids(): number[];
  /** Resolves when every broker serves clients and lists the others. @throws DevError after a deadline */
  untilReady(): Promise<void>;
  /** Asks a ready cluster for its settings. @throws DevError if they are not the stated ones */
  checkSettings?(): Promise<void>;
  /** Kills one broker with SIGKILL and starts it again on the same files. Resolves when its process runs. */
  restartBroker(): Promise<void>;
  /** Kills every process with SIGKILL, because the files are not needed afterwards. */
  close(): Promise<void>;
}

/** Number of nodes that store records, and replication factor. */
export const BROKERS = 3;
/** Number of Moldau's controllers. */
export const CONTROLLERS = 3;
/** Maximum time until a cluster is ready, with an empty disk or after a kill with gigabytes of data. */
export const READY_DEADLINE_MS = 120_000;
export const READY_POLL_MS = 20;
