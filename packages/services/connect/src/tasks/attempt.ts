import { setTimeout as sleep } from 'node:timers/promises';
import type { Client } from '@moldau/client';
import type { ConfigOf, ConfigSchema } from '../sdk/config.ts';
import type { TaskContext } from '../sdk/connector.ts';
import type { ErrorPolicy } from './error-policy.ts';
import type { TaskSpec } from './messages.ts';
import type { Pipeline } from './pipeline.ts';
import type { WorkerLink } from './worker-link.ts';

/** One run of a task, from its committed offsets until it stops or fails. */
export interface Attempt {
  readonly spec: TaskSpec;
  readonly link: WorkerLink;
  /** The client of this attempt, which is closed afterwards. */
  readonly client: Client;
  readonly pipeline: Pipeline;
  readonly errors: ErrorPolicy;
  readonly context: TaskContext<ConfigOf<ConfigSchema>>;
  /** Aborts the signal of `context`. That comes after the last commit, for which the connector may need its connections. */
  abort(): void;
  /** Must be called when the connector has started. */
  started(): void;
  /** Must be called when records were delivered. */
  progressed(): void;
}

/** Resolves when the signal has aborted. */
export function aborted(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal.aborted) resolve();
    else signal.addEventListener('abort', () => resolve(), { once: true });
  });
}

/** Waits for a connector to end. One that hangs must not keep its failure from being reported. */
export async function awaitEnd({ spec }: Attempt, ending: Promise<void>, cause: unknown): Promise<void> {
  if ((await Promise.race([ending, sleep(spec.stopMsMax, 'late')])) === 'late')
    throw new Error(`the connector did not end within ${spec.stopMsMax} ms after its signal aborted`, { cause });
}
