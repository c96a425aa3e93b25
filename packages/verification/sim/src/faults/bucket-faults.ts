import type { ObjectFault, SimRandom } from '@moldau/sim-host';
import type { FaultKind } from '../options.ts';
import { pick } from '../pick.ts';
import type { Fault } from './fault.ts';

/** Longer than two garbage collections. */
const DELAY_MS_MAX = 8_000;
const OPERATIONS = ['put', 'get', 'list', 'delete'] as const;

/** Requests that change manifests, the saved cluster manifest or a recovery from the bucket arrive twice. */
const lateCommits: Fault = {
  kind: 'late-commits',
  strike({ world: { bucket }, random, healLater }) {
    if (bucket === undefined) return false;
    bucket.repeatMs = () => random.between(0, DELAY_MS_MAX);
    healLater(() => {
      bucket.repeatMs = undefined;
    });
    return true;
  },
};

export const BUCKET_FAULTS: readonly Fault[] = [
  bucketFault('bucket-outage', (random) => {
    const operation = random.chance(0.5) ? pick(random, OPERATIONS) : undefined;
    return { kind: 'unavailable', ...(operation && { operation }), probability: 1, delayMs: random.between(0, 500) };
  }),
  bucketFault('bucket-throttle', () => ({ kind: 'throttled' })),
  bucketFault('slow-bucket', (random) => ({ kind: 'slow', probability: 0.1, delayMs: drawDelay(random) })),
  // Saves and deletions go on, so garbage collections meet trees that they cannot read.
  bucketFault('failed-get', () => ({ kind: 'unavailable', operation: 'get', probability: 0.8 })),
  // Garbage collections and the cleaners of the disks overtake such a round.
  bucketFault('slow-upload', (random) => ({
    kind: 'slow',
    operation: 'put',
    keyPart: '/objects/',
    delayMs: drawDelay(random),
  })),
  bucketFault('late-put', (random) => ({ kind: 'late', operation: 'put', delayMs: drawDelay(random) })),
  bucketFault('late-delete', (random) => ({ kind: 'late', operation: 'delete', delayMs: drawDelay(random) })),
  bucketFault('lost-response', () => ({ kind: 'lost-response' })),
  lateCommits,
];

/** Hits a share of the requests of one broker, or of all. */
function bucketFault(kind: FaultKind, draw: (random: SimRandom) => ObjectFault): Fault {
  return {
    kind,
    strike({ world, random, healLater }) {
      if (world.bucket === undefined) return false;
      const client = random.chance(0.5) ? pick(random, world.brokers.values())?.host : undefined;
      const probability = random.between(0.1, 0.8);
      const { delayMs = 0, ...fault } = draw(random);
      // Small seeds collect garbage more often, and would end before most responses.
      const scaledMs = delayMs / Math.sqrt(world.options.pace);
      healLater(world.bucket.store.inject({ probability, ...(client && { client }), ...fault, delayMs: scaledMs }));
      return true;
    },
  };
}

function drawDelay(random: SimRandom): number {
  return random.between(0, DELAY_MS_MAX);
}
