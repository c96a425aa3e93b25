export const SCENARIOS = ['plain', 'delayed', 'ordered'] as const;
export type Scenario = (typeof SCENARIOS)[number];

/** `folder` has the packages of BullMQ. */
export type Server =
  | { readonly kind: 'moldau'; readonly bootstrap: readonly string[] }
  | { readonly kind: 'redis'; readonly port: number; readonly folder: string };

export interface Setup {
  readonly server: Server;
  readonly scenario: Scenario;
  readonly concurrency: number;
  readonly durationMs: number;
}

/** The value of a job: about 200 bytes of JSON. */
export interface Payload {
  readonly key: string;
  /** `performance.now()` of the application. */
  readonly sentMs: number;
  readonly text: string;
}

export interface BenchJob {
  readonly payload: Payload;
  readonly delayMs?: number;
}

/** Sends jobs in the fastest way of a library, and resolves when they are on the disk. */
export type SendJobs = (jobs: readonly BenchJob[]) => Promise<unknown>;

export type JobHandler = (payload: Payload) => void;
