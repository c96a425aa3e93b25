/**
 * A simulated bucket, which outlives processes. A request takes effect when it arrives, also if its sender has died
 * meanwhile. The response takes time too, so concurrent requests happen in any order.
 */
import {
  assert,
  concatBytes,
  OBJECT_KEYS_MAX,
  type ObjectStore,
  ObjectStoreError,
  type ObjectStoreErrorKind,
  type Timers,
} from '@moldau/base';
import type { Scheduler } from './scheduler.ts';
import type { SimRandom } from './sim-random.ts';

export type ObjectOperation = Exclude<keyof ObjectStore, 'identify'>;

export interface ObjectFault {
  /**
   * - The kind of an error: the request fails with it, and has no effect.
   * - `lost-response`: it takes effect, and fails as `unavailable`.
   * - `late`: it fails as `unavailable`, and takes effect after `delayMs`.
   * - `slow`: it succeeds.
   */
  readonly kind: ObjectStoreErrorKind | 'lost-response' | 'late' | 'slow';
  /** Delays the effect of a `late` request, and the response of any other. Default 0. */
  readonly delayMs?: number;
  /** Default: every operation. */
  readonly operation?: ObjectOperation;
  /** Only requests with a key or prefix that contains this string. Default: all. */
  readonly keyPart?: string;
  /** Only requests of this client. Default: all. */
  readonly client?: string;
  /** The share of the matching requests that are hit. Default 1. */
  readonly probability?: number;
  /** Number of requests that are hit. Default: all, until the fault is ended. */
  readonly count?: number;
}

interface Request {
  readonly client: string;
  readonly operation: ObjectOperation;
  readonly keys: readonly string[];
}

export class SimObjectStore {
  /** The content. Checkers read it, and tests damage it. */
  readonly objects: Map<string, Uint8Array> = new Map();
  /** Requests that were sent, also those that failed. */
  readonly requests: Record<ObjectOperation, number> = { put: 0, get: 0, list: 0, delete: 0 };
  readonly bytes: Record<'put' | 'get', number> = { put: 0, get: 0 };
  /** A request and its response each take a time in `[startMs, endMs)`. May change at any time. */
  latency: { readonly startMs: number; readonly endMs: number } = { startMs: 2, endMs: 20 };
  /** Most keys in a page of a list. S3 too may return fewer than its limit. */
  pageKeys: number = OBJECT_KEYS_MAX;
  /** Called before a put or, without bytes, a deletion takes effect. */
  onChange: ((key: string, bytes: Uint8Array | undefined) => void) | undefined;
  readonly #scheduler: Scheduler;
  readonly #random: SimRandom;
  readonly #faults = new Set<{ readonly fault: ObjectFault; left: number }>();

  constructor(scheduler: Scheduler, random: SimRandom) {
    this.#scheduler = scheduler;
    this.#random = random;
  }

  /** Returns the port of a process. Its responses come by these timers, so they pause and end with the process. */
  connect(timers: Pick<Timers, 'after'>, client = ''): ObjectStore {
    const send = <T>(operation: ObjectOperation, keys: readonly string[], effect: () => T): Promise<T> =>
      this.#send(timers, { client, operation, keys }, effect);
    return {
      put: (key, parts) => {
        const bytes = concatBytes(parts);
        this.bytes.put += bytes.length;
        return send('put', [key], () => {
          this.onChange?.(key, bytes);
          this.objects.set(key, bytes);
        });
      },
      get: async (key, { position, bytes } = { position: 0, bytes: Infinity }) => {
        assert(bytes > 0, 'a range is not empty');
        const found = await send('get', [key], () => this.objects.get(key)?.slice(position, position + bytes));
        if (found === undefined) throw new ObjectStoreError('missing', `the object ${key} does not exist`);
        this.bytes.get += found.length;
        return found;
      },
      list: (prefix, after = '') =>
        send('list', [prefix], () => {
          const keys = [...this.objects.keys()].filter((key) => key.startsWith(prefix) && key > after).sort();
          return { keys: keys.slice(0, this.pageKeys), hasMore: keys.length > this.pageKeys };
        }),
      delete: ([...keys]) => {
        assert(keys.length <= OBJECT_KEYS_MAX, 'a deletion fits into one request');
        return send('delete', keys, () => {
          for (const key of keys) {
            this.onChange?.(key, undefined);
            this.objects.delete(key);
          }
        });
      },
    };
  }

  /** Adds a fault, and returns the function that ends it. `{ kind: 'unavailable' }` is an outage. */
  inject(fault: ObjectFault): () => void {
    const active = { fault, left: fault.count ?? Infinity };
    this.#faults.add(active);
    return () => void this.#faults.delete(active);
  }

  /** Ends all faults. Late requests still take effect. */
  heal(): void {
    this.#faults.clear();
  }

  #send<T>(timers: Pick<Timers, 'after'>, request: Request, effect: () => T): Promise<T> {
    this.requests[request.operation]++;
    const { kind, delayMs = 0 } = this.#faultOf(request) ?? { kind: 'slow' };
    const latencyMs = (): number => this.#random.between(this.latency.startMs, this.latency.endMs);
    return new Promise((resolve, reject) => {
      this.#scheduler.after(latencyMs(), () => {
        const responseMs = latencyMs() + (kind === 'late' ? 0 : delayMs);
        if (kind === 'slow') {
          const result = effect();
          timers.after(responseMs, () => resolve(result));
          return;
        }
        if (kind === 'late') this.#scheduler.after(delayMs, effect);
        if (kind === 'lost-response') effect();
        const reported = kind === 'late' || kind === 'lost-response' ? 'unavailable' : kind;
        timers.after(responseMs, () =>
          reject(new ObjectStoreError(reported, `simulated fault of the bucket: ${kind}`)),
        );
      });
    });
  }

  #faultOf(request: Request): ObjectFault | undefined {
    for (const active of this.#faults) {
      const { operation = request.operation, client = request.client, keyPart = '', probability = 1 } = active.fault;
      if (operation !== request.operation || client !== request.client) continue;
      if (!request.keys.some((key) => key.includes(keyPart)) || !this.#random.chance(probability)) continue;
      if (--active.left <= 0) this.#faults.delete(active);
      return active.fault;
    }
    return undefined;
  }
}
