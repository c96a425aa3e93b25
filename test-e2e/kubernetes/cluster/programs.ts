import { mkdirSync, symlinkSync } from 'node:fs';
import { machine } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { folderOf } from '../../interop/install.ts';
import { installConda } from '../../support/conda.ts';
import { unpackDebian } from '../../support/debian.ts';
import { cached, required } from '../../support/installed.ts';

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
const UNPACKED = folderOf('kubernetes', DEBIAN);
export const CNI_PLUGINS: string = path.join(UNPACKED, 'usr/lib/cni');

/** Downloads the programs of a cluster, once. Returns the variables with which they run. @throws StepError */
export async function installPrograms(): Promise<Record<string, string>> {
  const [conda] = await Promise.all([
    installConda('kubernetes', CONDA).then(required),
    cached(UNPACKED, unpack).then(required),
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

async function unpack(folder: string): Promise<void> {
  await unpackDebian(folder, DEBIAN);
  // An installation would make these links. The legacy variant needs less of the kernel.
  mkdirSync(path.join(folder, 'bin'), { recursive: true });
  for (const name of ['iptables', 'ip6tables'].flatMap((tool) => [tool, `${tool}-save`, `${tool}-restore`])) {
    symlinkSync('../usr/sbin/xtables-legacy-multi', path.join(folder, 'bin', name));
  }
}
