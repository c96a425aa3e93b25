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

export interface SinkRecord extends ConnectRecord {
  /** Transforms do not change it. */
  readonly origin: Origin;
}
