import { byteStreamsSuite } from '@moldau/sim-host/suites';
import { NodeByteStreams, NodeTimers, systemClock } from '../src/index.ts';

byteStreamsSuite('TCP', async () => ({
  server: new NodeByteStreams(),
  client: new NodeByteStreams(),
  address: '127.0.0.1:0',
  timers: new NodeTimers(systemClock),
  run: (body) => body(),
  end: () => Promise.resolve(),
}));
