/** A unique value, or null for a tombstone. */
export type KeyValue = string | null;

/** One call of a client for one key. Porcupine's model (test-e2e/keys/porcupine) reads these fields as JSON. */
export interface KeyOperation {
  /** Unique. Each record that the call writes has it as the header {@link OPERATION_HEADER}. */
  readonly id: string;
  /** The topic and the key. */
  readonly key: string;
  /** Whether the topic has `key.index=history`. */
  readonly hasHistory: boolean;
  /** A `send` is a plain record, and an `append` has a condition. */
  readonly kind: 'get' | 'history' | 'append' | 'send';
  /**
   * The value whose version an append demands, or after whose version a history begins; null for none. A version that no
   * record has stands here as itself.
   */
  readonly since: KeyValue;
  /** What a write has sent, or a read has returned. */
  values: readonly KeyValue[];
  /** The version of the last of these values, if the client was told one. */
  version?: string | undefined;
  /** A call is `unknown` until it returns, and stays so if the client cannot tell. One that has `failed` wrote nothing. */
  outcome: 'ok' | 'conflict' | 'failed' | 'unknown';
  /** Times on a clock that all clients share. */
  readonly calledAt: number;
  returnedAt?: number;
}

export const OPERATION_HEADER = 'operation';
