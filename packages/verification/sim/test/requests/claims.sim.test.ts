import { present, randomUuid } from '@moldau/base';
import { describeQuorum } from '@moldau/kafka-protocol';
import { QuorumService } from '@moldau/proto';
import { SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { Connections, type Reply } from '../../src/requests/connections.ts';
import type { GrpcMethod } from '../../src/requests/endpoints.ts';
import { Operator } from '../../src/requests/operator.ts';
import { RequestCluster } from '../../src/requests/request-cluster.ts';
import { controllerAddress, kafkaAddress } from '../../src/world/names.ts';

/* What claims in the name of a controller have found. Each ended a controller, or the broker that described the quorum. */

const WAIT = { ms: 10_000, events: 1_000_000 };

test.for([
  { what: 'an address without a port', from: { address: 'c9' }, term: 0, isTermShown: true },
  { what: 'a directory id that is no UUID', from: { directoryId: 'x' }, term: 0, isTermShown: true },
  { what: 'a term beyond 31 bits', from: {}, term: 2 ** 31, isTermShown: false },
])('claims: the quorum is described after a Raft message with $what', async ({ from, term, isTermShown }) => {
  const cluster = new RequestCluster(new SimRandom(1), false);
  const ports = await cluster.client('client');
  const connections = new Connections(ports, 'client', undefined);
  const operator = new Operator(cluster, ports);
  for (const machine of cluster.nodes) machine.start();
  await cluster.run(WAIT);
  const { nodeId, directoryId, image, quorum } = present(operator.active, 'the active controller');
  const sent = connections.call(controllerAddress(nodeId), QuorumService.deliver as GrpcMethod, {
    protocolVersion: 1,
    clusterId: image.clusterId,
    from: { nodeId: 9, directoryId: randomUuid(ports.random), address: controllerAddress(9), ...from },
    toNodeId: nodeId,
    toDirectoryId: directoryId,
    term: term || quorum.term,
    body: { kind: term === 0 ? 'observe' : 'timeoutNow', value: {} },
  });
  await cluster.run({ ...WAIT, ms: 3_000 });
  expect(await sent).toHaveProperty('response');

  const topics = [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }];
  const asked: Promise<Reply> = connections.ask(kafkaAddress(1), describeQuorum, 2, { topics });
  await cluster.run({ ...WAIT, ms: 2_000 });
  const partition = { errorCode: 0, leaderEpoch: isTermShown ? quorum.term : -1 };
  expect(await asked).toMatchObject({ response: { topics: [{ partitions: [partition] }] } });
});
