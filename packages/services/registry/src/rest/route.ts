import type { Plan, RegistryState } from '../core/registry-state.ts';
import { Rejection } from '../core/rejection.ts';
import type { Submissions } from '../submissions.ts';
import type { ApiRequest } from './api-request.ts';
import type { Right } from './rights.ts';

/** What a route works with. */
export interface Call {
  readonly request: ApiRequest;
  readonly state: RegistryState;
  readonly submissions: Submissions;
  /** Aborts when the caller has left, or the time of the request is over. */
  readonly signal: AbortSignal;
}

/** A response that is sent as it is, not as a JSON string. */
export class RawBody {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/** An operation of the API. A response of undefined is the status 204. */
export type Route = { readonly method: 'GET' | 'POST' | 'PUT' | 'DELETE'; readonly path: string } & (
  | {
      readonly read: (call: Call) => unknown;
      /** The response never changes once it exists. So the cluster is asked for news only if there is none yet. */
      readonly isImmutable?: true;
    }
  | { readonly right: Right; readonly plan: (call: Call) => Plan<unknown> | Promise<Plan<unknown>> }
);

/** An operation of Confluent's API that this registry lacks. The message says what to do instead. */
export function missingRoute(method: Route['method'], path: string, message: string): Route {
  return { method, path, read: () => Promise.reject(new Rejection('operationNotPermitted', message)) };
}
