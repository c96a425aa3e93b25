import type { LoginAttempt } from './login-attempt.ts';

/** A record to send, with its exact bytes. */
export interface Sample {
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  readonly headers: readonly (readonly [string, Buffer])[];
  /** Undefined: the time of the client's clock. */
  readonly timestampMs?: number;
}

/** A record that was read. */
export interface ReadRecord {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly timestampMs: number;
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  readonly headers: readonly (readonly [string, Buffer])[];
}

export type Codec = 'gzip' | 'snappy' | 'lz4' | 'zstd';

export interface SendOptions {
  readonly compression?: Codec;
  readonly idempotent?: boolean;
  /** Limit on the size of a request in the client itself. */
  readonly bytesMax?: number;
}

/** Sends values without keys, each at once. */
export interface ValueStream {
  send(value: string): void;
  /** Waits for all records and returns the acknowledged values. @throws if the client fails as a whole */
  finish(): Promise<readonly string[]>;
}

/** A group member in its own process. */
export interface Member {
  /** Assigned partitions, in order; undefined before the first assignment. */
  readonly assigned: readonly number[] | undefined;
  /** The assigned partitions after each change. The last entry is `assigned`. */
  readonly history: readonly (readonly number[])[];
  /** Values of the records read, in order. */
  readonly values: readonly string[];
  kill(): Promise<void>;
  /** Commits the offsets of the records read, and leaves the group. */
  leave(): Promise<void>;
}

export interface MemberOptions {
  readonly group: string;
  readonly topic: string;
  readonly sessionMs: number;
  readonly heartbeatMs: number;
  /** A static member (KIP-345): its `group.instance.id`. */
  readonly instance?: string;
  /** The only assignor that the member offers. Undefined: the client's defaults. */
  readonly assignor?: 'roundrobin' | 'cooperative-sticky';
  /** The coordinator assigns the partitions (`group.protocol=consumer`). The broker then sets the times. */
  readonly isAssignedByCoordinator?: boolean;
}

/** An admin operation with its arguments. */
export type AdminStep =
  | readonly ['create', topic: string, partitions: number, replicas: number, configs: Readonly<Record<string, string>>]
  | readonly ['topics' | 'groups']
  | readonly ['describe' | 'delete', topic: string]
  | readonly ['config', topic: string, name: string]
  | readonly ['alter', topic: string, name: string, value: string]
  | readonly ['grow', topic: string, partitions: number]
  | readonly ['trim', topic: string, offset: number]
  | readonly ['group' | 'forget', group: string]
  /** For partition 0. The response of `committed` is null if there is no offset. */
  | readonly ['commit', group: string, topic: string, offset: number]
  | readonly ['committed' | 'uncommit', group: string, topic: string];

/** Result of a step. */
export interface AdminResponse {
  readonly answer?: unknown;
  readonly error?: string;
}

/** A client as this suite uses it. All producers have acks=all. */
export interface InteropClient {
  readonly version: string;
  /** Returns the error for each sample; undefined if it was acknowledged. */
  send(topic: string, samples: readonly Sample[], options?: SendOptions): Promise<readonly (string | undefined)[]>;
  /** Sends one record with each login. Returns the error for each; undefined if it was acknowledged. */
  logIn(topic: string, attempts: readonly LoginAttempt[]): Promise<readonly (string | undefined)[]>;
  /** `onError` gets the error of each value that fails. kcat reports none before its end. */
  stream(topic: string, options?: SendOptions, onError?: (error: string) => void): ValueStream;
  /** Reads up to `count` records of these topics, from the beginning or from a time. */
  read(topics: readonly string[], count: number, fromMs?: number): Promise<readonly ReadRecord[]>;
  /**
   * Sends `count` transactions, each with one record to the partitions 0 and 1, and aborts every other one. A record
   * contains the number of its transaction. @throws if the client has no transactions
   */
  transact(topic: string, transactionalId: string, count: number): Promise<void>;
  join(options: MemberOptions): Member;
  /** Executes the steps in order. @throws if the client has no admin API */
  administer(steps: readonly AdminStep[]): Promise<readonly AdminResponse[]>;
}

export function sampleOf(value: string): Sample {
  return { key: null, value: Buffer.from(value), headers: [] };
}
