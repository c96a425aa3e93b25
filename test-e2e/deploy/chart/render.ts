import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { parse, parseAllDocuments } from 'yaml';
import { Resources } from './resources.ts';
import { findHelm, type Program } from './tools.ts';

export const CHART: string = fileURLToPath(new URL('../../../deploy/chart', import.meta.url));
export const HELM: Program = await findHelm();
export const EXAMPLES = ['small', 'three-zones', 'locked-down', 'platform'] as const;

/** The least values of `console.oidc`. */
export const OIDC = {
  issuer: 'https://login.example',
  clientId: 'web',
  secret: 'oidc',
  jwksUrl: 'https://login.example/keys',
};

export interface Release {
  /** The folder of a changed copy of the chart. */
  readonly chart?: string;
  readonly example?: (typeof EXAMPLES)[number] | 'sites';
  /** They override the example. */
  readonly values?: object;
  readonly name?: string;
  readonly kubeVersion?: string;
  /** Further flags of helm. */
  readonly flags?: readonly string[];
}

/** The list of the example: west, east, and north without brokers. */
export const SITES: readonly { readonly name: string; readonly brokers: number; readonly host: string }[] = parse(
  readFileSync(path.join(CHART, 'examples/sites.yaml'), 'utf8'),
).sites;

export function siteRelease(site: string, values: object = {}): Release {
  const replicas = SITES.find(({ name }) => name === site)?.brokers;
  const ofFirst = site === SITES[0]?.name && { provisioning: { config: { 'min.insync.zones': 2 } } };
  return { example: 'sites', values: { site, brokers: { replicas }, ...ofFirst, ...values } };
}

/** Returns the manifests of a release in the namespace `streams`. @throws an error with the message of helm */
async function manifests(release: Release) {
  const { chart = CHART, example, values = {}, name = 'moldau', kubeVersion = '1.35.0', flags = [] } = release;
  const files = [...(example === undefined ? [] : [path.join(CHART, 'examples', `${example}.yaml`)]), '-'];
  const argv = ['template', name, chart, '--namespace', 'streams', '--kube-version', kubeVersion, ...flags];
  const running = promisify(execFile)(HELM.path ?? 'helm', [...argv, ...files.flatMap((file) => ['--values', file])]);
  running.child.stdin?.end(JSON.stringify(values));
  return (await running).stdout;
}

/** Reads manifests as Kubernetes does: as YAML 1.1, in which `n` is false. */
function parseManifests(text: string): Resources {
  return new Resources(parseAllDocuments(text, { version: '1.1' }).map((document) => document.toJS()));
}

export async function render(release: Release): Promise<Resources> {
  return parseManifests(await manifests(release));
}
