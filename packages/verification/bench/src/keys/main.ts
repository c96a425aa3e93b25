/** npm run bench -- keys: compares conditional writes and reads by key with etcd and NATS KV, and measures histories. */

import { fileURLToPath } from 'node:url';
import { ensureNpm, runScript } from '@moldau/harness';
import { BROKERS, CONTROLLERS } from '../against/contestants/contestant.ts';
import { startNats } from '../against/contestants/nats.ts';
import { installNats, NATS_SERVER } from '../against/rivals.ts';
import { FigureTable } from '../figure-table.ts';
import type { Server, Setup } from '../keys-run/store.ts';
import { stopSignal } from '../stop-signal.ts';
import { printTable } from '../table.ts';
import { type Run, type System, startApplication, startMoldau, takeTurns, withRun } from '../turns.ts';
import { startEtcd } from './etcd.ts';
import { measureHistory } from './history.ts';
import { KEYS_USAGE, type KeysOptions, keysOptions } from './keys-options.ts';

const PROGRAM = fileURLToPath(new URL('../keys-run/main.ts', import.meta.url));
const ETCD_CLIENT = ['etcd3@1.1.2'];
const NATS_CLIENT = ['@nats-io/kv@3.4.0', '@nats-io/transport-node@3.5.0'];
/** Longest time for a round besides its loads. */
const ROUND_MS_MAX = 120_000;
const LOADS = 5;
const NATS_NOTE =
  'NATS reads at the leader of its stream, which does not confirm that it still leads. The reads of etcd and Moldau are linearizable.';

await runScript({ usage: KEYS_USAGE, read: (argv) => keysOptions(argv.slice(1)), run: main });

async function main(options: KeysOptions): Promise<number> {
  const { parts, data } = options;
  const signal = stopSignal();
  if (parts.some((part) => part !== 'history')) await withRun(data, signal, (run) => compare(options, run));
  if (parts.includes('history')) await withRun(data, signal, (run) => measureHistory(options, run));
  return 0;
}

async function compare(options: KeysOptions, run: Run): Promise<void> {
  const { parts, partitions, durationMs } = options;
  const { signal } = run;
  const start = (server: Server): System['measure'] => {
    const setup: Setup = { server, durationMs };
    return startApplication({ program: PROGRAM, setup, roundMsMax: ROUND_MS_MAX + LOADS * durationMs }, run);
  };
  const systems: System[] = [];
  if (parts.includes('etcd')) {
    const folder = await ensureNpm({ name: 'etcd3', packages: ETCD_CLIENT, signal });
    const { addresses, check } = await startEtcd(run);
    systems.push({ name: 'etcd', measure: start({ kind: 'etcd', addresses, folder }), check });
  }
  if (parts.includes('nats')) {
    const folder = await ensureNpm({ name: 'nats-kv', packages: NATS_CLIENT, signal });
    const nats = await startNats({ programs: await installNats([NATS_SERVER], signal), directory: run.data }, signal);
    run.stops.push(() => nats.close());
    await nats.untilReady();
    const measure = start({ kind: 'nats', addresses: nats.servers, folder });
    systems.push({ name: 'NATS KV', measure, check: () => nats.checkSettings() });
  }
  if (parts.includes('moldau')) {
    const { bootstrap } = await startMoldau('moldau', { brokers: BROKERS, controllers: CONTROLLERS }, run);
    systems.push({ name: 'Moldau', measure: start({ kind: 'moldau', bootstrap, partitions }) });
  }
  const table = new FigureTable();
  await takeTurns(systems, { ...options, label: 'keys' }, table);
  await printTable({
    ...table.table({ baseline: systems[0]?.name }),
    notes: parts.includes('nats') ? [NATS_NOTE] : [],
  });
}
