// A broker authorizes an administrative request, sends the allowed part to the active controller as a node, and audits
// the outcome. The controller does not know the client.
import {
  type Denial,
  type ErrorCode,
  enforce,
  errorCodeFromNumber,
  errorNumber,
  NO_ERROR,
  RequestError,
} from '@moldau/base';
import type { Outcome } from '@moldau/proto';
import type { Access } from '../../access/authorization/access.ts';
import type { Action } from '../../access/authorization/permissions.ts';
import type { Services } from '../services.ts';

/** Failed items of one request that get their own events. A request may have a million. */
const FAILURES_MAX = 100;

/** The sender of a request, and the broker that forwards it. */
export interface Forwarding {
  readonly services: Pick<Services, 'authorizer' | 'link' | 'observer' | 'requests' | 'storageClient'>;
  readonly access: Access;
  readonly timeoutMs?: number;
  /** Called with the number of partitions that the allowed part creates or deletes. May throw a RequestError. */
  readonly charge?: (cost: number) => void;
}

/** Serves one kind of administrative request for both listeners. @throws RequestError when all of it is rejected */
export type Forward<Request, Response> = (by: Forwarding, request: Request) => Promise<Response>;

/** One line of the audit log. Without an outcome it has succeeded. */
export interface Change {
  readonly action: Action;
  readonly resource: string;
  readonly outcome?: Outcome | undefined;
}

/**
 * Sends a change and audits it.
 *
 * @param changesOf gets no response when the whole request has failed
 */
export async function withAudit<Response>(
  access: Access,
  send: () => Promise<Response>,
  changesOf: (response: Response | undefined) => readonly Change[],
): Promise<Response> {
  enforce(access.unconfirmedRejection());
  try {
    const response = await send();
    record(access, changesOf(response), undefined);
    return response;
  } catch (error) {
    if (error instanceof RequestError) record(access, changesOf(undefined), error.code);
    throw error;
  }
}

function record(access: Access, changes: readonly Change[], errorOfAll: ErrorCode | undefined): void {
  const failed: (Change & { readonly error: ErrorCode })[] = [];
  for (const change of changes) {
    const code = change.outcome?.errorCode ?? NO_ERROR;
    const error = code === NO_ERROR ? errorOfAll : errorCodeFromNumber(code);
    if (error === undefined) access.changed(change.action, change.resource, undefined);
    else failed.push({ ...change, error });
  }
  for (const { action, resource, error } of failed.slice(0, FAILURES_MAX)) access.changed(action, resource, error);
  const next = failed[FAILURES_MAX];
  if (next !== undefined) access.changed(next.action, `${failed.length - FAILURES_MAX} more`, next.error);
}

export function deniedOutcome({ code, message }: Denial): Outcome {
  return { errorCode: errorNumber(code), message };
}
