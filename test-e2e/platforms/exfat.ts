import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { installDebian } from '../support/debian.ts';
import { required } from '../support/installed.ts';
import { Running } from '../support/user-program.ts';
import {
  copyPrograms,
  DISK_TESTS,
  installProject,
  type Machine,
  PROJECT_COMMANDS,
  ROOT,
  type Setup,
  SHELL_ENV,
  USER_FOLDER,
} from './machine.ts';

/** Mounts a sparse image at $0, until SIGTERM or for an hour. A detached loop device goes away with its last user. */
const MOUNT = `
  truncate --size 16G image
  mkfs.exfat --cluster-size 32K image
  device=$(losetup --find --show image)
  exec 3<"$device"
  losetup --detach "$device"
  mount.exfat-fuse -o umask=077 "$device" "$0"
  trap 'umount --lazy "$0"' EXIT
  echo "mounted by $$."
  sleep 3600`;

/**
 * Linux, with the packed files, and with all data on exFAT. Like the file systems of macOS and Windows, it keeps the case
 * of a name and ignores it. The mount has a namespace of its own.
 */
export async function exfatMachine({ scratch, stack, packed }: Setup): Promise<Machine> {
  const tools = required(await installDebian('exfat', ['exfat-fuse', 'exfatprogs']));
  // The packages lie above the mount, because exFAT has no links.
  await installProject(scratch, await packed());
  const point = path.join(scratch, USER_FOLDER);
  mkdirSync(point);
  const holder = new Running('unshare', ['--mount', 'bash', '-ec', MOUNT, point], {
    cwd: scratch,
    env: {
      PATH: `${tools}/sbin:${tools}/usr/sbin:/usr/sbin:/usr/bin`,
      LD_LIBRARY_PATH: `${tools}/lib/x86_64-linux-gnu:${tools}/usr/lib/x86_64-linux-gnu`,
    },
  });
  stack.defer(() => holder.stop());
  const [, pid] = await holder.says(/mounted by (\d+)\./);
  const folder = `/proc/${pid}/root${point}`;
  copyPrograms(folder);
  const start = (cwd: string, line: string, env: Readonly<Record<string, string>>): Running =>
    new Running('nsenter', [`--target=${pid}`, '--mount', 'env', '--chdir', cwd, 'sh', '-c', line], {
      env: { ...SHELL_ENV, ...env },
    });
  return {
    folder,
    profiles: path.join(folder, 'moldau/profiles'),
    commands: { ...PROJECT_COMMANDS, moldau: '../node_modules/.bin/moldau' },
    start: (line) => start(point, line, { XDG_CONFIG_HOME: point }),
    startDiskTests: () => start(ROOT, DISK_TESTS, { TMPDIR: point }),
  };
}
