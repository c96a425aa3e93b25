import { expect, test } from 'vitest';
import {
  growingClaims,
  growthOf,
  judgeChart,
  judgeHeld,
  judgeLevel,
  judgePlace,
  needsConsent,
  successorOf,
  type Wanted,
} from '../../../deploy/chart/operator/preparation.mts';
import {
  type Claim,
  isWayBack,
  nodeSetOf,
  type Pod,
  type StatefulSet,
} from '../../../deploy/chart/operator/resources.mts';
import { DECLARED, EAST } from './views.ts';

const named = (name: string, year = 2020) => ({
  name,
  uid: 'u',
  resourceVersion: '1',
  creationTimestamp: `${year}-01-01T00:00:00Z`,
});
const templateOf = (image: string) => ({ spec: { containers: [{ name: 'moldau', image }] } });
const podOf = (status: Pod['status'], metadata = {}, image = 'a'): Pod => ({
  ...templateOf(image),
  metadata: { ...named('broker-0'), ...metadata },
  status,
});
const claimOf = (name: string, status: Partial<Claim['status']> = {}): Claim => ({
  metadata: named(name),
  spec: { resources: { requests: { storage: '1Gi' } } },
  status: { phase: 'Bound', capacity: { storage: '1Gi' }, ...status },
});
const condition = (type: string) => ({ conditions: [{ type, status: 'True', lastTransitionTime: '2020-01-01' }] });
const SET: StatefulSet = {
  metadata: {
    ...named('broker'),
    annotations: { 'operator.moldau/declared': JSON.stringify({ ...DECLARED, shards: 2 }) },
  },
  spec: {
    replicas: 3,
    updateStrategy: { type: 'OnDelete' },
    template: templateOf('a'),
    volumeClaimTemplates: [claimOf('data')],
  },
  status: { currentRevision: 'first', updateRevision: 'last' },
};
const WANTED: Wanted = { ...DECLARED, shards: 2, sizes: { data: '1024Mi' }, isOnDelete: true };
const RUNS = { name: 'moldau', restartCount: 0, started: true, state: { running: {} } };
const waits = (reason: string, name = 'moldau') => ({ name, restartCount: 0, state: { waiting: { reason } } });

test.each<[string, Pod, string]>([
  ['without a machine', podOf({}), 'pending'],
  ['being created', podOf({ containerStatuses: [waits('PodInitializing')] }), 'pending'],
  ['without its image', podOf({ initContainerStatuses: [waits('ImagePullBackOff', 'configure')] }), 'failing'],
  ['between two crashes', podOf({ containerStatuses: [{ ...RUNS, restartCount: 2, started: false }] }), 'failing'],
  ['catching up after a crash', podOf({ containerStatuses: [{ ...RUNS, restartCount: 2 }] }), 'unready'],
  ['with a broken sidecar', podOf({ containerStatuses: [RUNS, waits('CrashLoopBackOff', 'side')] }), 'unready'],
  ['with the condition', podOf(condition('Ready')), 'ready'],
  ['in its grace period', podOf(condition('Ready'), { deletionTimestamp: '2022-01-01' }), 'terminating'],
  ['beyond it', podOf({}, { deletionTimestamp: '2020-01-01', deletionGracePeriodSeconds: 345 }), 'lost'],
  ['about to vanish', podOf({}, { deletionTimestamp: '2020-01-01', deletionGracePeriodSeconds: 0 }), 'terminating'],
])('operator resources: the state of a pod %s', (_, pod, state) => {
  expect(nodeSetOf(SET, DECLARED, [pod], Date.parse('2021-01-01')).pods).toMatchObject([{ state }]);
});

test('operator resources: the way back leads to an image that the release had first, also in a new template', () => {
  const revisions = ['old', 'new', 'old'].map((image, index) => ({
    metadata: named('r', 2020 + index),
    data: { spec: { template: templateOf(image) } },
  }));
  const leads = (from: string, to: string) => isWayBack(templateOf(to), [podOf({}, {}, from)], revisions);
  expect([leads('new', 'old'), leads('old', 'new'), leads('new', 'other')]).toEqual([true, false, false]);
});

test('operator hook: fewer nodes need consent', () => {
  const changes = [{ replicas: 4 }, { shards: 1 }, { replicas: 2 }, { replicas: 2, confirmScaleIn: 2 }];
  expect(changes.map((change) => needsConsent(SET, { ...WANTED, ...change }))).toEqual([false, true, true, true]);
});

test('operator hook: a level below 18 and a chart without an operator are refused, with the remedy', () => {
  const refusal = { phase: 'Refused', message: expect.stringMatching(/of 0\.3\.0.* metadata-version raise$/) };
  expect([judgeLevel({ inForce: 17, ofImage: 19 }), judgeChart({ ...SET, metadata: named('broker') })]).toEqual([
    refusal,
    refusal,
  ]);
  expect(judgeChart(SET)).toBeUndefined();
});

test.each([
  ['1024Mi', [], false],
  ['1G', [], true],
  ['2G', ['data-broker-0', 'data-broker-7'], true],
])('operator hook: from 1Gi to %s, the claims %j grow', (data, names, isCreatedAgain) => {
  const claims = [
    ...['broker-0', 'broker-7', 'controller-0'].map((pod) => claimOf(`data-${pod}`)),
    claimOf('data-broker-1', { phase: 'Pending' }),
  ];
  const wanted = { ...WANTED, sizes: { data } };
  expect(growingClaims(SET, wanted, claims).map(({ claim }) => claim.metadata.name)).toEqual(names);
  expect(JSON.stringify(successorOf(SET, wanted) ?? {}).includes(`"storage":"${data}"`)).toBe(isCreatedAgain);
});

