import { expect, test } from 'vitest';
import { InFlightBytes } from '../../src/requests/limits/in-flight-bytes.ts';

class Stream {
  paused = false;
  pause(): void {
    this.paused = true;
  }
  resume(): void {
    this.paused = false;
  }
}

test('in-flight bytes: a connection over its limit is paused until enough is answered', () => {
  const inFlight = new InFlightBytes({ connection: 100, broker: 1000, reserve: 0 });
  const stream = new Stream();
  const connection = inFlight.open(stream);
  connection.add(100);
  expect(stream.paused).toBe(false);
  connection.add(1);
  expect(stream.paused).toBe(true);
  connection.remove(1);
  expect(stream.paused).toBe(false);
});

test('in-flight bytes: the total is limited too, and all connections resume when half is free', () => {
  const inFlight = new InFlightBytes({ connection: 100, broker: 150, reserve: 0 });
  const streams = [new Stream(), new Stream()];
  const connections = streams.map((stream) => inFlight.open(stream));
  for (const connection of connections) connection.add(90);
  expect(streams.map((stream) => stream.paused)).toEqual([false, true]);
  connections[0]?.remove(90);
  expect(streams[1]?.paused).toBe(true);
  connections[1]?.remove(30);
  expect(streams[1]?.paused).toBe(false);
  expect(inFlight.bytes).toBe(60);
});

test('in-flight bytes: a closed connection is not resumed, and its bytes are removed when they are answered', () => {
  const inFlight = new InFlightBytes({ connection: 100, broker: 1000, reserve: 0 });
  const stream = new Stream();
  const connection = inFlight.open(stream);
  connection.add(200);
  connection.close();
  connection.remove(200);
  expect(stream.paused).toBe(true);
  expect(inFlight.bytes).toBe(0);
});

test('in-flight bytes: a connection over its own limit resumes independently of others', () => {
  const inFlight = new InFlightBytes({ connection: 100, broker: 200, reserve: 0 });
  const streams = [new Stream(), new Stream()];
  const [own, other] = streams.map((stream) => inFlight.open(stream));
  other?.add(80);
  own?.add(110);
  expect(streams.map((stream) => stream.paused)).toEqual([true, false]);
  own?.remove(20);
  expect(streams.map((stream) => stream.paused)).toEqual([false, false]);
});

test('in-flight bytes: above the broker limit, a connection below its own limit waits too', () => {
  const inFlight = new InFlightBytes({ connection: 100, broker: 200, reserve: 0 });
  const streams = [new Stream(), new Stream(), new Stream()];
  const [own, other, third] = streams.map((stream) => inFlight.open(stream));
  own?.add(150);
  other?.add(90);
  third?.add(80);
  own?.remove(60);
  expect(inFlight.bytes).toBe(260);
  expect(streams.map((stream) => stream.paused)).toEqual([true, true, true]);
  other?.remove(80);
  expect(streams.map((stream) => stream.paused)).toEqual([true, true, true]);
  third?.remove(80);
  expect(streams.map((stream) => stream.paused)).toEqual([false, false, false]);
});

test('in-flight bytes: above the broker limit, a connection goes on within its share of the reserve', () => {
  const inFlight = new InFlightBytes({ connection: 100, broker: 50, reserve: 40 });
  const stream = new Stream();
  inFlight.open(new Stream()).add(90);
  inFlight.open(new Stream()).close();
  const prompt = inFlight.open(stream);
  prompt.add(20);
  expect(stream.paused).toBe(false);
  prompt.add(1);
  expect(stream.paused).toBe(true);
  prompt.remove(1);
  expect(stream.paused).toBe(false);
});
