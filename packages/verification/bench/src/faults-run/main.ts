/** The cluster and the clients of one system. `npm run bench -- faults` starts this in new namespaces, and sends it steps. */
import { on } from 'node:events';
import { networkInterfaces } from 'node:os';
import { inspect } from 'node:util';
import { assert, present, unreachable } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { DevError } from '@moldau/local-cluster';
import { crashText, type Setup, type Step, type StepResponse } from '../faults/steps.ts';
import { Site } from './site.ts';
import { Trial } from './trial.ts';
import { ZoneCluster } from './zone-cluster.ts';

assert(
  process.ppid === 1 && Object.keys(networkInterfaces()).length === 0,
  'this program runs in namespaces of its own',
);
const setup: Setup = JSON.parse(present(process.argv[2], 'the setup'));
const site = new Site(setup.directory);
const cluster = new ZoneCluster(setup);
let trial: Trial | undefined;

for (const event of ['disconnect', 'SIGINT', 'SIGTERM', 'SIGHUP']) process.on(event, () => end());
process.on('uncaughtException', end);
// Nobody reads the errors any more, and the disks must still be thawed.
process.stderr.on('error', () => end());
if (process.connected) serve().catch(end);

async function serve(): Promise<void> {
  const steps = on(process, 'message');
  await site.build();
  await cluster.configure();
  for await (const [step] of steps) {
    const response = await perform(step).catch(giveUpTrial);
    if (process.connected) process.send?.(response);
  }
}

async function perform(step: Step): Promise<StepResponse> {
  switch (step.kind) {
    case 'prepare':
      trial = new Trial(setup, site, cluster);
      await trial.prepare();
      return { kind: 'done' };
    case 'fault':
      await present(trial, 'a prepared trial').suffer(step);
      return { kind: 'done' };
    case 'check':
      return await present(trial, 'a prepared trial').check();
    default:
      return unreachable(step);
  }
}

async function giveUpTrial(error: unknown): Promise<StepResponse> {
  if (!(error instanceof DevError || error instanceof MoldauError)) throw error;
  await trial?.end();
  return { kind: 'failed', reason: [error.message, ...cluster.takeCrashes().map(crashText)].join('; ') };
}

/** A process that waits for a frozen disk cannot be killed. The kernel removes all else with the namespaces. */
function end(error?: unknown): void {
  if (error !== undefined) print(error);
  site.close().then(
    () => process.exit(error === undefined ? 0 : 1),
    (failure: unknown) => {
      print(failure);
      process.exit(1);
    },
  );
}

function print(error: unknown): void {
  process.stderr.write(`${setup.system}: ${error instanceof DevError ? error.message : inspect(error)}\n`);
}
