import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';

/** Makes 1,000 functions hot at once, calls them until all are compiled, and prints V8's peak outside its heap in MiB. */
const BURST = `
  import { getHeapStatistics } from 'node:v8';
  import { freeCompilerMemoryEarly } from ${JSON.stringify(new URL('../src/garbage-collection.ts', import.meta.url))};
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

test('compiler memory: it does not pile up when many functions become hot at once', async () => {
  const flags = ['--v8-pool-size=1', '--no-turbofan', '--allow-natives-syntax', '--input-type=module'];
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [...flags, '-e', BURST], { timeout: 60_000 });
  expect(stderr).not.toContain('flag');
  // About 40, and 450 with the default of V8.
  expect(Number.parseFloat(stdout)).toBeLessThan(200);
});
