import {
  type ByteListener,
  type ByteStream,
  type ByteStreamEvents,
  type ByteStreams,
  bytesEqual,
  concatBytes,
  type RpcCloseReason,
  sleep,
  type Timers,
} from '@moldau/base';
import { describe, expect, test } from 'vitest';
import { type SuiteWorld, within } from './suite-world.ts';

/** Two processes. The server listens on `address`, whose port is 0. */
export interface ByteStreamsWorld extends SuiteWorld {
  readonly server: ByteStreams;
  readonly client: ByteStreams;
  readonly address: string;
  readonly timers: Pick<Timers, 'after'>;
}

/** Far more than a stream and the system below it can hold. */
const FLOOD_BYTES = 64 * 1024 * 1024;
const BLOCK_BYTES = 256 * 1024;

/** Conformance tests for {@link ByteStreams}. */
export function byteStreamsSuite(name: string, make: () => Promise<ByteStreamsWorld>): void {
  describe(name, () => {
    describe('data', () => bytesSuite(make));
    describe('closing', () => endSuite(make));
    describe('flow control', () => flowSuite(make));
    describe('listening', () => listenSuite(make));
  });
}

/** Records the events of one end of a stream. */
class EventRecorder implements ByteStreamEvents {
  readonly chunks: Uint8Array[] = [];
  readies = 0;
  reasons: RpcCloseReason[] = [];
  #waiting: (() => void)[] = [];

  onBytes(bytes: Uint8Array): void {
    this.chunks.push(bytes);
    this.#wake();
  }

  onReady(): void {
    this.readies++;
    this.#wake();
  }

  onClose(reason: RpcCloseReason): void {
    this.reasons.push(reason);
    this.#wake();
  }

  get bytes(): Uint8Array {
    return concatBytes(this.chunks);
  }

  async until(holds: () => boolean): Promise<void> {
    while (!holds()) await new Promise<void>((resolve) => this.#waiting.push(resolve));
  }

  #wake(): void {
    for (const wake of this.#waiting.splice(0)) wake();
  }
}

/** Records copies of bytes that it only borrows. */
class Borrower extends EventRecorder {
  readonly borrowsBytes = true;
  afterBytes = (): void => undefined;

