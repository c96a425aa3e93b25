import { spawn } from 'node:child_process';
import path from 'node:path';
import process from 'node:process';
import { composeNodes } from '@moldau/chaos';
import { DockerComposeEnvironment, Wait } from 'testcontainers';
import { docker, OWN_LABEL, removeOwnContainers } from './engine.ts';
import { IMAGE } from './image.ts';
import type { Sandbox } from './sandbox.ts';
import { NODES, ROOT, type Site } from './site.ts';

const PROJECT = 'datacenters';
/** Brokers that all stop at once wait in vain for a successor. */
const KILL_AFTER_MS = 1000;
const FILES = ['deploy/compose.yaml', 'test-e2e/deploy/containers/datacenters.yaml'];
const OLD_FILES = [...FILES, 'test-e2e/deploy/containers/old-version.yaml'];
const OUTSIDE = 'kafka://localhost:9092,kafka://localhost:9093,kafka://localhost:9094';

/** Starts the Compose file of deploy/ with a network for each datacenter. */
export async function composeSite(sandbox: Sandbox, oldVersion?: string): Promise<Site> {
  const environment = await new DockerComposeEnvironment(ROOT, oldVersion === undefined ? FILES : OLD_FILES)
    .withProjectName(PROJECT)
    .withEnvironment({ MOLDAU_IMAGE: IMAGE, OLD_VERSION: oldVersion ?? '' })
    .withDefaultWaitStrategy(Wait.forAll([]))
    .up();
  const untilReady = async (names: readonly string[]): Promise<void> => {
    const nodes = await composeNodes(PROJECT, new AbortController().signal);
    for (const name of names) await nodes.untilReady(name);
  };
  await untilReady(NODES);
  const compose = (...argv: readonly string[]): Promise<string> =>
    docker(['compose', `--project-name=${PROJECT}`, ...FILES.map((file) => `--file=${file}`), ...argv], {
      MOLDAU_IMAGE: IMAGE,
    });
  return {
    bootstrap: { outside: OUTSIDE, inside: 'broker-1:19100,broker-2:19100,broker-3:19100' },
    spawnInside: (argv) =>
      spawn('docker', [
        ...['run', '--rm', '--interactive', '--no-healthcheck', `--label=${OWN_LABEL}`, `--network=${PROJECT}_wan`],
        // The checkout may be readable only for root.
        ...['--user=0', `--volume=${ROOT}:${ROOT}:ro`, '--entrypoint=node', IMAGE, ...argv],
      ]),
    startOnHost: async (argv) => {
      await docker(['run', '--detach', '--no-healthcheck', `--label=${OWN_LABEL}`, '--network=host', IMAGE, ...argv]);
    },
    upgrade: async (name) => {
      await compose('up', '--detach', '--no-deps', name);
      await untilReady([name]);
    },
    runChaos: async ({ scenarioFile, directory }) => {
      const target = ['--compose', PROJECT, '-b', OUTSIDE, '--yes'];
      const command = path.join(ROOT, 'lib/moldau.js');
      await sandbox.run([process.execPath, command, 'chaos', 'run', scenarioFile, '--out', directory, ...target]);
    },
    killAll: async () => void (await compose('kill')),
    logs: () => compose('logs', '--no-color', '--tail=40'),
    close: async () => {
      // The network cannot be removed while the client is in it.
      await removeOwnContainers();
      await environment.down({ removeVolumes: true, timeout: KILL_AFTER_MS });
    },
  };
}
