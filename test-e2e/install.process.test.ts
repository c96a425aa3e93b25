import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { cached } from './support/installed.ts';
import { IS_NIGHTLY } from './support/tier.ts';
import { type Options, Running, run } from './support/user-program.ts';

/*
 * Moldau as its users install it: into an empty folder, from packed files or from git, with npm and with pnpm. Its
 * dependencies, the package managers and the Nodes come from the registry.
 */

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const PROGRAMS = fileURLToPath(new URL('install', import.meta.url));
const TSC = path.join(ROOT, 'node_modules/typescript/bin/tsc');
/** The version with which the checkout installs its dependencies. */
const PNPM = /PNPM_VERSION = '(.+)'/.exec(readFileSync(path.join(ROOT, 'scripts/bootstrap.mjs'), 'utf8'))?.[1];
const INSTALL_TIMEOUT_MS = 300_000;
const RUN_TIMEOUT_MS = 120_000;

/** The package of each installer, its command, and the flags that it needs for a git address. */
const INSTALLERS = {
  'npm 10': { spec: 'npm@10.9.11', command: ['npm', 'install', '--no-audit', '--no-fund'], git: [] },
  'npm 11': { spec: 'npm@11.21.3', command: ['npm', 'install', '--no-audit', '--no-fund'], git: [] },
  'npm 12': { spec: 'npm@12.2.3', command: ['npm', 'install', '--no-audit', '--no-fund'], git: ['--allow-git=all'] },
  pnpm: { spec: `pnpm@${PNPM}`, command: ['pnpm', 'add'], git: ['--allow-build=moldau@ADDRESS#COMMIT'] },
} as const;
type Installer = keyof typeof INSTALLERS;
/** The Nodes that install, and the oldest ones for clients, for a cluster and for a Connect worker. 24 is this one. */
const NODES = { '20': '20.20.2', '22': '22.24.0', '22.12': '22.12.0', '22.15': '22.15.0', '22.16': '22.16.0' } as const;
/** Prefix of the libraries in programs. */
const WAYS = { packed: '@moldau/', git: 'moldau/' } as const;
type Way = keyof typeof WAYS;
const TYPES = `@types/node@${/"@types\/node": (.+)/.exec(readFileSync(path.join(ROOT, 'pnpm-workspace.yaml'), 'utf8'))?.[1]}`;

/** One way to install: a cell of the table. */
interface Cell {
  readonly installer: Installer;
  readonly way: Way;
  readonly node: '20' | '22' | '24';
}

/** The installations that every run makes, by their folders. Programs run in these. */
const SAMPLE = {
  'npm-packed': { installer: 'npm 12', way: 'packed', node: '22' },
  'npm-git': { installer: 'npm 10', way: 'git', node: '20' },
  'pnpm-packed': { installer: 'pnpm', way: 'packed', node: '20' },
  'pnpm-git': { installer: 'pnpm', way: 'git', node: '24' },
} as const satisfies Record<string, Cell>;

/** The cells outside the sample. npm 12 does not run on Node 20. */
const OTHER_CELLS = (Object.keys(INSTALLERS) as Installer[])
  .flatMap((installer) => (Object.keys(WAYS) as Way[]).map((way) => ({ installer, way })))
  .flatMap((pair) => (['20', '22', '24'] as const).map((node): Cell => ({ ...pair, node })))
  .filter(({ installer, node }) => installer !== 'npm 12' || node !== '20')
  .filter((cell) => !Object.values(SAMPLE).some((each) => isDeepStrictEqual(each, cell)));

const OLDEST_NODES = { cluster: '22.16', client: '22.12' } as const;
const PINNED_NODES = { cluster: '24', client: '24' } as const;
/** Installations whose cluster runs on the oldest Nodes. The others use the pinned one. At night each uses both. */
const ON_OLDEST_NODES = ['npm-packed', 'pnpm-git'];

