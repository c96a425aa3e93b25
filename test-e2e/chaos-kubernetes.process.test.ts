import { mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { checkChaos, kubernetesNodes } from '@moldau/chaos';
import type { NodeProcess } from '@moldau/local-cluster';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import type { Said } from './support/command.ts';
import { TestCluster } from './support/test-cluster.ts';

/*
 * `moldau chaos run --kubernetes` with a stand-in for kubectl. Its pods are the nodes of a local cluster, which the test
 * describes in files and starts again, as a kubelet would. The scripts that the run gives to `exec` really run.
 */

const folder = mkdtempSync(path.join(tmpdir(), 'moldau-kubectl-'));
const CALLS = path.join(folder, 'calls');
const TARGET = ['--kubernetes', 'streams/shop', '--kube-context', 'staging'];
const KUBECTL = `#!/bin/sh
cd "$(dirname "$0")"
echo "$*" >>calls
[ "$1 $2" = '--context=staging --namespace=streams' ] || { echo 'error: no such context or namespace' >&2; exit 1; }
shift 2
case "$*" in
  'get pods --selector=app.kubernetes.io/instance=shop --output=json') cat pods.json ;;
  'get pods '*) echo '{"items":[]}' ;;
  'get nodes --output=json') cat machines.json ;;
  'get pod '*' --output=json') cat "$3.json" ;;
  'exec '*' --container=moldau -- '*) export MOLDAU_METADATA_LOG_DIR="$(cat data)/\${2#shop-}"; shift 4; exec "$@" ;;
  'delete pod '*)
    pid=$(sed 's/.*"pid:\\([0-9]*\\)".*/\\1/' "$3.json")
    kill "$pid"
    while grep -q "\\"pid:$pid\\"" "$3.json"; do sleep 0.05; done ;;
  *) echo "error: unknown command $*" >&2; exit 1 ;;
esac
`;

let cluster: TestCluster;
let kubelet: NodeJS.Timeout | undefined;

beforeAll(async () => {
  const settings = new Map([['broker.session.timeout.ms', '2000']]);
  cluster = await TestCluster.start({ brokers: 3, settings });
  writeFileSync(path.join(folder, 'kubectl'), KUBECTL, { mode: 0o755 });
  writeFileSync(path.join(folder, 'data'), cluster.data);
  vi.stubEnv('PATH', `${folder}:${process.env['PATH']}`);
  const labels = (id: number): object => ({ 'topology.kubernetes.io/zone': `zone-${id % 10}` });
  publish('machines', {
    items: cluster.local.plan.map(({ id }) => ({ metadata: { name: `m${id}`, labels: labels(id) } })),
  });
  keepPods();
  kubelet = setInterval(keepPods, 50);
});
beforeEach(() => writeFileSync(CALLS, ''));
afterAll(async () => {
  clearInterval(kubelet);
  await cluster.close();
  rmSync(folder, { recursive: true });
});

function keepPods(): void {
  const { local } = cluster;
  for (const { pid, plan } of local.nodes) if (pid === undefined) local.start(plan.name);
  for (const node of local.nodes) publish(`shop-${node.plan.name}`, podOf(node));
  const job = { metadata: { name: 'shop-apply', ownerReferences: [{ kind: 'Job' }] } };
  publish('pods', { items: [job, ...local.nodes.map(podOf).reverse()] });
}

function podOf({ plan, pid }: NodeProcess): object {
  const file = path.join(plan.directory, 'node.json');
  const ready = readIfThere(file).includes(`"pid": ${pid},`);
  return {
    metadata: { name: `shop-${plan.name}`, ownerReferences: [{ kind: 'StatefulSet' }] },
    spec: { nodeName: `m${plan.id}`, containers: [{ name: 'moldau' }, { name: 'agent' }] },
    status: {
      containerStatuses: [
        { name: 'agent', ready: false, state: {} },
        { name: 'moldau', ready, containerID: `pid:${pid}`, state: { running: {} } },
      ],
    },
  };
}

/** A node that stops deletes its file at any moment. */
function readIfThere(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return '';
    throw error;
  }
}

function publish(name: string, value: object): void {
  writeFileSync(path.join(folder, 'next'), JSON.stringify(value));
  renameSync(path.join(folder, 'next'), path.join(folder, `${name}.json`));
}

function run(faults: readonly object[], options: readonly string[]): Promise<Said> {
  const [file, out] = [path.join(folder, 'scenario.json'), path.join(folder, 'run')];
  rmSync(out, { recursive: true, force: true });
  const workloads = [{ kind: 'produce', partitions: 3, recordsPerSecond: 50 }];
  writeFileSync(file, JSON.stringify({ name: 'pods', workloads, faults, quietMs: 0 }));
  return cluster.run(['chaos', 'run', file, '--out', out, ...options]);
}

const pids = (): readonly (number | undefined)[] => cluster.local.nodes.map(({ pid }) => pid);

test('chaos on Kubernetes: without a confirmation no pod is touched, and the question names target and faults', async () => {
  const faults = [
    { kind: 'kill', node: 'leader' },
    { kind: 'cut', node: 'leader' },
    { kind: 'kill', node: 'zone' },
  ];
  const { code, err } = await run(faults, TARGET);
  expect(code).toBe(2);
  expect(err).toContain('cannot be done in the release streams/shop in the context staging: cut leader.');
  expect(err).toContain('the faults kill, wait among the 4 nodes of the release streams/shop in the context staging');
  expect(readFileSync(CALLS, 'utf8')).not.toMatch(/delete|kill/);
});

test.each([
  ['streams/other', 'the release other has no pods of a StatefulSet in the namespace streams'],
  ['other/shop', 'kubectl failed: error: no such context or namespace'],
])('chaos on Kubernetes: the target %s is rejected', async (target, message) => {
  const { code, err } = await run([], ['--kubernetes', target, '--kube-context', 'staging', '--yes']);
  expect({ code, err }).toEqual({ code: 1, err: expect.stringContaining(message) });
});

test('chaos on Kubernetes: a pod has the id of its node and the zone of its machine', async () => {
  const release = { context: 'staging', namespace: 'streams', name: 'shop' };
  const { all } = await kubernetesNodes(release, { withZones: true, signal: new AbortController().signal });
  expect(all.map(({ name, zone }) => `${name} ${zone}`)).toEqual([
    'controller-11 zone-1',
    'broker-1 zone-1',
    'broker-2 zone-2',
    'broker-3 zone-3',
  ]);
});

test('chaos on Kubernetes: pods are killed, frozen and deleted, and no record is lost', async () => {
  const before = pids();
  const faults = [
    { kind: 'kill', node: 'broker-1', downMs: 0 },
    { kind: 'freeze', node: 'broker-2', forMs: 500 },
    { kind: 'restart', node: 'broker-3' },
  ];
  const { code, err } = await run(faults, [...TARGET, '--yes']);
  expect(code, err).toBe(0);
  expect(pids().map((pid, index) => pid === before[index])).toEqual([true, false, true, false]);
  const { figures } = checkChaos(path.join(folder, 'run/history.jsonl')).verdict;
  expect(figures.faults.map(({ name }) => name)).toEqual(['kill broker-1', 'freeze broker-2', 'restart broker-3']);
  expect(readFileSync(CALLS, 'utf8')).toMatch(/exec shop-broker-2 .*-STOP[\s\S]*exec shop-broker-2 .*-CONT/);
});
