import { present } from '@moldau/base';
import type { GroupSource } from './group/group-source.ts';

/** Kept outside of the class, so that the published type of a client does not have them. */
const PARTS = new WeakMap<object, GroupSource>();

export function registerParts(client: object, parts: GroupSource): void {
  PARTS.set(client, parts);
}

/** Returns the ports, connections and metadata of a client. */
export function partsOf(client: object): GroupSource {
  return present(PARTS.get(client), 'the parts of a client');
}
