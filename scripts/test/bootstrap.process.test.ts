import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { beforeEach, describe, expect, test } from 'vitest';
import { needsSystem } from '../../packages/verification/sim-host/src/test-platform.ts';
import { sampled } from '../../test-e2e/support/tier.ts';
import { root } from '../check/check.ts';
import { MadeUpTree } from './made-up-tree.ts';

const SERVING_OPTIONS = `--max-semi-space-size=4${availableParallelism() <= 4 ? ' --v8-pool-size=0' : ''}`;

beforeEach((context) => needsSystem(context, 'POSIX', 'the tests send signals, and their installer starts with #!'));

/**
 * Replaces the package manager. It records each install, and behaves as the file `mode` says. Under the name `npx` it
 * simulates a host with npm and without pnpm.
 */
const PACKAGE_MANAGER = `#!${process.execPath}
const fs = require('node:fs');
const path = require('node:path');
if (process.argv[2] === '--version') { console.log(fs.readFileSync(path.join(__dirname, 'version'), 'utf8')); process.exit(0); }
fs.appendFileSync('installs', process.argv.slice(2).join(' ') + '\\n');
fs.writeFileSync('registry', process.env.pnpm_config_registry ?? '');
fs.mkdirSync('node_modules/.bin', { recursive: true });
const mode = fs.existsSync('mode') ? fs.readFileSync('mode', 'utf8') : '';
if (mode === 'offline') { console.error('Failed to fetch: error sending request'); process.exit(1); }
if (mode === 'hold') {
  fs.writeFileSync('node_modules/half', '');
  fs.watch('.', () => fs.existsSync('go') && process.exit(0));
  console.log('holding');
}
`;

/** Replaces the command. It prints its arguments, and waits for a signal if an argument says so. */
const MAIN = `
const [, , ...args]: string[] = process.argv;
const { NODE_OPTIONS: options = '' } = process.env;
console.log(JSON.stringify({ args, options }));
if (args.includes('wait')) setInterval(() => undefined, 1000);
if (args.includes('handle')) process.on('SIGTERM', () => process.exit(7));
if (args.includes('fail')) process.exit(3);
console.log('up');
`;

/** Replaces a build. It records that it ran, and fails if the file `mode` says so. */
const buildInto = (folder: string): string => `
import fs from 'node:fs';
fs.appendFileSync('builds', '${folder}\\n');
fs.rmSync('${folder}', { recursive: true, force: true });
fs.mkdirSync('${folder}', { recursive: true });
if (fs.existsSync('mode') && fs.readFileSync('mode', 'utf8') === 'broken') process.exit(2);
`;

const scripts = (file: string): string => readFileSync(path.join(root, 'scripts', file), 'utf8');

/** Installers that a host may have on its PATH. */
const INSTALLERS = ['npx', 'pnpm'] as const;
type Installer = (typeof INSTALLERS)[number];

function checkout(...installers: readonly Installer[]): MadeUpTree {
  const tree = new MadeUpTree({
    'package.json': '{ "type": "module" }',
    'pnpm-lock.yaml': 'one',
    'bin/version': '12.0.0',
    'bin/package.json': '{ "type": "commonjs" }',
    'scripts/bootstrap.mjs': scripts('bootstrap.mjs'),
    'scripts/start/builds.mjs': scripts('start/builds.mjs'),
    'scripts/build/build-console.ts': buildInto('dist/console'),
    'scripts/build/build-lib.ts': buildInto('lib'),
    'scripts/moldau.mjs': scripts('moldau.mjs'),
    'scripts/start/start.mjs': scripts('start/start.mjs'),
    'packages/tools/cli/src/main.ts': MAIN,
  });
  for (const installer of installers) {
    tree.write(`bin/${installer}`, PACKAGE_MANAGER);
    chmodSync(path.join(tree.root, 'bin', installer), 0o755);
  }
  return tree;
}

