import { type ByteStreamEvents, type ByteStreams, concatBytes, pureChecksum } from '@moldau/base';
import { ApiTable, apiVersions, encodeResponse, findCoordinator, metadata, openRequest } from '@moldau/kafka-protocol';
import { expect, test } from 'vitest';
import { Client, type ClientPorts } from '../../../src/index.ts';
import { FakeCluster } from '../../support/fake-cluster.ts';
import { codeOf } from '../../support/outcomes.ts';

const TABLE = new ApiTable([metadata, findCoordinator, apiVersions]);

type Response = (apiKey: number, correlationId: number, apiVersion: number) => Uint8Array | 'end' | undefined;

/** Returns a client of a broker that consists only of its responses. */
function clientOf(respond: Response): {
  readonly cluster: FakeCluster;
  readonly client: Client;
  readonly dials: string[];
} {
  const cluster = new FakeCluster(1);
  const dials: string[] = [];
  const byteStreams: ByteStreams = {
    listen: () => Promise.reject(new Error('clients do not listen')),
    connect(address: string, events: ByteStreamEvents) {
      dials.push(address);
      return {
        peer: address,
        write(parts) {
          const bytes = concatBytes(parts).slice(4);
          const { header } = openRequest(bytes, TABLE);
          cluster.scheduler.after(1, () => {
            const said = respond(header.apiKey, header.correlationId, header.apiVersion);
            if (said === 'end') events.onClose({ code: 'ended', message: 'closed' });
            else if (said !== undefined) events.onBytes(said.slice());
          });
          return true;
        },
        ready: () => true,
        pause: () => undefined,
        resume: () => undefined,
        end: () => undefined,
        destroy: () => undefined,
      };
    },
  };
  const ports: ClientPorts = { ...cluster.client().ports, byteStreams, checksum: pureChecksum };
  return { cluster, client: new Client(ports, { bootstrap: ['kafka://a:1'] }), dials };
}

function versions(correlationId: number, apiVersion: number, max = 12): Uint8Array {
  const apiKeys = [{ apiKey: metadata.key, minVersion: 0, maxVersion: max }];
  return concatBytes(encodeResponse(apiVersions, { apiVersion, correlationId }, { errorCode: 0, apiKeys }));
}

function list({ cluster, client }: ReturnType<typeof clientOf>): Promise<string> {
  return cluster.settle(
    client
      .admin()
      .listTopics({ timeoutMs: 1_000 })
      .then(String, (error: unknown) => String(error)),
  );
}

test('Kafka connection: uses the highest version that both sides support', async () => {
  const asked: number[] = [];
  const peer = clientOf((apiKey, correlationId, apiVersion) => {
    if (apiKey === apiVersions.key) return versions(correlationId, apiVersion, 5);
    asked.push(apiVersion);
    const response = { brokers: [], topics: [{ errorCode: 0, name: 'a', topicId: '', partitions: [] }] };
    return concatBytes(encodeResponse(metadata, { apiVersion, correlationId }, response));
  });
  await list(peer);
  expect(asked[0]).toBe(5);
});

test('Kafka connection: an oversized response is rejected before memory is allocated', async () => {
  const peer = clientOf((apiKey, correlationId, apiVersion) =>
    apiKey === apiVersions.key ? versions(correlationId, apiVersion) : Uint8Array.of(0x7f, 0, 0, 0, 1),
  );
  expect(await list(peer)).toMatch(/a frame has the size 2130706432; the limit is 268435456 bytes/);
});

test('Kafka connection: the error says that the server is not a broker', async () => {
  const peer = clientOf(() => new TextEncoder().encode('HTTP/1.1 400 Bad Request\r\n'));
  expect(await list(peer)).toMatch(/a:1 is not a broker, though something answers there/);
});

test('Kafka connection: the error mentions TLS or SASL if the listener may require it', async () => {
  expect(await list(clientOf(() => 'end'))).toMatch(/do both sides or neither use TLS\?/);
  const login = clientOf((apiKey, correlationId, apiVersion) =>
    apiKey === apiVersions.key ? versions(correlationId, apiVersion) : 'end',
  );
  expect(await list(login)).toMatch(/perhaps it wants a login \(SASL\)/);
});

test('Kafka connection: the error contains the name of an unsupported call', async () => {
  const peer = clientOf((apiKey, correlationId, apiVersion) =>
    apiKey === apiVersions.key ? versions(correlationId, apiVersion) : undefined,
  );
  const admin = peer.client.admin();
  await expect(peer.cluster.settle(admin.describeGroup('g'))).rejects.toThrow(
    /broker a:1 does not support FindCoordinator/,
  );
});

test('Kafka connection: calls after an unanswered one use a new connection', async () => {
  let responses = false;
  const peer = clientOf((apiKey, correlationId, apiVersion) => {
    if (apiKey === apiVersions.key) return versions(correlationId, apiVersion);
    if (!responses) return undefined;
    return concatBytes(encodeResponse(metadata, { apiVersion, correlationId }, { brokers: [], topics: [] }));
  });
  expect(await peer.cluster.settle(codeOf(peer.client.admin().listTopics({ timeoutMs: 300 })))).toBe('TIMED_OUT');
  responses = true;
  expect(await list(peer)).toBe('');
  expect(peer.dials.length).toBe(2);
});

test('Kafka connection: a timeout also says why an earlier attempt failed', async () => {
  let count = 0;
  expect(await list(clientOf(() => (count++ === 0 ? 'end' : undefined)))).toMatch(
    /in time.*earlier.*closed the connection/,
  );
});

test('Kafka connection: a last attempt with almost no time does not hide that the broker is unreachable', async () => {
  let count = 0;
  const { cluster, client } = clientOf(() => (count++ === 0 ? 'end' : undefined));
  expect(await cluster.settle(codeOf(client.admin().listTopics({ timeoutMs: 90 })))).toBe('UNREACHABLE');
  expect(count).toBe(2);
});
