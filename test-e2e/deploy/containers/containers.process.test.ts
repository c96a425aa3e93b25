import path from 'node:path';
import process from 'node:process';
import { afterAll, describe, test, vi } from 'vitest';
import { StepError, step } from '../../support/installed.ts';
import { installOld, LEVEL_18_COMMIT } from '../../support/old-version.ts';
import { composeSite } from './compose-site.ts';
import { datacenterTests, IS_WHOLE } from './datacenter-tests.ts';
import { Engine, installDebianPackages } from './engine.ts';
import { imageTests } from './image-tests.ts';
import { namespaceSite } from './namespace-site.ts';
import { Sandbox } from './sandbox.ts';
import { ROOT } from './site.ts';

/*
 * The image, the Compose file, and faults in three datacenters. One file, so that engine and image are made once.
 *
 *   CONTAINERS_ENGINE=none    runs the faults in network namespaces, as on a machine without an engine
 *   CONTAINERS_CYCLES=N       repeats each fault N times, for 8 s each
 */

// Nodes of the old version take these variables of the command line for unknown settings.
for (const name of ['MOLDAU_CONFIG_DIR', 'MOLDAU_PROFILE']) vi.stubEnv(name, undefined);

// The nodes in namespaces, and the commands on the host, run lib/.
await step(process.execPath, [path.join(ROOT, 'scripts/bootstrap.mjs'), 'prepare']);
const [notInstalled, old] = await Promise.all([
  installDebianPackages(),
  IS_WHOLE ? installOld(LEVEL_18_COMMIT) : undefined,
]);
const withEngine = await orReason(openWithEngine);
const engine = typeof withEngine === 'string' ? undefined : withEngine.engine;
const sandbox = typeof withEngine === 'string' ? await orReason(() => Sandbox.open()) : withEngine.sandbox;

afterAll(async () => {
  try {
    await engine?.stop();
  } finally {
    if (typeof sandbox !== 'string') await sandbox.close();
  }
});

describe('image', () => {
  if (typeof withEngine === 'string') skipped(`there is no Docker engine: ${withEngine}`);
  else imageTests(withEngine.sandbox);
});

describe(`three datacenters in ${engine ? 'containers' : 'network namespaces'}`, () => {
  if (typeof sandbox === 'string') skipped(`there are no network namespaces: ${sandbox}`);
  else if (old?.missing !== undefined) skipped(`commit ${LEVEL_18_COMMIT} cannot be installed: ${old.missing}`);
  else datacenterTests(sandbox, () => (engine ? composeSite : namespaceSite)(sandbox, old?.folder));
});

/** @throws StepError */
async function openWithEngine(): Promise<{ readonly sandbox: Sandbox; readonly engine: Engine }> {
  if (process.env['CONTAINERS_ENGINE'] === 'none') throw new StepError('CONTAINERS_ENGINE is none');
  if (notInstalled !== undefined) throw new StepError(notInstalled);
  const opened = await Sandbox.open();
  try {
    return { sandbox: opened, engine: await Engine.start(opened) };
  } catch (error) {
    // The engine may have left firewall rules, so this sandbox is of no use without it either.
    await opened.close();
    throw error;
  }
}

function skipped(reason: string): void {
  test('cannot be tested on this machine', (context) => context.skip(reason));
}

async function orReason<Made>(make: () => Promise<Made>): Promise<Made | string> {
  try {
    return await make();
  } catch (error) {
    if (!(error instanceof StepError)) throw error;
    return error.message;
  }
}
