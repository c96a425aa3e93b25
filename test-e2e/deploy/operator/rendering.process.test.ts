import { beforeEach, expect, test } from 'vitest';
import { HELM, render } from '../chart/render.ts';
import type { PodTemplate, Resources } from '../chart/resources.ts';

beforeEach((context) => context.skip(HELM.missing !== undefined, HELM.missing));

function podOf(resources: Resources, component: 'operator' | 'prepare'): PodTemplate & { readonly name: string } {
  const [pod] = resources.selected({ 'app.kubernetes.io/component': component });
  return pod ?? expect.unreachable(component);
}

function variableOf({ spec }: PodTemplate, variable: string): string {
  return spec.containers[0].env.find(({ name }) => name === variable)?.value ?? '';
}

test('operator rendering: each pod has all files that its program imports, and imports no package', async () => {
  const resources = await render({});
  for (const component of ['operator', 'prepare'] as const) {
    const files = podOf(resources, component).metadata.annotations ?? {};
    const imports = [
      ...Object.values(files)
        .join('\n')
        .matchAll(/^import (?!type )[^']+'(?!node:)(.+)';$/gm),
    ];
    expect(imports).not.toEqual([]);
    for (const [, file = ''] of imports) expect(Object.keys(files)).toContain(file.replace('./', 'files.moldau/'));
  }
});

test('operator rendering: no right reaches secrets, a status or other namespaces, or deletes a claim', async () => {
  const resources = await render({});
  const changes = (role: string) =>
    resources
      .one('Role', role)
      .rules?.flatMap((rule) =>
        rule.verbs.flatMap((verb) => (['get', 'list'].includes(verb) ? [] : `${verb} ${rule.resources}`)),
      )
      .join(', ');
  expect(changes('moldau-operator')).toBe(
    'patch configmaps, delete pods, create events, patch statefulsets/scale, patch poddisruptionbudgets',
  );
  expect(changes('moldau-prepare')).toBe(
    'patch configmaps, patch persistentvolumeclaims, patch statefulsets, delete statefulsets, create statefulsets',
  );
  expect(JSON.stringify(resources.all('Role'))).not.toContain('secrets');
  expect(resources.list.filter(({ kind }) => kind.startsWith('Cluster'))).toEqual([]);
});

test('operator rendering: the hook brings all that it needs, also into a closed network before the install', async () => {
  const resources = await render({ example: 'locked-down', values: { operator: null } });
  const hooks = resources.list.filter(
    ({ metadata }) => metadata.annotations?.['helm.sh/hook'] === 'pre-upgrade,pre-rollback',
  );
  expect(
    hooks
      .map(({ kind }) => kind)
      .sort()
      .join(),
  ).toBe('Job,NetworkPolicy,Role,RoleBinding,ServiceAccount');
  expect(podOf(resources, 'prepare').spec.volumes.filter(({ secret, configMap }) => secret ?? configMap)).toEqual([]);
  expect(resources.one('NetworkPolicy', 'moldau-operator').spec).toMatchObject({
    egress: [{ ports: [{ port: 443 }, { port: 6443 }] }],
  });
});

test('operator rendering: the operator and the hook see the patches, and a budget has no limit of its own', async () => {
  const patches = [
    { kind: 'StatefulSet', name: 'moldau-broker', merge: { spec: { replicas: 5 } } },
    { kind: 'PodDisruptionBudget', name: 'moldau-broker', merge: { spec: { maxUnavailable: null, minAvailable: 4 } } },
  ];
  const [plain, patched] = await Promise.all([render({}), render({ values: { patches } })]);
  const checksum = variableOf(podOf(patched, 'operator'), 'CHECKSUM');
  expect(checksum).not.toBe(variableOf(podOf(plain, 'operator'), 'CHECKSUM'));
  expect(podOf(patched, 'prepare').name).not.toBe(podOf(plain, 'prepare').name);
  expect(JSON.parse(variableOf(podOf(patched, 'prepare'), 'WANTED'))).toMatchObject({
    broker: { checksum, replicas: 5, sizes: { data: '100Gi' }, isOnDelete: true },
    controller: { checksum },
  });
  const { metadata, spec } = patched.one('PodDisruptionBudget', 'moldau-broker');
  expect(metadata.annotations).toEqual({ 'operator.moldau/declared': '{"minAvailable":4}' });
  expect(spec).toEqual({ selector: spec.selector, unhealthyPodEvictionPolicy: 'IfHealthyBudget' });
});

test.each([2, 3])('operator rendering: Kubernetes keeps the template of the pods below %i', async (partition) => {
  const resources = await render({ values: { brokers: { updatePartition: partition } } });
  expect(resources.one('StatefulSet', 'moldau-controller').spec).toMatchObject({
    updateStrategy: { type: 'OnDelete' },
  });
  expect(resources.one('StatefulSet', 'moldau-broker').spec).toMatchObject({
    updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition } },
  });
});

test('operator rendering: createRoles=false leaves out exactly what an admin can select by a label', async () => {
  const [all, rest] = await Promise.all([render({}), render({ values: { operator: { createRoles: false } } })]);
  expect(rest.list.filter(({ kind }) => kind.includes('Role'))).toEqual([]);
  expect(rest.list).toEqual(
    all.list.filter(({ metadata }) => metadata.labels?.['app.kubernetes.io/component'] !== 'rights'),
  );
});
