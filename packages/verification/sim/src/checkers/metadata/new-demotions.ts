import type { BrokerState } from '@moldau/metadata';
import type { ImageStep } from '../image-tracker.ts';

/** Returns the brokers that this step has demoted, also for another part than before. */
export function newlyDemoted({ before, after }: ImageStep): BrokerState[] {
  return [...after.brokers.values()].filter(
    ({ brokerId, demotion }) =>
      demotion !== undefined && before?.brokers.get(brokerId)?.demotion?.part !== demotion.part,
  );
}
