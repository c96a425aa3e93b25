/** The steps of namespace-site.ts that have to run inside the sandbox: `node namespace-steps.ts DIRECTORY STEP ...`. */

import { writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import process from 'node:process';
import { makeNetwork, namespaceNodes } from './namespace-nodes.ts';
import { NODES } from './site.ts';

const [directory = '', step, first = '', second = '', third = ''] = process.argv.slice(2);
if (step === 'start') await start(first);
else if (step === 'restart') await restart(first);
else if (step === 'kill') await Promise.all(NODES.map(namespaceNodes(directory).kill));
else await chaos({ scenarioFile: first, out: second, bootstrap: third });

async function start(command: string): Promise<void> {
  // This setting belongs to the sandbox's network namespace.
  writeFileSync('/proc/sys/net/ipv4/ip_forward', '1');
  await makeNetwork();
  const nodes = namespaceNodes(directory, command);
  for (const name of NODES) await nodes.start(name);
  for (const name of NODES) await nodes.untilReady(name);
}

async function restart(name: string): Promise<void> {
  const nodes = namespaceNodes(directory);
  await nodes.stop(name);
  await nodes.start(name);
  await nodes.untilReady(name);
}

async function chaos({
  scenarioFile,
  out,
  bootstrap,
}: Record<'scenarioFile' | 'out' | 'bootstrap', string>): Promise<void> {
  const { findScenario, runChaos } = await import('@moldau/chaos');
  await runChaos({
    scenario: await findScenario(scenarioFile, directory, (file) => readFile(file, 'utf8')),
    bootstrap: bootstrap.split(','),
    nodes: namespaceNodes(directory),
    directory: out,
    signal: new AbortController().signal,
    note: (line) => process.stderr.write(`${line}\n`),
  });
}
