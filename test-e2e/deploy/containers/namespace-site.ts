import { mkdirSync, mkdtempSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { commandIn } from '../../support/old-version.ts';
import { addressOf, CLIENTS } from './namespace-nodes.ts';
import type { Sandbox } from './sandbox.ts';
import { NODES, ROOT, type Site } from './site.ts';

const BROKERS = NODES.filter((name) => name.startsWith('broker')).map(addressOf);
const OUTSIDE = BROKERS.map((address) => `kafka://${address}:9092`).join();

/** Starts the datacenters without an engine, as processes in network namespaces. */
export async function namespaceSite(sandbox: Sandbox, oldVersion?: string): Promise<Site> {
  const directory = path.join(sandbox.directory, 'nodes');
  mkdirSync(directory);
  const step = async (...argv: readonly string[]): Promise<void> => {
    await sandbox.run([process.execPath, path.join(import.meta.dirname, 'namespace-steps.ts'), directory, ...argv]);
  };
  await step('start', oldVersion === undefined ? path.join(ROOT, 'lib/moldau.js') : commandIn(oldVersion));
  return {
    bootstrap: { outside: OUTSIDE, inside: BROKERS.map((address) => `${address}:19100`).join() },
    spawnInside: (argv) => sandbox.spawn(['ip', 'netns', 'exec', CLIENTS, process.execPath, ...argv]),
    startOnHost: async (argv) => {
      const own = mkdtempSync(path.join(directory, 'host-'));
      const command = [process.execPath, path.join(ROOT, 'lib/moldau.js'), ...argv];
      await sandbox.run(['sh', '-c', 'cd "$0" || exit; "$@" >output 2>&1 &', own, ...command]);
    },
    upgrade: (name) => step('restart', name),
    runChaos: (run) => step('chaos', run.scenarioFile, run.directory, OUTSIDE),
    killAll: () => step('kill'),
    logs: () => sandbox.run(['tail', '--lines=40', ...NODES.map((name) => path.join(directory, `${name}.log`))]),
    // Everything ends with the sandbox.
    close: () => Promise.resolve(),
  };
}
