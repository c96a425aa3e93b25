import { expect, test, vi } from 'vitest';
import { Cluster } from '../../../deploy/chart/operator/cluster.mts';
import { Kubernetes } from '../../../deploy/chart/operator/kubernetes.mts';
import { runRound } from '../../../deploy/chart/operator/round.mts';
import { ApiServer, DENIED } from './api-server.ts';
import { brokerOf, clusterOf } from './views.ts';

function silent(): never {
  throw new Error('no answer');
}

test('operator round: the status does not stay settled when a StatefulSet is missing', async () => {
  const metadata = { name: 'moldau-status', uid: 'u', resourceVersion: '1', creationTimestamp: '' };
  const status = { metadata, data: { phase: 'Settled' } };
  const api = new Kubernetes({ NAME: 'moldau' });
  vi.spyOn(api, 'get').mockResolvedValue(undefined).mockResolvedValueOnce(status);
  vi.spyOn(api, 'list').mockResolvedValue([]);
  const patch = vi.spyOn(api, 'patch').mockResolvedValue(status);
  const message = 'the StatefulSet moldau-controller of this chart is missing: apply the chart again';
  await expect(runRound(api, new Cluster({ connect: silent, command: silent }))).rejects.toThrow(message);
  expect(patch.mock.calls).toMatchObject([['configmaps', 'moldau-status', { data: { phase: 'Waiting', message } }]]);
});

function clusterWith(parts: Parameters<typeof clusterOf>[0]): Cluster {
  const cluster = new Cluster({ connect: silent, command: silent });
  vi.spyOn(cluster, 'look').mockResolvedValue(clusterOf(parts));
  return cluster;
}

const NOTES = 'PATCH configmaps/m-status';
const DELETION = 'DELETE pods/m-broker-2';
const BUDGETS = ['PATCH poddisruptionbudgets/m-controller', 'PATCH poddisruptionbudgets/m-broker'];
const EVENT = 'POST events';

/** Runs a round in which a broker lacks its image, the template has the repair, and a second copy is missing. */
async function repair(refused?: string): Promise<{ server: ApiServer; said: string }> {
  const server = new ApiServer();
  const waiting = { name: 'moldau', restartCount: 0, state: { waiting: { reason: 'ImagePullBackOff' } } };
  server.patch('pods/m-broker-2', {
    metadata: { labels: { 'controller-revision-hash': 'old' } },
    status: { conditions: [], containerStatuses: [waiting] },
  });
  server.refuses = (write) => write === refused;
  const said = await runRound(server.api, clusterWith({ isr: [0] })).then(({ message }) => message, String);
  return { server, said };
}

test('operator round: a repair takes these writes', async () => {
  expect(new Set((await repair()).server.writes)).toEqual(new Set([...BUDGETS, NOTES, DELETION, EVENT]));
});

test.each([...BUDGETS, EVENT])('operator round: a repair goes on if admission refuses %s', async (write) => {
  const { server, said } = await repair(write);
  expect(said).toContain(DENIED);
  expect(new Set(server.writes)).toEqual(
    new Set([...BUDGETS, NOTES, DELETION, EVENT].filter((each) => each !== write)),
  );
});

test.each([NOTES, DELETION])('operator round: copies stay protected if admission refuses %s', async (write) => {
  const { server, said } = await repair(write);
  expect(said).toContain(DENIED);
  expect(server.writes).not.toContain(DELETION);
  expect(server.get('poddisruptionbudgets/m-broker')).toMatchObject({ spec: { maxUnavailable: 0 } });
});

test('operator round: a budget that was refused is reported neither as held nor as settled', async () => {
  const server = new ApiServer();
  server.refuses = (write) => BUDGETS.includes(write) && write.endsWith('broker');
  const failure = `setting the budget m-broker has failed: ${DENIED}`;
  expect(await runRound(server.api, clusterWith({ isr: [0] }))).toMatchObject({ phase: 'Waiting', held: [] });
  expect(server.get('configmaps/m-status')).toMatchObject({ data: { message: failure, evictions: failure } });
});

test('operator round: the status says that admission refuses to bring back a needed pod', async () => {
  const server = new ApiServer();
  server.refuses = (write) => write === 'PATCH statefulsets/m-broker/scale';
  const fourth = brokerOf(3, { grpcAddress: 'm-broker-3.m-broker:19100' });
  await runRound(server.api, clusterWith({ moreBrokers: [fourth], replicas: [0, 1, 3] }));
  expect(server.get('configmaps/m-status')).toMatchObject({
    data: { phase: 'Waiting', message: expect.stringMatching(`^scaling m-broker to 4.* has failed: ${DENIED}`) },
  });
});
