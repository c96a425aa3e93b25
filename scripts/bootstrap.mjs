/**
 * Entry point of a checkout: plain JavaScript, which runs before anything is installed, and can refuse an old Node.
 *
 *   node scripts/bootstrap.mjs COMMAND [ARGS]
 *
 * It installs the packages of pnpm-lock.yaml if node_modules does not match it, and starts Node directly: npm, npx and
 * the shell scripts in node_modules/.bin cost a second each and swallow signals.
 *
 * The command `prepare` only builds lib/. A package manager runs it in an install from git.
 *
 * State files in the checkout:
 * - node_modules/.moldau-installed {lockfile, scope, host}: the install is complete.
 * - node_modules/.moldau-installing: an install did not finish. The next one deletes node_modules first.
 * - site/node_modules/.moldau-installed {lockfile, host}: the tools of the site are installed. Only `docs` needs them.
 * - .install-lock {pid, installer, host}: the running install or build, which touches the file regularly.
 */
import { spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { BUILDS, hashSources, isBuilt, markBuilt, packageFolders, stampCommit } from './start/builds.mjs';
import { onSignals, packageManagerCommand, servingEnvironment, start, whyNodeIsRefused } from './start/start.mjs';

const PNPM_VERSION = '12.31.0';
/** A lock that was not touched for this long, while this process watched it, belongs to a dead process. */
const LOCK_SILENT_MS_MAX = 15_000;
const LOCK_TOUCH_MS = 2_000;
const LOCK_POLL_MS = 200;
/** Two processes that find the same stale lock both write their own. After this time the last one written is valid. */
const LOCK_SETTLE_MS = 150;
/** Length of the installer's output that is kept to find the reason of a failure. */
const OUTPUT_TAIL_CHARS = 8_000;

/** In the spelling of the file system. With `c:` for `C:`, Node would load a module again when a link leads to it. */
const root = fs.realpathSync.native(path.dirname(path.dirname(fileURLToPath(import.meta.url))));
const modules = path.join(root, 'node_modules');
const installedFile = path.join(modules, '.moldau-installed');
const installingFile = path.join(modules, '.moldau-installing');
/** npm writes this file. It installs the root's dependencies before it runs `prepare`. */
const npmFile = path.join(modules, '.package-lock.json');
const lockFile = path.join(root, '.install-lock');
const windows = process.platform === 'win32';
/** What an install is valid for. It has the native packages of one platform, and on Windows its links are absolute. */
const host = [process.platform, process.arch, ...(windows ? [root] : [])].join(' ');

/** File and first arguments that each command starts. `program` starts a file of the user. */
const COMMANDS = {
  moldau: ['packages/tools/cli/src/main.ts'],
  sim: ['packages/verification/sim/src/main.ts'],
  failover: ['packages/verification/chaos/src/failover/main.ts'],
  interop: ['scripts/run-tests/interop.ts'],
  bench: ['packages/verification/bench/src/main.ts'],
  test: ['scripts/run-tests/test.ts', 'quick'],
  'test:e2e': ['scripts/run-tests/test.ts', 'e2e'],
  'test:nightly': ['scripts/run-tests/test.ts', 'nightly'],
  'test:kubernetes': ['scripts/run-tests/test.ts', 'kubernetes'],
  kubernetes: ['test-e2e/kubernetes/main.ts'],
  check: ['scripts/check/check.ts'],
  tidy: ['scripts/check/tidy.ts'],
  gen: ['scripts/build/gen.ts'],
  lib: ['scripts/build/build-lib.ts', '--write-dependencies'],
  pack: ['scripts/build/pack.ts'],
  docs: ['site/main.ts'],
  format: ['node_modules/@biomejs/biome/bin/biome', 'check', '--write', '.'],
  program: [],
};

/** Options of NODE_OPTIONS that the command keeps. Other options often load a hook of another tool. */
const NODE_OPTIONS_KEPT =
  /^--(max-old-space-size|max-semi-space-size|v8-pool-size|stack-trace-limit|inspect|trace-|report-|heap|cpu-prof|use-|dns-result-order|no-deprecation|no-warnings|enable-source-maps)/;

/** Options that a package manager passes to its scripts, and that would make npx or pnpm install something else. */
const CALLER_OPTIONS = /^npm_config_(force|global|location|package|call|omit|include|production)$/i;

/** The options with which pnpm adds only the bundler and Preact to the root's packages. */
const BUILD_FILTERS = ['--prod', '--filter=@moldau/scripts', '--filter=@moldau/console-ui'];

/** A failure that is reported to the user without a stack. */
class BootstrapError extends Error {}

const say = (line) => process.stderr.write(`moldau: ${line}\n`);

/** Runs one command to its end and returns the exit code for this process. */
export async function run([command, ...args]) {
  try {
    const refusal = whyNodeIsRefused();
    if (refusal !== undefined) throw new BootstrapError(refusal);
    if (command === 'prepare') {
      if (isLinkedByNpx()) return 0;
      await ensureBuilt(BUILDS.lib, () => ensureInstalled(hasTools() ? 'all' : 'build'));
      stampCommit(root);
      return 0;
    }
    if (!Object.hasOwn(COMMANDS, command ?? '')) {
      const commands = [...Object.keys(COMMANDS), 'prepare'].join('|');
      throw new BootstrapError(`usage: node scripts/bootstrap.mjs ${commands} [arguments]`);
    }
    const what = command === 'program' ? programOf(args) : ownFile(command, args);
    await ensureInstalled('all');
    if (command === 'docs') await ensureSiteTools();
    if (mayServePages(command, args)) await ensureBuilt(BUILDS.pages);
    return await startCommand(what, command);
  } catch (error) {
    if (!(error instanceof BootstrapError)) throw error;
    say(error.message);
    return 1;
  }
}

/**
 * Whether `npx moldau` was typed in this checkout. npx then links the checkout into its cache and runs `prepare`, but
 * the command runs the sources. For `npx GIT_URL` the prefix is the user's project, and lib/ is needed.
 */
function isLinkedByNpx() {
  const { npm_command: command, npm_lifecycle_event: event, npm_config_local_prefix: prefix } = process.env;
  return command === 'exec' && event === 'prepare' && prefix !== undefined && fs.realpathSync.native(prefix) === root;
}

/** Whether the development tools are installed. An install for the build alone would remove them. */
function hasTools() {
  return fs.existsSync(path.join(modules, 'vitest'));
}

function mayServePages(command, args) {
  if (command !== 'moldau') return command === 'program';
  return args.includes('console') || (args.includes('dev') && args.includes('up'));
}

/** Runs a build unless it matches the sources. `prepare` is called only if it must run, so it may install. */
export async function ensureBuilt(build, prepare) {
  const sources = hashSources(root);
  if (isBuilt(root, build, sources)) return;
  await prepare?.();
  const release = await lockInstall();
  try {
    if (isBuilt(root, build, sources)) return;
    // Its output goes to stderr, because stdout belongs to the command that follows.
    const code = await start([path.join(root, build.script)], {
      env: childEnvironment(),
      stdio: ['ignore', 2, 2],
    });
    if (code !== 0)
      throw new BootstrapError(`the build of ${build.folder}/ failed (exit code ${code}); see its output above`);
    markBuilt(root, build, sources);
  } finally {
    await release();
  }
}

function ownFile(command, args) {
  const [file, ...first] = COMMANDS[command];
  const entry = path.join(root, file);
  if (!fs.existsSync(entry)) throw new BootstrapError(`"${command}" is not part of this checkout: no ${file}`);
  return [entry, ...first, ...args];
}

/** Returns a user's program with its arguments. Its path is relative to the folder where the command was typed. */
function programOf([file, ...args]) {
  if (file === undefined) throw new BootstrapError('give a file to run: npm run program -- FILE [arguments]');
  const entry = path.resolve(typedIn(), file);
  if (!fs.existsSync(entry)) throw new BootstrapError(`there is no ${entry}`);
  // With this condition `moldau/client` and the other exports of package.json are the sources, not lib/.
  return ['--conditions=moldau-source', entry, ...args];
}

/**
 * Returns the folder where the command was typed. npm changes to the folder of package.json and stores the original
 * one.
 */
function typedIn() {
  return process.env.npm_execpath === undefined ? process.cwd() : (process.env.INIT_CWD ?? process.cwd());
}

/** Installs packages of the lockfile: `all`, or those that the `build` needs. */
async function ensureInstalled(scope) {
  const lockfile = hashLockfile(root);
  if (isInstalled(lockfile, scope)) return;
  const release = await lockInstall();
  try {
    if (isInstalled(lockfile, scope)) return;
    const startedAt = performance.now();
    await install(scope);
    if (scope === 'all') linkCommand();
    fs.writeFileSync(installedFile, JSON.stringify({ lockfile, scope, host }));
    await rm(installingFile, { force: true });
    say(`installed in ${((performance.now() - startedAt) / 1000).toFixed(1)} s`);
  } finally {
    await release();
  }
}

/** Installs the packages of site/, which has a lockfile of its own. */
async function ensureSiteTools() {
  const folder = path.join(root, 'site');
  const stampFile = path.join(folder, 'node_modules', path.basename(installedFile));
  const stamp = JSON.stringify({ lockfile: hashLockfile(folder), host });
  const hasStamp = () => JSON.stringify(readJson(stampFile)) === stamp;
  if (hasStamp()) return;
  const release = await lockInstall();
  try {
    if (hasStamp()) return;
    await rm(path.dirname(stampFile), { recursive: true, force: true, maxRetries: 3 });
    await runPnpm('the tools of the site', folder, []);
    fs.writeFileSync(stampFile, stamp);
  } finally {
    await release();
  }
}

function hashLockfile(folder) {
  return createHash('sha256')
    .update(fs.readFileSync(path.join(folder, 'pnpm-lock.yaml')))
    .digest('hex');
}

/** Whether there is a complete install of this lockfile, with at least this scope. */
function isInstalled(lockfile, scope) {
  const stamp = readJson(installedFile);
  if (stamp?.lockfile !== lockfile || fs.existsSync(installingFile) || fs.existsSync(npmFile)) return false;
  return !isForAnotherHost(stamp) && (stamp.scope !== 'build' || scope === 'build');
}

/** Whether the install was made elsewhere, as when Windows and WSL share a checkout. */
function isForAnotherHost(stamp) {
  return stamp?.host !== undefined && stamp.host !== host;
}

/** Makes `npx moldau` run this checkout from every folder in it, and never a foreign package with that name. */
function linkCommand() {
  const link = path.join(modules, '.bin', 'moldau');
  if (windows) {
    // A link needs special rights there. npx looks for the file without an extension, and cmd.exe runs the other.
    fs.writeFileSync(link, '#!/bin/sh\nexec node "$(dirname "$0")/../../scripts/moldau.mjs" "$@"\n');
    fs.writeFileSync(`${link}.cmd`, '@node "%~dp0..\\..\\scripts\\moldau.mjs" %*\r\n');
  } else if (!fs.existsSync(link)) fs.symlinkSync(path.join('..', '..', 'scripts', 'moldau.mjs'), link);
}

/** Waits for the exclusive right to install or build. Returns a function that releases it. */
async function lockInstall() {
  const mine = { pid: process.pid, host: os.hostname(), nonce: Math.random() };
  let seen = '';
  let seenAt = 0;
  let told = false;
  while (!tryCreate(lockFile, JSON.stringify(mine))) {
    const holder = readJson(lockFile);
    const state = `${holder?.nonce} ${fs.statSync(lockFile, { throwIfNoEntry: false })?.mtimeMs}`;
    if (state !== seen) [seen, seenAt] = [state, performance.now()];
    const silent = performance.now() - seenAt > LOCK_SILENT_MS_MAX;
    if (silent || (holder?.host === mine.host && !alive(holder.pid) && !alive(holder.installer))) {
      const temporary = `${lockFile}.${process.pid}`;
      fs.writeFileSync(temporary, JSON.stringify(mine));
      fs.renameSync(temporary, lockFile);
      await delay(LOCK_SETTLE_MS);
      if (readJson(lockFile)?.nonce === mine.nonce) break;
      continue;
    }
    if (!told) say(`waiting for the install of process ${holder?.pid ?? '?'}`);
    told = true;
    await delay(LOCK_POLL_MS);
  }
  // This only shows that the process is alive. If another process has replaced the lock, the touch has no effect.
  const touch = setInterval(() => fs.utimes(lockFile, new Date(), new Date(), () => undefined), LOCK_TOUCH_MS);
  return async () => {
    clearInterval(touch);
    await rm(lockFile, { force: true });
  };
}

/** Installs exactly the packages of the lockfile. If the last attempt did not finish, it deletes node_modules first. */
async function install(scope) {
  const stamp = readJson(installedFile);
  if (fs.existsSync(installingFile)) {
    say('the last install did not finish: deleting node_modules and starting again');
    await removeModules();
  } else if (fs.existsSync(npmFile) || stamp?.scope === 'build' || isForAnotherHost(stamp)) {
    // pnpm would keep parts of such an install.
    await removeModules();
  }
  fs.mkdirSync(modules, { recursive: true });
  await rm(installedFile, { force: true });
  fs.writeFileSync(installingFile, '');
  await runPnpm('dependencies', root, scope === 'build' ? BUILD_FILTERS : []);
}

/** Installs the lockfile of a folder with the host's pnpm, or with ours through npx. */
async function runPnpm(what, folder, filters) {
  const own = spawnSync(...packageManagerCommand('pnpm', ['--version']), { encoding: 'utf8', cwd: os.tmpdir() });
  const found = own.status === 0 && major(own.stdout) === major(PNPM_VERSION);
  const [tool, ...first] = found ? ['pnpm'] : ['npx', '--yes', `pnpm@${PNPM_VERSION}`];
  const args = [
    ...first,
    'install',
    '--frozen-lockfile',
    // The age of each version was checked when it entered the lockfile. Another check would need the network.
    '--trust-lockfile',
    ...filters,
    '--ignore-scripts',
    '--reporter=append-only',
    '--config.confirmModulesPurge=false',
  ];
  say(`installing ${what} with pnpm ${found ? own.stdout.trim() : PNPM_VERSION} (once for each lockfile)`);
  const { error, code, signal, tail } = await runInstaller(tool, args, folder, found ? {} : registryOfNpm());
  if (error?.code === 'ENOENT') {
    throw new BootstrapError(
      `neither pnpm ${major(PNPM_VERSION)} nor npx is on PATH. Install Node.js with npm and try again.`,
    );
  }
  if (code !== 0) throw new BootstrapError(whyInstallFailed(error, code, signal, tail));
}

/** Returns the variable that gives pnpm the registry of npm. pnpm reads neither npm's variables nor its global file. */
function registryOfNpm() {
  const { status, stdout } = spawnSync(...packageManagerCommand('npm', ['config', 'get', 'registry']), {
    encoding: 'utf8',
  });
  return status === 0 ? { pnpm_config_registry: stdout.trim() } : {};
}

/**
 * Runs the installer as the leader of its own process group, so that a signal to the group stops npx, its shell and
 * pnpm. Its output goes to stderr, because stdout belongs to the command that follows.
 */
async function runInstaller(tool, args, cwd, defaults) {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !CALLER_OPTIONS.test(name)));
  const child = spawn(...packageManagerCommand(tool, args), {
    cwd,
    env: { ...defaults, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: !windows,
  });
  const lock = readJson(lockFile);
  if (child.pid !== undefined && lock) fs.writeFileSync(lockFile, JSON.stringify({ ...lock, installer: child.pid }));
  let tail = '';
  const keep = (chunk) => {
    process.stderr.write(chunk);
    tail = (tail + chunk).slice(-OUTPUT_TAIL_CHARS);
  };
  child.stdout.on('data', keep);
  child.stderr.on('data', keep);
  let stoppedBy;
  const unhook = onSignals((signal) => {
    say(`${signal}: stopping the install`);
    stopGroup(child, stoppedBy ? 'SIGKILL' : 'SIGTERM');
    stoppedBy ??= signal;
  });
  const result = await new Promise((resolve) => {
    child.on('error', (error) => resolve({ error }));
    child.on('close', (code, signal) => resolve({ code, signal }));
  });
  unhook();
  if (stoppedBy) {
    await rm(lockFile, { force: true });
    process.exit(128 + os.constants.signals[stoppedBy]);
  }
  return { ...result, tail };
}