test('operator hook: it waits for a volume, but not for its file system, and gives up with the driver', () => {
  const statuses = [
    {},
    { capacity: { storage: '2Gi' } },
    condition('FileSystemResizePending'),
    { allocatedResourceStatuses: { storage: 'ControllerResizeInfeasible' } },
  ];
  expect(statuses.map((status) => growthOf(claimOf('a', status), '2Gi')?.phase)).toEqual([
    'Waiting',
    undefined,
    undefined,
    'Refused',
  ]);
});

test('operator hook: before pods are held back, the present template becomes the current one', () => {
  expect(successorOf(SET, WANTED)).toBeUndefined();
  expect(successorOf(SET, { ...WANTED, isOnDelete: false })).toMatchObject({ spec: SET.spec });
});

test('operator hook: a current template that pods still have stays the current one', () => {
  const halfway = { ...SET, status: { ...SET.status, currentReplicas: 2 } };
  expect(successorOf(halfway, { ...WANTED, isOnDelete: false })).toBeUndefined();
});

test('operator hook: a change needs consent if it holds back only some pods', () => {
  const consents = (checksum: string) =>
    [0, 2, 3].map((updatePartition) => needsConsent(SET, { ...WANTED, checksum, updatePartition })).join();
  expect(consents('b')).toBe('false,true,false');
  expect(consents(DECLARED.checksum)).toBe('false,false,false');
});

test('operator resources: the current template is stale unless a held pod has it', () => {
  const set = { ...SET, spec: { ...SET.spec, updateStrategy: { type: 'RollingUpdate' } } };
  const isStale = (...revisions: string[]) => {
    const pods = revisions.map((each, index) =>
      podOf({}, { name: `broker-${index}`, labels: { 'controller-revision-hash': each } }),
    );
    return nodeSetOf(set, { ...DECLARED, updatePartition: 1 }, pods, 0).holdsStaleTemplate;
  };
  expect([isStale('first', 'last'), isStale('other', 'first')]).toEqual([false, true]);
});

test('operator resources: a node has served if its readiness ended after its start', () => {
  const containerStatuses = [{ ...RUNS, state: { running: { startedAt: '2020-01-02' } } }];
  const pods = ['2020-01-01', '2020-01-03'].map((lastTransitionTime) =>
    podOf({ containerStatuses, conditions: [{ type: 'Ready', status: 'False', lastTransitionTime }] }),
  );
  expect(nodeSetOf(SET, DECLARED, pods, 0).pods.map(({ hasServed }) => hasServed)).toEqual([false, true]);
});

const at = (address: string, isAdvertised = true) => ({ outside: { address, isAdvertised } });
const SITE = { ...at('a'), site: EAST };

test.each<[string, object, object, string?]>([
  ['gRPC can be exposed', {}, at('a')],
  ['brokers can return to their inner addresses', at('a'), at('a', false)],
  ['the port can be closed after that', at('a', false), {}],
  ['it cannot be closed before', at('a'), {}, 'advertise=false'],
  ['nor can it move', at('a'), at('b'), 'advertise=false'],
  ['the other sites can change', SITE, { ...SITE, site: { ...EAST, voters: [] } }],
  ['a site keeps its ids', SITE, { ...SITE, site: { ...EAST, firstId: 0 } }, 'cannot become'],
  ['a site keeps its address', SITE, { ...SITE, ...at('b') }, 'cannot become'],
  ['a whole cluster does not become a site', at('a'), SITE, 'cannot become'],
])('hook: %s', (_, before, after, refusal) => {
  const annotations = { 'operator.moldau/declared': JSON.stringify({ ...DECLARED, ...before }) };
  const verdict = judgePlace({ ...SET, metadata: { ...SET.metadata, annotations } }, { ...DECLARED, ...after });
  expect(verdict).toEqual(refusal && { phase: 'Refused', message: expect.stringContaining(refusal) });
});

test('the hook: volumes do not change while pods are held at an earlier template', () => {
  const halfway = { ...SET, status: { ...SET.status, currentReplicas: 2 } };
  const held = { ...WANTED, isOnDelete: false, updatePartition: 2 };
  const larger = { ...held, sizes: { data: '2Ti' } };
  expect(judgeHeld(halfway, larger)?.phase).toBe('Refused');
  expect(judgeHeld(halfway, held)).toBeUndefined();
  expect(judgeHeld(halfway, { ...larger, updatePartition: 0 })).toBeUndefined();
  expect(judgeHeld(SET, larger)).toBeUndefined();
});

test('operator hook: an image below the level of the cluster is refused', () => {
  const phases = [17, 18, 19].map((ofImage) => judgeLevel({ inForce: 18, ofImage })?.phase);
  expect(phases).toEqual(['Refused', undefined, undefined]);
});

test.each([
  [{ message: 'line"}\nerror: no such setting\n  try: another\n' }, ': no such setting'],
  [{ message: '{"err":{"message":"too old","stack":"at x"},"event":"bug: the process stops"}\n' }, ': too old'],
  [{ message: '{"err":"too old","event":"process stops"}\n' }, ': too old'],
  [{ message: '{"err":{"message":"harmless"},"event":"call failed"}\n' }, ''],
  [{ reason: 'OOMKilled' }, ': OOMKilled'],
])('operator resources: the cause of a crash with %j', (end, cause) => {
  const crashed = { ...waits('CrashLoopBackOff'), restartCount: 1, lastState: { terminated: { exitCode: 1, ...end } } };
  const { pods } = nodeSetOf(SET, DECLARED, [podOf({ containerStatuses: [crashed] })], 0);
  expect(pods).toMatchObject([{ detail: `the container moldau has crashed${cause}` }]);
});
