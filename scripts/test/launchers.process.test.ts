/** Three launchers set Node's options. They cannot share code: one is a shell script, and one runs before any install. */
import { execFileSync } from 'node:child_process';
import { chmodSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { expect, test, vi } from 'vitest';
import { nodeEnvironment } from '../../packages/tools/local-cluster/src/node-process.ts';
import { needsSystem } from '../../packages/verification/sim-host/src/test-platform.ts';
import { root } from '../check/check.ts';
import { MadeUpTree } from './made-up-tree.ts';

const { servingEnvironment } = await import(new URL('../start/start.mjs', import.meta.url).href);

test.for([
  { UV_THREADPOOL_SIZE: undefined, NODE_OPTIONS: undefined },
  { UV_THREADPOOL_SIZE: '8', NODE_OPTIONS: '--max-semi-space-size=16' },
])('launchers: the command, the local cluster and the image agree, given %o', (given, context) => {
  needsSystem(context, 'POSIX', 'the launcher of the image is a shell script');
  const expected = servingEnvironment(given);
  for (const [name, value] of Object.entries(given)) vi.stubEnv(name, value);
  context.onTestFinished(() => void vi.unstubAllEnvs());
  expect(nodeEnvironment()).toMatchObject(expected);

  const programs = {
    node: `#!/bin/sh\nexec "${process.execPath}" --print 'JSON.stringify(process.env)'\n`,
    nproc: `#!/bin/sh\necho ${availableParallelism()}\n`,
  };
  using tree = new MadeUpTree(programs);
  for (const name of Object.keys(programs)) chmodSync(path.join(tree.root, name), 0o755);
  const env = { ...given, PATH: tree.root };
  const printed = execFileSync('/bin/sh', [path.join(root, 'deploy/image/moldau')], { env, encoding: 'utf8' });
  expect(JSON.parse(printed)).toMatchObject(expected);
});
