/**
 * The first program in the namespaces of a guest: `node guest-init.ts PLAN`. It hides all that belongs to the whole
 * computer, and then starts the servers. The guest ends when one of them does.
 */
import assert from 'node:assert';
import { execFileSync, spawn } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { until } from '../../support/until.ts';

export interface Server {
  readonly argv: readonly [string, ...string[]];
  /** The next server starts when this file exists. */
  readonly socket?: string;
}

export interface GuestPlan {
  readonly name: string;
  /** The guest's disk. */
  readonly folder: string;
  readonly hierarchies: readonly string[];
  readonly servers: readonly Server[];
}

/** These sysctls have no namespace. A kubelet needs these values, so it gets private files that have them. */
const SYSCTLS = {
  'vm/overcommit_memory': 1,
  'vm/panic_on_oom': 0,
  'kernel/panic': 10,
  'kernel/panic_on_oops': 1,
  'kernel/keys/root_maxkeys': 1_000_000,
  'kernel/keys/root_maxbytes': 25_000_000,
};

assert.equal(process.pid, 2, 'this program changes mounts, and must run in the namespaces of bootGuest');
const plan: GuestPlan = JSON.parse(readFileSync(process.argv[2] ?? '', 'utf8'));
execFileSync('hostname', [plan.name]);
execFileSync('ip', ['link', 'set', 'lo', 'up']);
isolateFiles(plan);
isolateKernel(plan);
// A kubelet needs this. unshare has made all mounts private, so none spreads to the hub.
mount('--make-rshared', '/');
for (const server of plan.servers) await start(server);

/** The default paths of the servers lead to the guest's folder. The rest of the root file system is read-only. */
function isolateFiles({ folder }: GuestPlan): void {
  mount('--bind', folder, folder);
  mount('--types=tmpfs', 'tmpfs', '/run');
  for (const place of ['/var/lib', '/var/log']) {
    mkdirSync(path.join(folder, place), { recursive: true });
    mount('--bind', path.join(folder, place), place);
  }
  for (const place of ['/run/etc', '/run/etc-work', '/run/tmp']) mkdirSync(place);
  mount('--types=overlay', '--options=lowerdir=/etc,upperdir=/run/etc,workdir=/run/etc-work', 'overlay', '/etc');
  rmSync('/etc/resolv.conf', { force: true });
  writeFileSync('/etc/resolv.conf', '');
  mount('--options=remount,bind,ro', '/');
}

/** Makes the settings of the kernel read-only. Each hierarchy gets the guest's cgroup as its root. */
function isolateKernel({ hierarchies }: GuestPlan): void {
  mount('--types=sysfs', '--read-only', 'sysfs', '/sys');
  mount('--types=tmpfs', 'tmpfs', '/sys/fs/cgroup');
  for (const hierarchy of hierarchies) {
    const options = hierarchy === 'systemd' ? 'none,name=systemd' : hierarchy;
    const kind = hierarchy === 'unified' ? ['--types=cgroup2'] : ['--types=cgroup', `--options=${options}`];
    mount(...kind, '--mkdir', 'cgroup', `/sys/fs/cgroup/${hierarchy}`);
  }
  for (const part of ['vm', 'kernel', 'fs']) mount('--bind', '--read-only', `/proc/sys/${part}`, `/proc/sys/${part}`);
  for (const [name, value] of Object.entries(SYSCTLS)) {
    const file = `/run/sysctl-${path.basename(name)}`;
    writeFileSync(file, `${value}\n`);
    mount('--bind', file, `/proc/sys/${name}`);
  }
}

async function start({ argv: [program, ...argv], socket }: Server): Promise<void> {
  const env = { ...process.env, TMPDIR: '/run/tmp' };
  spawn(program, argv, { env, cwd: '/', stdio: 'inherit' }).once('exit', (code, signal) => {
    throw new Error(`${program} ended with ${code ?? signal}`);
  });
  if (socket !== undefined) await until(`${program} listens`, () => existsSync(socket));
}

function mount(...argv: readonly string[]): void {
  execFileSync('mount', argv);
}
