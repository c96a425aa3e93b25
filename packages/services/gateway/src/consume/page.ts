import { z } from '@hono/zod-openapi';
import type { Message } from '@moldau/client';
import { wholeNumber } from '../app/parameters.ts';

const PAGE_RECORDS_MAX = 10_000;
const PAGE_BYTES_MAX = 8 * 1024 * 1024;
const WAIT_MS_MAX = 60_000;

/** The parameters that bound one response with records. */
export function pageParameters(waitMs: number) {
  return {
    max_records: wholeNumber(1, PAGE_RECORDS_MAX).default(500),
    max_bytes: wholeNumber(1, PAGE_BYTES_MAX)
      .default(1024 * 1024)
      .openapi({ description: 'Of keys, values and headers. The first record is returned whatever its size.' }),
    wait_ms: wholeNumber(0, WAIT_MS_MAX)
      .default(waitMs)
      .openapi({ description: 'How long to wait for a first record.' }),
  };
}

export const Isolation = z.enum(['read_committed', 'read_uncommitted']).default('read_committed');

export function isolationOf(given: z.infer<typeof Isolation>): 'read-committed' | 'read-uncommitted' {
  return given === 'read_committed' ? 'read-committed' : 'read-uncommitted';
}

/** The records of one response. */
export class Page {
  readonly messages: Message[] = [];
  isFull = false;
  readonly recordsMax: number;
  #bytesLeft: number;

  constructor({ max_records, max_bytes }: { readonly max_records: number; readonly max_bytes: number }) {
    this.recordsMax = max_records;
    this.#bytesLeft = max_bytes;
  }

  /** Adds records until one does not fit. Returns how many it has added. */
  add(messages: readonly Message[]): number {
    const before = this.messages.length;
    for (const message of messages) {
      this.#bytesLeft -= bytesOf(message);
      this.isFull ||= this.#bytesLeft < 0 && this.messages.length > 0;
      if (this.isFull) break;
      this.isFull = this.messages.push(message) === this.recordsMax;
    }
    return this.messages.length - before;
  }
}

/** Returns the size of a record. An empty header has a cost too. */
export function bytesOf({ key, value, headers }: Message): number {
  const ofHeaders = headers.reduce((sum, header) => sum + 16 + header.name.length + (header.value?.length ?? 0), 0);
  return (key?.length ?? 0) + (value?.length ?? 0) + ofHeaders;
}
