/** The `moldau` command of an installed package, when npm has started it. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { text } from 'node:stream/consumers';
import { beforeEach, expect, test } from 'vitest';
import { needsSystem } from '../../packages/verification/sim-host/src/test-platform.ts';
import { root } from '../check/check.ts';
import { MadeUpTree } from './made-up-tree.ts';

beforeEach((context) => needsSystem(context, 'POSIX', 'the tests send signals'));

/** Replaces the command. It goes on for a second after its parent is gone, which is ten checks of the launcher. */
const COMMAND = `
const parent = process.ppid;
const end = (why) => process.stdout.write(why, () => process.exit());
process.on('SIGTERM', () => end('stopped'));
let orphanTicks = 0;
setInterval(() => process.ppid !== parent && ++orphanTicks === 10 && end('not stopped'), 100);
console.error('up');
`;

/** A shell that waits for its command as dash does. Bash would replace itself with it. */
const SHELL = '#!/bin/sh\neval "$2"\nexit\n';

function project(): MadeUpTree {
  const scripts = (file: string): string => readFileSync(path.join(root, 'scripts', file), 'utf8');
  const tree = new MadeUpTree({
    'package.json': JSON.stringify({ scripts: { front: 'moldau mirror run dr', back: 'moldau dev up & wait' } }),
    shell: SHELL,
    'node_modules/moldau/package.json': '{ "type": "module" }',
    'node_modules/moldau/scripts/moldau.mjs': scripts('moldau.mjs'),
    'node_modules/moldau/scripts/start/start.mjs': scripts('start/start.mjs'),
    'node_modules/moldau/lib/moldau.js': COMMAND,
  });
  const at = (file: string): string => path.join(tree.root, file);
  mkdirSync(at('node_modules/.bin'));
  symlinkSync(at('node_modules/moldau/scripts/moldau.mjs'), at('node_modules/.bin/moldau'));
  symlinkSync(process.execPath, at('node_modules/.bin/node'));
  for (const file of ['shell', 'node_modules/.bin/moldau']) chmodSync(at(file), 0o755);
  return tree;
}

test.each([
  { args: ['exec', '--no', 'moldau', 'mirror', 'run', 'dr'], outcome: 'stopped' },
  { args: ['run', 'front'], outcome: 'stopped' },
  { args: ['run', 'back'], outcome: 'not stopped' },
])('after a SIGTERM to npm $args, the installed command has $outcome', async ({ args, outcome }) => {
  using tree = project();
  const inherited = Object.entries(process.env).filter(([name]) => !/^(npm_|NODE_OPTIONS)/i.test(name));
  const npm = spawn('npm', ['--silent', '--offline', `--script-shell=${path.join(tree.root, 'shell')}`, ...args], {
    cwd: tree.root,
    env: Object.fromEntries(inherited),
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  expect(String(await once(npm.stderr, 'data'))).toBe('up\n');
  npm.kill('SIGTERM');
  expect(await text(npm.stdout)).toBe(outcome);
});
