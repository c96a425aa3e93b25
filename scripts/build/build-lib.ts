/**
 * Builds `lib/`, the code that an installed Moldau runs. An install from git and the container image run this script
 * through the bootstrap's `prepare`. `npm run lib` also writes the `dependencies` of the root's package.json
 * (`--write-dependencies`), and `npm run check` only compares them with what the code imports (`--check`).
 *
 * - client.js: the client as one file with its npm packages, for `moldau/client` and the package `@moldau/client`
 * - streams.js: for `moldau/streams` and `@moldau/streams`
 * - testing.js, connect.js, connectors.js: with the shared files, for the exports and packages of these names
 * - client.cjs, streams.cjs, testing.cjs: the same as CommonJS, for loaders that cannot require an ES module, such as Jest
 * - moldau.js: the command; the code of its subcommands is loaded when they run
 * - main.js: one node, as the supervisor starts it
 * - console/: the pages of the console
 * - node-check.js: the first import of each library
 * - .commit: the commit, for `moldau version`. It is added after the build, so that equal sources give equal code
 * - base, core, ...: shared code; packages.js has the npm packages that are built in
 *
 * Files that a source finds relative to itself (`import.meta.dirname`) are directly in `lib/`.
 */
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { type OutputOptions, type RolldownOptions, type RolldownPlugin, rolldown } from 'rolldown';
import { dts } from 'rolldown-plugin-dts';
import { root } from '../check/check.ts';
import { stampCommit } from '../start/builds.mjs';
import { buildConsole } from './build-console.ts';
import { BUILT_IN_PACKAGES, BUILT_IN_PROGRAMS, licenseFile, requireOfNode } from './built-in-packages.ts';
import { packageAliases } from './packages.ts';

/** Node parses all imported files before it runs the first. With newer syntax, an old one would not reach node-check.js. */
const TARGET = 'es2024';
const LIB: string = path.join(root, 'lib');
const MANIFEST: string = path.join(root, 'package.json');

/** Data files that the code reads at run time: path in the sources, path in `lib/`. */
const DATA: Readonly<Record<string, string>> = {
  'packages/verification/chaos/src/scenarios/built-in': 'built-in',
  'packages/verification/chaos/src/workloads/kafka/KafkaProcessor.java': 'KafkaProcessor.java',
  'packages/verification/chaos/src/workloads/kafka/KafkaSender.java': 'KafkaSender.java',
  'packages/tools/example/src/prices.csv': 'prices.csv',
};

/**
 * Code that several programs share, in its own files. Each file depends only on those before it. All other code is in
 * the file of the only program that uses it.
 */
