import { type Denial, errorNumber, NO_ERROR, RequestError } from '@moldau/base';
import type { Outcome } from '@moldau/proto';
import type { Forward } from '../requests/forwarding/forward.ts';
import type { KafkaContext } from './kafka-context.ts';
import type { KafkaCall } from './kafka-handler.ts';

/**
 * Minimum wait for the controllers' decision, in ms. Clients that do not wait for a change to spread send 0, but still
 * need the outcome.
 */
const DECISION_WAIT_MS_MIN = 1_000;
/**
 * Maximum wait, in ms. An election of the controllers takes less time. With a longer wait the client would notice too
 * late that the controllers cannot be reached.
 */
const DECISION_WAIT_MS_MAX = 30_000;
/** Wait for requests without a timeout field, in ms. */
const DECISION_WAIT_MS = 10_000;

/** An outcome as Kafka responses carry it. */
export interface ErrorFields {
  readonly errorCode: number;
  readonly errorMessage: string | null;
}

/**
 * Sends a request to the active controller. A rejection of the whole request is returned: it goes into the result of each
 * item.
 */
export function changeCluster<Request, Response>(
  services: KafkaContext,
  call: KafkaCall,
  forward: Forward<Request, Response>,
  request: Request,
  timeoutMs: number = DECISION_WAIT_MS,
): Promise<Response | RequestError> {
  const access = services.authorizer.admit(call);
  return orRejection(forward({ services, access, timeoutMs: decisionWaitMs(timeoutMs) }, request));
}

function decisionWaitMs(timeoutMs: number): number {
  return Math.min(Math.max(timeoutMs, DECISION_WAIT_MS_MIN), DECISION_WAIT_MS_MAX);
}

/** Returns a RequestError instead of throwing it. */
export async function orRejection<Response>(response: Promise<Response>): Promise<Response | RequestError> {
  try {
    return await response;
  } catch (error) {
    if (error instanceof RequestError) return error;
    throw error;
  }
}

/**
 * Returns the rejection of a change that creates or deletes `cost` partitions while the client exceeds its
 * `controller_mutation_rate`. Older versions do not know the error code: their clients wait after the change.
 */
export function mutationRejection(call: KafkaCall, cost: number, strictFromVersion: number): RequestError | undefined {
  const isStrict = call.apiVersion >= strictFromVersion;
  if (cost === 0 || call.throttle.allowsMutations(call, cost, { isStrict })) return undefined;
  const message = 'The client exceeds its quota controller_mutation_rate. Nothing was changed. Try again later.';
  return new RequestError('THROTTLING_QUOTA_EXCEEDED', message);
}

/** Converts an outcome. `undefined` means success. */
export function toErrorFields(outcome: Outcome | Denial | undefined): ErrorFields {
  if (outcome !== undefined && 'code' in outcome)
    return { errorCode: errorNumber(outcome.code), errorMessage: outcome.message };
  if (outcome === undefined || outcome.errorCode === NO_ERROR) return { errorCode: NO_ERROR, errorMessage: null };
  return { errorCode: outcome.errorCode, errorMessage: outcome.message };
}

/**
 * Returns the controllers' outcome for the item at `index`. If it is missing, it is unknown whether the change was
 * made.
 */
export function outcomeAt(outcomes: readonly Outcome[], index: number): Outcome {
  const message = 'The controllers do not say whether this was done. Check the current state before you try again.';
  return outcomes[index] ?? { errorCode: errorNumber('UNKNOWN_SERVER_ERROR'), message };
}
