import {
  type Codec,
  InvariantError,
  type Rpc,
  type RpcChannel,
  type RpcCloseReason,
  type RpcStream,
  type StreamMethod,
  streamHandler,
  type UnaryMethod,
  unaryHandler,
  utf8Decode,
  utf8Encode,
} from '@moldau/base';
import { describe, expect, test } from 'vitest';
import {
  type Life,
  LogRing,
  Scheduler,
  SimLogger,
  SimNetwork,
  SimProcess,
  SimRandom,
  SimTimers,
} from '../src/index.ts';

const text: Codec<string> = { encode: utf8Encode, decode: utf8Decode };
const TALK: StreamMethod<string, string> = { kind: 'stream', path: '/moldau.Toy/Talk', request: text, response: text };
const ASK: UnaryMethod<string, string> = { kind: 'unary', path: '/moldau.Toy/Ask', request: text, response: text };
const ADDRESS = 'server:9000';

interface Side {
  readonly heard: string[];
  readonly closes: RpcCloseReason[];
  stream: RpcStream<string> | undefined;
}

class World {
  readonly random: SimRandom;
  readonly scheduler: Scheduler;
  readonly network: SimNetwork;
  readonly serverProcess: SimProcess;
  readonly clientProcess: SimProcess;
  readonly serverSide: Side = { heard: [], closes: [], stream: undefined };
  readonly clientSide: Side = { heard: [], closes: [], stream: undefined };
  readonly client: Rpc;
  readonly clientLife: Life;

