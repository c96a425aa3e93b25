/** Starts the parts of a build with the commands that users run. */

import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePort, runTool } from '@moldau/harness';
import { READY_DEADLINE_MS } from '../../against/contestants/contestant.ts';
import { pidsOf } from '../../against/process-usage.ts';
import type { Cluster, Server, Services } from '../../features-run/services.ts';
import { startMoldau } from '../../turns.ts';
import { usingBuild } from '../build.ts';
import type { Site, Starters } from './site.ts';

type Own =
  'folder' | 'command' | 'broker' | 'threeBrokers' | 'registry' | 'gateway' | 'worker' | 'mirror' | 'bareServer';

const BARE_SERVER = fileURLToPath(new URL('../../features-run/drivers/bare-server.ts', import.meta.url));
/** These waits would only make the benchmark longer. */
const SHORT_WAITS = { 'group.initial.rebalance.delay.ms': '0', 'log.cleaner.backoff.ms': '500' };

export const MOLDAU_SERVICES: Pick<Starters, Own> = {
  folder: async ({ data }) => data,
  command: async ({ build }) => [process.execPath, path.join(build, 'scripts/moldau.mjs')],
  broker: async (site) => {
    const registryPort = await freePort();
    const settings = { 'confluent.schema.registry.url': `http://127.0.0.1:${registryPort}` };
    return { ...(await startCluster(site, 'broker', 1, settings)), registryPort };
  },
  threeBrokers: (site) => startCluster(site, 'three-brokers', 3),
  registry: async (site) => await serve(site, ['registry'], (await site.service('broker')).registryPort),
  gateway: async (site) =>
    await serve(site, ['gateway', '--registry', (await site.service('registry')).url], await freePort()),
  worker: async (site) => await serve(site, ['connect', 'worker'], await freePort()),
  mirror: startMirror,
  bareServer: async (site) => {
    const [{ bootstrap }, port, { execArgv, env }] = [
      await site.service('broker'),
      await freePort(),
      usingBuild(site.build),
    ];
    const url = `http://127.0.0.1:${port}`;
    const argv = [process.execPath, ...execArgv, BARE_SERVER, bootstrap.join(), `${port}`];
    return { url, pids: await site.start({ name: 'bare-server', argv, env, probe: () => answers(url) }) };
  },
};

async function startCluster(
  site: Site,
  folder: string,
  brokers: number,
  more: Record<string, string> = {},
): Promise<Cluster> {
  const settings = new Map(Object.entries({ ...SHORT_WAITS, ...more }));
  const cluster = await startMoldau(
    folder,
    { brokers, controllers: 1, settings, entryFile: path.join(site.build, 'lib/main.js') },
    site,
  );
  return { bootstrap: cluster.bootstrap, kafka: cluster.kafkaBootstrap[0] ?? '', pids: pidsOf(cluster, 'broker') };
}

async function serve(site: Site, words: readonly [string, ...string[]], port: number): Promise<Server> {
  const [command, { bootstrap }] = [await site.service('command'), await site.service('broker')];
  const url = `http://127.0.0.1:${port}`;
  const argv = [...command, '-b', bootstrap.join(), ...words, '--listen', `127.0.0.1:${port}`];
  const route = words[0] === 'connect' ? 'connectors' : 'health';
  return { url, pids: await site.start({ name: words[0], argv, probe: () => answers(`${url}/${route}`) }) };
}

async function answers(url: string): Promise<void> {
  const response = await fetch(url, { signal: AbortSignal.timeout(READY_DEADLINE_MS) });
  if (!response.ok) throw new Error(await response.text());
}

async function startMirror(site: Site): Promise<Services['mirror']> {
  const [source, target] = [await site.service('broker'), await startCluster(site, 'target', 1)];
  const [program = '', ...first] = [...(await site.service('command')), '-b', target.bootstrap.join(), 'mirror'];
  const run = (...argv: string[]) =>
    runTool({ program, argv: [...first, ...argv], deadlineMs: READY_DEADLINE_MS, signal: site.signal });
  await run('create', 'copies', '--source', `kafka://${source.kafka}`, '--topics', 'mirrored-*');
  const argv = [program, ...first, 'run', 'copies'];
  return { target, pids: await site.start({ name: 'copier', argv, probe: () => run('status', 'copies') }) };
}