function stopGroup(child, signal) {
  if (child.exitCode !== null || child.signalCode !== null || child.pid === undefined) return;
  // Windows has no such groups, and `kill` would end only cmd.exe.
  if (windows) spawnSync('taskkill', ['/pid', String(child.pid), '/t', '/f']);
  else process.kill(-child.pid, signal);
}

function whyInstallFailed(error, code, signal, tail) {
  const ended = error?.message ?? (signal ? `ended by ${signal}` : `exit code ${code}`);
  if (/ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ECONNRESET|ETIMEDOUT|ENETUNREACH|error sending request/.test(tail)) {
    return `the install failed (${ended}): the package registry cannot be reached. Check network and proxy, then try again.`;
  }
  if (/ENOSPC|No space left/.test(tail)) return `the install failed (${ended}): the disk is full.`;
  if (/OUTDATED_LOCKFILE/.test(tail)) {
    return `the install failed (${ended}): a package.json changed without pnpm-lock.yaml. Run: npx pnpm@${PNPM_VERSION} install`;
  }
  return `the install failed (${ended}); see its output above. The next start deletes node_modules and tries again.`;
}

async function removeModules() {
  for (const folder of ['.', 'scripts', 'test-e2e', ...packageFolders(root)]) {
    await rm(path.join(root, folder, 'node_modules'), { recursive: true, force: true, maxRetries: 3 });
  }
}