/** A slow program, so only one installation has it. npm puts the zod of Moldau where the program finds it. */
const WITH_SCHEMAS = { program: 'schemas.mts', installed: 'npm-packed' };
const TOO_OLD = 'Warning: the libraries of Moldau need Node 22.12 or newer, and this is 20.20.2';
const COMMAND = path.join('node_modules', '.bin', 'moldau');

const scratch = mkdtempSync(path.join(tmpdir(), 'moldau-install-'));
/** The `moldau` commands of all installations share the pinned Node that the first one fetches. */
const SHARED_CACHE = { XDG_CACHE_HOME: path.join(scratch, 'cache') };
/** Folders with a `node` binary. */
const nodes: Record<keyof typeof NODES | '24', string> = {
  '20': await nodeFolder('20'),
  '22': await nodeFolder('22'),
  '22.12': await nodeFolder('22.12'),
  '22.15': await nodeFolder('22.15'),
  '22.16': await nodeFolder('22.16'),
  '24': path.dirname(process.execPath),
};
/** Sources of each way to install. */
const sources: Record<Way, readonly string[]> = { packed: [], git: [] };
let commit = '';

beforeAll(async () => {
  const packages = path.join(scratch, 'packages');
  mkdirSync(packages);
  await run(process.execPath, [path.join(ROOT, 'scripts/pack.ts'), packages]);
  sources.packed = readdirSync(packages).map((file) => path.join(packages, file));

  // The current state of the checkout, committed or not.
  const repository = path.join(scratch, 'moldau.git');
  const git = ['-c', 'user.name=test', '-c', 'user.email=test@localhost', '--git-dir', repository, '--work-tree', ROOT];
  await run('git', ['init', '--quiet', '--bare', repository]);
  await run('git', [...git, 'add', '--all']);
  await run('git', [...git, 'commit', '--quiet', '--message', 'as it stands']);
  commit = (await run('git', [...git, 'rev-parse', 'HEAD'])).trim();
  sources.git = [`git+file://${repository}`];
}, INSTALL_TIMEOUT_MS);

afterAll(() => rmSync(scratch, { recursive: true, force: true }));

describe.each(Object.entries(SAMPLE))('installation %s', (installed, cell) => {
  const { way } = cell;
  const folder = path.join(scratch, installed);
  const hasSchemas = installed === WITH_SCHEMAS.installed;
  const files = readdirSync(PROGRAMS).filter((name) => hasSchemas || name !== WITH_SCHEMAS.program);

  test(`table: ${cell.installer}, ${way}, Node ${cell.node}`, { timeout: INSTALL_TIMEOUT_MS }, async () => {
    await install(cell, folder, [TYPES]);
    await probe(cell, folder);
  });

  test('programs compile with its types', { timeout: RUN_TIMEOUT_MS }, async () => {
    for (const name of files) {
      const text = readFileSync(path.join(PROGRAMS, name), 'utf8');
      writeFileSync(path.join(folder, name), text.replaceAll('@moldau/', WAYS[way]));
    }
    const strict = ['--strict', '--allowJs', '--checkJs', '--target', 'es2023', '--types', 'node', '--outDir', 'out'];
    for (const [module, resolution] of [
      ['esnext', 'bundler'],
      ['nodenext', 'nodenext'],
    ] as const) {
      const kind = ['--module', module, '--moduleResolution', resolution];
      await run(process.execPath, [TSC, ...strict, ...kind, ...files], { cwd: folder });
    }
  });

  const sampled = ON_OLDEST_NODES.includes(installed) ? OLDEST_NODES : PINNED_NODES;
  const pairs = IS_NIGHTLY ? [OLDEST_NODES, PINNED_NODES] : [sampled];
  test.each(pairs)(
    'a cluster on Node $cluster with programs on Node $client',
    { timeout: RUN_TIMEOUT_MS },
    async (used) => {
      const data = ['--data', `data-${used.cluster}`];
      const options = { cwd: folder, node: nodes[used.cluster] };
      const up = new Running('npx', ['moldau', 'dev', 'up', '--port', '0', ...data], options);
      try {
        const [, server = ''] = await up.says(/^ready in .* grpc ([\d.:]+)/m);
        await up.says(/^prices [1-9]\d*\/s acknowledged/m);
        const client = { cwd: folder, node: nodes[used.client] };
        await run(COMMAND, ['-b', server, 'topic', 'create', 'typed', 'module', 'common'], client);
        for (const program of ['out/typed.mjs', 'module.mjs', 'common.cjs']) {
          const said = await run('node', [program, server, path.parse(program).name], client);
          expect(said).toMatch(/^partition \d: FORTY-TWO$/m);
        }
        const [, site = '', registry = ''] = await up.says(/^console (\S+) registry (\S+) /m);
        expect(await (await fetch(site)).text()).toContain('main.js');
        if (hasSchemas && used.cluster === '22.16') {
          await run('node', ['out/schemas.mjs', server, site, registry], options);
        }
        await run(COMMAND, ['dev', 'down', ...data], client);
        expect(await up.ended).toBe(0);
      } finally {
        await up.stop();
      }
    },
  );
});

