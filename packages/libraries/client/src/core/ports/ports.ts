import {
  type AbortSignalLike,
  type LoginCrypto,
  type Ports,
  type ProcessNotes,
  PureAbortController,
} from '@moldau/base';
import type { HandlerContext } from '../base/closing.ts';
import { MoldauError } from '../base/errors.ts';
import type { Tracing } from './tracing.ts';

/**
 * Interfaces to the outside that a client uses. `createClient` passes the real ones; the simulator and tests pass
 * simulated ones.
 */
export type ClientPorts = Pick<Ports, 'clock' | 'timers' | 'random' | 'rpc' | 'checksum' | 'compression' | 'logger'> & {
  /** Required for clusters that the client reaches by the Kafka protocol. */
  readonly byteStreams?: Ports['byteStreams'];
  /** Required for SCRAM, and for setting passwords. */
  readonly crypto?: LoginCrypto;
  /** Without it, operations are not reported. */
  readonly tracing?: Tracing;
  /** Timers that keep no process alive. Without them, as in a simulation, the client sends no reports. */
  readonly backgroundTimers?: Pick<Ports['timers'], 'after'>;
  /** Without them, as in a simulation, a member whose process has ended stays in its group until its session ends. */
  readonly processNotes?: ProcessNotes;
  /** Without it, typed topics write plain JSON. */
  readonly registry?: SchemaRegistry | undefined;
  /** Creates the platform's `AbortController`. Without it, as in a simulation, `job.signal` is only an `AbortSignalLike`. */
  readonly abortController?: () => JobAborter;
  /** Without it, as in a simulation, a handler that waits for its own `close` does so until the limit of that close. */
  readonly handlerContext?: HandlerContext;
  /** Default: `clock` and `timers`. */
  readonly jobTime?: JobTime | undefined;
};

/** The signal of a job: the platform's `AbortSignal`, which `fetch` takes. */
export type JobSignal = NonNullable<RequestInit['signal']>;

export interface JobAborter {
  readonly signal: JobSignal;
  abort(reason: MoldauError): void;
}

export function newJobAborter({ abortController }: ClientPorts): JobAborter {
  if (abortController !== undefined) return abortController();
  const pure = new PureAbortController<MoldauError>();
  return { signal: pure as AbortSignalLike as JobSignal, abort: (reason) => pure.abort(reason) };
}

/** The time of jobs: of their delays, timeouts and schedules. A test can advance it without timing out calls to brokers. */
export type JobTime = Pick<Ports, 'clock' | 'timers'>;

export function jobTimeOf(ports: ClientPorts): JobTime {
  return ports.jobTime ?? ports;
}

/** The schema registry, as typed topics use it. */
export interface SchemaRegistry {
  /** Returns the id of a JSON Schema under a subject. @throws MoldauError by rejection */
  schemaId(
    of: { readonly subject: string; readonly jsonSchema: string; readonly isKey: boolean },
    signal: AbortSignalLike,
  ): Promise<number>;
}

/** The ports that a client shares with libraries that are built on it. */
export type LibraryPorts = Pick<Ports, 'clock' | 'timers' | 'random' | 'logger'>;

/** @throws MoldauError INVALID_ARGUMENT */
export function cryptoOf({ crypto }: ClientPorts): LoginCrypto {
  if (crypto !== undefined) return crypto;
  throw new MoldauError('INVALID_ARGUMENT', 'passwords need the port crypto: pass it to the client');
}
