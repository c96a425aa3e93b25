import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { startCluster } from '@moldau/testing';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { commitCheckout, packCheckout } from '../support/checkout.ts';
import { installPostgres } from '../support/databases.ts';
import { required } from '../support/installed.ts';
import { NIGHTLY, sampled, sized } from '../support/tier.ts';
import { Running, run } from '../support/user-program.ts';
import {
  INSTALLERS,
  type Installer,
  installInstaller,
  installUserTools,
  OLD_NODE_FOLDER,
  runTool,
} from '../support/user-tools.ts';
import { checkRestarts } from './restarts.ts';
import { checkShop } from './shop.ts';

/*
 * Moldau as its users install it: into an empty folder, from packed files or from git, with npm and with pnpm. Its
 * dependencies, the package managers, the runtimes and the tools of users come from the registry.
 */

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const PROGRAMS = fileURLToPath(new URL('programs', import.meta.url));
/** Programs for bundlers, Jest, Bun and Deno. */
const RUNTIME_PROGRAMS = fileURLToPath(new URL('runtimes', import.meta.url));
const TSC = path.join(ROOT, 'node_modules/typescript/bin/tsc');
const INSTALL_TIMEOUT_MS = 300_000;
const RUN_TIMEOUT_MS = 120_000;

/** Prefix of the libraries in programs. */
const WAYS = { packed: '@moldau/', git: 'moldau/' } as const;
type Way = keyof typeof WAYS;
const TYPES = `@types/node@${/"@types\/node": (.+)/.exec(readFileSync(path.join(ROOT, 'pnpm-workspace.yaml'), 'utf8'))?.[1]}`;

/** One way to install: a cell of the table. */
interface Cell {
  readonly installer: Installer;
  readonly way: Way;
}

/** The installations in which programs run, by their folders. */
const INSTALLATIONS = {
  'npm-packed': { installer: 'npm 12', way: 'packed' },
  'npm-git': { installer: 'npm 10', way: 'git' },
  'pnpm-packed': { installer: 'pnpm', way: 'packed' },
  'pnpm-git': { installer: 'pnpm', way: 'git' },
} as const satisfies Record<string, Cell>;
type Installation = keyof typeof INSTALLATIONS;
/** Those that every run makes: each package manager and each way once. */
const SAMPLE: readonly Installation[] = ['npm-packed', 'pnpm-git'];
const MADE = sized({ usual: SAMPLE, nightly: Object.keys(INSTALLATIONS) as Installation[] });

const OTHER_CELLS = (Object.keys(INSTALLERS) as Installer[])
  .flatMap((installer) => (Object.keys(WAYS) as Way[]).map((way) => ({ installer, way })))
  .filter((cell) => !Object.values(INSTALLATIONS).some((each) => isDeepStrictEqual(each, cell)));

/** A slow program, so only one installation has it. npm puts the zod of Moldau where the program finds it. */
const WITH_SCHEMAS = { program: 'schemas.mts', installed: 'npm-packed' };
const FASTIFY = 'fastify@5.12.10';
const SIGTERMS = sized({ usual: 4, nightly: 50 });
const COMMAND = path.join('node_modules', '.bin', 'moldau');

// Not in a hook, whose timeout would depend on the network.
for (const tool of await installUserTools()) required(tool);
const postgres = await installPostgres();

const scratch = mkdtempSync(path.join(tmpdir(), 'moldau-install-'));
/** Sources of each way to install. */
const sources: Record<Way, readonly string[]> = { packed: [], git: [] };
let commit = '';

beforeAll(async () => {
  sources.packed = await packCheckout(path.join(scratch, 'packages'));
  const repository = path.join(scratch, 'moldau.git');
  commit = await commitCheckout(repository);
  sources.git = [`git+file://${repository}`];
}, INSTALL_TIMEOUT_MS);

afterAll(() => rmSync(scratch, { recursive: true, force: true }));

