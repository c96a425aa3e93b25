import { present } from '@moldau/base';
import type { ClientParts } from './client-parts.ts';

/**
 * The parts of each client. They are kept outside of the class, so that the published type of a client does not have
 * them.
 */
const PARTS = new WeakMap<object, ClientParts>();

export function registerParts(client: object, parts: ClientParts): void {
  PARTS.set(client, parts);
}

/** Returns the ports, connections and metadata of a client. */
export function partsOf(client: object): ClientParts {
  return present(PARTS.get(client), 'the parts of a client');
}
