import { NodeByteStreams, NodeTimers, pinoLogger, systemClock } from '@moldau/host';
import { GrpcRpc } from '@moldau/host/grpc';
import { byteStreamsSuite, rpcSuite } from '@moldau/sim-host/suites';
import { Life } from '../src/node/life.ts';
import { MortalByteStreams, MortalRpc } from '../src/node/mortal-network.ts';

const timers = new NodeTimers(systemClock);

rpcSuite('gRPC of a mortal node', async () => {
  const rpc = (): MortalRpc => new MortalRpc(new Life(), new GrpcRpc(systemClock, pinoLogger({ level: 'silent' })));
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
  server: new MortalByteStreams(new Life(), new NodeByteStreams()),
  client: new MortalByteStreams(new Life(), new NodeByteStreams()),
  address: '127.0.0.1:0',
  timers,
  run: (body) => body(),
  end: () => Promise.resolve(),
}));