  constructor(seed: string | number) {
    this.random = new SimRandom(seed);
    this.scheduler = new Scheduler(this.random.fork('scheduler'));
    this.network = new SimNetwork(this.scheduler, this.random.fork('network'));
    this.serverProcess = new SimProcess(this.scheduler, { name: 'server' });
    this.clientProcess = new SimProcess(this.scheduler, { name: 'client' });
    this.clientLife = this.clientProcess.start();
    this.client = this.network.join(this.clientLife, 'client', this.#logger('client'));
  }

  async startServer(): Promise<Life> {
    const life = this.serverProcess.start();
    const rpc = this.network.join(life, 'server', this.#logger('server'));
    const talk = streamHandler(TALK, (stream) => {
      this.serverSide.stream = stream;
      return this.#events(this.serverSide);
    });
    const ask = unaryHandler(ASK, async (request) => `${request}!`);
    await rpc.listen({ address: ADDRESS, listener: 'test', handlers: [talk, ask] });
    return life;
  }

  channel(): RpcChannel {
    return this.client.connect(ADDRESS, { purpose: 'test', clientId: 'client' });
  }

  talk(channel: RpcChannel = this.channel()): RpcStream<string> {
    const stream = channel.open(TALK, this.#events(this.clientSide));
    this.clientSide.stream = stream;
    return stream;
  }

  async runFor(durationMs: number): Promise<void> {
    await this.scheduler.run({ untilMs: this.scheduler.nowMs + durationMs });
  }

  #events(side: Side): { onMessage(text: string): void; onReady(): void; onClose(reason: RpcCloseReason): void } {
    return {
      onMessage: (message) => side.heard.push(message),
      onReady: () => undefined,
      onClose: (reason) => side.closes.push(reason),
    };
  }

  #logger(node: string): SimLogger {
    return new SimLogger(new LogRing(this.scheduler), node);
  }
}

async function standing(seed: string | number): Promise<World> {
  const world = new World(seed);
  await world.startServer();
  world.talk().send('hello');
  await world.runFor(10);
  expect(world.serverSide.heard).toEqual(['hello']);
  return world;
}

function codes({ closes }: Side): string[] {
  return closes.map(({ code }) => code);
}

describe('network partition', () => {
  test('messages are delayed until it heals, and none is lost', async () => {
    const world = await standing('heal');
    world.network.partition('client', 'server');
    for (const message of ['a', 'b', 'c']) world.clientSide.stream?.send(message);
    await world.runFor(5_000);
    expect(world.serverSide.heard).toEqual(['hello']);
    world.network.heal('client', 'server');
    world.clientSide.stream?.send('d');
    await world.runFor(1_000);
    expect(world.serverSide.heard).toEqual(['hello', 'a', 'b', 'c', 'd']);
    expect([...codes(world.clientSide), ...codes(world.serverSide)]).toEqual([]);
  });

  test('a one-way partition lets the other direction through', async () => {
    const world = await standing('one way');
    world.network.partition('client', 'server', { oneWay: true });
    world.clientSide.stream?.send('lost in the cut');
    world.serverSide.stream?.send('heard');
    await world.runFor(1_000);
    expect(world.clientSide.heard).toEqual(['heard']);
    expect(world.serverSide.heard).toEqual(['hello']);
  });

  test('each side gives up the connection by itself after 30 s', async () => {
    const world = await standing('lasts');
    world.network.partition('client', 'server');
    await world.runFor(29_000);
    expect(codes(world.clientSide)).toEqual([]);
    await world.runFor(2_000);
    expect([codes(world.clientSide), codes(world.serverSide)]).toEqual([['broken'], ['broken']]);
  });

  test('a connection survives two short partitions with a break between them', async () => {
    const world = await standing('twice');
    world.network.partition('client', 'server');
    await world.runFor(20_000);
    world.network.healAll();
    world.network.partition('client', 'server');
    await world.runFor(20_000);
    expect(codes(world.clientSide)).toEqual([]);
  });

  test('a dial ends after 5 s, so a new one finds the peer soon after a long partition', async () => {
    const world = new World('long cut');
    await world.startServer();
    world.network.partition('client', 'server');
    const channel = world.channel();
    const call = (): Promise<string> => channel.call(ASK, 'a', { timeoutMs: 60_000 });
    let startMs = world.scheduler.nowMs;
    await expect(world.scheduler.settle(call())).rejects.toMatchObject({ code: 'broken' });
    expect(world.scheduler.nowMs - startMs).toBeCloseTo(5_000, -1);
    const again = (): Promise<string> => call().catch(again);
    const found = again();
    await world.runFor(17_000);
    world.network.healAll();
    startMs = world.scheduler.nowMs;
    expect(await world.scheduler.settle(found)).toBe('a!');
    // With a single dial, the kernel's next SYN would be sent only 31 s after the first one.
    expect(world.scheduler.nowMs - startMs).toBeLessThan(2_100);
  });

  test('a probe and a new call get no response', async () => {
    const world = await standing('silent');
    world.network.partition('server', 'client', { oneWay: true });
    expect(await world.scheduler.settle(world.client.probe(ADDRESS, { timeoutMs: 300 }))).toBe('silent');
    const call = world.channel().call(ASK, 'a', { timeoutMs: 500 });
    await expect(world.scheduler.settle(call)).rejects.toMatchObject({ code: 'deadline' });
  });
});

describe('connection reset', () => {
  test('a suffix of the messages in flight is lost, and each side gets one close event', async () => {
    const prefixes = new Set<number>();
    for (let seed = 0; seed < 60; seed++) {
      const world = await standing(seed);
      const sent = Array.from({ length: 8 }, (_, index) => `${index}`);
      for (const message of sent) world.clientSide.stream?.send(message);
      world.network.reset('server', 'client');
      await world.runFor(1_000);
      const heard = world.serverSide.heard.slice(1);
      expect(heard).toEqual(sent.slice(0, heard.length));
      expect([codes(world.clientSide), codes(world.serverSide)]).toEqual([['broken'], ['broken']]);
      prefixes.add(heard.length);
    }
    expect(prefixes.size).toBeGreaterThan(5);
  });

  test('a random reset fails the call, and the next call reconnects', async () => {
    const world = new World('chance');
    await world.startServer();
    world.network.setDefaultQuality({ resetProbability: 0.2 });
    const channel = world.channel();
    const outcomes = new Set<string>();
    for (let count = 0; count < 100; count++) {
      const call = channel.call(ASK, 'a', { timeoutMs: 1_000 });
      outcomes.add(await world.scheduler.settle(call.catch((error: { code: string }) => error.code)));
    }
    expect([...outcomes].sort()).toEqual(['a!', 'broken']);
  });
});

describe('end of a process or machine', () => {
  test('streams break at once, and the port refuses connections after a moment', async () => {
    const results = new Set<string>();
    for (let seed = 0; seed < 40; seed++) {
      const world = await standing(seed);
      const killedMs = world.scheduler.nowMs;
      world.serverProcess.kill();
      await world.scheduler.run({ until: () => world.clientSide.closes.length > 0 });
      expect(world.scheduler.nowMs - killedMs).toBeLessThan(2);
      expect(codes(world.clientSide)).toEqual(['broken']);
      results.add(await world.scheduler.settle(world.client.probe(ADDRESS, { timeoutMs: 300 })));
      await world.runFor(25);
      expect(await world.scheduler.settle(world.client.probe(ADDRESS, { timeoutMs: 300 }))).toBe('refused');
      const call = world.channel().call(ASK, 'a', { timeoutMs: 1_000 });
      await expect(world.scheduler.settle(call)).rejects.toMatchObject({ code: 'refused' });
    }
    expect([...results].sort()).toEqual(['accepted', 'refused', 'silent']);
  });

  test('a stream whose server dies during the dial ends too', async () => {
    for (let seed = 0; seed < 200; seed++) {
      const world = new World(seed);
      await world.startServer();
      world.talk().send('hello');
      await world.runFor((seed % 40) * 0.05);
      world.serverProcess.kill();
      await world.runFor(100);
      expect(codes(world.clientSide)).toHaveLength(1);
    }
  });

  test('the next life can listen at the same address at once, and gets no old messages', async () => {
    const world = await standing('again');
    for (const message of ['a', 'b']) world.clientSide.stream?.send(message);
    world.serverProcess.kill();
    await world.startServer();
    world.talk().send('new');
    await world.runFor(100);
    expect(world.serverSide.heard.slice(1).filter((each) => each !== 'new')).toEqual([]);
    expect(world.serverSide.heard.at(-1)).toBe('new');
  });

  test('peers do not notice a machine without power', async () => {
    const world = await standing('down');
    world.network.setDown('server', true);
    world.serverProcess.kill();
    await world.runFor(1_000);
    expect(codes(world.clientSide)).toEqual([]);
    expect(await world.scheduler.settle(world.client.probe(ADDRESS, { timeoutMs: 300 }))).toBe('silent');
  });

  test('peers notice a machine that lost power behind a partition once both are over', async () => {
    const world = await standing('down behind a cut');
    world.network.partition('server', 'client');
    world.serverProcess.kill();
    world.network.setDown('server', true);
    await world.runFor(100);
    world.network.heal('server', 'client');
    await world.runFor(1_000);
    expect(codes(world.clientSide)).toEqual([]);
    world.network.setDown('server', false);
    await world.runFor(1_000);
    expect(codes(world.clientSide)).toEqual(['broken']);
  });
});

test('paused process: a dial is accepted, and given up without a response', async () => {
  const world = new World('paused dial');
  await world.startServer();
  world.serverProcess.pause();
  const call = world.channel().call(ASK, 'a', { timeoutMs: 60_000 });
  await expect(world.scheduler.settle(call)).rejects.toMatchObject({ code: 'broken' });
  world.serverProcess.resume();
  expect(await world.scheduler.settle(world.channel().call(ASK, 'a', { timeoutMs: 1_000 }))).toBe('a!');
});

test('hung dials: only a dial that is given up without a response is reported', async () => {
  const world = new World('hung dials');
  let hungCount = 0;
  world.network.onHungDial = () => hungCount++;
  const ask = (): Promise<string> => world.scheduler.settle(world.channel().call(ASK, 'a', { timeoutMs: 60_000 }));
  await expect(ask()).rejects.toMatchObject({ code: 'refused' });
  await world.startServer();
  await ask();
  expect(hungCount).toBe(0);
  world.network.partition('client', 'server');
  await expect(ask()).rejects.toMatchObject({ code: 'broken' });
  // The kernel gives up the same dial later.
  await world.runFor(200_000);
  expect(hungCount).toBe(1);
});

test('paused process: it accepts connections, and gets its messages in order after it resumes', async () => {
  const world = await standing('paused');
  world.serverProcess.pause();
  for (const message of ['a', 'b', 'c']) world.clientSide.stream?.send(message);
  expect(await world.scheduler.settle(world.client.probe(ADDRESS, { timeoutMs: 300 }))).toBe('accepted');
  const call = world.channel().call(ASK, 'x', { timeoutMs: 500 });
  await expect(world.scheduler.settle(call)).rejects.toMatchObject({ code: 'deadline' });
  expect(world.serverSide.heard).toEqual(['hello']);
  world.serverProcess.resume();
  await world.runFor(100);
  expect(world.serverSide.heard).toEqual(['hello', 'a', 'b', 'c']);
});

test('stall: an afterPoll check of a deadline sees the heartbeats that arrived meanwhile', async () => {
  const world = await standing('judge');
  const timers = new SimTimers(world.clientLife, world.random.fork('timers'), { lateMsMax: 0 });
  for (const beat of ['1', '2', '3']) world.serverSide.stream?.send(beat);
  let seenByTimer = -1;
  let seenAfterPoll = -1;
  timers.after(100, () => {
    seenByTimer = world.clientSide.heard.length;
    timers.afterPoll(() => {
      seenAfterPoll = world.clientSide.heard.length;
    });
  });
  world.clientProcess.stall(2_000);
  await world.runFor(3_000);
  expect([seenByTimer, seenAfterPoll]).toEqual([0, 3]);
});

test('slow link: all streams share its bandwidth', async () => {
  const world = await standing('slow');
  world.network.setQuality('client', 'server', { bytesPerMs: 10 });
  const startMs = world.scheduler.nowMs;
  world.clientSide.stream?.send('x'.repeat(5_000));
  world.talk().send('y'.repeat(5_000));
  await world.scheduler.run({ until: () => world.serverSide.heard.length === 3 });
  expect(world.scheduler.nowMs - startMs).toBeGreaterThan(1_000);
  expect(world.scheduler.nowMs - startMs).toBeLessThan(1_100);
});

test('streams: messages are ordered within a stream, but not between streams', async () => {
  const orders = new Set<string>();
  for (let seed = 0; seed < 40; seed++) {
    const world = new World(seed);
    await world.startServer();
    const channel = world.channel();
    const [first, second] = [world.talk(channel), world.talk(channel)];
    for (const index of [1, 2]) {
      first.send(`a${index}`);
      second.send(`b${index}`);
    }
    await world.runFor(100);
    const heard = world.serverSide.heard;
    expect(heard.indexOf('a1')).toBeLessThan(heard.indexOf('a2'));
    expect(heard.indexOf('b1')).toBeLessThan(heard.indexOf('b2'));
    orders.add(heard.join(' '));
  }
  expect(orders.size).toBeGreaterThan(3);
});

test('handlers: a broken invariant fails the run instead of the call or the stream', async () => {
  const world = new World('bug');
  const rpc = world.network.join(
    world.serverProcess.start(),
    'server',
    new SimLogger(new LogRing(world.scheduler), 'server'),
  );
  const broken = async (): Promise<string> => {
    throw new InvariantError('two leaders');
  };
  const talk = streamHandler(TALK, () => ({
    onMessage: () => {
      throw new InvariantError('two logs');
    },
    onReady: () => undefined,
    onClose: () => undefined,
  }));
  await rpc.listen({ address: ADDRESS, listener: 'test', handlers: [unaryHandler(ASK, broken), talk] });
  const call = world.channel().call(ASK, 'a', { timeoutMs: 1_000 });
  await expect(world.scheduler.settle(call)).rejects.toThrow('two leaders');
  world.talk().send('a');
  await expect(world.runFor(100)).rejects.toThrow('two logs');
});

test('replay: a seed with all faults gives the same history each time', async () => {
  const history = async (seed: number): Promise<string> => {
    const world = new World(seed);
    await world.startServer();
    world.network.setDefaultQuality({ resetProbability: 0.01 });
    const faults = world.random.fork('faults');
    for (let round = 0; round < 60; round++) {
      const stream = world.talk();
      for (let count = 0; count < 5; count++) stream.send(`${round}.${count}`);
      const fault = faults.between(0, 5);
      if (fault < 1) world.network.partition('client', 'server', { oneWay: faults.chance(0.5) });
      else if (fault < 2) world.network.healAll();
      else if (fault < 3) world.serverProcess.stall(faults.between(0, 50));
      else if (fault < 4) world.serverProcess.kill();
      if (!world.serverProcess.running) await world.startServer();
      await world.runFor(faults.between(0, 20));
    }
    return `${world.scheduler.traceHash} ${world.scheduler.eventCount} ${world.serverSide.heard.join()} ${codes(world.clientSide).join()}`;
  };
  for (const seed of [1, 2, 3]) expect(await history(seed)).toBe(await history(seed));
  expect(await history(1)).not.toBe(await history(2));
});

describe('link that loses large packets', () => {
  const large = 'x'.repeat(2_000);

  test('a connection stops at its first large message until the link heals, and others pass', async () => {
    const world = await standing('large');
    world.network.loseLargePackets('client', 'server');
    for (const message of ['a', large, 'b']) world.clientSide.stream?.send(message);
    world.serverSide.stream?.send('back');
    expect(await world.scheduler.settle(world.channel().call(ASK, 'small', { timeoutMs: 100 }))).toBe('small!');
    await world.runFor(5_000);
    expect([world.serverSide.heard, world.clientSide.heard]).toEqual([['hello', 'a'], ['back']]);
    world.network.healAll();
    await world.runFor(60_000);
    expect(world.serverSide.heard).toEqual(['hello', 'a', large, 'b']);
    expect(codes(world.clientSide)).toEqual([]);
  });

  test('each side gives up the stopped connection after 30 s', async () => {
    const world = await standing('large for long');
    world.network.loseLargePackets('client', 'server');
    world.clientSide.stream?.send(large);
    await world.runFor(31_000);
    expect([codes(world.clientSide), codes(world.serverSide)]).toEqual([['broken'], ['broken']]);
  });
});

test('keepalive: a process that is paused for 30 s loses its connections, and survives shorter pauses', async () => {
  const world = await standing('keepalive');
  world.clientProcess.stall(29_000);
  await world.runFor(29_500);
  world.clientProcess.stall(40_000);
  await world.runFor(29_000);
  expect(codes(world.serverSide)).toEqual([]);
  await world.runFor(2_000);
  expect([codes(world.clientSide), codes(world.serverSide)]).toEqual([[], ['broken']]);
  await world.runFor(10_000);
  expect(codes(world.clientSide)).toEqual(['broken']);
});
