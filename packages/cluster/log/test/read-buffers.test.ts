import { expect, test } from 'vitest';
import { ReadBuffers } from '../src/segment/read-buffers.ts';

const MIB = 1024 * 1024;

test('read buffers: returned memory serves the next read, and old views of it are empty', () => {
  const buffers = new ReadBuffers();
  const first = buffers.take(MIB);
  first.fill(7);
  const view = first.subarray(10, 20);
  buffers.give(first);
  expect(view.length).toBe(0);
  const second = buffers.take(MIB - 1000);
  expect(second.length).toBe(MIB - 1000);
  expect(second[0]).toBe(7);
});

test('read buffers: small reads use returned memory too', () => {
  const buffers = new ReadBuffers();
  buffers.give(buffers.take(1000).fill(7));
  expect(buffers.take(1000)[0]).toBe(7);
});

test('read buffers: two reads never share memory', () => {
  const buffers = new ReadBuffers();
  buffers.give(buffers.take(MIB));
  expect(buffers.take(MIB).buffer).not.toBe(buffers.take(MIB).buffer);
});

test('read buffers: a small read does not use a large buffer', () => {
  const buffers = new ReadBuffers();
  buffers.give(buffers.take(MIB));
  expect(buffers.take(1000).buffer.byteLength).toBeLessThan(MIB / 2);
});

test('read buffers: the kept memory is limited, and the oldest buffer goes first', () => {
  const buffers = new ReadBuffers();
  const taken = Array.from({ length: 100 }, () => buffers.take(MIB));
  for (const [index, bytes] of taken.entries()) {
    bytes[0] = index;
    buffers.give(bytes);
  }
  const again = Array.from({ length: 100 }, () => buffers.take(MIB));
  const used = again.map((bytes) => bytes[0] ?? 0).filter((index) => index > 0);
  expect(used.length).toBeLessThan(20);
  expect(Math.min(...used)).toBeGreaterThan(80);
});
