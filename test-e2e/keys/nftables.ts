import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { installDebian } from '../support/debian.ts';
import type { Installed } from '../support/installed.ts';

const SCRIPT = `#!/bin/sh
here=$(dirname "$0")
LD_LIBRARY_PATH=$(printf %s: "$here"/usr/lib/*-linux-gnu "$here"/lib/*-linux-gnu) exec "$here/usr/sbin/nft" "$@"
`;

/** Returns a folder with the program `nft`. */
export function installNftables(): Promise<Installed> {
  return installDebian('nftables', ['nftables'], async (folder) =>
    writeFileSync(path.join(folder, 'nft'), SCRIPT, { mode: 0o755 }),
  );
}
