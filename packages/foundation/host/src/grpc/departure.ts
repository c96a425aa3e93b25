import { CallCredentials, type CallOptions, Metadata } from '@grpc/grpc-js';
import { type RpcCloseReason, unconnected } from '@moldau/base';
import { UNANSWERED } from './close-reason.ts';

/**
 * Tells whether a call that began without a connection ever got one. The status of grpc-js does not say so. But it asks for
 * the credentials of a call when it has a connection, and before it sends anything.
 *
 * States: waiting -> departed | withdrawn.
 */
export class Departure {
  readonly callOptions: CallOptions;
  readonly #address: string;
  #state: 'waiting' | 'departed' | 'withdrawn' = 'waiting';
  #onDeparted: (() => void) | undefined;

  constructor(address: string, { credentials }: CallOptions) {
    this.#address = address;
    const gate = CallCredentials.createFromMetadataGenerator((_, done) => {
      if (this.#state === 'withdrawn') return done(new Error('the call has ended'));
      this.#state = 'departed';
      done(null, new Metadata());
      // grpc-js would turn an exception into a status of the call.
      if (this.#onDeparted !== undefined) queueMicrotask(this.#onDeparted);
      this.#onDeparted = undefined;
    });
    this.callOptions = { credentials: credentials?.compose(gate) ?? gate };
  }

  whenDeparted(run: () => void): void {
    if (this.#state === 'departed') run();
    else this.#onDeparted = run;
  }

  /** Returns the reason to report for the end of the call. If it has not left yet, it never will. */
  end(reason: RpcCloseReason): RpcCloseReason {
    if (this.#state === 'departed') return reason;
    this.#state = 'withdrawn';
    return unconnected(reason.code === 'deadline' ? { ...UNANSWERED, code: 'deadline' } : reason, this.#address);
  }
}
