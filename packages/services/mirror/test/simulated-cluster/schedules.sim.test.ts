import { Client, defineQueue, string } from '@moldau/client';
import { expect, test } from 'vitest';
import { MirrorWorld } from './mirror-world.ts';

test('schedules: each tick makes one job through a planned failover to the standby', () =>
  MirrorWorld.run({}, async (world) => {
    const options = { bootstrap: world.east.grpc, standby: world.west.grpc };
    const client = await new Promise<Client>((resolve) =>
      world.machine('app', (ports) => Promise.resolve(resolve(new Client(ports, options)))),
    );
    const beats = defineQueue('beats', { value: string() });
    const { schedules } = client.queue(beats);
    await schedules.set('beat', { every: '1s', value: 'v', missed: 'all' });
    const firstMs = Number((await schedules.list())[0]?.nextTickMs);
    // A job may run in both clusters. It has the same id there.
    const ticksMs = new Map<string, number | undefined>();
    client.worker(beats, {}, ({ id, schedule }) => ticksMs.set(id, schedule?.tickMs));
    await world.link({ topics: ['beats', 'beats.schedules', 'dlq.beats'] });
    world.copier();
    await world.until('the copier runs', async () => ticksMs.size > 3 && (await world.status()).isCopierRunning);
    await world.failOver(false);
    const before = ticksMs.size;
    await world.until('the ticks go on', async () => ticksMs.size > before + 8);
    expect([...ticksMs.values()]).toEqual(Array.from(ticksMs, (_, index) => firstMs + index * 1_000));
    expect(await schedules.remove('beat')).toEqual({ removed: true });
  }));
