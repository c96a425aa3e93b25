import { NodeByteStreams, NodeTimers, pinoLogger, systemClock } from '@moldau/host';
import { GrpcRpc } from '@moldau/host/grpc';
import { byteStreamsSuite, rpcSuite } from '@moldau/sim-host/suites';
import { Lifetime } from '../src/lifetime.ts';
import { KillableByteStreams, KillableRpc } from '../src/node/killable-network.ts';

const timers = new NodeTimers(systemClock);

rpcSuite('gRPC of a mortal node', async () => {
  const rpc = (): KillableRpc =>
    new KillableRpc(new Lifetime(), new GrpcRpc(systemClock, pinoLogger({ level: 'silent' })));
  return {
    server: rpc(),
    client: rpc(),
    address: '127.0.0.1:0',
    timers,
    run: (body) => body(),
    end: () => Promise.resolve(),
  };
});

byteStreamsSuite('TCP of a mortal node', async () => ({
  server: new KillableByteStreams(new Lifetime(), new NodeByteStreams()),
  client: new KillableByteStreams(new Lifetime(), new NodeByteStreams()),
  address: '127.0.0.1:0',
  timers,
  run: (body) => body(),
  end: () => Promise.resolve(),
}));
