import { type RpcHandler, type RpcListener, unaryHandler } from '@moldau/base';
import { pinoLogger, systemClock } from '@moldau/host';
import { GrpcRpc } from '@moldau/host/grpc';
import { ControllerService } from '@moldau/proto';
import { startCluster } from '@moldau/testing';
import { afterEach, describe, expect, test } from 'vitest';
import { createClient, json, string } from '../../src/index.ts';

const logger = pinoLogger({ level: 'silent' });
const open: { close(): Promise<void> }[] = [];

afterEach(async () => {
  for (const each of open.splice(0)) await each.close();
});

async function listen(handlers: readonly RpcHandler[]): Promise<RpcListener> {
  const rpc = new GrpcRpc(systemClock, logger);
  const listener = await rpc.listen({ address: '127.0.0.1:0', listener: 'test', handlers });
  open.push({ close: () => listener.close({ graceMs: 0 }) });
  return listener;
}

describe('createClient', () => {
  test('over real sockets: sent records are read with their types, and everything closes with the scope', async () => {
    await using cluster = await startCluster({ topics: [{ name: 't', partitions: 1 }] });
    await using client = createClient({ bootstrap: cluster.bootstrap, logger });
    await using producer = client.producer({ key: string(), value: json<{ n: number }>() });
    const sent = await Promise.all([1, 2, 3].map((n) => producer.send('t', { key: 'k', value: { n } })));
    expect(sent.map(({ offset }) => offset)).toEqual([0n, 1n, 2n]);
    await using consumer = client.consumer({
      assignments: [{ topic: 't', from: 'earliest' }],
      value: json<{ n: number }>(),
    });
    const read: (number | undefined)[] = [];
    for await (const { value } of consumer) if (read.push(value?.n) === 3) break;
    expect(read).toEqual([1, 2, 3]);
  });

  test('no broker: the error contains the addresses and comes within the timeout', async () => {
    await using client = createClient({ bootstrap: ['127.0.0.1:1'], logger });
    const listed = client.admin().listTopics({ timeoutMs: 3000 });
    await expect(listed).rejects.toMatchObject({ code: 'UNREACHABLE', retriable: true });
    await expect(listed).rejects.toThrow(/127\.0\.0\.1:1/);
    await expect(listed).rejects.toThrow(/nobody listens there \(ECONNREFUSED\)/);
    await expect(listed).rejects.not.toThrow(/Resolution note|Last error|LB pick/);
  });

  test('not a broker: the error says so and what to do', async () => {
    const controller = await listen([
      unaryHandler(ControllerService.describeQuorum, () => Promise.reject(new Error('not asked for'))),
    ]);
    await using client = createClient({ bootstrap: [controller.address], logger });
    await expect(client.admin().listTopics()).rejects.toMatchObject({
      code: 'INVALID_ARGUMENT',
      message: expect.stringMatching(/is not a broker, though something answers there; if it is a controller/),
    });
  });
});
