import type { Client, ClientSecurity } from '@moldau/client';
import type { HistoryWriter } from '../history-file/history-writer.ts';
import type { OwnCluster } from '../own-cluster/own-cluster.ts';
import type { AckGaps } from '../report/ack-gaps.ts';
import type { ProcessorProcess } from './pipeline/processor-process.ts';

/** The client, topic and history of a workload. */
export interface WorkloadContext {
  readonly client: Client;
  /** gRPC addresses of brokers, for clients in other processes. */
  readonly bootstrap: readonly string[];
  readonly security: ClientSecurity;
  /** Undefined on an existing cluster. */
  readonly own: OwnCluster | undefined;
  readonly history: HistoryWriter;
  /** Index of the workload in the scenario. */
  readonly load: number;
  /** Existing topic of the workload. A workload that creates topics uses it as the prefix of their names. */
  readonly topic: string;
  readonly signal: AbortSignal;
}

/** Running clients that record what they see in the history. */
export interface Workload {
  /** Gaps that must end after each fault; undefined if there are none to measure. */
  readonly gaps: AckGaps | undefined;
  /** Its processors, workers or copier. */
  readonly programs?: readonly ProcessorProcess[];
  /** The process of Kafka's producer. */
  readonly sender?: Measured | undefined;
  /** Stops the work. Resolves when no request is outstanding. */
  finish(): Promise<void>;
  /** Records what exists at the end. */
  readBack(): Promise<void>;
}

/** A process, a directory or both, of which the run takes samples. */
export interface Measured {
  readonly name: string;
  readonly pid: number | undefined;
  readonly directory?: string | undefined;
  /** Where a node serves its metrics. */
  readonly adminPort?: number | undefined;
}
