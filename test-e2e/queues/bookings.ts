import { defineQueue, json } from '@moldau/client';

/** The value of a job is its number among those of its key. */
export const bookings = defineQueue('bookings', {
  value: json<number>(),
  partitions: 3,
  replicationFactor: 3,
  orderBy: 'key',
  retries: 9,
  backoff: { firstMs: 20 },
});

/** A line of the file in which all workers note their work. */
export interface Booking {
  readonly id: string;
  readonly key: string;
  readonly value: number;
  /** `PARTITION:OFFSET` */
  readonly place: string;
  readonly tickMs: number | undefined;
}