describe.each(MADE)('installation %s', (installed) => {
  const cell = INSTALLATIONS[installed];
  const { way } = cell;
  const folder = path.join(scratch, installed);
  const hasSchemas = installed === WITH_SCHEMAS.installed;
  const files = readdirSync(PROGRAMS).filter((name) => hasSchemas || name !== WITH_SCHEMAS.program);

  test(`table: ${cell.installer}, ${way}`, { timeout: INSTALL_TIMEOUT_MS }, async () => {
    await install(cell, folder, [TYPES]);
    await probe(cell, folder);
  });

  test('programs compile with its types', { timeout: RUN_TIMEOUT_MS }, async () => {
    copyPrograms(PROGRAMS, files, folder, way);
    const strict = ['--strict', '--allowJs', '--checkJs', '--target', 'esnext', '--types', 'node', '--outDir', 'out'];
    for (const [module, resolution] of [
      ['esnext', 'bundler'],
      ['nodenext', 'nodenext'],
    ] as const) {
      const kind = ['--module', module, '--moduleResolution', resolution];
      await run(process.execPath, [TSC, ...strict, ...kind, ...files], { cwd: folder });
    }
  });

  // The sample has one cluster, on which all programs run.
  // Each step is a test, because on a busy machine all of them together need more than the time of one run.
  describe.each(sized({ usual: hasSchemas ? [installed] : [], nightly: [installed] }))('a cluster of %s', () => {
    const options = { cwd: folder };
    const step = { timeout: RUN_TIMEOUT_MS };
    let up: Running;
    const server = async (): Promise<string> => (await up.says(/^ready in .* grpc ([\d.:]+)/m))[1] ?? '';
    const services = async (): Promise<string[]> => (await up.says(/^console (\S+) registry (\S+) /m)).slice(1);

    beforeAll(() => {
      const size = sized({ usual: ['--brokers', '1', '--controllers', '1'], nightly: [] });
      // If the installation has failed, npx must not fetch a foreign package with this name.
      const env = { npm_config_yes: 'false' };
      up = new Running('npx', ['moldau', 'dev', 'up', '--port', '0', ...size], { ...options, env });
      return () => up.stop();
    });
    beforeEach(({ onTestFailed }) =>
      onTestFailed(() => void process.stderr.write(`the cluster has printed:\n${up.output}`)),
    );

    test('it starts with its example and its console', step, async () => {
      await up.says(/^prices [1-9]\d*\/s acknowledged/m);
      const [site = ''] = await services();
      expect(await (await fetch(site)).text()).toContain('main.js');
    });

    test('the command creates topics, and each kind of module produces and consumes', step, async () => {
      await run(COMMAND, ['-b', await server(), 'topic', 'create', 'typed', 'module', 'common'], options);
      for (const program of ['out/typed.mjs', 'module.mjs', 'common.cjs']) {
        const said = await run('node', [program, await server(), path.parse(program).name], options);
        expect(said).toMatch(/^partition \d: FORTY-TWO$/m);
      }
    });

    if (hasSchemas) {
      test('the parts that load files of their own work', step, async () => {
        await run('node', ['out/schemas.mjs', await server(), ...(await services())], options);
      });
    }

    test('the command stops it', step, async () => {
      await run(COMMAND, ['dev', 'down'], options);
      expect(await up.ended).toBe(0);
    });
  });
});

describe.each(SAMPLE)('tests of users with %s', (installed) => {
  const cwd = path.join(scratch, installed);

  test('the libraries have the classes of the client', { timeout: RUN_TIMEOUT_MS }, async () => {
    expect(await run('node', ['out/classes.mjs'], { cwd })).toMatch(/^same classes$/m);
  });

  test('node:test can start a cluster', { timeout: RUN_TIMEOUT_MS }, async () => {
    expect(await run('node', ['--test', 'cluster.test.mjs', 'cluster.test.cjs'], { cwd })).toMatch(/^. pass 2$/m);
  });
});

describe.each(sized({ usual: ['pnpm-git'], nightly: ['npm-git', 'pnpm-packed'] }))(
  'streams and connectors of users with %s',
  (installed) => {
    test('a connector in a worker feeds a topology with state on disk', { timeout: RUN_TIMEOUT_MS }, async () => {
      const said = await run('node', ['out/pipeline.mjs'], { cwd: path.join(scratch, installed) });
      expect(said).toMatch(/^tea 2$/m);
    });
  },
);

