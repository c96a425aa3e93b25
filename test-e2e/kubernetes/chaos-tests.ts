import { randomUUID } from 'node:crypto';
import path from 'node:path';
import { checkChaos } from '@moldau/chaos';
import { expect, test } from 'vitest';
import { until } from '../support/until.ts';
import { CONTEXT } from './cluster/control-plane.ts';
import { PAUSE_IMAGE } from './cluster/images.ts';
import { MOLDAU, type Release } from './release.ts';
import type { Trial } from './trial.ts';

const agent = {
  name: 'agent',
  image: PAUSE_IMAGE,
  command: ['/bin/tini-static', '--', '/bin/sleep', 'infinity'],
  securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
};
/** Values that give brokers a second container. Kubernetes lists its status first, and a run must not take it for the node. */
export const SIDECAR: object = {
  patches: [
    { kind: 'StatefulSet', name: 'moldau-broker', merge: { spec: { template: { spec: { containers: [agent] } } } } },
  ],
};

/** `moldau chaos run --kubernetes`, from outside of the pods. */
export function chaosTests(shared: () => Promise<Trial>): void {
  test('chaos: without a confirmation no pod is touched, and the question names target and faults', async () => {
    const { release } = await shared();
    const before = await release.processes();
    const faults = [
      { kind: 'kill', node: 'leader' },
      { kind: 'cut', node: 'leader' },
      { kind: 'kill', node: 'zone' },
    ];
    const target = `the release ${release.namespace}/moldau in the context ${CONTEXT}`;
    const said = await run(release, faults).catch(String);
    expect(said).toContain('ended with 2');
    expect(said).toContain(`cannot be done in ${target}: cut leader.`);
    expect(said).toContain(`the faults kill, wait among the 6 nodes of ${target}`);
    expect(await release.processes()).toEqual(before);
  });

  test.each([
    ['--kubernetes=default/other', 'the release other has no pods of a StatefulSet in the namespace default'],
    ['--kube-context=other', 'kubectl failed: .*context.*other'],
  ])('chaos: %s is rejected', async (option, message) => {
    const { release } = await shared();
    await expect(run(release, [], option, '--yes')).rejects.toThrow(new RegExp(`ended with 1:.*${message}`, 's'));
  });

  test('chaos: a pod has the id of its node and the zone of its machine', async () => {
    const { release } = await shared();
    const program = `import { kubernetesNodes } from '@moldau/chaos';
      const release = { context: '${CONTEXT}', namespace: '${release.namespace}', name: 'moldau' };
      const { all } = await kubernetesNodes(release, { withZones: true, signal: new AbortController().signal });
      console.log(JSON.stringify(all.map(({ name, zone }) => [name, zone])));`;
    const found = await release.cluster.hub.run(
      ['env', `--chdir=${import.meta.dirname}`, 'node', '--input-type=module'],
      program,
    );
    const zones = (await release.nodes()).map((pod) => release.zoneOf(pod));
    expect(JSON.parse(found)).toEqual([
      ...[0, 1, 2].map((index) => [`controller-${1000 + index}`, zones[3 + index]]),
      ...[0, 1, 2].map((index) => [`broker-${index}`, zones[index]]),
    ]);
  });

  test('chaos: pods are frozen, killed and deleted, and no record is lost', async () => {
    const { release, underLoad } = await shared();
    const before = await release.processes();
    const faults = [
      { kind: 'freeze', node: 'broker-0', forMs: 2_000 },
      { kind: 'kill', node: 'broker-1', downMs: 0 },
      { kind: 'restart', node: 'broker-2' },
    ];
    await underLoad('`moldau chaos run`: freeze for 2 s, kill, restart', async () => {
      const isFrozen = (): Promise<boolean> => release.cluster.hub.succeeds(['pgrep', '--runstates=T']);
      const [history] = await Promise.all([
        run(release, faults, '--yes'),
        until('a process is frozen', isFrozen, { pollMs: 300 }),
      ]);
      const { figures } = checkChaos(history).verdict;
      expect(figures.faults.map(({ name }) => name)).toEqual(['freeze broker-0', 'kill broker-1', 'restart broker-2']);
    });
    expect((await release.processes()).map((one) => before.includes(one))).toEqual([
      true,
      false,
      false,
      true,
      true,
      true,
    ]);
  });
}

/** Resolves with the file of the history. */
async function run(release: Release, faults: readonly object[], ...options: readonly string[]): Promise<string> {
  const { hub } = release.cluster;
  const workloads = [{ kind: 'produce', partitions: 3, recordsPerSecond: 50 }];
  const scenario = hub.write('scenario.json', { name: 'pods', workloads, faults, quietMs: 0 });
  const out = hub.path('logs', `chaos-${randomUUID()}`);
  const login = [
    '-b',
    `${release.host}:19100`,
    '--command-config',
    path.join(release.authority, 'users/admin/client.properties'),
  ];
  const target = [`--kubernetes=${release.namespace}/moldau`, `--kube-context=${CONTEXT}`];
  await hub.run([...MOLDAU, 'chaos', 'run', scenario, '--out', out, ...login, ...target, ...options]);
  return path.join(out, 'history.jsonl');
}
