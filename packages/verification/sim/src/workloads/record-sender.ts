/** Sends records, over gRPC or the Kafka protocol. */
export interface RecordSender {
  /** @throws MoldauError OUTCOME_UNKNOWN if the record may have been written; with any other code it was not */
  send(
    topic: string,
    record: { readonly key: string; readonly value: string | null; readonly partition: number },
  ): Promise<{ readonly offset: bigint }>;
  /** Whether the sender accepts no more records. */
  readonly isRetired: boolean;
}