describe.each(['npm-packed', 'pnpm-git'])('tests of users with %s', (installed) => {
  const cwd = path.join(scratch, installed);

  test.each(['22.15', '24'] as const)(
    'node:test on Node %s can start a cluster',
    { timeout: RUN_TIMEOUT_MS },
    async (node) => {
      const said = await run('node', ['--test', 'cluster.test.mjs', 'cluster.test.cjs'], { cwd, node: nodes[node] });
      expect(said).toMatch(/^. pass 2$/m);
    },
  );
});

describe.each(['npm-git', 'pnpm-packed'])('streams and connectors of users with %s', (installed) => {
  test('a connector in a worker feeds a topology with state on disk', { timeout: RUN_TIMEOUT_MS }, async () => {
    const said = await run('node', ['out/pipeline.mjs'], { cwd: path.join(scratch, installed), node: nodes['22.16'] });
    expect(said).toMatch(/^tea 2$/m);
  });
});

describe('an outdated Node', () => {
  const cwd = path.join(scratch, 'pnpm-packed');
  /** With an empty cache, npm fails at once. */
  const offline = {
    XDG_CACHE_HOME: path.join(scratch, 'empty'),
    npm_config_cache: path.join(scratch, 'empty'),
    npm_config_offline: 'true',
  };

  test('two commands that fetch the pinned Node at once both run, and the next needs no registry', async () => {
    const cache = { XDG_CACHE_HOME: path.join(scratch, 'raced') };
    const version = (env: Record<string, string>) => run(COMMAND, ['version'], { cwd, node: nodes['20'], env });
    for (const said of await Promise.all([version(cache), version(cache)])) expect(said).toMatch(/\b24\.\d+\.\d+\s*$/);
    expect(await version({ ...offline, ...cache })).not.toContain('fetching');
    expect(readdirSync(cache.XDG_CACHE_HOME, { recursive: true })).toEqual([
      'moldau',
      expect.stringMatching(/^moldau.node-/),
      expect.stringMatching(/node$/),
    ]);
  });

  test('without the pinned Node, the error of the command says why, and which version it needs', async () => {
    const running = new Running(COMMAND, ['--version'], { cwd, node: nodes['20'], env: offline });
    expect(await running.ended).toBe(1);
    expect(running.output).toMatch(/^moldau: cannot fetch the pinned Node: npm failed: .*ENOTCACHED/m);
    expect(running.output).toMatch(/^moldau: this is Node 20.20.2: install Node 22.12 or newer\n$/m);
  });

  test('without the pinned Node, the error of a broker says which version it needs', async () => {
    const running = new Running(COMMAND, ['server'], { cwd, node: nodes['22.12'], env: offline });
    expect(await running.ended).toBe(1);
    expect(running.output).toMatch(/^error: zstd needs Node 22.15 or newer, and this is 22.12.0\n$/m);
  });

  test.each(['@moldau/client', '@moldau/testing', '@moldau/streams', '@moldau/connect', 'moldau/connectors'])(
    'the import of %s says which version it needs',
    async (library) => {
      const imported = run('node', ['--eval', `import('${library}')`], { cwd, node: nodes['20'] });
      expect(await imported).toContain(TOO_OLD);
    },
  );
});

