import { Client, defineTopic, type Lease, type MoldauError, string } from '@moldau/client';
import { expect, test } from 'vitest';
import { MirrorWorld } from './mirror-world.ts';

const topic = defineTopic('t', { value: string(), keyIndex: 'last', partitions: 1 });
const LEASE = { topic: 'leases', durationMs: 2_000 };

test('keys with a standby: what a failover has lost leaves the table, and its version and token never return', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const options = { bootstrap: east.grpc, standby: west.grpc };
    const client = await new Promise<Client>((resolve) =>
      world.machine('app', (ports) => Promise.resolve(resolve(new Client(ports, options)))),
    );
    const keys = client.keys(topic);
    const nextToken = () => client.lease('a', ({ token }: Lease) => token, LEASE);
    const append = (key: string, ifVersion: string | null) =>
      keys.append(key, ['new'], { ifVersion }).then(
        () => 'ok',
        ({ code }: MoldauError) => code,
      );
    await client.ensureTopic(topic);
    await nextToken();
    const copied = await keys.append('copied', ['old'], { ifVersion: null });
    await world.link({ topics: ['t', 'leases'] });
    world.copier();
    await world.sleep(5_000);
    await world.expectEqual('t');
    world.cut('copier', east);
    const lost = await keys.append('lost', ['old'], { ifVersion: null });
    await nextToken();
    const lostToken = await nextToken();
    const table = await client.table(topic);
    world.cut('app', east);
    const unanswered = append('unanswered', null);
    await world.sleep(1_000);

    await world.failOver(true);
    expect(await unanswered).toBe('OUTCOME_UNKNOWN');
    expect(await append('lost', null)).toBe('ok');
    expect([await append('lost', lost.version), await append('copied', copied.version)]).toEqual(['CONFLICT', 'ok']);
    await table.caughtUp();
    expect(
      table
        .entries()
        .map(([key, { value }]) => `${key}=${value}`)
        .sort(),
    ).toEqual(['copied=new', 'lost=new']);
    expect(await nextToken()).toSatisfy((token: bigint) => token > lostToken && token < 2n ** 63n);
  }));
