import { freePort } from '@moldau/harness';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { CommandProcess } from '../../support/command.ts';
import { LoneNodes } from '../../support/lone-nodes.ts';
import { startRelay } from '../../support/relay.ts';
import { NIGHTLY } from '../../support/tier.ts';
import { until } from '../../support/until.ts';
import { readValues } from '../read-values.ts';
import { mirror, PORTS, type Site, startSite } from './sites.ts';
import { CONSUMERS, LIBRARIES, MEMBERS, SteadyClients } from './steady-clients.ts';

// The facts of docs/reference/mirrors.md. A relay stands for the name that is switched.

const SELDOM = { pollMs: 300 };
const TOPICS = LIBRARIES.flatMap((name) => [name, `${name}-transactions`]).map((name) => ({ name, partitions: 1 }));

let nodes: LoneNodes;
beforeEach(() => {
  nodes = new LoneNodes();
});
afterEach(() => nodes.close());

test(
  'switched proxy: clients follow a planned failover and the way back, and no record is lost or doubled',
  NIGHTLY,
  async () => {
    const [eastPort, westPort] = [await freePort(PORTS), await freePort(PORTS)];
    await using proxy = await startRelay(eastPort);
    const [east, west] = await Promise.all([
      startSite(nodes, eastPort, proxy.address),
      startSite(nodes, westPort, proxy.address),
    ]);
    await east.client.admin().createTopics(TOPICS);
    const all = LIBRARIES.map((library) => new SteadyClients(library, proxy.address));
    const moveTo = async (target: Site): Promise<void> => {
      const copier = await copyInto(target, all);
      await mirror(target, 'failover', '-y');
      await copier.kill();
      proxy.switchTo(target.port);
      await Promise.all(all.map((clients) => expectToGoOn(clients, target)));
      for (const clients of all) {
        expect(await lostValues(clients, target)).toEqual([]);
        // The marker of the last commit may still be on its way.
        const committed = clients.said('transactional').slice(0, -1);
        expect(await readValues(target.client, `${clients.library}-transactions`)).toEqual(
          expect.arrayContaining(committed),
        );
        expectRising(clients.said('assigned'));
      }
    };

    await mirror(west, 'create', '--source', `kafka://${proxy.address}`, '--topics', '*', '--no-acls');
    await moveTo(west);
    expect.soft(fatalErrors(all)).toEqual([['InvalidPidMappingException'], []]);

    await mirror(east, 'failback', '--source', `kafka://${proxy.address}`, '-y');
    await moveTo(east);
    expect(fatalErrors(all)).toEqual([['InvalidPidMappingException', 'InvalidPidMappingException'], ['_FENCED']]);
  },
);

test('switched bootstrap name: clients follow a forced failover after kill -9, and consumers skip no new record', async () => {
  const [eastPort, westPort] = [await freePort(PORTS), await freePort(PORTS)];
  await using name = await startRelay(eastPort);
  const [first, west] = await Promise.all([startSite(nodes, eastPort), startSite(nodes, westPort)]);
  await first.client.admin().createTopics(TOPICS);
  // The restart gives the source higher leader epochs than the copies have.
  first.node.child.kill('SIGTERM');
  await first.node.ended;
  const east = await startSite(nodes, eastPort);
  const all = LIBRARIES.map((library) => new SteadyClients(library, name.address));
  await mirror(west, 'create', '--source', `kafka://${name.address}`, '--topics', '*', '--no-acls');
  await (await copyInto(west, all)).kill();
  await Promise.all(all.map((clients) => clients.untilProgress()));

  await east.node.kill();
  await mirror(west, 'failover', '--force', '-y');
  const lost = await Promise.all(all.map((clients) => lostValues(clients, west)));
  expect(lost).not.toContainEqual([]);
  name.switchTo(westPort);
  await Promise.all(all.map((clients) => expectToGoOn(clients, west)));
  expect(await Promise.all(all.map((clients) => lostValues(clients, west)))).toEqual(lost);
  for (const clients of all) expectRising([...new Set(clients.said('assigned'))]);
  expect(fatalErrors(all)).toEqual([['InvalidPidMappingException'], []]);
});

/** Starts a copier, and returns it when the target has records and offsets that are newer than this call. */
async function copyInto(target: Site, all: readonly SteadyClients[]): Promise<CommandProcess> {
  const copier = nodes.run(['-b', target.grpc, 'mirror', 'run', 'dr']);
  await Promise.all(all.map((clients) => clients.untilProgress()));
  await Promise.all(all.map((clients) => untilCommitted(clients, target, BigInt(clients.said('idempotent').length))));
  return copier;
}

async function untilCommitted({ library }: SteadyClients, { client }: Site, offset: bigint): Promise<void> {
  for (const group of MEMBERS.map((role) => `${library}-${role}`)) {
    const hasCommitted = async (): Promise<boolean> =>
      (await client.admin().listGroups()).some(({ groupId }) => groupId === group) &&
      (await client.admin().describeGroup(group)).partitions.some(
        ({ committedOffset = 0n }) => committedOffset >= offset,
      );
    await until(`${group} has committed offset ${offset}`, hasCommitted, SELDOM);
  }
}

async function expectToGoOn(clients: SteadyClients, target: Site): Promise<void> {
  const { library } = clients;
  await clients.untilProgress();
  const stored = await readValues(target.client, library);
  expectRising(stored);
  expectRising(await readValues(target.client, `${library}-transactions`));
  await untilCommitted(clients, target, BigInt(stored.length));
  await clients.untilProgress();
  for (const role of CONSUMERS) {
    const read = clients.said(role);
    expect
      .soft(
        stored.filter((value) => !read.includes(String(value))),
        `skipped by ${library} ${role}`,
      )
      .toEqual([]);
    expect.soft(read.lastIndexOf('0'), `${library} ${role} does not start over`).toBe(0);
  }
  for (const role of ['idempotent', ...CONSUMERS] as const)
    expect.soft([...clients.said(role, 'error'), ...clients.said(role, 'fatal')], `${library} ${role}`).toEqual([]);
}

/** Returns the acknowledged values of both producers that the site lacks. */
async function lostValues(clients: SteadyClients, { client }: Site): Promise<string[]> {
  const lacking = async (acknowledged: readonly string[], topic: string): Promise<string[]> => {
    const stored = new Set(await readValues(client, topic, 'read-uncommitted'));
    return acknowledged.filter((value) => !stored.has(value)).map((value) => `${topic} ${value}`);
  };
  return [
    ...(await lacking(clients.said('idempotent'), clients.library)),
    ...(await lacking(clients.said('transactional'), `${clients.library}-transactions`)),
  ];
}

function expectRising(values: readonly (string | null)[]): void {
  expect(values).toEqual([...new Set(values)].sort((a, b) => Number(a) - Number(b)));
}

function fatalErrors(all: readonly SteadyClients[]): string[][] {
  return all.map((clients) => clients.said('transactional', 'fatal'));
}
