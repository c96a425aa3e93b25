import { EventEmitter } from 'node:events';
import { PassThrough } from 'node:stream';
import { ByteWriter } from '@moldau/base';
import { expect, test } from 'vitest';
import { ReplicationStream } from '../src/postgres-cdc/replication-stream.ts';
import { PAGE_BYTES_MAX } from '../src/sql/database.ts';
import type { PostgresDatabase } from '../src/sql/drivers/postgres.ts';

const letters = (text: string) => Buffer.from(text);
const data = (type: string) => new ByteWriter(64).bytes(letters('w')).int64(1).int64(1).int64(0).bytes(letters(type));
const BEGIN = data('B').int64(9).int64(0).int32(7).finish();
const COMMIT = data('C').int8(0).int64(9).int64(10).int64(0).finish();
const KEEPALIVE = new ByteWriter(64).bytes(letters('k')).int64(9).int64(0).int8(0).finish();
const insert = (text: string) =>
  data('I').int32(1).bytes(letters('N')).int16(1).bytes(letters('t')).int32(text.length).bytes(letters(text)).finish();

function startStream() {
  const connection = Object.assign(new EventEmitter(), { stream: new PassThrough().resume() });
  const query = Promise.withResolvers<void>();
  const database = { client: { connection, query: () => query.promise }, close: query.resolve };
  const stream = new ReplicationStream(database as unknown as PostgresDatabase, {
    onChange: () => undefined,
    onError: (error) => expect.unreachable(String(error)),
  });
  stream.start({ slot: 's', publication: 'p', lsn: 0n, silenceMsMax: 60_000, idleMsMax: 60_000 });
  return {
    socket: connection.stream,
    receive(...messages: Uint8Array[]) {
      for (const message of messages) connection.emit('copyData', { chunk: Buffer.from(message) });
    },
    takeAll: () => Array.from({ length: 10 }, () => stream.take()?.type ?? []).flat(),
    [Symbol.dispose]: () => stream.close(),
  };
}

test('replication stream: the rows of a transaction are offered together, and hold up no earlier one', () => {
  using stream = startStream();
  stream.receive(BEGIN, insert('a'), COMMIT, BEGIN, insert('b'));
  expect(stream.takeAll()).toEqual(['begin', 'row', 'commit']);
  stream.receive(insert('c'));
  expect(stream.takeAll()).toEqual([]);
  stream.receive(COMMIT);
  expect(stream.takeAll()).toEqual(['begin', 'row', 'row', 'commit']);
});

test('replication stream: a long transaction is offered at each keepalive, and at each page', () => {
  using stream = startStream();
  stream.receive(BEGIN, insert('a'), KEEPALIVE);
  expect(stream.takeAll()).toEqual(['begin', 'row', 'keepalive']);
  const half = insert('x'.repeat(PAGE_BYTES_MAX / 2));
  stream.receive(half, half);
  expect(stream.socket.isPaused()).toBe(true);
  expect(stream.takeAll()).toEqual(['row', 'row']);
  expect(stream.socket.isPaused()).toBe(false);
});
