/**
 * Entry point of a checkout: plain JavaScript for any Node >= 20, which runs before anything is installed.
 *
 *   node scripts/bootstrap.mjs COMMAND [ARGS]
 *
 * It installs the packages of pnpm-lock.yaml if node_modules does not match it, selects a Node that runs TypeScript,
 * and starts that directly: npm, npx and the shell scripts in node_modules/.bin cost a second each and swallow signals.
 *
 * State files in the checkout:
 * node_modules/.moldau-installed   {lockfile, node}: the install is complete; `node` is the binary, which was started
 * once   node_modules/.moldau-installing  an install started and did not finish: the next one deletes node_modules
 * first   .install-lock                    {pid, installer, host}: the running install, which touches the file
 * regularly
 */
import { spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { onSignals, servingEnvironment, start } from './start.mjs';

const PNPM_VERSION = '10.34.9';
/** The first Node that runs TypeScript sources without a flag. All tests run on it. */
const NODE_MAJOR_MIN = 24;
/** A lock that was not touched for this long, while this process watched it, belongs to a dead process. */
const LOCK_SILENT_MS_MAX = 15_000;
const LOCK_TOUCH_MS = 2_000;
const LOCK_POLL_MS = 200;
/** Two processes that find the same stale lock both write their own. After this time the last one written is valid. */
const LOCK_SETTLE_MS = 150;
/** Length of the installer's output that is kept to find the reason of a failure. */
const OUTPUT_TAIL_CHARS = 8_000;

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)));
const modules = path.join(root, 'node_modules');
const installedFile = path.join(modules, '.moldau-installed');
const installingFile = path.join(modules, '.moldau-installing');
const lockFile = path.join(root, '.install-lock');
const windows = process.platform === 'win32';

/** File and first arguments that each command starts. `program` starts a file of the user. */
const COMMANDS = {
  moldau: ['packages/tools/cli/src/main.ts'],
  sim: ['packages/verification/sim/src/main.ts'],
  failover: ['packages/verification/chaos/src/failover/main.ts'],
  interop: ['scripts/interop.ts'],
  bench: ['packages/verification/bench/src/main.ts'],
  test: ['scripts/test.ts', 'quick'],
  'test:e2e': ['scripts/test.ts', 'e2e'],
  'test:nightly': ['scripts/test.ts', 'nightly'],
  check: ['scripts/check.ts'],
  tidy: ['scripts/tidy.ts'],
  gen: ['scripts/gen-proto.ts'],
  lib: ['scripts/build-lib.ts'],
  pack: ['scripts/pack.ts'],
  format: ['node_modules/@biomejs/biome/bin/biome', 'check', '--write', '.'],
  program: [],
};

/** Options of NODE_OPTIONS with the same meaning for every Node. Other options often load a hook of another tool. */
const NODE_OPTIONS_KEPT =
  /^--(max-old-space-size|max-semi-space-size|stack-trace-limit|inspect|trace-|report-|heap|cpu-prof|use-|dns-result-order|no-deprecation|no-warnings|enable-source-maps)/;

/** A failure that is reported to the user without a stack. */
class BootstrapError extends Error {}

const say = (line) => process.stderr.write(`moldau: ${line}\n`);

