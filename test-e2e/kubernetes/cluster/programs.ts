import { mkdirSync, symlinkSync } from 'node:fs';
import { machine } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { installConda } from '../../support/conda.ts';
import { debianFolder, installDebian } from '../../support/debian.ts';
import { required } from '../../support/installed.ts';

const CONDA = [
  ...['server', 'node', 'client'].map((part) => `kubernetes-${part}=1.34.3`),
  'kubernetes-helm=4.2.0',
  'etcd=3.4.16',
  'coredns=1.8.4',
];
const DEBIAN = [
  'containerd',
  'runc',
  'containernetworking-plugins',
  'iptables',
  'iproute2',
  'docker.io',
  'tini',
  'procps',
  'curl',
];
const UNPACKED = debianFolder('kubernetes', DEBIAN);
export const CNI_PLUGINS: string = path.join(UNPACKED, 'usr/lib/cni');

/** Downloads the programs of a cluster, once. Returns the variables with which they run. @throws StepError */
export async function installPrograms(): Promise<Record<string, string>> {
  const [conda] = await Promise.all([
    installConda('kubernetes', CONDA).then(required),
    installDebian('kubernetes', DEBIAN, linkIptables).then(required),
  ]);
  const unpacked = (...folders: string[]): string[] => folders.map((folder) => path.join(UNPACKED, folder));
  const libraries = `lib/${machine()}-linux-gnu`;
  const own = [path.dirname(process.execPath), path.join(conda, 'bin'), ...unpacked('bin', 'usr/bin', 'usr/sbin')];
  return {
    PATH: [...own, '/usr/bin:/bin:/usr/sbin:/sbin'].join(':'),
    LD_LIBRARY_PATH: unpacked(libraries, `usr/${libraries}`).join(':'),
    XTABLES_LIBDIR: path.join(UNPACKED, 'usr', libraries, 'xtables'),
  };
}

/** Makes the links that an installation would make. The legacy variant needs less of the kernel. */
async function linkIptables(folder: string): Promise<void> {
  mkdirSync(path.join(folder, 'bin'), { recursive: true });
  for (const name of ['iptables', 'ip6tables'].flatMap((tool) => [tool, `${tool}-save`, `${tool}-restore`])) {
    symlinkSync('../usr/sbin/xtables-legacy-multi', path.join(folder, 'bin', name));
  }
}