/** Runs the command in this terminal. Resolves with its exit code. */
async function startCommand(args, command) {
  const env = childEnvironment();
  const cwd = command === 'program' ? typedIn() : process.cwd();
  try {
    return await start(args, { env: command === 'moldau' ? servingEnvironment(env) : env, cwd });
  } catch (error) {
    throw new BootstrapError(`cannot start ${process.execPath}: ${error.message}`);
  }
}

function childEnvironment() {
  const env = { ...process.env, NODE_COMPILE_CACHE: path.join(modules, '.cache', 'node-compile') };
  keepNodeOptions(env);
  return env;
}

function keepNodeOptions(env) {
  const given = env.NODE_OPTIONS?.match(/(?:[^\s"]|"(?:\\.|[^"])*")+/g) ?? [];
  const dropped = given.filter((option) => !NODE_OPTIONS_KEPT.test(option));
  if (dropped.length === 0) return;
  say(`NODE_OPTIONS: ignored ${dropped.join(' ')}`);
  env.NODE_OPTIONS = given.filter((option) => NODE_OPTIONS_KEPT.test(option)).join(' ');
}

function major(version) {
  return Number.parseInt(version, 10);
}

function alive(pid) {
  if (!Number.isInteger(pid)) return false;
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return error.code === 'EPERM';
  }
}

function readJson(file) {
  try {
    return JSON.parse(fs.readFileSync(file, 'utf8'));
  } catch (error) {
    // The file is missing, or another process is just writing it.
    if (error.code === 'ENOENT' || error instanceof SyntaxError) return undefined;
    throw error;
  }
}

function tryCreate(file, text) {
  try {
    fs.writeFileSync(file, text, { flag: 'wx' });
    return true;
  } catch (error) {
    if (error.code === 'EEXIST') return false;
    throw error;
  }
}

// An old Node has no `import.meta.main`, and would end without its message.
if (process.argv[1] && fs.realpathSync(process.argv[1]) === fileURLToPath(import.meta.url)) {
  process.exitCode = await run(process.argv.slice(2));
}
