/** What the command and the process of one system say to each other. */

import type { KeyOperation } from '@moldau/history';

export const SYSTEMS = ['moldau', 'kafka'] as const;
export type System = (typeof SYSTEMS)[number];

/** Who sends records. `grpc` and `kafka://` are `@moldau/client`. */
export type Sender = 'probe' | 'grpc' | 'kafka://' | 'librdkafka';

export const SENDERS: Readonly<Record<System, readonly Sender[]>> = {
  moldau: ['probe', 'grpc', 'kafka://', 'librdkafka'],
  kafka: ['probe', 'kafka://', 'librdkafka'],
};

export interface Setup {
  readonly system: System;
  readonly directory: string;
  /** Path of a Python that has librdkafka. */
  readonly python: string;
  /** Kafka's jars; empty for Moldau. */
  readonly classPath: string;
  /** Whether clients race for keys. The only sender is `grpc` then. */
  readonly racesKeys?: boolean;
}

/** A trial has these steps, in this order. A failure ends it. */
export type Step =
  | { readonly kind: 'prepare' }
  | { readonly kind: 'fault'; readonly name: string; readonly seconds: number }
  | { readonly kind: 'check' };

export type StepResponse = { readonly kind: 'done' } | Outcome;

export type Outcome = Measured | { readonly kind: 'failed'; readonly reason: string };

export interface Measured {
  readonly kind: 'measured';
  /** Time without prompt acknowledgements, of the worst partition. */
  readonly outSeconds: Readonly<Partial<Record<Sender, number>>>;
  readonly acknowledged: number;
  readonly lost: number;
  readonly crashes: readonly Crash[];
  /** What limits the figures. The table shows these. */
  readonly caveats: readonly string[];
  /** What helps to understand this one trial. */
  readonly notes: readonly string[];
  readonly race?: RaceOutcome | undefined;
}

/** What the clients that have raced for keys were told. */
export interface RaceOutcome {
  readonly operations: readonly KeyOperation[];
  /** For each kind of call, the longest time without a success in a partition, from the start of the fault to its end. */
  readonly pauseMs: Readonly<Record<'get' | 'append' | 'send', number>>;
}

/** A node that has ended by itself. */
export interface Crash {
  readonly node: number;
  readonly lastWords: string;
}

export function crashText({ node, lastWords }: Crash): string {
  return `node ${node} ended by itself: ${lastWords}`;
}
