import { type ErrorCode, errorCodeFromNumber, isRetriable, present } from '@moldau/base';
import type { Api, RequestInput } from '@moldau/kafka-protocol';
import { topicByName } from '@moldau/metadata';
import { ApiService, NewTopic } from '@moldau/proto';
import { SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { sendable } from '../../src/requests/boundaries.ts';
import { Connections } from '../../src/requests/connections.ts';
import { ENDPOINTS, type Endpoint, isForNodes } from '../../src/requests/endpoints.ts';
import { drawFacts, errorsIn, type Facts } from '../../src/requests/facts.ts';
import { LISTENERS, RequestCluster } from '../../src/requests/request-cluster.ts';
import { Routes } from '../../src/requests/routes.ts';
import { usualRequest } from '../../src/requests/usual-values.ts';
import { drawTuning } from '../../src/tiering.ts';
import { BROKER_IDS, brokerAddress } from '../../src/world/names.ts';

const WAIT = { ms: 30_000, events: 1_000_000 };
const OF_CLIENTS = [...ENDPOINTS.values()]
  .flatMap((versions) => versions.slice(-1))
  .filter((each) => !isForNodes(each));

/** Returns a cluster at the moment at which its first broker listens. The others have not been started. */
async function newCluster(seed: string) {
  const random = new SimRandom(seed);
  const cluster = new RequestCluster(random, false, drawTuning(1));
  const ports = await cluster.client('client');
  const connections = new Connections(ports, 'client', undefined);
  const [first, ...others] = cluster.brokers;
  for (const machine of [...cluster.controllers, first]) machine?.start();
  await cluster.run(WAIT, () => first?.node !== undefined);
  const settle = <T>(work: Promise<T>): Promise<T> => cluster.scheduler.settle(work, { eventsMax: WAIT.events });
  const facts: Facts = { ...drawFacts(random, 0, [1]), topic: 'first', isTransactional: true, instanceId: null };
  return {
    cluster,
    facts,
    startOthers: (afterMs: number) => others.map((machine) => ports.timers.after(afterMs, () => machine.start())),
    route: (endpoint: Endpoint) => settle(new Routes(LISTENERS).addressOf({ connections, facts }, endpoint)),
    async create(replicationFactor: number): Promise<ErrorCode[]> {
      const channel = ports.rpc.connect(brokerAddress(1), { purpose: 'client', clientId: 'client' });
      const topics = [NewTopic.create({ name: facts.topic, partitions: 2, replicationFactor })];
      const creating = channel.call(ApiService.createTopics, { topics, validateOnly: false }, { timeoutMs: WAIT.ms });
      return errorsIn(await settle(creating)).map(errorCodeFromNumber);
    },
    async send(address: string, endpoint: Endpoint): Promise<ErrorCode[]> {
      const occasion = { endpoint, random, login: undefined, wallMs: ports.clock.wallMs(), brokerIds: BROKER_IDS };
      const request = sendable(usualRequest(facts, occasion), endpoint.protocol);
      const reply = await settle(
        endpoint.protocol === 'grpc'
          ? connections.call(address, endpoint.method, request)
          : connections.ask(address, endpoint.api, endpoint.version, request as RequestInput<Api>),
      );
      return 'lost' in reply ? ['NETWORK_EXCEPTION'] : errorsIn(reply.response).map(errorCodeFromNumber);
    },
  };
}

test.for(OF_CLIENTS)('new cluster: the first $name has no error that waiting would cure', async (endpoint) => {
  const { cluster, facts, startOthers, create, route, send } = await newCluster(endpoint.name);
  if (/^(Consumer|Share)GroupHeartbeat|^ShareFetch/.test(endpoint.verb))
    Object.assign(facts, { memberId: 'member', generation: 0 });
  startOthers(200);
  let address = present(LISTENERS.brokers.get(1), 'the first broker')[endpoint.protocol];
  // A request about a topic, a group or a transaction follows the creation of the topic, and the usual lookups.
  const hasSubject = /topic|group|transactional/i.test(`${endpoint.verb} ${JSON.stringify(endpoint.shape)}`);
  if (hasSubject && !['CreateTopics', 'Metadata', 'FindCoordinator'].includes(endpoint.verb)) {
    expect(await create(3)).toEqual([]);
    await cluster.run({ ...WAIT, ms: 200 });
    address = await route(endpoint);
  }
  const errors = await send(address, endpoint);
  const suspects = errors.filter((code) => isRetriable(code) || code === 'INVALID_REPLICATION_FACTOR');
  if (suspects.length === 0) return;
  await cluster.run({ ...WAIT, ms: 3000 });
  expect(errors).toEqual(await send(address, endpoint));
});

test('new cluster: a topic waits for the only broker', async () => {
  const { create } = await newCluster('one');
  expect(await create(1)).toEqual([]);
});

test('new cluster: too many replicas are rejected within seconds, and from then on at once', async () => {
  const { cluster, create } = await newCluster('too many');
  for (const withinMs of [2500, 50]) {
    const startMs = cluster.scheduler.nowMs;
    expect(await create(3)).toEqual(['INVALID_REPLICATION_FACTOR']);
    expect(cluster.scheduler.nowMs - startMs).toBeLessThan(withinMs);
  }
});

test('new cluster: an internal topic gets replicas on the brokers that start a moment later', async () => {
  const { cluster, startOthers, send } = await newCluster('internal');
  startOthers(200);
  expect(await send(brokerAddress(1), present(ENDPOINTS.get('Api/FindCoordinator')?.[0], 'the endpoint'))).toEqual([]);
  const { image } = present(cluster.brokers[0]?.node, 'the first broker').inspect();
  expect(topicByName(image, '__consumer_offsets')?.partitions[0]?.replicas).toHaveLength(3);
});
