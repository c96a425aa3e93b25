/** The application of `npm run bench -- keys`. It answers each message with the figures of a round. */

import { randomBytes } from 'node:crypto';
import { on } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { openEtcd } from './etcd-store.ts';
import { IN_FLIGHT, latenciesOf, rateOf } from './loads.ts';
import { openMoldau } from './moldau-store.ts';
import { openNats } from './nats-store.ts';
import type { Setup, Store, Version } from './store.ts';

const VALUE = randomBytes(100);
/** Time in which a server finishes the writes of the load before. */
const REST_MS = 300;

const { server, durationMs } = JSON.parse(process.argv[2] ?? '{}') as Setup;
const versions = new Map<string, Version | null>();
let created = 0;
let opened: Store | undefined;

for await (const _ of on(process, 'message')) {
  opened ??= await open();
  process.send?.(await measure(opened));
}

async function open(): Promise<Store> {
  const store = await (server.kind === 'moldau'
    ? openMoldau(server)
    : { etcd: openEtcd, nats: openNats }[server.kind](server));
  await Promise.all(Array.from({ length: IN_FLIGHT }, (_, index) => write(store, index)));
  return store;
}

async function measure(store: Store): Promise<Record<string, number>> {
  const figures: Record<string, number> = {};
  for (const load of [
    () => rateOf('conditional writes', durationMs, (lane) => write(store, lane)),
    () => latenciesOf('one conditional write', durationMs, (count) => write(store, count)),
    () => latenciesOf('one fresh read', durationMs, (count) => read(store, count)),
    () => rateOf('fresh reads', durationMs, (lane) => read(store, lane)),
    () => rateOf('new keys', durationMs, () => store.write(`new-${created++}`, VALUE, null)),
  ]) {
    Object.assign(figures, await load());
    await sleep(REST_MS);
  }
  return figures;
}

async function write(store: Store, index: number): Promise<void> {
  const key = keyOf(index);
  versions.set(key, await store.write(key, VALUE, versions.get(key) ?? null));
}

async function read(store: Store, index: number): Promise<void> {
  const key = keyOf(index);
  const version = await store.read(key);
  if (version !== versions.get(key)) throw new Error(`${key} was read at version ${version}, not ${versions.get(key)}`);
}

function keyOf(index: number): string {
  return `key-${index % IN_FLIGHT}`;
}
