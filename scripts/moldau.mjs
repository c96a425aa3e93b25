#!/usr/bin/env node
/** The `moldau` command. In a checkout it runs the sources, in an installed package the code of `lib/`. */
import { existsSync, readFileSync } from 'node:fs';
import module from 'node:module';
import { fileURLToPath } from 'node:url';
import { hostHas, onParentGone, servingEnvironment, start } from './start/start.mjs';

/** The first Node in which CommonJS can require an ES module. */
const NODE_MIN = '22.12';
/** Commands that need a newer Node: a node needs zstd, and a Connect worker the heap statistics of its threads. */
const NODE_MIN_BY_COMMAND = [
  { words: ['connect', 'worker'], version: '22.16' },
  { words: ['dev', 'up'], version: '22.16' },
  { words: ['chaos', 'run'], version: '22.15' },
  { words: ['server'], version: '22.15' },
];

const say = (line) => process.stderr.write(`moldau: ${line}\n`);
const args = process.argv.slice(2);
const bootstrap = new URL('bootstrap.mjs', import.meta.url);
if (existsSync(bootstrap)) {
  const { run } = await import(bootstrap.href);
  process.exitCode = await run(['moldau', ...args]);
} else await runInstalled();

async function runInstalled() {
  const command = new URL('../lib/moldau.js', import.meta.url);
  if (!existsSync(command)) {
    say('this copy was not built: install it again without --ignore-scripts, or install the files of `npm run pack`');
    process.exitCode = 1;
    return;
  }
  const node = await pickNode();
  if (node === undefined) {
    process.exitCode = 1;
  } else if (node !== process.execPath || args.includes('server')) {
    const env = args.includes('server') ? servingEnvironment(process.env) : process.env;
    process.exitCode = await start(node, [fileURLToPath(command), ...args], { env });
  } else {
    // Only if npm's shell waits for this command. One that a script has put into the background outlives that shell.
    if (/^['"]?moldau\b[^&]*$/.test(process.env.npm_lifecycle_script ?? ''))
      onParentGone(() => process.kill(process.pid, 'SIGTERM'));
    module.enableCompileCache();
    await import(command.href);
  }
}

/** Returns the host's Node if it is new enough for the command, else the pinned one. Undefined if neither can run. */
async function pickNode() {
  const needed =
    NODE_MIN_BY_COMMAND.find(({ words }) => words.every((word) => args.includes(word)))?.version ?? NODE_MIN;
  if (hostHas(needed)) return process.execPath;
  const { cachedNode } = await import('./start/pinned-node.mjs');
  const pins = JSON.parse(readFileSync(new URL('../lib/pinned-node.json', import.meta.url), 'utf8'));
  try {
    return await cachedNode(pins, say);
  } catch (error) {
    say(`cannot fetch the pinned Node: ${error.message}`);
    say(`this is Node ${process.versions.node}: install Node ${needed} or newer`);
    // A word such as `server` may be the name of a topic. A command that does need more reports that itself.
    return hostHas(NODE_MIN) ? process.execPath : undefined;
  }
}
