import type { Schema, Value } from './schema.ts';

export interface Header {
  readonly name: string;
  readonly value: Value;
  readonly schema?: Schema | undefined;
}

/** A record between a connector and the converters. Transforms map one to another. */
export interface ConnectRecord {
  readonly topic: string;
  readonly partition?: number | undefined;
  readonly key?: Value | undefined;
  readonly keySchema?: Schema | undefined;
  /** null: a tombstone. */
  readonly value: Value;
  readonly valueSchema?: Schema | undefined;
  /** Unix time in ms. */
  readonly timestamp?: number | undefined;
  readonly headers?: readonly Header[] | undefined;
}

/** Position of a record in the cluster. */
export interface Origin {
  readonly topic: string;
  readonly partition: number;
  readonly offset: bigint;
}

/**
 * Tells a record from a later one with the same offset, which a partition gets after an unclean election or a restore.
 * Epochs count only within the topic of that id: a mirror has the same offsets, and epochs of its own.
 */
export interface RecordEpoch {
  readonly topicId: string;
  readonly leaderEpoch: number;
}

/** The offset after a record, as a sink stores it, with the epoch of that record. */
export interface StoredOffset extends Origin {
  readonly epoch?: RecordEpoch | undefined;
  /** Whether a worker before 0.4 has stored it. Its group's offset could expire, so a missing one is no reset. Default: false. */
  readonly outlastsGroup?: boolean;
}

export interface SinkRecord extends ConnectRecord {
  /** Transforms do not change it. */
  readonly origin: Origin;
  /** A sink that stores its offsets stores this too. Missing if it is unknown. */
  readonly epoch?: RecordEpoch | undefined;
}
