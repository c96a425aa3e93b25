#!/usr/bin/env node
/** The `moldau` command. In a checkout it runs the sources, in an installed package the code of `lib/`. */
import { existsSync } from 'node:fs';
import module from 'node:module';
import { fileURLToPath } from 'node:url';
import { onParentGone, servingEnvironment, start, whyNodeIsRefused } from './start/start.mjs';

const NOT_BUILT =
  'this copy was not built: install it again without --ignore-scripts, or install the files of `npm run pack`';

const args = process.argv.slice(2);
const bootstrap = new URL('bootstrap.mjs', import.meta.url);
if (existsSync(bootstrap)) {
  const { run } = await import(bootstrap.href);
  process.exitCode = await run(['moldau', ...args]);
} else await runInstalled();

async function runInstalled() {
  const command = new URL('../lib/moldau.js', import.meta.url);
  const refusal = existsSync(command) ? whyNodeIsRefused() : NOT_BUILT;
  if (refusal !== undefined) {
    process.stderr.write(`moldau: ${refusal}\n`);
    process.exitCode = 1;
  } else if (args.includes('server')) {
    process.exitCode = await start([fileURLToPath(command), ...args], { env: servingEnvironment(process.env) });
  } else {
    // Only if npm's shell waits for this command. One that a script has put into the background outlives that shell.
    if (/^['"]?moldau\b[^&]*$/.test(process.env.npm_lifecycle_script ?? ''))
      onParentGone(() => process.kill(process.pid, 'SIGTERM'));
    module.enableCompileCache();
    await import(command.href);
  }
}
