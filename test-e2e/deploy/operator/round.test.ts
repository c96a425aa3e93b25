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

function breakPod(server: ApiServer, name: string): void {
  const waiting = { name: 'moldau', restartCount: 0, state: { waiting: { reason: 'ImagePullBackOff' } } };
  server.patch(`pods/${name}`, {
    metadata: { labels: { 'controller-revision-hash': 'old' } },
    status: { conditions: [], containerStatuses: [waiting] },
  });
}

/** Runs a round in which a broker lacks its image, the template has the repair, and a second copy is missing. */
async function repair(refused?: string): Promise<{ server: ApiServer; said: string }> {
  const server = new ApiServer();
  breakPod(server, 'm-broker-2');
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
  expect(server.writes).not.toContain(write);
  expect(server.get('poddisruptionbudgets/m-broker')).toMatchObject({ spec: { maxUnavailable: 0 } });
});

test('operator round: a budget that was refused is reported neither as held nor as settled', async () => {
  const server = new ApiServer();
  server.refuses = (write) => BUDGETS.includes(write) && write.endsWith('broker');
  const failure = `setting the budget m-broker has failed: ${DENIED}`;
  expect(await runRound(server.api, clusterWith({ isr: [0] }))).toMatchObject({ phase: 'Waiting', held: [] });
  expect(server.get('configmaps/m-status')).toMatchObject({ data: { message: failure, evictions: failure } });
});

const SCALING = 'PATCH statefulsets/m-broker/scale';
/** By their rank. */
const STEPS = [SCALING, 'DELETE pods/m-controller-2', DELETION];

/** A fourth broker is needed but has no pod, and a pod of each role waits for its repair. */
function withThreeSteps(refused: readonly string[]): { server: ApiServer; cluster: Cluster } {
  const server = new ApiServer();
  for (const pod of ['m-controller-2', 'm-broker-2']) breakPod(server, pod);
  server.refuses = (write) => refused.includes(write);
  const fourth = brokerOf(3, { grpcAddress: 'm-broker-3.m-broker:19100' });
  return { server, cluster: clusterWith({ moreBrokers: [fourth], replicas: [0, 1, 3] }) };
}

test.each([0, 1, 2, 3])('operator round: after %i refused steps it takes the next, and reports each', async (count) => {
  const { server, cluster } = withThreeSteps(STEPS.slice(0, count));
  const take = vi.spyOn(cluster, 'take').mockResolvedValue();
  const { message } = await runRound(server.api, cluster);
  expect(server.writes.filter((write) => STEPS.includes(write))).toEqual(STEPS.slice(count, count + 1));
  expect(take.mock.calls).toEqual(count < STEPS.length ? [] : [[{ kind: 'cordon', brokerIds: [3] }]]);
  const asked = ['scaling m-broker to 4', 'replacing m-controller-2', 'replacing m-broker-2'].slice(0, count);
  expect(message.split('; ').slice(0, -1)).toEqual(
    asked.map((each) => expect.stringMatching(`^${each}.* has failed: ${DENIED}`)),
  );
  expect(server.get('configmaps/m-status')).toMatchObject({ data: { message } });
});

test('operator round: a refusal that lasts is stored and announced once', async () => {
  const { server, cluster } = withThreeSteps(STEPS);
  await runRound(server.api, cluster);
  const count = server.writes.length;
  expect(await runRound(server.api, cluster)).toMatchObject({ phase: 'Waiting' });
  expect(server.writes.slice(count).filter((write) => [NOTES, EVENT].includes(write))).toEqual([]);
});

test('operator round: if admission refuses the notes, only the steps that need them wait', async () => {
  const { server, cluster } = withThreeSteps([NOTES]);
  await expect(runRound(server.api, cluster)).rejects.toThrow(DENIED);
  expect(server.writes.filter((write) => STEPS.includes(write))).toEqual(['DELETE pods/m-controller-2']);
});

test('operator round: a step with an unknown result is the last one', async () => {
  const { server, cluster } = withThreeSteps([]);
  server.interfere = ({ url }) => (url.includes('/scale') ? { status: 504, body: 'timeout' } : undefined);
  expect((await runRound(server.api, cluster)).message).toMatch(/^scaling m-broker to 4.* has failed: .*504/);
  expect(server.writes.filter((write) => STEPS.includes(write))).toEqual([]);
});
