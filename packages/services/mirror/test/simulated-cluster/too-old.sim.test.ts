import { RequestError, type RpcChannel } from '@moldau/base';
import { type Client, MoldauError } from '@moldau/client';
import { LinkedAbortController, partsOf, SHARE_OFFSETS } from '@moldau/client/parts';
import { MirrorApiService } from '@moldau/proto';
import { expect, test, vi } from 'vitest';
import { SourceRecord } from '../../src/failover/source-record.ts';
import { Copier, deleteLink, failOver, planFailback, readLink } from '../../src/index.ts';
import { mirrored } from './ledger.ts';
import { CALL, LINK, MirrorWorld } from './mirror-world.ts';
import { storeOldLink } from './old-data.ts';

/** Lets the brokers answer these calls of a client as if they did not know them. */
function hideCalls(client: Client, methods: readonly { readonly path: string }[]) {
  const { connections } = partsOf(client);
  const channelTo = connections.channel.bind(connections);
  return vi.spyOn(connections, 'channel').mockImplementation((...to) => {
    const channel = channelTo(...to);
    const call = (...args: Parameters<RpcChannel['call']>) =>
      methods.some(({ path }) => path === args[0].path)
        ? Promise.reject(new RequestError('UNSUPPORTED_VERSION', 'needs a higher level'))
        : channel.call(...args);
    return { address: channel.address, call, open: channel.open.bind(channel) } as RpcChannel;
  });
}

test('too old: commands and copiers refuse such a target, and a copier begins after its upgrade', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await storeOldLink(world, { state: 'active', topics: ['t'], moved: [] });
    await east.send('t', ['a']);
    const old = hideCalls(west.client, [MirrorApiService.describeMirror, MirrorApiService.alterMirror]);
    for (const command of [
      () => world.link({ name: 'other' }),
      () => world.status(),
      () => world.failOver(true),
      () => readLink(west.client, LINK, CALL),
      () => deleteLink(west.client, LINK, CALL),
      () => planFailback(world.clusters(), { name: LINK, sourceAddresses: east.kafka, sourceProfile: '' }, CALL),
    ])
      await expect(command()).rejects.toThrow('this cluster is too old');
    const [copier, stop] = [new Copier(world.clusters(), LINK), new LinkedAbortController()];
    const running = Promise.allSettled([copier.run(stop)]);
    await world.sleep(3_000);
    expect([copier.unreadable, await west.range('t')]).toEqual([expect.stringContaining('too old'), [0, 0]]);
    old.mockRestore();
    await world.expectEqual('t');
    stop.abort(new MoldauError('CLOSED', 'the test has ended'));
    await running;
  }));

test('too old: a source that does not tell the states of its queues gets no planned failover', () =>
  MirrorWorld.run({}, async (world) => {
    await mirrored(world, ['a=1'], {});
    const clusters = world.clusters();
    using _ = hideCalls(clusters.source, [SHARE_OFFSETS]);
    const options = { ...clusters, name: LINK, isForced: false, fences: false, note: () => undefined } as const;
    await expect(failOver(options, CALL)).rejects.toThrow('the source is too old');
  }));

test('too old: a source without records of mirrors is not closed, and stays writable', () =>
  MirrorWorld.run({}, async (world) => {
    await mirrored(world, ['a=1'], {});
    using _ = vi.spyOn(SourceRecord, 'open').mockResolvedValue(undefined);
    await expect(world.failOver(false)).rejects.toThrow(/nothing was failed over.*source is too old.*--no-fence/);
    await world.east.send('t', ['b']);
    expect(await world.failOver(false, { fences: false })).toMatchObject([{ missingRecords: 0 }]);
  }));
