import type { RpcChannel } from '@moldau/base';
import { Client, MoldauError, string } from '@moldau/client';
import { partsOf } from '@moldau/client/parts';
import { expect, vi } from 'vitest';
import { planFailback } from '../../src/index.ts';
import { type Entry, LinkStore } from '../../src/link/link-store.ts';
import type { StateSync, SyncRound } from '../../src/sync/state-sync.ts';
import { CALL, LINK, type MirrorWorld, type Site } from './mirror-world.ts';

export async function startLink(world: MirrorWorld): Promise<void> {
  const { east } = world;
  await east.admin.createTopics([{ name: 't', partitions: 1 }]);
  for (const group of ['a', 'b']) await east.admin.alterGroupOffsets(group, [{ topic: 't', partition: 0, offset: 0n }]);
  await world.link({ copiesUsers: true });
}

/** Runs a round in a process of its own, which waits for `beforeRequest` whenever it turns to the target. */
export async function runRound(
  world: MirrorWorld,
  sync: StateSync,
  beforeRequest = () => Promise.resolve(),
): Promise<void> {
  await using source = world.clusters().source;
  await using target = new Client(world.ports, { bootstrap: world.west.grpc });
  await using store = await LinkStore.open(target, CALL);
  const delay = <T extends object>(object: T, method: keyof T): T => {
    const real = (object[method] as (...given: unknown[]) => unknown).bind(object);
    return Object.assign(object, { [method]: (...given: unknown[]) => beforeRequest().then(() => real(...given)) });
  };
  delay(partsOf(target).calls, 'any');
  const producer = target.producer.bind(target);
  vi.spyOn(target, 'producer').mockImplementation((options) => delay(producer(options), 'send'));
  expect(await sync.copy({ source, target }, roundOf(store), CALL)).toEqual([]);
}

export function roundOf(store: LinkStore): SyncRound {
  const link = store.link(LINK);
  const mayChange = () => store.refresh(CALL).then(() => store.isCurrent(link));
  return { link, store, copies: [], mayChange, awaitPoint: async () => undefined };
}

/** Runs a round whose change of the target times out on its way, or fails with `code`. Returns a function that makes the request arrive. */
export async function loseChange(
  world: MirrorWorld,
  sync: Pick<StateSync, 'copy'>,
  code: MoldauError['code'] = 'REQUEST_TIMED_OUT',
): Promise<() => Promise<unknown>> {
  const held: (() => Promise<unknown>)[] = [];
  await using source = world.clusters().source;
  await using target = new Client(world.ports, { bootstrap: world.west.grpc });
  await using store = await LinkStore.open(target, CALL);
  const { calls } = partsOf(target);
  const any = calls.any.bind(calls);
  const holding = (real: RpcChannel): RpcChannel => {
    const call: RpcChannel['call'] = (method, request, limits) => {
      if ((request as { guard?: unknown }).guard === undefined || held.length > 0)
        return real.call(method, request, limits);
      held.push(() => partsOf(world.west.client).calls.any((other, own) => other.call(method, request, own), CALL));
      return Promise.reject(new MoldauError(code, 'the request has had no effect so far'));
    };
    return { ...real, call };
  };
  calls.any = (attempt, options) =>
    any((channel, limits) => attempt(holding(channel), limits), { ...options, isMadeOnce: true });
  await Promise.allSettled([sync.copy({ source, target }, roundOf(store), CALL)]);
  expect(held).not.toEqual([]);
  return () => Promise.allSettled(held.map((send) => send()));
}

export async function failbackWarnings(world: MirrorWorld): Promise<readonly string[]> {
  const wanted = { name: LINK, sourceAddresses: world.west.kafka, sourceProfile: '' };
  return (await planFailback(world.clusters(world.west, world.east), wanted, CALL)).warnings;
}

/** Returns the value of an entry that compaction would keep. */
export async function lastValue<T>({ client }: Site, { kind, codec }: Entry<T>): Promise<T | undefined> {
  const assignments = [{ topic: '__mirrors', partition: 0, from: 'earliest' }] as const;
  await using consumer = client.consumer({ assignments, until: 'end', key: string() });
  let last: Uint8Array | null = null;
  for await (const { key, value } of consumer) if (key === `${kind}/${LINK}`) last = value;
  return last === null ? undefined : codec.decode(last);
}
