import { encodeEvents, type ServerEvent } from '@moldau/http';
import { FormatQuery } from '../decode/shapes.ts';

const KEPT_BYTES_MAX = 16 * 1024 * 1024;
/** What an entry counts besides its events. */
const ENTRY_BYTES = 400;
/** Events may say that the registry lacks a schema, which need not stay so. */
const KEPT_MS_MAX = 1_000;
const FORMAT_NAMES = Object.keys(FormatQuery.shape);

/** Lets the streams that send the same records in the same form encode them once. */
export class SharedEvents {
  #byOrigin = new WeakMap<object, Map<string, Promise<Uint8Array>>>();
  #bytes = 0;
  #expiresMs = 0;

  /**
   * Returns events as bytes, which nobody may change.
   *
   * @param origin what the events show. Only streams of one caller may have this object, because schemas are read in its name
   * @param form all else on which the events depend
   */
  of(origin: object, form: string, make: () => Promise<readonly ServerEvent[]>): Promise<Uint8Array> {
    const nowMs = performance.now();
    if (this.#bytes > KEPT_BYTES_MAX || nowMs > this.#expiresMs) {
      this.#byOrigin = new WeakMap();
      this.#bytes = 0;
      this.#expiresMs = nowMs + KEPT_MS_MAX;
    }
    return this.#byOrigin
      .getOrInsertComputed(origin, () => new Map())
      .getOrInsertComputed(form, async () => {
        const bytes = encodeEvents(await make());
        this.#bytes += ENTRY_BYTES + bytes.length;
        return bytes;
      });
  }
}

/** Returns the same text for queries that show a record in the same way. */
export function formOf(query: FormatQuery): string {
  return JSON.stringify(query, FORMAT_NAMES);
}
