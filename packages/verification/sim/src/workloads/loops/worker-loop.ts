import { type Codec, string } from '@moldau/client';
import { LOOP_GROUP } from '../../world/topics.ts';
import { sleep } from '../client-machine.ts';
import { DOOMED, UNREADABLE } from './feeder.ts';
import { INPUT_TOPIC, inputName } from './loop-topics.ts';
import { codeOf, noteReturned, type Program, RETRY_MS } from './program.ts';

/** The default of retries. At this number, the group's delivery limit ends a job before the worker does. */
const RETRIES_MAX = 4;
/** Handlers of doomed jobs throw at multiples of this time, as if they all waited for one service. */
const OUTAGE_MS = 50;

const JOB: Codec<string> = {
  encode: string().encode,
  decode(bytes) {
    const value = string().decode(bytes);
    if (value.startsWith(UNREADABLE)) throw new Error('the job cannot be read');
    return value;
  },
};

/** Runs a worker, and another one if it fails. */
export async function runWorker(program: Program): Promise<void> {
  const { world, client, ports, random, handlerFaults, concurrency, signal, isKafka } = program;
  // A delay ends at a time of the leader's wall clock. A successor whose clock is hours behind would wait for hours.
  const areClocksRight = world.options.wrongClockMs === 0 && !world.options.faultEveryMs.has('clock-jump');
  for (;;) {
    const retries = random.chance(0.5) ? 0 : Math.floor(random.between(1, RETRIES_MAX + 1));
    // With the option, the worker would raise the limit.
    const options = { group: LOOP_GROUP, concurrency, ...(retries < RETRIES_MAX && { retries }), value: JOB, signal };
    const backoff = isKafka ? {} : { backoff: { firstMs: areClocksRight ? OUTAGE_MS : 0 } };
    const worker = client.worker(INPUT_TOPIC, { ...options, ...backoff }, async (job) => {
      await handlerFaults.inHandler();
      if (!job.value?.startsWith(DOOMED)) return void program.state.results.push(inputName(job));
      await sleep(ports, OUTAGE_MS - (world.nowMs % OUTAGE_MS));
      throw new Error('the service is down');
    });
    try {
      await worker.closed;
      return noteReturned(program);
    } catch (error) {
      codeOf(program, error);
    }
    await sleep(ports, RETRY_MS);
  }
}
