import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, readFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { expect, test } from 'vitest';
import { root } from '../check/check.ts';
import { MadeUpTree } from './made-up-tree.ts';

const FAILURE = '0 passed, 1 failed, 0 skipped';

/** A checkout whose two test commands are this shell script. */
function checkout(npm: string, others: Readonly<Record<string, string>> = {}): MadeUpTree {
  const tree = new MadeUpTree({
    '.ci/run': readFileSync(path.join(root, '.ci/run'), 'utf8'),
    'bin/npm': `#!/bin/sh\n[ "$CI" = true ] || exit 9\n${npm}\n`,
    ...others,
  });
  for (const file of ['.ci/run', 'bin/npm']) chmodSync(path.join(tree.root, file), 0o755);
  return tree;
}

interface Outcome {
  readonly code: number | null;
  readonly lines: readonly string[];
}

/**
 * Runs `.ci/run` from another folder, as a build machine may. With `stop` it sends that signal at each output, so
 * possibly twice.
 */
async function ciRun(tree: MadeUpTree, stop?: NodeJS.Signals): Promise<Outcome> {
  const { PATH = '' } = process.env;
  const child = spawn(path.join(tree.root, '.ci/run'), {
    env: { ...process.env, PATH: `${path.join(tree.root, 'bin')}:${PATH}` },
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  let output = '';
  child.stdout.on('data', (chunk: Buffer) => {
    output += chunk.toString();
    if (stop !== undefined) child.kill(stop);
  });
  const [code] = await once(child, 'close');
  return { code, lines: output.trimEnd().split('\n') };
}

test('ci run: both tiers run, and the last line adds their counts', async () => {
  const counts = '3 passed, 0 failed, 1 skipped';
  using good = checkout(`echo "$*"; echo "${counts}"`);
  const lines = ['test', counts, 'run test:e2e', counts, '6 passed, 0 failed, 2 skipped'];
  expect(await ciRun(good)).toEqual({ code: 0, lines });
});

test('ci run: the end says what each tier has left out', async () => {
  const left = 'Left to the nightly tier: 2 tests';
  using tree = checkout(`echo "${left}"; echo "1 passed, 0 failed, 0 skipped"`);
  const { lines } = await ciRun(tree);
  expect(lines.slice(-3)).toEqual([`npm test: ${left}`, `npm run test:e2e: ${left}`, '2 passed, 0 failed, 0 skipped']);
});

test('ci run: the end names the failures of the first tier', async () => {
  const closing = ['Left to the nightly tier: 2 tests', 'FAILED check types', '3 passed, 1 failed, 0 skipped'];
  const failing = `[ "$1" = test ] && printf '%s\\n' ${closing.map((line) => `'${line}'`).join(' ')} && exit 1`;
  using tree = checkout(`${failing}\necho "1 passed, 0 failed, 0 skipped"`);
  const { lines } = await ciRun(tree);
  expect(lines.slice(-3)).toEqual([`npm test: ${closing[0]}`, closing[1], '4 passed, 1 failed, 0 skipped']);
});

test.each(['test', 'run'])('ci run: failures of one tier fail the run: npm %s', async (first) => {
  const failing = `[ "$1" = ${first} ] && echo "3 passed, 10 failed, 0 skipped" && exit 4`;
  using tree = checkout(`${failing}\necho "1 passed, 0 failed, 0 skipped"`);
  const { code, lines } = await ciRun(tree);
  expect({ code, last: lines.at(-1) }).toEqual({ code: 1, last: '4 passed, 10 failed, 0 skipped' });
});

test.each([
  ['throws before its result line', 'echo "Error: why"; exit 1'],
  ['prints nothing', 'exit 1'],
  ['succeeds without a result line', 'echo "all is well"'],
  ['prints more after its result line', 'echo "3 passed, 0 failed, 0 skipped"; echo then'],
  ['fails after a result line without failures', 'echo "3 passed, 0 failed, 0 skipped"; exit 1'],
  ['succeeds after a result line with a failure', 'echo "3 passed, 1 failed, 0 skipped"'],
  ['is killed', 'kill -KILL $$'],
])('ci run: a run that %s is one failure', async (_what, npm) => {
  using tree = checkout(npm);
  const { code, lines } = await ciRun(tree);
  expect({ code, last: lines.at(-1) }).toEqual({ code: 1, last: FAILURE });
});

test('ci run: a stopped run stops its processes and is one failure', async () => {
  using tree = checkout('trap "echo stopped; exit 1" TERM; echo up; while :; do sleep 0.1; done');
  expect(await ciRun(tree, 'SIGTERM')).toEqual({ code: 1, lines: ['up', 'stopped', FAILURE] });
});

test('ci run: a failed install is one failure', async () => {
  const scripts = Object.fromEntries(
    ['bootstrap', 'start/builds', 'start/start'].map((name) => [
      `scripts/${name}.mjs`,
      readFileSync(path.join(root, `scripts/${name}.mjs`), 'utf8'),
    ]),
  );
  using tree = checkout(`exec "${process.execPath}" scripts/bootstrap.mjs test`, {
    ...scripts,
    'package.json': '{ "type": "module" }',
    'pnpm-lock.yaml': 'one',
    'bin/pnpm': '#!/bin/sh\n[ "$1" = --version ] && echo 12.0.0 && exit 0\necho "connect ECONNREFUSED" >&2\nexit 1\n',
  });
  chmodSync(path.join(tree.root, 'bin/pnpm'), 0o755);
  expect(await ciRun(tree)).toEqual({ code: 1, lines: [FAILURE] });
});
