/**
 * The builds of a checkout, and whether they match the sources. Plain JavaScript for any Node >= 20, because it runs
 * before anything is installed. A complete build has the file `.sources`, with the hash of what it was built from.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';

/** The folder of each build, and the script that replaces this folder. */
export const BUILDS = {
  lib: { folder: 'lib', script: 'scripts/build/build-lib.ts' },
  pages: { folder: 'dist/console', script: 'scripts/build/build-console.ts' },
};

/** What a build can read: in the root, and in the folder of each package. */
const ROOT_INPUTS = [
  ...Object.values(BUILDS).map(({ script }) => script),
  'scripts/build/built-in-packages.ts',
  'scripts/build/node-check.mjs',
  'scripts/build/packages.ts',
  'pnpm-lock.yaml',
  'pnpm-workspace.yaml',
  'tsconfig.base.json',
  'tsconfig.browser.json',
];
const PACKAGE_INPUTS = ['package.json', 'public', 'src'];

/** Returns the hash of the names and contents of all inputs. Times would change when a checkout is copied. */
export function hashSources(root) {
  const hash = createHash('sha256');
  const add = (file) => {
    const stat = fs.statSync(path.join(root, file), { throwIfNoEntry: false });
    if (stat?.isFile()) hash.update(`${file} ${stat.size}\n`).update(fs.readFileSync(path.join(root, file)));
    if (stat?.isDirectory()) for (const name of fs.readdirSync(path.join(root, file)).sort()) add(`${file}/${name}`);
  };
  for (const file of ROOT_INPUTS) add(file);
  for (const folder of packageFolders(root)) for (const input of PACKAGE_INPUTS) add(`${folder}/${input}`);
  return hash.digest('hex');
}

/** Returns `packages/GROUP/NAME` of each package. */
export function packageFolders(root) {
  const subfolders = (folder) =>
    fs
      .readdirSync(path.join(root, folder), { withFileTypes: true })
      .filter((entry) => entry.isDirectory())
      .map((entry) => `${folder}/${entry.name}`);
  return subfolders('packages').flatMap(subfolders).sort();
}

/** Whether the build is complete, and was made from the sources with this hash. */
export function isBuilt(root, { folder }, sources) {
  const stamp = path.join(root, folder, '.sources');
  return fs.existsSync(stamp) && fs.readFileSync(stamp, 'utf8') === sources;
}

/** Records that the build is complete. */
export function markBuilt(root, { folder }, sources) {
  fs.writeFileSync(path.join(root, folder, '.sources'), sources);
}

/** The file in `lib/` that has the commit, for `moldau version`. It is no input of the hash, so a commit causes no build. */
export const COMMIT_FILE = '.commit';
const COMMIT_DIGITS = 12;

/** Records the commit in `lib/`. Where it is unknown, as in the build of the image, a `lib/` that was kept keeps its own. */
export function stampCommit(root) {
  const commit = commitOf(root);
  if (commit !== undefined) fs.writeFileSync(path.join(root, BUILDS.lib.folder, COMMIT_FILE), `${commit}\n`);
}

/** Returns the commit of a clone or an archive, with `-dirty` if a tracked file has changes. Undefined if it is unknown. */
export function commitOf(root) {
  const archived = path.join(root, 'scripts/build/archived-commit.txt');
  const text = fs.existsSync(archived) ? fs.readFileSync(archived, 'utf8') : '';
  const head = git(root, 'rev-parse', '--verify', 'HEAD');
  if (head === undefined) return /^[0-9a-f]{40}/.test(text) ? text.slice(0, COMMIT_DIGITS) : undefined;
  // Untracked files do not count: a package manager leaves its lockfile in the clone from which it installs.
  const changes = git(root, 'status', '--porcelain', '--untracked-files=no');
  return head.slice(0, COMMIT_DIGITS) + (changes === '' ? '' : '-dirty');
}

/**
 * Returns the output of git; undefined if it fails or is not installed. Only a repository in `root` itself is asked. One
 * around it, or one that the variables of a hook name, is the user's.
 */
function git(root, ...args) {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('GIT_')));
  const own = ['--no-optional-locks', '--git-dir=.git', '--work-tree=.'];
  const { status, stdout } = spawnSync('git', [...own, ...args], { cwd: root, env, encoding: 'utf8' });
  return status === 0 ? stdout : undefined;
}