  override onBytes(bytes: Uint8Array): void {
    super.onBytes(bytes.slice());
    this.afterBytes();
  }
}

interface Pair {
  readonly listener: ByteListener;
  readonly client: ByteStream;
  readonly atClient: EventRecorder;
  readonly server: ByteStream;
  readonly atServer: EventRecorder;
}

async function pair(world: ByteStreamsWorld, atServer = new EventRecorder()): Promise<Pair> {
  const atClient = new EventRecorder();
  let accepted: (stream: ByteStream) => void = () => undefined;
  const server = new Promise<ByteStream>((resolve) => {
    accepted = resolve;
  });
  const listener = await world.server.listen({
    address: world.address,
    open: (stream) => {
      accepted(stream);
      return atServer;
    },
  });
  const client = world.client.connect(listener.address, atClient);
  return { listener, client, atClient, server: await server, atServer };
}

function numbered(count: number): Uint8Array {
  return Uint8Array.from({ length: count }, (_, index) => (index * 31) % 251);
}

function bytesSuite(make: () => Promise<ByteStreamsWorld>): void {
  test('bytes arrive in order in both directions, however they were split into writes', () =>
    within(make, async (world) => {
      const { listener, client, server, atClient, atServer } = await pair(world);
      const question = numbered(300_000);
      const response = numbered(70_000);
      client.write([question.subarray(0, 5), question.subarray(5, 5), question.subarray(5, 100_000)]);
      client.write([question.subarray(100_000)]);
      server.write([response]);
      await atServer.until(() => atServer.bytes.length === question.length);
      await atClient.until(() => atClient.bytes.length === response.length);
      expect(atServer.bytes).toEqual(question);
      expect(atClient.bytes).toEqual(response);
      expect(server.peer).not.toBe('');
      client.end();
      await listener.close({ graceMs: 1000 });
    }));

  test('a buffer may be changed after its write has left', () =>
    within(make, async (world) => {
      const { listener, client, server, atClient } = await pair(world);
      const response = numbered(700_000);
      const memory = response.slice();
      let isWithinCall = true;
      await new Promise<void>((resolve) => {
        server.write([memory.subarray(0, 300_000), memory.subarray(300_000)], () => {
          expect(isWithinCall).toBe(false);
          memory.fill(0);
          resolve();
        });
        isWithinCall = false;
      });
      await atClient.until(() => atClient.bytes.length === response.length);
      expect(atClient.bytes).toEqual(response);
      client.end();
      await listener.close({ graceMs: 1000 });
    }));

  test('bytes written before the connection is established are sent later', () =>
    within(make, async (world) => {
      const atServer = new EventRecorder();
      const listener = await world.server.listen({ address: world.address, open: () => atServer });
      const client = world.client.connect(listener.address, new EventRecorder());
      client.write([numbered(10)]);
      await atServer.until(() => atServer.bytes.length === 10);
      client.end();
      await listener.close({ graceMs: 1000 });
    }));
}

function endSuite(make: () => Promise<ByteStreamsWorld>): void {
  test.each(['client', 'server'] as const)(
    'after the %s ends the stream, its data arrives before both sides close',
    (who) =>
      within(make, async (world) => {
        const both = await pair(world);
        const other = who === 'client' ? both.atServer : both.atClient;
        both[who].write([numbered(50_000)]);
        both[who].end();
        both[who].write([numbered(1)]);
        await other.until(() => other.reasons.length > 0);
        expect(other.bytes).toEqual(numbered(50_000));
        const own = who === 'client' ? both.atClient : both.atServer;
        await own.until(() => own.reasons.length > 0);
        expect([own.reasons, other.reasons].map((reasons) => reasons.map(({ code }) => code))).toEqual([
          ['ended'],
          ['ended'],
        ]);
        await both.listener.close({ graceMs: 1000 });
      }),
  );

  test('a destroyed stream closes on both sides and delivers no more data', () =>
    within(make, async (world) => {
      const { listener, client, server, atClient, atServer } = await pair(world);
      server.write([numbered(10)]);
      client.destroy();
      await atClient.until(() => atClient.reasons.length > 0);
      await atServer.until(() => atServer.reasons.length > 0);
      expect(atClient.reasons.map(({ code }) => code)).toEqual(['ended']);
      expect(atClient.chunks).toEqual([]);
      expect(server.ready()).toBe(false);
      expect(server.write([numbered(1)])).toBe(false);
      await listener.close({ graceMs: 1000 });
    }));

  test('a connection to an address without a listener is rejected', () =>
    within(make, async (world) => {
      const listener = await world.server.listen({ address: world.address, open: () => new EventRecorder() });
      await listener.close({ graceMs: 0 });
      const ear = new EventRecorder();
      world.client.connect(listener.address, ear);
      await ear.until(() => ear.reasons.length > 0);
      expect(ear.reasons[0]?.code).toBe('refused');
    }));
}

function flowSuite(make: () => Promise<ByteStreamsWorld>): void {
  test('a reader that borrows its bytes and pauses often gets them in order, and none during a pause', () =>
    within(make, async (world) => {
      const atServer = new Borrower();
      const { listener, client, server } = await pair(world, atServer);
      let isPaused = false;
      let readsInPauses = 0;
      atServer.afterBytes = () => {
        if (isPaused) readsInPauses++;
        if (atServer.chunks.length % 3 !== 1) return;
        isPaused = true;
        server.pause();
        world.timers.after(2, () => {
          isPaused = false;
          server.resume();
        });
      };
      const sent = numbered(3_000_000);
      for (let at = 0; at < sent.length; at += 100_000) client.write([sent.subarray(at, at + 100_000)]);
      client.end();
      await atServer.until(() => atServer.reasons.length > 0);
      expect(bytesEqual(atServer.bytes, sent)).toBe(true);
      expect(readsInPauses).toBe(0);
      await listener.close({ graceMs: 1000 });
    }));

  test.each([
    ['owns', EventRecorder],
    ['borrows', Borrower],
  ])('a paused reader that %s its bytes holds the writer back and loses nothing', (_, Recorder) =>
    within(make, async (world) => {
      const { listener, client, server, atClient, atServer } = await pair(world, new Recorder());
      server.pause();
      let written = 0;
      while (client.write([new Uint8Array(BLOCK_BYTES)])) {
        written += BLOCK_BYTES;
        expect(written).toBeLessThan(FLOOD_BYTES);
        await sleep(world.timers, 1);
      }
      written += BLOCK_BYTES;
      expect(client.ready()).toBe(false);
      expect(atServer.bytes.length).toBeLessThan(written);
      server.resume();
      await atClient.until(() => atClient.readies > 0);
      expect(client.ready()).toBe(true);
      await atServer.until(() => atServer.chunks.reduce((sum, chunk) => sum + chunk.length, 0) === written);
      client.end();
      await listener.close({ graceMs: 1000 });
    }),
  );
}

function listenSuite(make: () => Promise<ByteStreamsWorld>): void {
  test('an address in use is rejected, and free again after the listener closes', () =>
    within(make, async (world) => {
      const { listener, client, atClient } = await pair(world);
      const again = world.server.listen({ address: listener.address, open: () => new EventRecorder() });
      await expect(again).rejects.toMatchObject({ name: 'ListenError', code: 'EADDRINUSE', address: listener.address });
      await listener.close({ graceMs: 10 });
      await atClient.until(() => atClient.reasons.length > 0);
      expect(client.ready()).toBe(false);
      const next = await world.server.listen({ address: listener.address, open: () => new EventRecorder() });
      expect(next.address).toBe(listener.address);
      await next.close({ graceMs: 0 });
    }));
}
