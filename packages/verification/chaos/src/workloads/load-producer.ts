import type { RecordMetadata } from '@moldau/client';

/** Sends the records of a load. */
export interface LoadProducer {
  /** Rejects with a MoldauError. With OUTCOME_UNKNOWN the record may have been written. */
  send(topic: string, record: LoadRecord): Promise<Pick<RecordMetadata, 'partition' | 'offset'>>;
  /** Resolves when the outcome of every sent record is known. */
  flush(): Promise<void>;
  close(): Promise<void>;
}

export interface LoadRecord {
  readonly key: string;
  /** null for a tombstone. */
  readonly value: string | null;
  /** `sequence`: number of the record within its key. It is a header, because a tombstone has no value. */
  readonly headers: { readonly sequence: string };
}
