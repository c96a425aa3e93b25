/** What a worker and the thread of a task tell each other. */

import type { LogFields, LogLevel } from '@moldau/base';
import type { ClientSecurity, NodeClientOptions, OAuthLogin, PasswordLogin } from '@moldau/client';
import type { RawConfig } from '../sdk/config.ts';
import type { SourceOffset } from '../sdk/connector.ts';
import type { TaskId } from '../storage/connector-record.ts';
import type { Notices } from './task-notices.ts';

/** All that a task needs. A thread can receive only data. */
export interface TaskSpec extends TaskId {
  readonly taskCount: number;
  /** The configuration, with the defaults of the worker and the values of providers. */
  readonly config: RawConfig;
  readonly secrets: readonly string[];
  /** Present if records and offsets are written in transactions. */
  readonly transactionalId: string | undefined;
  /** Further transactional ids, for batches with `onRefused`. */
  readonly batchIds: readonly string[];
  readonly groupId: string;
  readonly modules: readonly string[];
  readonly directories: readonly string[];
  readonly allowsCloudCredentials: boolean;
  readonly client: Pick<NodeClientOptions, 'bootstrap' | 'clientId' | 'attemptTimeoutMs'> & Pick<ClientSecurity, 'tls'>;
  readonly sasl: PasswordLogin | Omit<OAuthLogin, 'token'> | undefined;
  readonly sessionTimeoutMs: number;
  readonly stopMsMax: number;
}

export interface ThreadData {
  readonly spec: TaskSpec;
  readonly logLevel: LogLevel;
  readonly beatMs: number;
}

/** The counters of a task with their help texts. */
export const COUNTERS = {
  records_read: 'Records that a task has got from its source or its topics.',
  records_written: 'Records that a source task has committed, or that a sink has taken.',
  commits: 'Commits of a task.',
  record_errors: 'Records that a converter, a transform, the connector or the cluster has rejected.',
  record_retries: 'Further attempts to convert or transform a record.',
  dead_letters: 'Dead letters that were acknowledged.',
  restarts: 'Restarts of a task after a failure that may pass.',
} as const;

export type Counters = Record<keyof typeof COUNTERS, number>;

/** What a task asks of its worker. */
export interface WorkerRequests {
  /** Returns the offsets of a source. The task must have initialised its transactional id. */
  offsets(): Promise<readonly SourceOffset[]>;
  /** Returns a token for a login with OAuth. */
  token(): Promise<string>;
}

export type FromTask =
  | {
      readonly kind: 'beat';
      readonly counters: Counters;
      readonly topics: readonly string[];
      readonly notices: Notices;
    }
  | { readonly kind: 'state'; readonly state: 'RUNNING' | 'RESTARTING'; readonly trace?: string | undefined }
  | { readonly kind: 'log'; readonly level: LogLevel; readonly event: string; readonly fields: LogFields }
  | { readonly kind: 'question'; readonly id: number; readonly what: keyof WorkerRequests }
  /** The task has ended. `trace` is set if it has failed. */
  | { readonly kind: 'end'; readonly trace: string | undefined };

export type ToTask =
  | { readonly kind: 'stop' }
  | { readonly kind: 'level'; readonly level: LogLevel }
  | { readonly kind: 'answer'; readonly id: number; readonly json: string }
  | { readonly kind: 'refusal'; readonly id: number; readonly message: string; readonly isRetriable: boolean };
