/** The data of the loads. It is the same in every run, and compresses as JSON of an application does. */

import { times } from './steps.ts';

export const RECORD_BYTES = 1_024;
/** Size of a cache line: reading one byte of each brings the whole value from memory. */
const STEP_BYTES = 64;
const SPACE = 0x20;
const ITEMS = ['lamp', 'chair', 'shelf', 'mirror', 'carpet', 'kettle', 'pillow'];

export type Order = { id: number; customer: string; item: string; cents: number; paid: boolean; note: string };

/** About 100 bytes as JSON. */
export function order(id: number): Order {
  const scattered = Math.imul(id + 1, 0x9e3779b1) >>> 0;
  return {
    id,
    customer: `customer-${scattered % 10_000}`,
    item: ITEMS[scattered % ITEMS.length] ?? '',
    cents: scattered % 50_021,
    paid: scattered % 5 > 0,
    note: `parcel ${scattered.toString(36)}`,
  };
}

/** Returns different values of exactly this size, cut from the JSON of orders. */
export function textValues(count: number, bytes: number = RECORD_BYTES): Buffer[] {
  const orders = Math.ceil(bytes / 80);
  return times(count, (value) =>
    Buffer.from(JSON.stringify(times(orders, (index) => order(value * orders + index))).slice(0, bytes)),
  );
}

/** Reads the value as an application would. @throws unless it is one of {@link textValues} of the usual size */
export function checkValue(value: Uint8Array): void {
  let isRight = value.length === RECORD_BYTES;
  for (let index = 0; index < RECORD_BYTES; index += STEP_BYTES) isRight &&= (value[index] ?? 0) >= SPACE;
  if (!isRight) throw new Error('a record was not read as it was written');
}