const SHARED: readonly { readonly name: string; readonly modules: RegExp }[] = [
  { name: 'base', modules: /^(base\/(?!src\/recently-used)|host\/src\/platform\.ts)/ },
  // It loads an npm package, which `--help` does not need.
  { name: 'recently-used', modules: /^base\// },
  { name: 'settings', modules: /^settings\// },
  { name: 'host-http', modules: /^host\/src\/http\// },
  // The threads that check schemas and filter records need neither a client nor a node.
  { name: 'registry-client', modules: /^registry-client\// },
  { name: 'schemas', modules: /^schemas\// },
  { name: 'validation', modules: /^server\/src\/validation\// },
  // Without code that only a node uses: LevelDB would load with every command.
  {
    name: 'core',
    modules: /^(client\/|proto|kafka-protocol|records|schedules|host\/src\/(?!jwks-|level-store|node-disk|real-ports))/,
  },
  { name: 'metadata', modules: /^metadata\// },
  { name: 'replicas', modules: /^(log|raft)\// },
  { name: 'controller', modules: /^controller\// },
  { name: 'coordinators', modules: /^coordinators\// },
  { name: 'object-storage', modules: /^object-storage\// },
  { name: 'monitoring', modules: /^monitoring\// },
  { name: 'queues', modules: /^queues\// },
  { name: 'broker', modules: /^(broker|keys)\// },
  { name: 'node-files', modules: /^server\/src\/(index|entry-file|node-file)/ },
  { name: 'supervisor', modules: /^local-cluster\// },
  { name: 's3', modules: /^s3\// },
  { name: 'client-properties', modules: /^client-properties\// },
  { name: 'node', modules: /^(host|server)\// },
  { name: 'admin-plans', modules: /^admin-plans\// },
  { name: 'http', modules: /^http\// },
  // Every command loads this file, even `--help`. Subcommands and profiles need the code of the files above.
  {
    name: 'cli',
    modules:
      /^cli\/(?!src\/(authority\/|connection\/|input\/(cells|key\.|small-file|documents|properties|declaration|queue-entry|quotas|quotable|strimzi)|commands\/|moves\/|partitions\/|http\/http-server))/,
  },
  // Without the files that load zod or the gateway, which most commands do not need.
  { name: 'cli-connection', modules: /^cli\/src\/(connection\/|input\/(small-file|properties))/ },
  { name: 'mirror', modules: /^(mirror\/|cli\/src\/commands\/mirror\/)/ },
  { name: 'streams-shared', modules: /^streams\// },
  { name: 'connect-shared', modules: /^connect\// },
  // A driver is loaded when a task needs it, and so are the files that import one.
  {
    name: 'connectors-shared',
    modules:
      /^connectors\/(?!src\/(sql\/drivers\/|outbox\/outbox-database|postgres-cdc\/(replication-stream|slot|transaction)\.ts))/,
  },
];

/** Peer dependencies that our code does not import itself. Yarn does not install them unless we name them. */
const PEERS: Readonly<Record<string, readonly string[]>> = { '@hono/zod-openapi': ['zod'] };

export interface Built {
  /** Paths relative to `lib/`, with forward slashes. */
  readonly files: ReadonlyMap<string, string | Uint8Array>;
  /** npm packages that the code imports, with their version ranges. */
  readonly dependencies: Readonly<Record<string, string>>;
}

interface Maps {
  /** Whether to add source maps. Only the packed files have them. */
  readonly withMaps: boolean;
}

const CLIENT = { client: 'packages/libraries/client/src/index.ts' };
const TESTING = { testing: 'packages/libraries/testing/src/index.ts' };
const STREAMS = { streams: 'packages/libraries/streams/src/index.ts' };
const CONNECT = { connect: 'packages/services/connect/src/index.ts' };
const CONNECTORS = { connectors: 'packages/services/connectors/src/index.ts' };
const TASK_THREAD = { 'task-thread/main': 'packages/services/connect/src/task-thread/main.ts' };
const VALIDATION_THREAD = { 'validation-thread/main': 'packages/cluster/server/src/validation-thread/main.ts' };
const COMMAND = {
  moldau: 'packages/tools/cli/src/main.ts',
  main: 'packages/cluster/server/src/main.ts',
  'store-thread/main': 'packages/cluster/server/src/store-thread/main.ts',
  ...VALIDATION_THREAD,
  'checker-thread/main': 'packages/services/registry/src/checker-thread/main.ts',
  'filter-thread/main': 'packages/services/gateway/src/filter-thread/main.ts',
  'clock-offset/main': 'packages/verification/chaos/src/clock-offset/main.ts',
  'disk-delay/main': 'packages/verification/chaos/src/disk-delay/main.ts',
  'processor/main': 'packages/verification/chaos/src/processor/main.ts',
  'queue-worker/main': 'packages/verification/chaos/src/queue-worker/main.ts',
  'stream-instance/main': 'packages/verification/chaos/src/stream-instance/main.ts',
  'shipped/main': 'packages/services/connectors/src/shipped/main.ts',
  'example-plugin': 'packages/tools/example/src/example-plugin.ts',
};

const CLIENT_FILE = './client.js';
const LIBRARIES = Object.keys({ ...CLIENT, ...TESTING, ...STREAMS, ...CONNECT, ...CONNECTORS });
/** The libraries that also have a file of CommonJS. */
const WITH_COMMON_JS = Object.keys({ ...CLIENT, ...TESTING, ...STREAMS });
const COMMON_JS: OutputOptions = { format: 'cjs', entryFileNames: '[name].cjs', dynamicImportInCjs: false };

/**
 * Returns the conditions of the export of a library, whose files are in `folder`. Node, Bun and bundlers get the ES module
 * for `require` too, so that a program has each class once.
 */
export function conditionsOf(name: string, folder: string): Record<string, string> {
  const file = `${folder}/${name}.js`;
  const commonJs = { 'module-sync': file, module: file, bun: file, require: `${folder}/${name}.cjs` };
  return { types: `${folder}/${name}.d.ts`, ...(WITH_COMMON_JS.includes(name) && commonJs), default: file };
}

/** Makes a package import the client from `specifier`, so that it has the same classes and errors as its user. */
function clientOutside(name: string, specifier: string): RolldownPlugin {
  return {
    name: 'client-outside',
    resolveId: (id, importer) =>
      id === '@moldau/client' && moduleOf(importer ?? '').startsWith(`${name}/`)
        ? { id: specifier, external: true }
        : undefined,
  };
}

const clientBeside = clientOutside('testing', CLIENT_FILE);

/** Builds the client and its types. */
export async function buildClient({ withMaps }: Maps): Promise<Built> {
  const options = { input: CLIENT, plugins: [requireOfNode, licenseFile('client.licenses.txt')] };
  const build = (output: OutputOptions): Promise<Built> => bundle(options, output, BUILT_IN_PACKAGES);
  // The polyfill would need `import.meta`. Only the transports of pino, which the client does not use, still name `require`.
  const esModule = build({ sourcemap: withMaps, polyfillRequire: false });
  return merge(await Promise.all([esModule, build(COMMON_JS), buildTypes(CLIENT)]));
}

/** Builds the test cluster and its types. It imports the client from the file `client`. */
export async function buildTesting(maps: Maps, client: string): Promise<Built> {
  const plugin = clientOutside('testing', client);
  const programs = await buildPrograms({ ...TESTING, ...VALIDATION_THREAD }, maps, plugin);
  const commonJs = await buildTestingAsCommonJs(client.replace(/\.js$/, '.cjs'));
  return merge([programs, commonJs, await buildTypes(TESTING, plugin)]);
}

function buildTestingAsCommonJs(client: string): Promise<Built> {
  // A thread has the extension of the file that starts it. Node itself loads it, so the ES module serves both.
  const transform = { target: TARGET, define: { 'import.meta.filename': '__filename.replace(/cjs$/, "js")' } };
  const options = { input: TESTING, plugins: [clientOutside('testing', client), requireOfNode], transform };
  return bundle(options, { ...COMMON_JS, codeSplitting: false }, BUILT_IN_PROGRAMS);
}

/** Builds the streams library and its types. It imports the client from `client`. */
export async function buildStreams({ withMaps }: Maps, client: string): Promise<Built> {
  const plugin = clientOutside('streams', client);
  const options: RolldownOptions = { input: STREAMS, plugins: [plugin], preserveEntrySignatures: 'allow-extension' };
  const code = await bundle(options, { sourcemap: withMaps, chunkFileNames: 'streams-[name].js' });
  const commonJs = await bundle(
    { ...options, plugins: [clientOutside('streams', client.replace(/\.js$/, '.cjs'))] },
    { ...COMMON_JS, chunkFileNames: 'streams-[name].cjs' },
  );
  return merge([code, commonJs, await buildTypes(STREAMS, plugin)]);
}

/** Builds the worker, the SDK of connectors, and their types. */
export async function buildConnect(maps: Maps): Promise<Built> {
  return merge([await buildPrograms({ ...CONNECT, ...TASK_THREAD }, maps), await buildTypes(CONNECT)]);
}

function buildTypes(input: Readonly<Record<string, string>>, plugin = clientBeside): Promise<Built> {
  const types = dts({ cwd: root, generator: 'oxc', tsconfig: 'tsconfig.base.json', dtsOnly: true });
  const comments = { legal: true, annotation: true, jsdoc: true };
  return bundle({ input, plugins: [plugin, types] }, { comments });
}

/** Builds programs with much common code. Each loads only the code that it needs. */
async function buildPrograms(
  input: Readonly<Record<string, string>>,
  { withMaps }: Maps,
  plugin = clientBeside,
): Promise<Built> {
  const groups = SHARED.map(({ name, modules }, index) => ({
    name,
    priority: SHARED.length - index,
    test: (id: string) => modules.test(moduleOf(id)),
    minShareCount: 2,
    includeDependenciesRecursively: false,
  }));
  // All npm packages but two are needed together, by `core`.
  const packages = { name: 'packages', test: /^(?!.*[\\/](commander|lru-cache)[\\/]).*[\\/]\.pnpm[\\/]/ };
  const plugins = [plugin, requireOfNode, licenseFile('programs.licenses.txt')];
  const options: RolldownOptions = { input, plugins, preserveEntrySignatures: 'allow-extension' };
  return await bundle(
    options,
    { sourcemap: withMaps, codeSplitting: { groups: [packages, ...groups] } },
    BUILT_IN_PROGRAMS,
  );
}

/** Returns a path such as `broker/src/index.ts`; empty if the module is not a source of a package. */
function moduleOf(id: string): string {
  return /[\\/]packages[\\/][^\\/]+[\\/](.+)$/.exec(id)?.[1]?.replaceAll('\\', '/') ?? '';
}

export async function buildLib(maps: Maps): Promise<Built> {
  const pages = [...(await buildConsole())].map(([name, content]) => [`console/${name}`, content] as const);
  const data = { files: new Map([...dataFiles(), ...pages]), dependencies: {} };
  const programs = await buildPrograms({ ...COMMAND, ...TESTING, ...CONNECT, ...CONNECTORS, ...TASK_THREAD }, maps);
  const types = await Promise.all([TESTING, CONNECT, CONNECTORS].map((input) => buildTypes(input)));
  const libraries = await Promise.all([
    buildClient(maps),
    buildStreams(maps, CLIENT_FILE),
    buildTestingAsCommonJs('./client.cjs'),
  ]);
  const built = merge([...libraries, programs, ...types, data]);
  for (const [file, content] of built.files) {
    if (typeof content !== 'string' || !file.endsWith('.js')) continue;
    for (const [, wanted = ''] of content.matchAll(/new URL\("([^"]+)", import\.meta\.url\)/g)) {
      if (built.files.has(wanted)) continue;
      throw new Error(`lib/${file} needs the data file ${wanted}: add it to DATA of scripts/build/build-lib.ts`);
    }
  }
  return built;
}

async function bundle(input: RolldownOptions, output: OutputOptions, builtIn: readonly string[] = []): Promise<Built> {
  const ranges = catalog();
  const names = new Set<string>();
  await using build = await rolldown({
    cwd: root,
    platform: 'node',
    external: (id) => ranges.has(packageOf(id)) && !builtIn.includes(packageOf(id)),
    resolve: { alias: packageAliases() },
    transform: { target: TARGET },
    // Our modules have no side effects at import, so unused ones are removed.
    treeshake: { moduleSideEffects: (id, isExternal) => !isExternal && builtIn.length > 0 && moduleOf(id) === '' },
    // All warnings are errors except these two: a subcommand that is also imported statically, and a slow build.
    checks: { ineffectiveDynamicImport: false, bundlerTimings: false },
    onLog: (_, { message }) => {
      throw new Error(message);
    },
    ...input,
  });
  const { output: chunks } = await build.generate({
    format: 'es',
    entryFileNames: '[name].js',
    chunkFileNames: ({ facadeModuleId }) => {
      // A package that is loaded lazily is named after itself, not after its folder `src`.
      const [, name] = /^([^/]+)\/src\/index\.ts$/.exec(moduleOf(facadeModuleId ?? '')) ?? [];
      return name === undefined ? '[name].js' : `${name}-index.js`;
    },
    banner: ({ fileName }) => nodeCheckOf(fileName)?.statement ?? '',
    // Short names would make stack traces and the built code hard to read.
    minifyInternalExports: false,
    comments: { legal: true, annotation: true, jsdoc: false },
    ...output,
  });
  const files = new Map<string, string | Uint8Array>();
  for (const chunk of chunks) {
    if (chunk.type === 'asset') {
      files.set(chunk.fileName, chunk.source);
      continue;
    }
    // The entry of a lazily loaded package would also load all unused modules that the package imports.
    const isEntry = chunk.isDynamicEntry && chunk.moduleIds.length === 0;
    files.set(chunk.fileName, isEntry ? chunk.code.replaceAll(/^import "[^"]+";\n/gm, '') : chunk.code);
    const check = nodeCheckOf(chunk.fileName);
    if (check !== undefined) files.set(check.file, read('scripts/build/node-check.mjs'));
    // The bundler does not see how this module loads its package. For the client alone, the package is optional.
    if (builtIn !== BUILT_IN_PACKAGES && chunk.moduleIds.map(moduleOf).includes('host/src/native-checksum.ts'))
      names.add('@node-rs/crc32');
    for (const id of [...chunk.imports, ...chunk.dynamicImports]) {
      if (ranges.has(packageOf(id))) names.add(packageOf(id));
    }
  }
  for (const name of [...names]) for (const peer of PEERS[name] ?? []) names.add(peer);
  const dependencies = Object.fromEntries([...names].sort().map((name) => [name, ranges.get(name) ?? '']));
  return { files, dependencies };
}

/** Returns the first import of a library, and its file; undefined for other files. */
function nodeCheckOf(file: string): { readonly file: string; readonly statement: string } | undefined {
  const { name, ext } = path.parse(file);
  if (!LIBRARIES.includes(name) || file !== name + ext) return undefined;
  const check = `node-check${ext}`;
  return { file: check, statement: ext === '.cjs' ? `"use strict";\nrequire("./${check}");` : `import "./${check}";` };
}

/** Returns the package of an import such as `@scope/name/file.js`. */
function packageOf(specifier: string): string {
  return /^(@[^/]+\/)?[^/]+/.exec(specifier)?.[0] ?? specifier;
}

/** `name: range` of each package in the catalog of the workspace. */
function catalog(): ReadonlyMap<string, string> {
  const [, lines = ''] = /^catalog:\n((?: {2}.+\n)+)/m.exec(read('pnpm-workspace.yaml')) ?? [];
  return new Map([...lines.matchAll(/^ {2}"?([^":]+)"?: (.+)$/gm)].map(([, name = '', range = '']) => [name, range]));
}

/** Returns the text of a file of the checkout. */
export function read(file: string): string {
  return readFileSync(path.join(root, file), 'utf8');
}

function dataFiles(): [string, Uint8Array][] {
  return Object.entries(DATA).flatMap(([from, to]): [string, Uint8Array][] => {
    const source = path.join(root, from);
    return path.extname(from) === ''
      ? readdirSync(source).map((file) => [`${to}/${file}`, readFileSync(path.join(source, file))])
      : [[to, readFileSync(source)]];
  });
}

function merge(parts: readonly Built[]): Built {
  const dependencies = parts.flatMap((part) => Object.entries(part.dependencies)).sort(([a], [b]) => (a < b ? -1 : 1));
  const files = new Map<string, string | Uint8Array>();
  for (const [name, content] of parts.flatMap((part) => [...part.files])) {
    if (files.has(name) && files.get(name) !== content) {
      throw new Error(`two builds produce the file ${name}: rename one of the sources`);
    }
    files.set(name, content);
  }
  return { files, dependencies: Object.fromEntries(dependencies) };
}

/** Fields of the root's package.json that the packed packages use. */
export interface Manifest {
  readonly version: string;
  readonly license: string;
  readonly engines: { readonly node: string };
  readonly files: readonly string[];
  readonly dependencies?: Readonly<Record<string, string>>;
}

export function readManifest(): Manifest {
  return JSON.parse(readFileSync(MANIFEST, 'utf8'));
}

/** Replaces a folder by these files. */
export function writeFiles(folder: string, files: Built['files']): void {
  rmSync(folder, { recursive: true, force: true });
  for (const [file, content] of files) {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
    writeFileSync(path.join(folder, file), content);
  }
}

/** Returns the names of the packages that are missing in `listed`, are too many, or have another range. */
export function wrongDependencies({ dependencies }: Built, listed: Manifest['dependencies'] = {}): string[] {
  return Object.keys({ ...dependencies, ...listed }).filter((name) => dependencies[name] !== listed[name]);
}

if (import.meta.main) {
  const built = await buildLib({ withMaps: false });
  if (process.argv.includes('--check')) {
    const wrong = wrongDependencies(built, readManifest().dependencies);
    if (wrong.length > 0) {
      process.stdout.write(
        `the dependencies in package.json do not match the code (${wrong.join(', ')}): run npm run lib\n`,
      );
      process.exitCode = 1;
    }
  } else {
    writeFiles(LIB, built.files);
    stampCommit(root);
  }
  if (process.argv.includes('--write-dependencies')) {
    const manifest = { ...readManifest(), dependencies: built.dependencies };
    writeFileSync(MANIFEST, `${JSON.stringify(manifest, undefined, 2)}\n`);
  }
}
