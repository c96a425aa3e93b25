import { memoryUsage, threadCpuUsage } from 'node:process';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { dice, type FuzzKind, type FuzzOutcome, fuzz, specimens } from './fuzz.ts';

/** Limits on memory growth and on processor time without a break. */
const GROWTH_BYTES_MAX = 64 * 1024 * 1024;
const BLOCK_MS_MAX = 50;
/** Frames that an event loop decodes without a break; takes some hundred microseconds. */
const TURN_FRAMES = 10;

export interface FuzzPlan {
  readonly kind: FuzzKind;
  readonly frames: number;
  /**
   * Frames before the measurement. The first message of a kind compiles its decoder, and V8 optimizes it after some
   * thousands.
   */
  readonly warmUpFrames: number;
  /** Frames between two measurements of memory. */
  readonly sampleFrames: number;
  readonly seed: number;
}

export interface FuzzSample extends FuzzOutcome {
  readonly frames: number;
  /** Memory in use after a collection, since the warm-up. */
  readonly heapGrowthBytes: number;
  /** Resident memory of the process before the collection, since the warm-up. */
  readonly residentGrowthBytes: number;
  /**
   * The most processor time that {@link TURN_FRAMES} frames took. Wall-clock time would include other work of the
   * machine.
   */
  readonly blockMs: number;
}

/**
 * Decodes fuzzed frames and takes measurements. The last sample has the largest growth and the longest block of the
 * whole run.
 */
export async function watchedFuzz(plan: FuzzPlan, onSample?: (sample: FuzzSample) => void): Promise<FuzzSample> {
  const { kind, seed } = plan;
  const [roll, valid, collect] = [dice(seed), await specimens(seed), collector()];
  fuzz(kind, plan.warmUpFrames, roll, valid);
  const { rss } = memoryUsage();
  collect();
  const { heapUsed } = memoryUsage();
  let sample = { frames: 0, values: 0, refused: 0, heapGrowthBytes: 0, residentGrowthBytes: 0, blockMs: 0 };
  while (sample.frames < plan.frames) {
    let { frames, values, refused, blockMs } = sample;
    for (const end = Math.min(frames + plan.sampleFrames, plan.frames); frames < end; frames += TURN_FRAMES) {
      const before = threadCpuUsage();
      const outcome = fuzz(kind, TURN_FRAMES, roll, valid);
      const { user, system } = threadCpuUsage(before);
      blockMs = Math.max(blockMs, (user + system) / 1000);
      values += outcome.values;
      refused += outcome.refused;
    }
    const residentGrowthBytes = Math.max(sample.residentGrowthBytes, memoryUsage().rss - rss);
    collect();
    const heapGrowthBytes = Math.max(sample.heapGrowthBytes, memoryUsage().heapUsed - heapUsed);
    sample = { frames, values, refused, heapGrowthBytes, residentGrowthBytes, blockMs };
    onSample?.(sample);
  }
  return sample;
}

/** Returns a message for every exceeded limit. `isAlone`: nothing else runs in this process. */
export function brokenLimits(sample: FuzzSample, isAlone: boolean): string[] {
  const broken: string[] = [];
  if (sample.heapGrowthBytes > GROWTH_BYTES_MAX) broken.push(`the heap grew by ${sample.heapGrowthBytes} bytes`);
  if (isAlone && sample.residentGrowthBytes > GROWTH_BYTES_MAX)
    broken.push(`the process grew by ${sample.residentGrowthBytes} bytes`);
  if (sample.blockMs > BLOCK_MS_MAX) broken.push(`${TURN_FRAMES} frames took ${sample.blockMs} ms of processor time`);
  return broken;
}

function collector(): () => void {
  setFlagsFromString('--expose-gc');
  const gc: unknown = runInNewContext('gc');
  if (typeof gc !== 'function') throw new Error('V8 did not expose its garbage collector');
  return () => {
    gc();
  };
}
