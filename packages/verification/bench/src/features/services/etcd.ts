import path from 'node:path';
import { ensureInstalled } from '@moldau/harness';
import { findFreePorts } from '@moldau/local-cluster';
import { BROKERS, READY_DEADLINE_MS } from '../../against/contestants/contestant.ts';
import { NodeProcess } from '../../against/contestants/node-process.ts';
import { checkSettings } from '../../stated-settings.ts';
import type { Run } from '../../turns.ts';
import { until } from '../../until.ts';

const MODULE = 'go.etcd.io/etcd/server/v3';
const ETCD_VERSION = '3.7.4';

/** Starts three members with etcd's defaults, with which each syncs its log. Resolves when they have a leader. */
export async function startEtcd({
  data,
  signal,
  stops,
}: Run): Promise<{ addresses: string[]; check(): Promise<void> }> {
  const program = await installEtcd(signal);
  const urls = (await findFreePorts(2 * BROKERS)).map((port) => `http://127.0.0.1:${port}`);
  const addresses = urls.slice(0, BROKERS);
  const peers = urls.slice(BROKERS);
  const members = addresses.map((address, index) => {
    const name = `etcd-${index}`;
    const settings = {
      name,
      'data-dir': path.join(data, name),
      'listen-client-urls': address,
      'advertise-client-urls': address,
      'listen-peer-urls': peers[index],
      'initial-advertise-peer-urls': peers[index],
      'initial-cluster': peers.map((peer, other) => `etcd-${other}=${peer}`).join(','),
      // Under load it would log each request that takes over 100 ms.
      'log-level': 'error',
    };
    const argv = Object.entries(settings).map(([flag, value]) => `--${flag}=${value}`);
    const member = new NodeProcess({ name, program, argv, logFile: path.join(data, `${name}.log`) });
    member.start();
    stops.push(() => member.kill());
    return { address, member };
  });
  const ask = (url: string): Promise<Response> =>
    fetch(url, { signal: AbortSignal.any([signal, AbortSignal.timeout(READY_DEADLINE_MS)]) });
  for (const { address, member } of members) {
    await until('a healthy member of etcd', async () => {
      signal.throwIfAborted();
      // The getter throws if the process has ended. Until it listens, the request fails.
      return member.pid > 0 && (await ask(`${address}/health`).catch(() => undefined))?.ok === true;
    });
  }
  const check = async (): Promise<void> => {
    for (const address of addresses) {
      const metrics = await (await ask(`${address}/metrics`)).text();
      const syncs = /^etcd_disk_wal_fsync_duration_seconds_count [1-9]/m.test(metrics);
      checkSettings('etcd', { stated: { syncs: true }, actual: { syncs } });
    }
  };
  return { addresses, check };
}

/** `go install` refuses a module with `replace` directives, so etcd is built as the dependency of an empty one. */
async function installEtcd(signal: AbortSignal): Promise<string> {
  const wanted = `${MODULE}@v${ETCD_VERSION}`;
  const folder = await ensureInstalled({ name: 'etcd', packages: [wanted], signal }, async (_, step) => {
    await step('go', ['mod', 'init', 'peer']);
    await step('go', ['get', wanted]);
    await step('go', ['build', '-o', 'etcd', MODULE]);
  });
  return path.join(folder, 'etcd');
}