/** One run of the bootstrap, with its output so far. */
class Run implements AsyncDisposable {
  output = '';
  readonly #child: ChildProcess;
  readonly #ended: Promise<number>;
  #onOutput: () => void = () => undefined;

  constructor(tree: MadeUpTree, args: readonly string[], env: Readonly<Record<string, string>> = {}) {
    const { npm_execpath: _, NODE_OPTIONS: __, ...inherited } = process.env;
    this.#child = spawn(process.execPath, [path.join(tree.root, 'scripts/bootstrap.mjs'), ...args], {
      cwd: tree.root,
      env: { ...inherited, PATH: path.join(tree.root, 'bin'), ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    for (const stream of [this.#child.stdout, this.#child.stderr]) {
      stream?.on('data', (chunk: Buffer) => {
        this.output += chunk.toString();
        this.#onOutput();
      });
    }
    this.#ended = once(this.#child, 'close').then(([code]) => code);
  }

  /** Resolves when the text has been printed; fails if the process ends first. */
  async prints(text: string): Promise<void> {
    const printed = new Promise<void>((resolve) => {
      this.#onOutput = () => this.output.includes(text) && resolve();
      this.#onOutput();
    });
    await Promise.race([printed, this.#ended]);
    expect(this.output).toContain(text);
  }

  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }

  exitCode(): Promise<number> {
    return this.#ended;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.signal('SIGTERM');
    await this.#ended;
  }
}

async function runToEnd(tree: MadeUpTree, ...args: string[]): Promise<{ code: number; output: string }> {
  await using run = new Run(tree, args);
  return { code: await run.exitCode(), output: run.output };
}

/** Arguments of the package manager, for each install. */
const installs = (tree: MadeUpTree): string[] =>
  readFileSync(path.join(tree.root, 'installs'), 'utf8').trimEnd().split('\n');

describe.each(sampled(INSTALLERS, 1))('bootstrap with %s on PATH', (installer) => {
  test('only the first start installs, and arguments are passed unchanged', async () => {
    using tree = checkout(installer);
    const first = await runToEnd(tree, 'moldau', 'dev', 'up', '--port', '5');
    expect(first).toMatchObject({ code: 0, output: expect.stringContaining('"args":["dev","up","--port","5"]') });
    expect(first.output).toContain('installed in');
    const second = await runToEnd(tree, 'moldau', 'a b', '');
    expect(second.output).toBe(`{"args":["a b",""],"options":"${SERVING_OPTIONS}"}\nup\n`);
    expect(installs(tree)).toHaveLength(1);
  });

  test('a changed lockfile is installed again', async () => {
    using tree = checkout(installer);
    await runToEnd(tree, 'moldau');
    tree.write('pnpm-lock.yaml', 'two');
    await runToEnd(tree, 'moldau');
    expect(installs(tree)).toHaveLength(2);
  });

  test('only the command docs installs the tools of the site, once for each of their lockfiles', async () => {
    using tree = checkout(installer);
    tree.write('site/main.ts', MAIN);
    tree.write('site/pnpm-lock.yaml', 'one');
    const siteInstalls = path.join(tree.root, 'site/installs');
    await runToEnd(tree, 'moldau');
    await runToEnd(tree, 'prepare');
    expect(existsSync(siteInstalls)).toBe(false);
    expect(await runToEnd(tree, 'docs')).toMatchObject({
      code: 0,
      output: expect.stringContaining('tools of the site'),
    });
    expect((await runToEnd(tree, 'docs')).output).not.toContain('installing');
    tree.write('site/pnpm-lock.yaml', 'two');
    await runToEnd(tree, 'docs');
    expect(readFileSync(siteInstalls, 'utf8').match(/install --frozen-lockfile/g)).toHaveLength(2);
    expect(installs(tree)).toHaveLength(1);
  });

  test('of two concurrent starts one installs and the other waits', async () => {
    using tree = checkout(installer);
    tree.write('mode', 'hold');
    await using first = new Run(tree, ['moldau', 'first']);
    await first.prints('holding');
    await using second = new Run(tree, ['moldau', 'second']);
    await second.prints('waiting for the install');
    tree.write('go', '');
    expect([await first.exitCode(), await second.exitCode()]).toEqual([0, 0]);
    expect(installs(tree)).toHaveLength(1);
  });

  test('a stopped install leaves no process, and the next one deletes node_modules first', async () => {
    using tree = checkout(installer);
    tree.write('mode', 'hold');
    await using run = new Run(tree, ['moldau']);
    await run.prints('holding');
    run.signal('SIGTERM');
    expect(await run.exitCode()).toBe(143);
    expect(existsSync(path.join(tree.root, '.install-lock'))).toBe(false);
    expect(existsSync(path.join(tree.root, 'node_modules/half'))).toBe(true);
    tree.write('mode', '');
    const next = await runToEnd(tree, 'moldau');
    expect(next).toMatchObject({ code: 0, output: expect.stringContaining('deleting node_modules') });
    expect(existsSync(path.join(tree.root, 'node_modules/half'))).toBe(false);
  });

  test('the lock of a dead process is taken over', async () => {
    using tree = checkout(installer);
    tree.write('mode', 'hold');
    await using run = new Run(tree, ['moldau']);
    await run.prints('holding');
    run.signal('SIGKILL');
    await using next = new Run(tree, ['moldau']);
    await next.prints('waiting for the install');
    // Its installer still runs. The next install starts only after that has ended.
    tree.write('mode', '');
    tree.write('go', '');
    expect(await next.exitCode()).toBe(0);
    expect(next.output).toContain('deleting node_modules');
  });

  test('an unreachable registry is reported, and the command does not start', async () => {
    using tree = checkout(installer);
    tree.write('mode', 'offline');
    const { code, output } = await runToEnd(tree, 'moldau');
    expect(code).toBe(1);
    expect(output).toContain('the package registry cannot be reached');
    expect(output).not.toContain('up\n');
  });
});

test("bootstrap program: a user's program runs in the folder where the command was typed", async () => {
  using tree = checkout('pnpm');
  tree.write('shop/order.ts', "console.log(process.cwd().endsWith('shop'), process.argv.slice(2));");
  const typedIn = { npm_execpath: 'npm', INIT_CWD: path.join(tree.root, 'shop') };
  await using run = new Run(tree, ['program', 'order.ts', 'a b'], typedIn);
  expect(await run.exitCode()).toBe(0);
  expect(run.output).toContain("true [ 'a b' ]");
  expect(await runToEnd(tree, 'program')).toMatchObject({ code: 1, output: expect.stringContaining('-- FILE') });
  const missing = await runToEnd(tree, 'program', 'nowhere.ts');
  expect(missing).toMatchObject({ code: 1, output: expect.stringContaining('there is no ') });
});

describe('bootstrap builds', () => {
  const builds = (tree: MadeUpTree): string => readFileSync(path.join(tree.root, 'builds'), 'utf8');

  test('the pages are built for commands that serve them, and again only after a source has changed', async () => {
    using tree = checkout('pnpm');
    await Promise.all([runToEnd(tree, 'moldau', 'dev', 'up'), runToEnd(tree, 'moldau', 'console')]);
    tree.write('packages/services/console-ui/public/index.html', '');
    await runToEnd(tree, 'moldau', 'topic', 'list');
    expect(builds(tree)).toBe('dist/console\n');
    await runToEnd(tree, 'moldau', 'console');
    expect(builds(tree)).toBe('dist/console\ndist/console\n');
  });

  test('a failed build stops the command, and runs again the next time', async () => {
    using tree = checkout('pnpm');
    tree.write('mode', 'broken');
    for (const _ of ['first', 'second']) {
      const { code, output } = await runToEnd(tree, 'moldau', 'console');
      expect(code).toBe(1);
      expect(output).toMatch(/the build of dist\/console\/ failed.*\n$/);
    }
  });

  test('prepare installs only what the build needs, and the next command installs the rest', async () => {
    using tree = checkout('pnpm');
    for (const _ of ['first', 'second']) expect(await runToEnd(tree, 'prepare')).toMatchObject({ code: 0 });
    expect(builds(tree)).toBe('lib\n');
    await runToEnd(tree, 'moldau');
    expect(installs(tree)).toEqual([expect.stringContaining('--filter'), expect.not.stringContaining('--filter')]);
  });

  test('prepare builds nothing for npx in the checkout, but does for npx elsewhere', async () => {
    using tree = checkout('pnpm');
    const isBuiltFrom = async (prefix: string): Promise<boolean> => {
      const env = { npm_command: 'exec', npm_lifecycle_event: 'prepare', npm_config_local_prefix: prefix };
      await using run = new Run(tree, ['prepare'], env);
      expect(await run.exitCode()).toBe(0);
      return existsSync(path.join(tree.root, 'lib'));
    };
    expect(await isBuiltFrom(tree.root)).toBe(false);
    expect(await isBuiltFrom(path.dirname(tree.root))).toBe(true);
  });

  test('prepare keeps the tools of a checkout', async () => {
    using tree = checkout('pnpm');
    tree.write('node_modules/vitest/package.json', '{}');
    await runToEnd(tree, 'prepare');
    expect(installs(tree)).toEqual([expect.not.stringContaining('--filter')]);
  });

  test('the packages of `npm install` are replaced', async () => {
    using tree = checkout('pnpm');
    await runToEnd(tree, 'moldau');
    tree.write('node_modules/.package-lock.json', '{}');
    for (const _ of ['first', 'second']) await runToEnd(tree, 'moldau');
    expect(installs(tree)).toHaveLength(2);
  });
});

test('bootstrap: without pnpm, npx installs the version that wrote the lockfile', async () => {
  using tree = checkout('npx');
  await runToEnd(tree, 'moldau');
  expect(installs(tree)).toEqual([expect.stringMatching(/^--yes pnpm@12\.\d+\.\d+ install --frozen-lockfile /)]);
});

test('bootstrap: the pnpm that npx starts uses the registry of npm', async () => {
  using tree = checkout('npx');
  tree.write('bin/npm', `#!${process.execPath}\nconsole.log('http://127.0.0.1/mirror/');\n`);
  chmodSync(path.join(tree.root, 'bin/npm'), 0o755);
  await runToEnd(tree, 'moldau');
  expect(readFileSync(path.join(tree.root, 'registry'), 'utf8')).toBe('http://127.0.0.1/mirror/');
});

test('bootstrap: a pnpm of another major version is not used', async () => {
  using tree = checkout('pnpm', 'npx');
  tree.write('bin/version', '10.34.9');
  await runToEnd(tree, 'moldau');
  expect(installs(tree)).toEqual([expect.stringMatching(/^--yes pnpm@12/)]);
});

test('bootstrap: without pnpm and npx the error says what to install', async () => {
  using tree = checkout();
  expect(await runToEnd(tree, 'moldau')).toMatchObject({
    code: 1,
    output: expect.stringContaining('neither pnpm 12 nor npx is on PATH'),
  });
});

test.each([
  ['moldau', '/usr/bin/node', ''],
  ['prepare', '/usr/bin/node', ''],
  ['test', '/clone/node_modules/.pnpm/node@24/node_modules/node/bin/node', ', and delete /clone/node_modules'],
])('bootstrap: %s refuses an old Node at %s with the remedy, before the install', async (command, binary, more) => {
  using tree = checkout('npx');
  const version = "Object.defineProperty(process.versions, 'node', { value: '24.24.0' });";
  tree.write('old-node.cjs', `${version} process.execPath = '${binary}';`);
  await using run = new Run(tree, [command], { NODE_OPTIONS: '--require=./old-node.cjs' });
  expect(await run.exitCode()).toBe(1);
  expect(run.output).toBe(`moldau: Node 24.24.0 (${binary}) is too old: install Node 26 or newer${more}\n`);
  expect(existsSync(path.join(tree.root, 'installs'))).toBe(false);
});

test('bootstrap: the install of another platform is replaced', async () => {
  using tree = checkout('pnpm');
  await runToEnd(tree, 'moldau');
  const stamp = 'node_modules/.moldau-installed';
  tree.write(
    stamp,
    JSON.stringify({ ...JSON.parse(readFileSync(path.join(tree.root, stamp), 'utf8')), host: 'aix ppc64' }),
  );
  tree.write('node_modules/native', '');
  expect(await runToEnd(tree, 'moldau')).toMatchObject({ code: 0 });
  expect(existsSync(path.join(tree.root, 'node_modules/native'))).toBe(false);
});

test('start: on Windows a signal is not passed on, because that would kill the command', () => {
  const program = `
    Object.defineProperty(process, 'platform', { value: 'win32' });
    const { start } = await import(${JSON.stringify(new URL('../start/start.mjs', import.meta.url))});
    const ended = start(['--eval', 'process.exit(7)']);
    const isHandled = ['SIGINT', 'SIGBREAK'].every((signal) => process.emit(signal, signal));
    console.log(JSON.stringify([isHandled, await ended]));`;
  expect(execFileSync(process.execPath, ['--input-type=module'], { input: program }).toString()).toBe('[true,7]\n');
});

test('bootstrap: returns the exit code of the command', async () => {
  using tree = checkout('pnpm');
  expect(await runToEnd(tree, 'moldau', 'fail')).toMatchObject({ code: 3 });
});

test.each(['SIGINT', 'SIGTERM', 'SIGHUP'] as const)(
  'bootstrap: forwards %s, and returns 128 + n if the command dies from it',
  async (signal) => {
    using tree = checkout('pnpm');
    await using run = new Run(tree, ['moldau', 'wait']);
    await run.prints('up');
    run.signal(signal);
    expect(await run.exitCode()).toBe({ SIGINT: 130, SIGTERM: 143, SIGHUP: 129 }[signal]);
  },
);

test('bootstrap: under npm the command ends when its parent shell has been stopped', async () => {
  using tree = checkout('pnpm');
  await runToEnd(tree, 'moldau');
  const bootstrap = [process.execPath, path.join(tree.root, 'scripts/bootstrap.mjs'), 'moldau', 'wait'];
  const shell = spawn('/bin/sh', ['-c', '"$0" "$@"; exit', ...bootstrap], {
    env: { ...process.env, npm_execpath: 'npm' },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  await once(shell.stdout, 'data');
  shell.kill('SIGTERM');
  // The stream closes when the last process that has it open has ended.
  await once(shell, 'close');
  expect(shell.signalCode).toBe('SIGTERM');
});

test('bootstrap: a command that handles its signal determines the exit code', async () => {
  using tree = checkout('pnpm');
  await using run = new Run(tree, ['moldau', 'wait', 'handle']);
  await run.prints('up');
  run.signal('SIGTERM');
  expect(await run.exitCode()).toBe(7);
});

test('bootstrap: removes hooks of other tools from NODE_OPTIONS and keeps limits', async () => {
  using tree = checkout('pnpm');
  await runToEnd(tree, 'moldau');
  await using run = new Run(tree, ['moldau'], {
    NODE_OPTIONS: '--max-old-space-size=512 --no-experimental-require-module',
  });
  await run.exitCode();
  expect(run.output).toContain(`"options":"${SERVING_OPTIONS} --max-old-space-size=512"`);
  expect(run.output).toContain('ignored --no-experimental-require-module');
});

test('bootstrap: an unknown command and a missing file are errors', async () => {
  using tree = checkout('pnpm');
  expect(await runToEnd(tree, 'dance')).toMatchObject({ code: 1, output: expect.stringContaining('usage:') });
  expect(await runToEnd(tree, 'bench')).toMatchObject({ code: 1, output: expect.stringContaining('not part of this') });
});