if (IS_NIGHTLY) {
  test.for(OTHER_CELLS.map((cell) => [cell.installer, cell.way, cell.node, cell] as const))(
    'table: %s, %s, Node %s',
    { timeout: INSTALL_TIMEOUT_MS },
    async ([, , , cell]) => {
      const folder = path.join(scratch, Object.values(cell).join('-').replace(' ', ''));
      await install(cell, folder, []);
      await probe(cell, folder);
      rmSync(folder, { recursive: true });
    },
  );

  test('from git without scripts, the command says what to do', { timeout: INSTALL_TIMEOUT_MS }, async () => {
    const cwd = path.join(scratch, 'no-scripts');
    await install({ installer: 'npm 11', way: 'git', node: '24' }, cwd, ['--ignore-scripts']);
    await expect(run(COMMAND, ['version'], { cwd })).rejects.toThrow(/:\nmoldau: this copy was not built: .*\n$/);
  });
}

/** Installs Moldau into a new project. */
async function install({ installer, way, node }: Cell, folder: string, more: readonly string[]): Promise<void> {
  mkdirSync(folder);
  writeFileSync(path.join(folder, 'package.json'), '{}');
  const { spec, command, git } = INSTALLERS[installer];
  const [program, ...args] = command;
  const options = { cwd: folder, node: nodes[node], installer: path.join(await modulesOf(spec), '.bin') };
  expect(await run(program, ['--version'], options)).toBe(`${spec.split('@')[1]}\n`);
  const flags = git.map((flag) => flag.replace('ADDRESS#COMMIT', `${sources.git}#${commit}`));
  await run(program, [...args, ...(way === 'git' ? flags : []), ...sources[way], ...more], options);
  const secondNodes = readdirSync(path.join(folder, 'node_modules')).filter((name) => /^node-(linux|win)/.test(name));
  expect(secondNodes).toEqual([]);
}

/** Checks that the command runs, and that a library works or names the Node that it needs. */
async function probe({ way, node }: Cell, cwd: string): Promise<void> {
  const options: Options = { cwd, node: nodes[node], env: SHARED_CACHE };
  expect(await run(COMMAND, ['version'], options)).toMatch(
    RegExp(`\\b${node === '20' ? 24 : node}\\.\\d+\\.\\d+\\s*$`),
  );
  const program = `const { startCluster } = await import('${WAYS[way]}testing');
    const cluster = await startCluster({ topics: ['t'] });
    console.log('offset', (await cluster.client().producer().send('t', { value: new Uint8Array(1) })).offset);
    await cluster.close();`;
  const said = run('node', ['--input-type=module', '--eval', program], options);
  if (node === '20') await expect(said).rejects.toThrow('needs Node 22.15 or newer, and this is 20.20.2');
  else expect(await said).toMatch(/^offset 0n$/m);
}

async function nodeFolder(name: keyof typeof NODES): Promise<string> {
  const platform = `node-${process.platform}-${process.arch}`;
  return path.join(await modulesOf(`${platform}@${NODES[name]}`), platform, 'bin');
}

/** Returns a node_modules with one package of the registry. Later runs use it again. */
async function modulesOf(spec: string): Promise<string> {
  const folder = path.join(ROOT, 'node_modules/.cache/install', spec);
  await cached(folder, async () => {
    await run('npm', ['install', '--no-audit', '--no-fund', '--prefix', folder, spec], { cwd: folder });
  });
  return path.join(folder, 'node_modules');
}