/** Runs one command to its end and returns the exit code for this process. */
export async function run([command, ...args]) {
  try {
    if (!Object.hasOwn(COMMANDS, command ?? '')) {
      throw new BootstrapError(`usage: node scripts/bootstrap.mjs ${Object.keys(COMMANDS).join('|')} [arguments]`);
    }
    const what = command === 'program' ? programOf(args) : ownFile(command, args);
    return await startCommand(await ensureInstalled(), what, command);
  } catch (error) {
    if (!(error instanceof BootstrapError)) throw error;
    say(error.message);
    return 1;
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
  return [entry, ...args];
}

/**
 * Returns the folder where the command was typed. npm changes to the folder of package.json and stores the original
 * one.
 */
function typedIn() {
  return process.env.npm_execpath === undefined ? process.cwd() : (process.env.INIT_CWD ?? process.cwd());
}

/** Returns the Node to use, after the packages of the lockfile are installed. */
async function ensureInstalled() {
  const lockfile = createHash('sha256')
    .update(fs.readFileSync(path.join(root, 'pnpm-lock.yaml')))
    .digest('hex');
  const before = installedNode(lockfile);
  if (before) return before;
  refuseHopelessPlatform();
  const release = await lockInstall();
  try {
    const meanwhile = installedNode(lockfile);
    if (meanwhile) return meanwhile;
    const startedAt = performance.now();
    await install();
    const node = pickNode();
    linkCommand();
    fs.writeFileSync(installedFile, JSON.stringify({ lockfile, node }));
    fs.rmSync(installingFile, { force: true });
    say(`installed in ${((performance.now() - startedAt) / 1000).toFixed(1)} s`);
    return node;
  } finally {
    release();
  }
}

/**
 * Returns the Node of a complete install for this lockfile. If the host has another Node than then, it is checked
 * again.
 */
function installedNode(lockfile) {
  const stamp = readJson(installedFile);
  if (stamp?.lockfile !== lockfile || fs.existsSync(installingFile)) return undefined;
  const usable = stamp.node === process.execPath ? hostIsNewEnough() : fs.existsSync(stamp.node);
  return usable ? stamp.node : undefined;
}

/** npm puts node_modules/.bin first on PATH, so the running Node may be the pinned one and not the host's. */
function hostIsNewEnough() {
  return major(process.versions.node) >= NODE_MAJOR_MIN && !process.execPath.startsWith(modules + path.sep);
}

/** Name of the package with the Node binary for this platform. */
function nodePackage() {
  return `node-${windows ? 'win' : process.platform}-${process.arch}`;
}

function refuseHopelessPlatform() {
  const { optionalDependencies = {} } = readJson(path.join(root, 'node', 'package.json')) ?? {};
  if (hostIsNewEnough() || Object.hasOwn(optionalDependencies, nodePackage())) return;
  throw new BootstrapError(
    `Node ${process.versions.node} is too old, and there is no pinned Node for ${process.platform} ${process.arch}. ` +
      `Install Node ${NODE_MAJOR_MIN} or newer and run the command again.`,
  );
}

/** Returns the host's Node if it is new enough, else the pinned one. Either has been started successfully. */
function pickNode() {
  if (hostIsNewEnough()) return process.execPath;
  const binary = path.join(modules, nodePackage(), 'bin', windows ? 'node.exe' : 'node');
  const probe = spawnSync(binary, ['--version'], { encoding: 'utf8' });
  if (probe.status === 0 && major(probe.stdout.trim().slice(1)) >= NODE_MAJOR_MIN) return binary;
  const why = probe.error?.message ?? (probe.stderr.trim() || probe.stdout.trim() || `signal ${probe.signal}`);
  throw new BootstrapError(
    `the pinned Node does not run here (${binary}: ${why}). Install Node ${NODE_MAJOR_MIN} or newer and try again.`,
  );
}

/** Makes `npx moldau` run this checkout from every folder in it, and never a foreign package with that name. */
function linkCommand() {
  const link = path.join(modules, '.bin', 'moldau');
  if (!windows && !fs.existsSync(link)) fs.symlinkSync(path.join('..', '..', 'scripts', 'moldau.mjs'), link);
}

/** Waits for the exclusive right to install. Returns a function that releases it. */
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
  return () => {
    clearInterval(touch);
    fs.rmSync(lockFile, { force: true });
  };
}

