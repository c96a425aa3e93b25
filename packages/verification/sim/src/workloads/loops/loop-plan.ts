import type { GroupProtocolName } from '@moldau/client';
import { SimRandom } from '@moldau/sim-host';

/**
 * A loop of docs/reference/client.md: `for await` with a transaction for each record, `run` with one of its deliveries, or a
 * worker.
 */
export type LoopKind = 'transaction' | 'exactly-once' | 'at-least-once' | 'at-most-once' | 'worker';

/** The loop of `@moldau/client` that a seed runs. */
export interface LoopOptions {
  readonly loop: LoopKind | 'none';
  readonly loopProtocol: GroupProtocolName;
  /** Number of programs that run the loop, and of those that use the Kafka protocol. */
  readonly loopInstances: number;
  readonly kafkaLoops: number;
  /** Whether workers also get jobs that together exceed a mebibyte. They cost more than all other records of a seed. */
  readonly largeJobs: boolean;
}

/** Seeds take turns instead of drawing, so that any twelve in a row run every loop with both group protocols. */
const TURNS: readonly LoopOptions['loop'][] = [
  'none',
  'transaction',
  'exactly-once',
  'at-least-once',
  'at-most-once',
  'worker',
];
const THIRD_PROGRAM_SHARE = 0.3;
const LARGE_JOBS_SHARE = 0.25;

export function drawLoop(seed: number): LoopOptions {
  const random = new SimRandom(seed).fork('loops');
  const loop = TURNS[seed % TURNS.length] ?? 'none';
  const loopProtocol = Math.floor(seed / TURNS.length) % 2 === 0 ? 'classic' : 'consumer';
  const loopInstances = loop === 'none' ? 0 : random.chance(THIRD_PROGRAM_SHARE) ? 3 : 2;
  const kafkaLoops = Math.floor(random.between(0, loopInstances + 1));
  return {
    loop,
    loopProtocol,
    loopInstances,
    kafkaLoops,
    largeJobs: loop === 'worker' && random.chance(LARGE_JOBS_SHARE),
  };
}

/** Returns whether the results of the loop are records of transactions. Those of the others are effects of handlers. */
export function isTransactional({ loop }: LoopOptions): boolean {
  return loop === 'transaction' || loop === 'exactly-once';
}
