import { fork } from 'node:child_process';
import process, { argv, execArgv, stdout } from 'node:process';
import type { FuzzKind } from './support/fuzz.ts';
import { brokenLimits, type FuzzSample, watchedFuzz } from './support/watched-fuzz.ts';

/**
 * Long fuzz run: `npm run program -- packages/foundation/kafka-protocol/test/fuzz-run.ts [frames of each kind] [seed]`. Decodes ten
 * million random frames, then ten million mutated ones, each kind in its own process, and prints memory and processor
 * time after every million. The exit code is 1 when a limit is exceeded.
 *
 * V8 doubles the memory for young objects once enough of them survive a collection: one step of 64 MiB, at some point
 * within the first millions of frames, whatever code allocates. The processes start with the largest size, so that
 * measured growth is memory that the code keeps, or that waits for collection.
 */
const YOUNG = '--min-semi-space-size=64';
const WARM_UP_FRAMES = 1_000_000;
const SAMPLE_FRAMES = 1_000_000;

const [framesGiven = '10000000', seedGiven = '20261128', kind] = argv.slice(2);
const [frames, seed] = [Number(framesGiven), Number(seedGiven)];
if (!(Number.isSafeInteger(frames) && frames > 0 && Number.isSafeInteger(seed)))
  throw new Error('both arguments must be whole numbers, and the number of frames greater than 0');

if (kind === 'random' || kind === 'mutated') await run(kind);
else for (const each of ['random', 'mutated']) await inProcess(each);

async function run(of: FuzzKind): Promise<void> {
  const plan = { kind: of, frames, warmUpFrames: WARM_UP_FRAMES, sampleFrames: SAMPLE_FRAMES, seed };
  stdout.write(`${of}: ${frames} frames after ${WARM_UP_FRAMES} warm-up frames, seed ${seed}\n`);
  const broken = brokenLimits(await watchedFuzz(plan, show), true);
  for (const each of broken) stdout.write(`LIMIT EXCEEDED: ${each}\n`);
  if (broken.length > 0) process.exitCode = 1;
}

function show({ frames: done, values, refused, heapGrowthBytes, residentGrowthBytes, blockMs }: FuzzSample): void {
  const [heap, resident] = [heapGrowthBytes, residentGrowthBytes].map((bytes) => `${(bytes / 2 ** 20).toFixed(1)} MiB`);
  const block = `longest block ${blockMs.toFixed(1)} ms of processor time`;
  stdout.write(
    `${done}: ${values} values, ${refused} rejected; growth: heap ${heap}, resident ${resident}; ${block}\n`,
  );
}

async function inProcess(of: string): Promise<void> {
  const child = fork(argv[1] ?? '', [framesGiven, seedGiven, of], { execArgv: [...execArgv, YOUNG] });
  const code = await new Promise((resolve) => child.once('exit', resolve));
  if (code !== 0) process.exitCode = 1;
}
