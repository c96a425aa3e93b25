/** What the command and the process of one system say to each other. */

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
}

/** A node that has ended by itself. */
export interface Crash {
  readonly node: number;
  readonly lastWords: string;
}

export function crashText({ node, lastWords }: Crash): string {
  return `node ${node} ended by itself: ${lastWords}`;
}
