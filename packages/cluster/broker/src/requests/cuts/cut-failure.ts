import { RequestError } from '@moldau/base';
import type { Access } from '../../access/authorization/access.ts';

/** Why there is no cut now. The caller asks again. @param reason a clause for operators */
export function cutFailure(reason: string): RequestError {
  return new RequestError('COORDINATOR_NOT_AVAILABLE', reason);
}

/** Fails the cut of all callers, also of those that may not know of the topic. */
export class MissingMarker extends Error {
  readonly #topic: string;

  constructor(topic: string) {
    super('a committed transaction lacks a marker');
    this.#topic = topic;
  }

  shownTo(access: Access): RequestError {
    const where = access.allows('describeTopic', this.#topic) ? this.#topic : 'a topic that this user may not describe';
    return cutFailure(`a committed transaction waits for its marker in ${where}`);
  }
}
