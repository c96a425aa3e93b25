import type { Admin } from '@moldau/client';
import type { Call } from './call.ts';

/** What more partitions do to a topic. */
export const GROWTH_EFFECTS: readonly string[] = [
  'new records of a key may go to another partition and overtake its earlier ones, also for workers that run in key order',
  'partitions cannot be removed',
];

/** Adds partitions, or with `validateOnly` has the controller check that. Returns the effects. @throws MoldauError */
export async function addPartitions(
  admin: Admin,
  growth: Parameters<Admin['createPartitions']>[0][number],
  options: Call & { readonly validateOnly: boolean | undefined },
): Promise<readonly string[]> {
  await admin.createPartitions([growth], options);
  return GROWTH_EFFECTS;
}
