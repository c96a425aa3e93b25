/**
 * One process of the floor: the least that a broker in Node must do for a produced byte. The leader reads bytes from a
 * TCP connection, and forwards them to its followers with grpc-js. Each node computes their CRC-32C and writes them
 * synced into a file that exists already. The leader tells the client how many bytes all nodes have on disk.
 *
 * Followers connect to the leader, because only a client of grpc-js has an option for its flow-control window.
 * Arguments: the file, the leader's port, and for the leader the client's port.
 */
import { constants, openSync, writeFileSync, writev } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { setFlagsFromString } from 'node:v8';
import { Client, credentials, Metadata, Server, ServerCredentials, type ServerDuplexStream } from '@grpc/grpc-js';
import { assert } from '@moldau/base';
import { nativeChecksum } from '@moldau/host';
import { BROKERS } from '../contestants/contestant.ts';
import { encodeTotal, IN_FLIGHT_BYTES_MAX, lastTotalIn } from './floor-wire.ts';

const MIB = 1024 * 1024;
const FILE_BYTES = 64 * MIB;
const READ_BYTES_MAX = MIB;
const METHOD = '/moldau.bench.Floor/Replicate';
const unchanged = (bytes: Buffer): Buffer => bytes;

// The flag of a broker, without which buffers cause several full collections a second.
setFlagsFromString('--external-memory-accounted-in-global-limit');
const [file = '', leaderPort, clientPort] = process.argv.slice(2);
if (clientPort === undefined) follow();
else lead(await acceptFollowers());

type Follower = ServerDuplexStream<Buffer, Buffer>;

function lead(followers: readonly Follower[]): void {
  // The leader's own total comes last.
  const synced = [...followers.map(() => 0), 0];
  let acknowledged = 0;
  const onSynced = (node: number, total: number): void => {
    synced[node] = total;
    const everywhere = Math.min(...synced);
    if (everywhere === acknowledged) return;
    acknowledged = everywhere;
    client.write(encodeTotal(everywhere));
  };
  const store = openStore((total) => onSynced(followers.length, total));
  for (const [node, follower] of followers.entries()) {
    follower.on('data', (message: Buffer) => onSynced(node, lastTotalIn(message)));
  }
  const client = connectToClient((bytes) => {
    for (const follower of followers) follower.write(bytes);
    store(bytes);
  });
}

function acceptFollowers(): Promise<Follower[]> {
  return new Promise((resolve, reject) => {
    const followers: Follower[] = [];
    const accept = (follower: Follower): void => {
      if (followers.push(follower) === BROKERS - 1) resolve(followers);
    };
    const server = new Server();
    server.register(METHOD, accept, unchanged, unchanged, 'bidi');
    server.bindAsync(`127.0.0.1:${leaderPort}`, ServerCredentials.createInsecure(), (error) => {
      if (error) reject(error);
    });
  });
}

/**
 * The leader connects to its client, because Node reads into a given buffer only on a socket that it has connected. The
 * buffer is a ring. It is larger than what the client has in flight, so only acknowledged bytes are overwritten.
 */
function connectToClient(onBytes: (bytes: Buffer) => void): Socket {
  const ring = Buffer.alloc(2 * (IN_FLIGHT_BYTES_MAX + READ_BYTES_MAX));
  let at = 0;
  const onread = {
    buffer: () => ring.subarray(at, at + READ_BYTES_MAX),
    callback: (count: number) => {
      onBytes(ring.subarray(at, at + count));
      at = at + count + READ_BYTES_MAX > ring.length ? 0 : at + count;
      return true;
    },
  };
  return connect({ host: '127.0.0.1', port: Number(clientPort), noDelay: true, onread });
}

function follow(): void {
  const store = openStore((total) => leader.write(encodeTotal(total)));
  const options = { 'grpc-node.flow_control_window': 4 * IN_FLIGHT_BYTES_MAX, 'grpc.enable_http_proxy': 0 };
  const leader = new Client(`127.0.0.1:${leaderPort}`, credentials.createInsecure(), options)
    .makeBidiStreamRequest(METHOD, unchanged, unchanged, new Metadata({ waitForReady: true }))
    .on('data', store);
}

/** Returns a function that checks and stores bytes. Bytes that arrive during a write share the next one. */
function openStore(onSynced: (total: number) => void): (bytes: Buffer) => void {
  writeFileSync(file, Buffer.alloc(FILE_BYTES + IN_FLIGHT_BYTES_MAX), { flush: true });
  const descriptor = openSync(file, constants.O_WRONLY | constants.O_DSYNC);
  let waiting: Buffer[] = [];
  let isWriting = false;
  let received = 0;
  let synced = 0;
  const write = (): void => {
    const expected = received - synced;
    isWriting = expected > 0;
    if (!isWriting) return;
    writev(descriptor, waiting, synced % FILE_BYTES, (error, written) => {
      if (error) throw error;
      assert(written === expected, 'the floor writes all bytes');
      synced += written;
      onSynced(synced);
      write();
    });
    waiting = [];
  };
  return (bytes) => {
    nativeChecksum.crc32c(bytes);
    received += bytes.length;
    waiting.push(bytes);
    if (!isWriting) write();
  };
}
