/** The current state of the checkout, committed or not, in the forms in which users get it. */
import { readdirSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { run } from './user-program.ts';

const ROOT = path.join(import.meta.dirname, '../..');

/** Writes the files of `npm run pack` into a new folder. Returns their paths. */
export async function packCheckout(folder: string): Promise<string[]> {
  await run(process.execPath, [path.join(ROOT, 'scripts/build/pack.ts'), folder]);
  return readdirSync(folder).map((file) => path.join(folder, file));
}

/** Creates a bare repository with one commit. Returns its hash. */
export async function commitCheckout(repository: string): Promise<string> {
  const git = ['-c', 'user.name=test', '-c', 'user.email=test@localhost', '--git-dir', repository, '--work-tree', ROOT];
  await run('git', ['init', '--quiet', '--bare', repository]);
  await run('git', [...git, 'add', '--all']);
  await run('git', [...git, 'commit', '--quiet', '--message', 'as it stands']);
  return (await run('git', [...git, 'rev-parse', 'HEAD'])).trim();
}
