/** The subject under which a schema must be registered: `TOPIC-key` or `TOPIC-value`, `RECORD`, or `TOPIC-RECORD`. */
export type SubjectStrategy = 'topic' | 'record' | 'topic-record';

/** What a topic validates. Keys or values without a strategy are not validated. */
export interface SchemaRules {
  readonly key: SubjectStrategy | undefined;
  readonly value: SubjectStrategy | undefined;
  /** Whether strings must have the `format` of their JSON Schema. Default false. */
  readonly checksFormats?: boolean;
}

/** Keys and values of consecutive records of one batch. */
export interface RecordFields {
  readonly topic: string;
  readonly rules: SchemaRules;
  /** The validator does not change them. */
  readonly bytes: Uint8Array;
  /**
   * Four numbers for each field, in order: the index of its record, 1 for a key or 0 for a value, and its start and end
   * in `bytes`.
   */
  readonly fields: Int32Array;
  /** The validation ends after this many rejected records. */
  readonly errorsMax: number;
  /** By the monotonic clock. Records that are not validated by then stay undecided. */
  readonly deadlineMs: number;
}

/** A record that a topic rejects (KIP-467). */
export interface RecordError {
  /** Index in the batch, from 0. */
  readonly index: number;
  readonly message: string;
}

/** The records are valid if there are no errors and nothing is undecided. */
export interface RecordsVerdict {
  /** At most one for each record, in order. */
  readonly errors: readonly RecordError[];
  /** Why some records were not validated. They may be valid. */
  readonly undecided: string | undefined;
}

/** What a validator has done since its start. */
export interface ValidatorCounts {
  readonly lookups: number;
  readonly failedLookups: number;
  readonly timeouts: number;
  /** Schemas that it knows now. */
  readonly schemas: number;
}

/** Validates keys and values against the schemas of a registry, without blocking the event loop. */
export interface RecordValidator {
  /** Undefined before the first validation. */
  readonly counts: ValidatorCounts | undefined;
  validate(records: RecordFields): Promise<RecordsVerdict>;
  /** Running and later validations end undecided. */
  close(): Promise<void>;
}
