/** Installs and starts what Moldau is compared with. */

import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { ensureConda, ensureJars, ensureNpm, freePort, KAFKA_VERSION, runTool } from '@moldau/harness';
import { READY_DEADLINE_MS } from '../../against/contestants/contestant.ts';
import { startNats } from '../../against/contestants/nats.ts';
import { installKcat, installNats, NATS_SERVER } from '../../against/rivals.ts';
import type { Server } from '../../features-run/services.ts';
import { checkSettings } from '../../stated-settings.ts';
import { usingBuild } from '../build.ts';
import { startEtcd } from './etcd.ts';
import { startPostgres } from './postgres.ts';
import type { Site, Starters } from './site.ts';

type Peers = 'libraries' | 'checkedClients' | 'kcat' | 'kafkaStreams' | 'postgres' | 'redis' | 'etcd' | 'nats';

const CHECK_CLIENTS = fileURLToPath(new URL('../../features-run/drivers/clients/check-clients.ts', import.meta.url));
const LIBRARIES = [
  '@nats-io/kv@3.4.0',
  '@nats-io/transport-node@3.5.0',
  '@platformatic/kafka@2.20.0',
  'bullmq@6.9.14',
  'etcd3@1.1.2',
  'ioredis@6.2.0',
  'kafkajs@2.2.4',
  'pg@8.23.1',
  'zod@4.7.4',
];

export const PEER_SERVICES: Pick<Starters, Peers> = {
  libraries: ({ signal }) => ensureNpm({ name: 'peers', packages: LIBRARIES, signal }),
  checkedClients: async (site) => {
    const [folder, cluster, { execArgv, env }] = [
      await site.service('libraries'),
      await site.service('broker'),
      usingBuild(site.build),
    ];
    const argv = [...execArgv, CHECK_CLIENTS, JSON.stringify(cluster), folder];
    await runTool({ program: process.execPath, argv, env, deadlineMs: READY_DEADLINE_MS, signal: site.signal });
    return folder;
  },
  kcat: ({ signal }) => installKcat(signal),
  kafkaStreams: ({ signal }) =>
    ensureJars({ name: 'kafka-streams', packages: [`org.apache.kafka:kafka-streams:${KAFKA_VERSION}`], signal }),
  postgres: startPostgres,
  redis: startRedis,
  etcd: async (site) => {
    const { addresses, check } = await startEtcd(site);
    site.checks.push(check);
    return addresses;
  },
  nats: async ({ data, signal, stops, checks }) => {
    const nats = await startNats({ programs: await installNats([NATS_SERVER], signal), directory: data }, signal);
    stops.push(() => nats.close());
    await nats.untilReady();
    checks.push(() => nats.checkSettings());
    return nats.servers;
  },
};

/** Redis syncs each write. It neither takes snapshots nor rewrites its file, which would slow it down at times. */
async function startRedis(site: Site): Promise<Server> {
  const { data, signal } = site;
  const programs = path.join(await ensureConda({ name: 'redis', packages: ['redis-server=8.8.0'], signal }), 'bin');
  const settings = {
    bind: '127.0.0.1',
    port: await freePort(),
    appendonly: 'yes',
    appendfsync: 'always',
    save: '',
    'auto-aof-rewrite-percentage': 0,
  };
  const url = `redis://${settings.bind}:${settings.port}`;
  const ask = {
    program: `${programs}/redis-cli`,
    argv: ['-u', url, '--json', 'CONFIG', 'GET', ...Object.keys(settings)],
  };
  const probe = (): Promise<string> => runTool({ ...ask, deadlineMs: READY_DEADLINE_MS, signal });
  const flags = Object.entries({ ...settings, dir: data }).flatMap(([name, value]) => [`--${name}`, `${value}`]);
  const pids = await site.start({ name: 'redis', argv: [`${programs}/redis-server`, ...flags], probe });
  site.checks.push(async () => checkSettings('Redis', { stated: settings, actual: JSON.parse(await probe()) }));
  return { url, pids };
}
