import { type MetadataOffset, RequestError, RpcError, type UnaryMethod } from '@moldau/base';
import type { ControllerLink } from './controller-link.ts';
import type { MetadataObserver } from './metadata-observer.ts';

const RESPONSE_TIMEOUT_MS = 10_000;
/** The wait for a quorum that has long been missing. A client must get the reason before it takes this broker for silent. */
const LOST_QUORUM_WAIT_MS = 1000;
/** A change is answered after this broker has applied it, so that the client sees it here. This limits the wait. */
export const APPLY_WAIT_MS = 1000;

/** Access to the active controller and to the metadata that it commits. */
export interface ControllerAccess {
  readonly link: Pick<ControllerLink, 'call' | 'lacksQuorum'>;
  readonly observer: Pick<MetadataObserver, 'awaitOffset'>;
}

/**
 * Calls the active controller. @throws RequestError NOT_CONTROLLER when nothing was done; REQUEST_TIMED_OUT when the
 * outcome is unknown
 */
export async function askController<Request, Response>(
  { link }: Pick<ControllerAccess, 'link'>,
  method: UnaryMethod<Request, Response>,
  request: Request,
  timeoutMs?: number,
): Promise<Response> {
  const searchMs = timeoutMs ?? (link.lacksQuorum ? LOST_QUORUM_WAIT_MS : RESPONSE_TIMEOUT_MS);
  try {
    return await link.call(method, request, timeoutMs ?? RESPONSE_TIMEOUT_MS, searchMs);
  } catch (error) {
    if (!(error instanceof RpcError)) throw error;
    if (error.code === 'unimplemented') {
      const message =
        'the active controller runs an older version, which does not know this request; upgrade all controllers first';
      throw new RequestError('UNSUPPORTED_VERSION', message, { cause: error });
    }
    // The two codes differ because clients may retry safely only after the first one.
    if (error.code === 'refused') {
      throw new RequestError('NOT_CONTROLLER', `no active controller could be reached (${error.message}); try again`, {
        cause: error,
      });
    }
    const message = `the controller did not answer (${error.message}); check whether the change took effect before you try again`;
    throw new RequestError('REQUEST_TIMED_OUT', message, { cause: error });
  }
}

/**
 * Requests a change of metadata and waits until this broker has applied it. @throws RequestError as {@link
 * askController} does
 */
export async function changeMetadata<Request, Response extends { readonly metadataOffset: MetadataOffset }>(
  access: ControllerAccess,
  method: UnaryMethod<Request, Response>,
  request: Request,
  timeoutMs?: number,
): Promise<Response> {
  const response = await askController(access, method, request, timeoutMs);
  // The change is committed even if this broker has not applied it in time.
  await access.observer.awaitOffset(response.metadataOffset, APPLY_WAIT_MS);
  return response;
}