/** Installs exactly the packages of the lockfile. If the last attempt did not finish, it deletes node_modules first. */
async function install() {
  if (fs.existsSync(installingFile)) {
    say('the last install did not finish: deleting node_modules and starting again');
    removeModules();
  }
  fs.mkdirSync(modules, { recursive: true });
  fs.rmSync(installedFile, { force: true });
  fs.writeFileSync(installingFile, '');
  const own = spawnSync('pnpm', ['--version'], { encoding: 'utf8', cwd: os.tmpdir(), shell: windows });
  const found = own.status === 0 && major(own.stdout) === major(PNPM_VERSION);
  const [tool, ...first] = found ? ['pnpm'] : ['npx', '--yes', `pnpm@${PNPM_VERSION}`];
  const args = [
    ...first,
    'install',
    '--frozen-lockfile',
    '--reporter=append-only',
    '--config.confirmModulesPurge=false',
  ];
  say(`installing dependencies with pnpm ${found ? own.stdout.trim() : PNPM_VERSION} (once for each lockfile)`);
  const { error, code, signal, tail } = await runInstaller(tool, args);
  if (error?.code === 'ENOENT') {
    throw new BootstrapError('neither pnpm 10 nor npx is on PATH. Install Node.js with npm and try again.');
  }
  if (code !== 0) throw new BootstrapError(whyInstallFailed(error, code, signal, tail));
}

/**
 * Runs the installer as the leader of its own process group, so that a signal to the group stops npx, its shell and
 * pnpm. Its output goes to stderr, because stdout belongs to the command that follows.
 */
async function runInstaller(tool, args) {
  const child = spawn(tool, args, { cwd: root, stdio: ['ignore', 'pipe', 'pipe'], detached: !windows, shell: windows });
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
    fs.rmSync(lockFile, { force: true });
    process.exit(128 + os.constants.signals[stoppedBy]);
  }
  return { ...result, tail };
}

function stopGroup(child, signal) {
  if (child.exitCode !== null || child.signalCode !== null || child.pid === undefined) return;
  if (windows) child.kill(signal);
  else process.kill(-child.pid, signal);
}

function whyInstallFailed(error, code, signal, tail) {
  const ended = error?.message ?? (signal ? `ended by ${signal}` : `exit code ${code}`);
  if (/ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ECONNRESET|ETIMEDOUT|ENETUNREACH|META_FETCH_FAIL|fetch failed/.test(tail)) {
    return `the install failed (${ended}): the package registry cannot be reached. Check network and proxy, then try again.`;
  }
  if (/ENOSPC/.test(tail)) return `the install failed (${ended}): the disk is full.`;
  if (/OUTDATED_LOCKFILE/.test(tail)) {
    return `the install failed (${ended}): a package.json changed without pnpm-lock.yaml. Run: npx pnpm@${PNPM_VERSION} install`;
  }
  return `the install failed (${ended}); see its output above. The next start deletes node_modules and tries again.`;
}

function removeModules() {
  for (const folder of [root, ...subfolders(path.join(root, 'packages')).flatMap(subfolders)]) {
    fs.rmSync(path.join(folder, 'node_modules'), { recursive: true, force: true, maxRetries: 3 });
  }
}

function subfolders(folder) {
  const entries = fs.existsSync(folder) ? fs.readdirSync(folder, { withFileTypes: true }) : [];
  return entries.filter((entry) => entry.isDirectory()).map((entry) => path.join(folder, entry.name));
}

/** Runs the command in this terminal. Resolves with its exit code. */
async function startCommand(node, args, command) {
  const env = { ...process.env, NODE_COMPILE_CACHE: path.join(modules, '.cache', 'node-compile') };
  keepNodeOptions(env);
  const cwd = command === 'program' ? typedIn() : process.cwd();
  try {
    return await start(node, args, { env: command === 'moldau' ? servingEnvironment(env) : env, cwd });
  } catch (error) {
    throw new BootstrapError(`cannot start ${node}: ${error.message}`);
  }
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

if (process.argv[1] && fs.realpathSync(process.argv[1]) === fileURLToPath(import.meta.url)) {
  process.exitCode = await run(process.argv.slice(2));
}
