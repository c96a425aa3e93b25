import { randomInt } from 'node:crypto';

const FIELDS = ['symbol', 'price', 'volume', 'time', 'venue', 'account', 'order', 'side', 'currency', 'status'];
const NUMBER_END = 1_000_000;

/**
 * Returns text that resembles JSON: one record per line, each with this number of bytes. ProducerPerformance picks
 * records from it. Without it, the tool generates every byte of every record at random, and on a small machine takes
 * processor time from the measured brokers.
 */
export function payloadLines(count: number, recordBytes: number): string {
  return Array.from({ length: count }, () => {
    let record = '{';
    while (record.length < recordBytes) {
      record += `"${FIELDS[randomInt(FIELDS.length)]}":${randomInt(NUMBER_END)},`;
    }
    return record.slice(0, recordBytes);
  }).join('\n');
}
