import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';

const MODULE = JSON.stringify(new URL('../src/garbage-collection.ts', import.meta.url));

/** Makes 1,000 functions hot at once, calls them until all are compiled, and prints V8's peak outside its heap in MiB. */
const BURST = `
  import { getHeapStatistics } from 'node:v8';
  import { freeCompilerMemoryEarly } from ${MODULE};
  freeCompilerMemoryEarly();
  const step = 'sum = each.size > 0 ? sum + each.list[sum & 1] : 0;';
  let waiting = Array.from({ length: 1000 }, (_, id) => new Function('each', 'let sum = ' + id + ';' + step.repeat(30) + 'return sum'));
  const input = { size: 2, list: [1, 2] };
  while (waiting.length > 0) {
    for (const work of waiting) work(input);
    waiting = waiting.filter((work) => !%ActiveTierIsMaglev(work));
  }
  console.log(getHeapStatistics().peak_malloced_memory / 2 ** 20);
`;

/** Keeps many objects of one function, then drops its next ones. Prints by how many MiB those have grown the old space. */
const DUPLICATES = `
  import { getHeapSpaceStatistics } from 'node:v8';
  import { allocateAllYoung } from ${MODULE};
  allocateAllYoung();
  const decode = (length) => Array.from({ length }, (_, id) => ({ id, revision: 1, count: 1 }));
  const oldBytes = () => getHeapSpaceStatistics().find((each) => each.space_name === 'old_space').space_used_size;
  globalThis.kept = decode(1_000_000);
  gc();
  const before = oldBytes();
  for (let count = 0; count < 3000; count++) globalThis.last = decode(100);
  console.log((oldBytes() - before) / 2 ** 20);
`;

test('compiler memory: it does not pile up when many functions become hot at once', async () => {
  // About 40, and 450 with the default of V8.
  expect(await measure(BURST, ['--v8-pool-size=1', '--no-turbofan', '--allow-natives-syntax'])).toBeLessThan(200);
});

test('garbage collection: dropped objects die young, although earlier ones of their function were kept', async () => {
  const flags = ['--max-semi-space-size=4', '--expose-gc', '--no-concurrent-recompilation'];
  expect(await measure(DUPLICATES, flags)).toBeLessThan(4);
});

async function measure(program: string, flags: readonly string[]): Promise<number> {
  const all = [...flags, '--input-type=module', '-e', program];
  const { stdout, stderr } = await promisify(execFile)(process.execPath, all, { timeout: 60_000 });
  expect(stderr).not.toContain('flag');
  return Number.parseFloat(stdout);
}
