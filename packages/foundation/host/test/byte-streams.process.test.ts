import { once } from 'node:events';
import { connect } from 'node:net';
import { parseAddress } from '@moldau/base';
import { byteStreamsSuite } from '@moldau/sim-host/suites';
import { expect, test, vi } from 'vitest';
import { NodeByteStreams, NodeTimers, systemClock } from '../src/index.ts';

byteStreamsSuite('TCP', async () => ({
  server: new NodeByteStreams(),
  client: new NodeByteStreams(),
  address: '127.0.0.1:0',
  timers: new NodeTimers(systemClock),
  run: (body) => body(),
  end: () => Promise.resolve(),
}));

// This fails if a version of Node changes the fields that borrowed-reads.ts sets.
test('TCP: the reads of a borrower share one buffer, and it notices a lost connection during a pause', async () => {
  const buffers: ArrayBufferLike[] = [];
  const closed = Promise.withResolvers<string>();
  const listener = await new NodeByteStreams().listen({
    address: '127.0.0.1:0',
    open: (stream) => ({
      borrowsBytes: true,
      onBytes: ({ buffer }) => {
        if (buffers.push(buffer) === 2) stream.pause();
      },
      onReady: () => undefined,
      onClose: ({ code }) => closed.resolve(code),
    }),
  });
  const client = connect(parseAddress(listener.address));
  await once(client, 'connect');
  for (const count of [1, 2]) {
    client.write('x');
    await vi.waitUntil(() => buffers.length === count, { timeout: 60_000 });
  }
  expect(buffers[0]).toBe(buffers[1]);
  client.resetAndDestroy();
  expect(await closed.promise).toBe('broken');
  await listener.close({ graceMs: 0 });
});