describe.each(sized<Installation[]>({ usual: ['npm-packed'], nightly: ['npm-packed', 'pnpm-git'] }))(
  'other tools with %s',
  (installed) => {
    const cwd = path.join(scratch, installed);
    const { way } = INSTALLATIONS[installed];
    const trips = (checksum: string): string =>
      `gRPC with the ${checksum} checksum\nKafka with the ${checksum} checksum\n`;
    /** Bun and Deno keep their caches out of the user's home, and ask no server for news. */
    const env = {
      XDG_CACHE_HOME: path.join(scratch, 'cache'),
      DENO_DIR: path.join(scratch, 'deno'),
      DENO_NO_UPDATE_CHECK: '1',
      DO_NOT_TRACK: '1',
    };
    let addresses: readonly string[] = [];

    beforeAll(async () => {
      copyPrograms(RUNTIME_PROGRAMS, readdirSync(RUNTIME_PROGRAMS), cwd, way);
      const cluster = await startCluster();
      addresses = [...cluster.bootstrap, `kafka://${cluster.kafka[0]}`];
      return () => cluster.close();
    });

    function expectClient(said: string, checksum: string): void {
      const warning = /^\{"level":"warn".*"option":"clientID","advice":"use clientId".*\n/m;
      expect(said).toMatch(warning);
      expect(said.replace(warning, '')).toBe(trips(checksum));
    }

    const bundles = [
      ['esbuild', 'cjs'],
      ['vite', 'esm'],
      ['esbuild', 'esm'],
      ['vite', 'cjs'],
    ] as const;
    test.each(sampled(bundles, 2))(
      'a bundle of %s as %s produces and consumes without node_modules',
      async (tool, format) => {
        const outDir = path.join(scratch, `${installed}-${tool}-${format}`);
        const file = format === 'esm' ? 'app.mjs' : 'app.cjs';
        const build = {
          ssr: 'client.mjs',
          outDir,
          emptyOutDir: false,
          rolldownOptions: { output: { format, entryFileNames: file } },
        };
        writeFileSync(
          path.join(cwd, 'vite.config.mjs'),
          `export default ${JSON.stringify({ ssr: { noExternal: true }, build })};`,
        );
        const args = {
          esbuild: [
            'client.mjs',
            '--bundle',
            '--platform=node',
            `--format=${format}`,
            `--outfile=${outDir}/${file}`,
            '--log-level=warning',
          ],
          vite: ['build', '--logLevel', 'warn'],
        };
        expect(await runTool(tool, args[tool], { cwd })).toBe('');
        expectClient(await run(process.execPath, [file, ...addresses], { cwd: outDir }), 'JavaScript');
      },
    );

    test('require and import have the same classes on Node', async () => {
      const client = `'${WAYS[way]}client'`;
      const program = `import(${client}).then(({ Client }) => console.log(Client === require(${client}).Client))`;
      expect(await run('node', ['--eval', program], { cwd })).toBe('true\n');
    });

    test('Node can require an ES module that imports all libraries', async () => {
      const said = await run('node', ['--eval', "require('./required.mjs')"], { cwd });
      expect(said).toMatch(/^is a Client: true$/m);
    });

    test('Jest loads the client, streams and the test cluster without a flag', async () => {
      const config = { testMatch: ['<rootDir>/jest.spec.cjs'], cacheDirectory: path.join(scratch, 'jest') };
      const said = await runTool('jest', ['--no-colors', '--config', JSON.stringify(config)], { cwd });
      expect(said).toMatch(/^Tests: +4 passed, 4 total$/m);
      expect(said).not.toContain('did not exit');
    });

    describe.each([
      ['bun', ['--no-install']],
      ['deno', ['run', '--allow-all']],
    ] as const)('%s', (runtime, args) => {
      test('the client produces and consumes', async () => {
        expectClient(await runTool(runtime, [...args, 'client.mjs', ...addresses], { cwd, env }), 'native');
      });

      test('a test cluster serves both protocols', async () => {
        expect(await runTool(runtime, [...args, 'cluster.mjs'], { cwd, env })).toBe(trips('native'));
      });
    });
  },
);

// npm puts the pg and the zod of Moldau where the shop finds them.
test('the shop runs from packed files', { timeout: RUN_TIMEOUT_MS }, async () => {
  await checkShop(required(postgres), { cwd: path.join(scratch, 'npm-packed') });
});

test('a busy Fastify service handles each record once through SIGTERMs', {
  timeout: 2 * INSTALL_TIMEOUT_MS,
}, async () => {
  const cwd = path.join(scratch, 'service');
  await installOnly('client', cwd, [FASTIFY]);
  await checkRestarts(cwd, SIGTERMS);
});

test('the test cluster compiles and runs without the package of the client', {
  timeout: INSTALL_TIMEOUT_MS,
}, async () => {
  const cwd = path.join(scratch, 'testing-alone');
  await installOnly('testing', cwd, [TYPES]);
  const files = ['alone.mts', 'alone.cts'];
  const program = `import { startCluster } from '@moldau/testing';
    void startCluster({ topics: ['tea'] }).then(async (cluster) => {
      console.log((await cluster.client().admin().listTopics()).map((name) => name.toUpperCase()));
      await cluster.close();
    });`;
  for (const file of files) writeFileSync(path.join(cwd, file), program);
  await run(process.execPath, [TSC, '--strict', '--module', 'nodenext', '--types', 'node', ...files], { cwd });
  for (const file of ['alone.mjs', 'alone.cjs']) expect(await run('node', [file], { cwd })).toContain('TEA');
});

describe('an old Node is refused with the remedy', () => {
  const options = { cwd: path.join(scratch, 'npm-packed'), node: OLD_NODE_FOLDER };

  test('by the command', async () => {
    const running = new Running(COMMAND, ['version'], options);
    expect(await running.ended).toBe(1);
    expect(running.output).toMatch(/^moldau: Node 20\S+ \(.+\) is too old: install Node 26 or newer\n$/);
  });

  test.each(['@moldau/client', '@moldau/testing', '@moldau/streams', '@moldau/connect', 'moldau/connectors'])(
    'by the import of %s',
    async (library) => {
      await expect(run('node', ['--eval', `import('${library}')`], options)).rejects.toThrow(
        /^Error: Node 20\S+ is too old for the libraries of Moldau: install Node 26 or newer$/m,
      );
    },
  );
});

test.for(sampled(OTHER_CELLS, 0, { isCostly: true }).map((cell) => [cell.installer, cell.way, cell] as const))(
  'table: %s, %s',
  { timeout: INSTALL_TIMEOUT_MS },
  async ([, , cell]) => {
    const folder = path.join(scratch, Object.values(cell).join('-').replace(' ', ''));
    await install(cell, folder, []);
    await probe(cell, folder);
    rmSync(folder, { recursive: true });
  },
);

test('from git without scripts, the command says what to do', { ...NIGHTLY, timeout: INSTALL_TIMEOUT_MS }, async () => {
  const cwd = path.join(scratch, 'no-scripts');
  await install({ installer: 'npm 11', way: 'git' }, cwd, ['--ignore-scripts']);
  await expect(run(COMMAND, ['version'], { cwd })).rejects.toThrow(/:\nmoldau: this copy was not built: .*\n$/);
});

/** Installs Moldau into a new project. */
async function install({ installer, way }: Cell, folder: string, more: readonly string[]): Promise<void> {
  mkdirSync(folder);
  writeFileSync(path.join(folder, 'package.json'), '{}');
  const { spec, command, git } = INSTALLERS[installer];
  const [program, ...args] = command;
  const options = { cwd: folder, installer: required(await installInstaller(installer)) };
  expect(await run(program, ['--version'], options)).toBe(`${spec.split('@')[1]}\n`);
  const flags = git.map((flag) => flag.replace('ADDRESS#COMMIT', `${sources.git}#${commit}`));
  await run(program, [...args, ...(way === 'git' ? flags : []), ...sources[way], ...more], options);
}

/** Installs the packed file of one library into a new project. */
async function installOnly(library: 'client' | 'testing', cwd: string, more: readonly string[]): Promise<void> {
  mkdirSync(cwd);
  writeFileSync(path.join(cwd, 'package.json'), '{}');
  const packed = sources.packed.filter((file) => path.basename(file).startsWith(`moldau-${library}-`));
  const [npm, ...args] = INSTALLERS['npm 12'].command;
  const installer = required(await installInstaller('npm 12'));
  await run(npm, [...args, ...packed, ...more], { cwd, installer });
}

/** Checks that the command runs, and that a library works. */
async function probe({ way }: Cell, cwd: string): Promise<void> {
  // The checkout may have changes, or be a copy without git.
  const built =
    way === 'git' ? commit.slice(0, 12) : existsSync(path.join(ROOT, '.git')) ? '[0-9a-f]{12}(-dirty)?' : '\\w+';
  expect(await run(COMMAND, ['version'], { cwd })).toMatch(
    RegExp(`\\b${RegExp.escape(process.versions.node)} +${built} +\\d+\\s*$`),
  );
  const program = `const { startCluster } = await import('${WAYS[way]}testing');
    const cluster = await startCluster({ topics: ['t'] });
    console.log('offset', (await cluster.client().producer().send('t', { value: new Uint8Array(1) })).offset);
    await cluster.close();`;
  expect(await run('node', ['--input-type=module', '--eval', program], { cwd })).toMatch(/^offset 0n$/m);
}

/** Copies programs into an installation, with the imports of its way. */
function copyPrograms(from: string, names: readonly string[], folder: string, way: Way): void {
  for (const name of names) {
    const text = readFileSync(path.join(from, name), 'utf8');
    writeFileSync(path.join(folder, name), text.replaceAll('@moldau/', WAYS[way]));
  }
}
