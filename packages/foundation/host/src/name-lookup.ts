/**
 * Lookups of host names, shared by all dials of the process. The system cannot cancel a lookup, and the process does not
 * end before it. While a name server is silent, each repeated dial would add one more to the queue of the thread pool.
 */
import dns, { type LookupAddress, type LookupOptions } from 'node:dns';
import type { LookupFunction } from 'node:net';
import { getOrCreate } from '@moldau/base';

const running = new Map<string, Promise<LookupAddress[]>>();

/** Returns all addresses of a host. Rejects with the error of the system. */
export function lookUp(host: string, { family = 0, hints = 0 }: LookupOptions = {}): Promise<LookupAddress[]> {
  const key = `${family} ${hints} ${host}`;
  return getOrCreate(running, key, () =>
    new Promise<LookupAddress[]>((resolve, reject) => {
      dns.lookup(host, { family, hints, all: true }, (error, found) => (error ? reject(error) : resolve(found)));
    }).finally(() => running.delete(key)),
  );
}

/** {@link lookUp} as the option `lookup` of sockets and requests. */
export const lookup: LookupFunction = (host, options, done) => {
  lookUp(host, options).then(
    (found) => (options.all ? done(null, found) : done(null, found[0]?.address ?? '', found[0]?.family)),
    (error: NodeJS.ErrnoException) => done(error, ''),
  );
};
