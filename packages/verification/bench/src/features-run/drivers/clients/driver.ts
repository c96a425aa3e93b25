import type { CompressionType } from '@moldau/client';

/**
 * Driver for a client library. It uses the library as its documentation shows, with acks=all, no commits of
 * offsets, and defaults for everything that the load does not set.
 */
export interface ClientDriver {
  producer(settings?: ProducerSettings): Promise<DrivenProducer>;
  /** Reads the topic from its beginning as the only member of a new group. Calls `onValue` with the value of each record. */
  consume(options: ConsumeOptions, onValue: (value: Uint8Array) => void): Promise<DrivenClient>;
}

/**
 * `batches`: the fastest way that the library offers. `messages`: the application awaits something after each record.
 */
export type ConsumeWay = 'batches' | 'messages';

interface ProducerSettings {
  readonly compression?: CompressionType | undefined;
  /** With it, each call of `send` is a transaction. */
  readonly transactionalId?: string;
}

interface ConsumeOptions {
  readonly topic: string;
  readonly way: ConsumeWay;
}

export interface DrivenClient {
  close(): Promise<void>;
}

interface DrivenProducer extends DrivenClient {
  /** Resolves when all values are acknowledged. */
  send(topic: string, values: readonly Uint8Array[]): Promise<unknown>;
}

export const PARTITIONS = 6;
/**
 * Limits of one fetch, equal for all clients: the default of `@moldau/client`, which its `prefetchBytes` divides among the six
 * partitions. The others' own defaults are 10 MiB with 1 MiB for each partition (kafkajs) and 50 MiB (platformatic).
 */
export const FETCH_BYTES_MAX: number = 16 * 1024 * 1024;
export const PARTITION_FETCH_BYTES_MAX: number = Math.floor(FETCH_BYTES_MAX / PARTITIONS);
