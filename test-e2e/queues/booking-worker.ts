/** A worker that appends each job to a file: node booking-worker.ts BOOTSTRAP FILE */
import { appendFileSync } from 'node:fs';
import process from 'node:process';
import { setTimeout as delay } from 'node:timers/promises';
import { createClient } from '@moldau/client';
import { type Booking, bookings } from './bookings.ts';

const [bootstrap = '', file = ''] = process.argv.slice(2);
const client = createClient({ bootstrap: bootstrap.split(',') });
const worker = client.worker(bookings, { concurrency: 8 }, async (job) => {
  const { id, key, value, partition, offset, attempt, schedule, signal } = job;
  // Without an order, later jobs would pass these.
  if (value % 10 === 3 && attempt === 1) throw new Error('the first attempt fails');
  await delay((value % 3) * 20, undefined, { signal });
  const booking: Booking = { id, key: String(key), value, place: `${partition}:${offset}`, tickMs: schedule?.tickMs };
  appendFileSync(file, `${JSON.stringify(booking)}\n`);
});
await worker.closed;
