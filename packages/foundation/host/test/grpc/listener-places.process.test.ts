import { once } from 'node:events';
import { connect } from 'node:http2';
import { type Logger, type UnaryMethod, unaryHandler, utf8Decode, utf8Encode } from '@moldau/base';
import { expect, onTestFinished, test } from 'vitest';
import { GrpcRpc } from '../../src/grpc/index.ts';
import { ConnectionGate, systemClock } from '../../src/index.ts';

const ignore = (): void => undefined;
const logger: Logger = { debug: ignore, info: ignore, warn: ignore, error: ignore, child: () => logger };
const text = { encode: utf8Encode, decode: utf8Decode };
const method = (path: string): UnaryMethod<string, string> => ({ kind: 'unary', path, request: text, response: text });
const [FOR_NODES, FOR_CLIENTS] = [method('/moldau.Toy/Ask'), method('/moldau.api.v1.Toy/Ask')];
const SHARES = { clients: 1, protocol: 1, nodes: 8, controller: 9, controllerNodes: 8 };

test.each([
  ['max.connections', 'GRPC', { connectionsMax: 1 }, undefined],
  ['max.connections.per.ip', 'CONTROLLER', { connectionsPerAddressMax: 1 }, undefined],
  ['the descriptors', 'GRPC', {}, SHARES],
  ['the descriptors', 'CONTROLLER', {}, SHARES],
])('listener places: only nodes get in when leaks have used up %s of %s', async (_limit, name, limits, shares) => {
  const rpc = new GrpcRpc(systemClock, logger, { ...limits, gate: new ConnectionGate(systemClock, logger, shares) });
  const served = new Set<string>();
  const handlers = [FOR_NODES, FOR_CLIENTS].map((each) =>
    unaryHandler(each, async (_, { clientId, peer }) => {
      served.add(clientId);
      return peer;
    }),
  );
  const listener = await rpc.listen({ address: '127.0.0.1:0', listener: name, handlers });
  onTestFinished(() => listener.close({ graceMs: 0 }));
  const leak = () => connect(`http://${listener.address}`).on('error', ignore);
  const caller = (clientId: string, called: typeof FOR_NODES) => {
    const channel = rpc.connect(listener.address, { purpose: 'test', clientId });
    onTestFinished(() => channel.close());
    return () => channel.call(called, '', { timeoutMs: 20_000 });
  };
  await once(leak(), 'remoteSettings');

  const nodes = [caller('controller-1', FOR_NODES), caller('broker-2', FOR_CLIENTS)];
  const peers = await Promise.all(nodes.map((call) => call()));
  for (const call of [caller('shop', FOR_CLIENTS), caller('shop', method('/moldau.api.v1.Toy/Missing'))])
    await Promise.all([call(), call()].map((each) => expect(each).rejects.toMatchObject({ code: 'broken' })));
  // The nodes keep their connections beyond the time of a trial.
  await new Promise((closed) => leak().once('close', closed));
  expect(await Promise.all(nodes.map((call) => call()))).toEqual(peers);
  expect(served).toEqual(new Set(['controller-1', 'broker-2']));
});
