/**
 * Lookups of host names, shared by all dials of the process. The system cannot cancel a lookup, and the process does not
 * end before it. While a name server is silent, each repeated dial would add one more to the queue of the thread pool.
 */
import dns, { type LookupAddress, type LookupOptions } from 'node:dns';
import { isIP, type LookupFunction } from 'node:net';
import { getOrCreate, Semaphore } from '@moldau/base';

/** Threads that lookups take at most. Node would give them half of its pool, which the disks need. */
const LOOKUPS_MAX = 6;
/** Of these, for names whose last lookup was slow. The rest is left to the names that are answered. */
const SLOW_LOOKUPS_MAX = 4;
const SLOW_MS = 1_000;
/** Slow names that are remembered. The oldest is forgotten first. */
const SLOW_NAMES_MAX = 1_000;

const threads = new Semaphore(LOOKUPS_MAX);
const slowThreads = new Semaphore(SLOW_LOOKUPS_MAX);
const slowNames = new Set<string>();
const running = new Map<string, Promise<LookupAddress[]>>();

/** Returns all addresses of a host. Rejects with the error of the system. */
export function lookUp(host: string, { family = 0, hints = 0 }: LookupOptions = {}): Promise<LookupAddress[]> {
  const key = `${family} ${hints} ${host}`;
  const ask = (): Promise<LookupAddress[]> => threads.run(() => askSystem(host, { family, hints }));
  // Node answers for an address without a thread.
  if (isIP(host) !== 0) return askSystem(host, { family, hints });
  return getOrCreate(running, key, () =>
    (slowNames.has(host) ? slowThreads.run(ask) : ask()).finally(() => running.delete(key)),
  );
}

function askSystem(host: string, options: LookupOptions): Promise<LookupAddress[]> {
  const startMs = performance.now();
  return new Promise((resolve, reject) => {
    dns.lookup(host, { ...options, all: true }, (error, found) => {
      slowNames.delete(host);
      if (performance.now() - startMs >= SLOW_MS) slowNames.add(host);
      const [oldest] = slowNames;
      if (oldest !== undefined && slowNames.size > SLOW_NAMES_MAX) slowNames.delete(oldest);
      if (!error) resolve(found);
      // Such a name is loopback (RFC 6761), which many systems do not know. A network of containers may define it otherwise.
      else if (/\.localhost\.?$/i.test(host) && options.family !== 6) resolve([{ address: '127.0.0.1', family: 4 }]);
      else reject(error);
    });
  });
}

/** {@link lookUp} as the option `lookup` of sockets and requests. */
export const lookup: LookupFunction = (host, options, done) => {
  lookUp(host, options).then(
    (found) => (options.all ? done(null, found) : done(null, found[0]?.address ?? '', found[0]?.family)),
    (error: NodeJS.ErrnoException) => done(error, ''),
  );
};
