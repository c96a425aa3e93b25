// A broker authorizes an administrative request, sends the allowed part to the active controller as a node, and audits
// the outcome. The controller does not know the client.
import { errorCodeFromNumber, errorNumber, NO_ERROR, RequestError } from '@moldau/base';
import type { Outcome } from '@moldau/proto';
import { type Access, type Denial, enforce } from '../../authorization/access.ts';
import type { Action } from '../../authorization/permissions.ts';
import type { Services } from '../services.ts';

/** Who sends a request, and through which broker. */
export interface Forwarding {
  readonly services: Pick<Services, 'link' | 'observer'>;
  readonly access: Access;
  readonly timeoutMs?: number;
  /** Called with the number of partitions that the allowed part creates or deletes. May throw a RequestError. */
  readonly charge?: (cost: number) => void;
}

/** Serves one kind of administrative request for both listeners. @throws RequestError when all of it is refused */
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
export async function audited<Response>(
  access: Access,
  send: () => Promise<Response>,
  changesOf: (response: Response | undefined) => readonly Change[],
): Promise<Response> {
  enforce(access.unconfirmedRefusal());
  try {
    const response = await send();
    for (const { action, resource, outcome } of changesOf(response)) {
      const code = outcome?.errorCode ?? NO_ERROR;
      access.changed(action, resource, code === NO_ERROR ? undefined : errorCodeFromNumber(code));
    }
    return response;
  } catch (error) {
    if (error instanceof RequestError)
      for (const { action, resource } of changesOf(undefined)) access.changed(action, resource, error.code);
    throw error;
  }
}

export function deniedOutcome({ code, message }: Denial): Outcome {
  return { errorCode: errorNumber(code), message };
}
