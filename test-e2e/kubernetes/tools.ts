/** The ways in which users apply the chart. Each throws StepError, or an error with the log of the hook that has failed. */
import { parseAllDocuments } from 'yaml';
import { eventually } from './cluster/eventually.ts';
import type { Version } from './cluster/images.ts';
import type { Release, Values } from './release.ts';

export type Tool = (release: Release, version: Version, values: readonly Values[]) => Promise<unknown>;

interface Manifest {
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly annotations?: Readonly<Record<string, string>> };
}

export const helm: Tool = (release, version, values) => release.deploy(version, ...values);

/** `helm template | kubectl apply`, which takes hooks for ordinary resources. */
export const plainApply: Tool = async (release, version, values) =>
  send(release, ['apply'], await manifestsOf(release, version, values));

/** The order of a sync of Argo CD: the hooks before, also at the install, the resources, their health, the hooks after. */
export const likeArgo: Tool = async (release, version, values) => {
  const all = await manifestsOf(release, version, values);
  await runHooks(
    release,
    all.filter((each) => hookOf(each).includes('pre-upgrade')),
  );
  await send(
    release,
    ['apply'],
    all.filter((each) => hookOf(each) === ''),
  );
  await release.settle();
  await runHooks(
    release,
    all.filter((each) => hookOf(each).includes('post-upgrade')),
  );
};

/** Changes nothing, and throws if an apply would: that is when the self-heal of Argo CD acts. */
export const expectNoDrift: Tool = async (release, version, values) =>
  send(
    release,
    ['diff'],
    (await manifestsOf(release, version, values)).filter((each) => hookOf(each) === ''),
  );

async function manifestsOf(release: Release, version: Version, values: readonly Values[]): Promise<Manifest[]> {
  const text = await release.helm('template', '--skip-tests', ...release.chartArguments(version, values));
  return parseAllDocuments(text, { version: '1.1' }).flatMap((document) => document.toJS() ?? []);
}

async function runHooks(release: Release, hooks: readonly Manifest[]): Promise<void> {
  if (hooks.length === 0) return;
  await send(release, ['delete', '--ignore-not-found'], hooks);
  await send(release, ['apply'], hooks);
  for (const { metadata } of hooks.filter(({ kind }) => kind === 'Job')) {
    const job = `job/${metadata.name}`;
    const conditions = () => release.kubectl('get', job, '--output=jsonpath={.status.conditions[*].type}');
    await eventually(`${job} has ended`, async () => /Complete|Failed/.test(await conditions()));
    if ((await conditions()).includes('Failed')) throw new Error(await release.kubectl('logs', job));
  }
  await send(release, ['delete'], hooks);
}

function send({ cluster, namespace }: Release, argv: readonly string[], items: readonly Manifest[]): Promise<string> {
  const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
  return cluster.hub.run(['kubectl', `--namespace=${namespace}`, ...argv, '--filename=-'], list);
}

function hookOf({ metadata }: Manifest): string {
  return metadata.annotations?.['helm.sh/hook'] ?? '';
}
