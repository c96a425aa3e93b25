import { createClient, type NewAcl } from '@moldau/client';
import { NodeByteStreams, NodeRandom, NodeTimers, nativeChecksum, pinoLogger, systemClock } from '@moldau/host';
import { GrpcRpc } from '@moldau/host/grpc';
import { HOST } from '@moldau/local-cluster';
import {
  byName,
  ENDPOINTS,
  type Endpoint,
  isForNodes,
  NAME_PREFIX,
  RequestGenerator,
  serveWitness,
  WITNESS_PREFIX,
} from '@moldau/sim';
import { SimRandom } from '@moldau/sim-host';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type LockedCluster, startLockedCluster } from '../support/locked-cluster.ts';
import { until } from '../support/until.ts';

/* The simulator's generator of requests against real nodes with TLS, logins and ACLs. */

const REQUESTS = Number(process.env['REQUESTS'] ?? 600);
const PASSWORD = 'a-long-password';
/** Each user may do everything to the names with this prefix. `admin` is the super user. */
const PREFIXES = { application: NAME_PREFIX, witness: WITNESS_PREFIX };

let cluster: LockedCluster;

beforeAll(async () => {
  cluster = await startLockedCluster({
    settings: new Map([
      ['group.initial.rebalance.delay.ms', '0'],
      ['group.min.session.timeout.ms', '300'],
    ]),
  });
  await using client = createClient({ bootstrap: cluster.local.bootstrap, tls: cluster.tls('admin') });
  const acls = Object.entries(PREFIXES).flatMap(([name, resourceName]) =>
    (['topic', 'group', 'transactional-id'] as const).map((resourceType): NewAcl => {
      return { principal: `User:${name}`, operation: 'all', resourceType, resourceName, patternType: 'prefixed' };
    }),
  );
  const letters = { resourceType: 'topic', resourceName: `dlq.${WITNESS_PREFIX}`, patternType: 'prefixed' } as const;
  await client.admin().createAcls([...acls, { principal: 'User:witness', operation: 'all', ...letters }]);
  const names = ['admin', ...Object.keys(PREFIXES)];
  await Promise.all(names.map((name) => client.admin().setPassword({ name, password: PASSWORD })));
  await until('the broker has all users', async () => (await client.admin().describeUsers()).length === names.length);
});
afterAll(() => cluster.close());

/** A real controller would dial the address of a new voter. */
const namesAnAddress = ({ verb }: Endpoint): boolean => /^Add(Raft)?Voter$/.test(verb);
/** With these, an administrator may rightly keep other clients out. The simulator sends them, and undoes them. */
const changesRules = ({ verb }: Endpoint): boolean => /Alter(Configs|ClientQuotas)$/.test(verb);

test.for([
  { user: 'application', witness: 'witness', omits: namesAnAddress },
  { user: 'admin', witness: 'admin', omits: (each: Endpoint) => namesAnAddress(each) || changesRules(each) },
])('generated requests of $user: the nodes live, start again, and serve another client', async (run) => {
  const { user, witness, omits } = run;
  const { local } = cluster;
  const tls = cluster.tls();
  const ports = {
    clock: systemClock,
    timers: new NodeTimers(systemClock),
    random: new NodeRandom(),
    checksum: nativeChecksum,
    rpc: new GrpcRpc(systemClock, pinoLogger({ level: 'error' }), { tls }),
    byteStreams: new NodeByteStreams({ tls }),
  };
  const [broker, controller] = [local.node('broker-1').plan, local.node('controller-11').plan];
  const listeners = {
    brokers: new Map([[broker.id, { grpc: `${HOST}:${broker.grpcPort}`, kafka: `${HOST}:${broker.kafkaPort}` }]]),
    controllers: new Map([[controller.id, `${HOST}:${controller.grpcPort}`]]),
  };
  const login = { user, password: PASSWORD };
  const generator = new RequestGenerator(ports, new SimRandom(user), { listeners, login, omits });
  await generator.send(REQUESTS);

  const states = local.nodes.map(({ state }) => state);
  expect(states, generator.lastRequests().join('\n')).toEqual(['running', 'running']);
  const accepted = byName(generator.tally).filter((row) => row.accepted > 0);
  expect(accepted.length).toBeGreaterThan(20);
  // Not even the super user is a node.
  expect(accepted.filter(({ name }) => ENDPOINTS.get(name)?.some(isForNodes))).toEqual([]);

  await local.kill(broker.name);
  local.start(broker.name);
  await local.untilReady();
  const sasl = { mechanism: 'scram-sha-256', username: witness, password: PASSWORD } as const;
  await using client = createClient({ bootstrap: local.bootstrap, tls, sasl });
  await serveWitness(client, user, listeners.brokers.size);
});
