/** The programs that render and validate the chart. One that cannot be installed is reported with the reason. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { ensureInstalled } from '@moldau/harness';
import { installConda } from '../../support/conda.ts';
import { type Installed, orMissing } from '../../support/installed.ts';
import { installPython } from '../../support/python.ts';

const HELM_VERSION = '4.2.0';
const VALIDATE_VERSION = '1.37.0';

/** The path of a program, or the reason why there is none. */
export type Program =
  { readonly path: string; readonly missing?: never } | { readonly path?: never; readonly missing: string };

export function onPath(name: string): string | undefined {
  const { PATH = '' } = process.env;
  return PATH.split(path.delimiter)
    .map((folder) => path.join(folder, name))
    .find((file) => existsSync(file));
}

/** Takes the helm of the machine, else that of conda-forge, else builds it, which takes minutes. */
export async function findHelm(): Promise<Program> {
  const own = onPath('helm');
  if (own !== undefined) return { path: own };
  if (onPath('micromamba') !== undefined) {
    return programIn(await installConda('helm', [`kubernetes-helm=${HELM_VERSION}`]), 'bin/helm');
  }
  if (onPath('go') === undefined) return { missing: 'there is no helm, and neither micromamba nor go to install it' };
  const module = `helm.sh/helm/v4/cmd/helm@v${HELM_VERSION}`;
  const wanted = { name: 'helm', packages: [module], signal: new AbortController().signal };
  const building = ensureInstalled(wanted, (bin, run) => run('go', ['install', module], { GOBIN: bin }));
  return programIn(await orMissing(building), 'helm');
}

/** Arguments of Python that run kubernetes-validate. Left alone, it parses megabytes of schemas for each resource. */
export const VALIDATE: readonly string[] = [
  '-c',
  `import functools, sys
from kubernetes_validate import __main__, utils
utils.schema_contents = functools.cache(utils.schema_contents)
sys.exit(__main__.main())`,
];

/** Returns a Python with kubernetes-validate. The package contains the schemas of Kubernetes, so it needs no cluster. */
export async function findKubernetesValidate(): Promise<Program> {
  const found = await installPython('kubernetes-validate', [`kubernetes-validate==${VALIDATE_VERSION}`]);
  return programIn(found, 'bin/python');
}

function programIn(found: Installed, file: string): Program {
  return found.missing === undefined ? { path: path.join(found.folder, file) } : { missing: found.missing };
}
