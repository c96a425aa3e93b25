/**
 * `npm run pack` creates the packages `moldau`, and `@moldau/client`, `testing`, `streams` and `connect`, as files that npm and pnpm can
 * install. They have the content of `lib/` and source maps. The files are written to the folder in the argument, by
 * default the checkout.
 */
import { execSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { root } from '../check/check.ts';
import { COMMIT_FILE, commitOf } from '../start/builds.mjs';
import {
  type Built,
  buildClient,
  buildConnect,
  buildLib,
  buildStreams,
  conditionsOf,
  read,
  readManifest,
  writeFiles,
} from './build-lib.ts';
import { buildPackedTesting, TESTING_ENTRIES } from './build-packed-testing.ts';
import { packedReadme } from './packed-readme.ts';

/** Fields of the root's package.json that concern only the checkout. */
const OF_THE_CHECKOUT = new Set(['private', 'scripts']);

const target = path.resolve(process.argv[2] ?? root);
mkdirSync(target, { recursive: true });
const folder = mkdtempSync(path.join(tmpdir(), 'moldau-pack-'));
try {
  pack(command(await buildLib({ withMaps: true })));
  pack(
    library('client', await buildClient({ withMaps: true }), {
      description: 'Producer, consumer and admin of Moldau',
      guide: 'docs/guide/client.md',
      optional: '@node-rs/crc32',
    }),
  );
  pack(
    library('testing', await buildPackedTesting(), {
      description: 'A complete Moldau cluster with the Kafka protocol, within your tests',
      guide: 'docs/guide/testing.md',
      entries: TESTING_ENTRIES,
      peer: '@moldau/client',
    }),
  );
  pack(
    library('streams', await buildStreams({ withMaps: true }, '@moldau/client'), {
      description: 'Stream processing on Moldau or any Kafka cluster',
      guide: 'docs/guide/streams.md',
      peer: '@moldau/client',
    }),
  );
  pack(
    library('connect', await buildConnect({ withMaps: true }), {
      description: 'The worker of Moldau Connect, and the SDK of its connectors',
      guide: 'docs/guide/write-a-connector.md',
    }),
  );
} finally {
  rmSync(folder, { recursive: true, force: true });
}

function command({ files }: Built): Built['files'] {
  const shared = Object.entries(readManifest()).filter(([name]) => !OF_THE_CHECKOUT.has(name));
  const manifest = Object.fromEntries(shared);
  const others = readManifest().files.filter((file) => file !== 'lib');
  const scripts = others.map((file) => [file, read(file)] as const);
  const lib = [...files].map(([file, content]) => [`lib/${file}`, content] as const);
  return new Map([
    ['package.json', JSON.stringify(manifest, undefined, 2)],
    ['README.md', packedReadme('README.md', read('README.md'))],
    [`lib/${COMMIT_FILE}`, `${commitOf(root) ?? 'unknown'}\n`],
    ...scripts,
    ...lib,
  ]);
}

/** Returns the files of a package with one entry point. */
function library(
  name: string,
  { files, dependencies }: Built,
  {
    description,
    guide,
    peer,
    optional,
    entries,
  }: {
    readonly description: string;
    readonly guide: string;
    readonly peer?: string;
    readonly optional?: string;
    readonly entries?: typeof TESTING_ENTRIES;
  },
): Built['files'] {
  const { version, license, engines } = readManifest();
  const manifest = {
    name: `@moldau/${name}`,
    version,
    description,
    license,
    type: 'module',
    // For TypeScript's resolution `node10`, which reads no exports.
    types: `./${name}.d.ts`,
    exports: { '.': conditionsOf(name, '.'), './package.json': './package.json' },
    ...entries,
    engines,
    dependencies,
    ...(optional !== undefined && { optionalDependencies: { [optional]: readManifest().dependencies?.[optional] } }),
    // An installer would fetch a missing peer from its registry, where a package of that name is not ours.
    ...(peer !== undefined && {
      peerDependencies: { [peer]: version },
      peerDependenciesMeta: { [peer]: { optional: true } },
    }),
  };
  return new Map([
    ['package.json', JSON.stringify(manifest, undefined, 2)],
    ['README.md', packedReadme(guide, read(guide))],
    ...files,
  ]);
}

/** Runs `npm pack`, which prints the name of the new file. */
function pack(files: Built['files']): void {
  writeFiles(folder, files);
  copyFileSync(path.join(root, 'LICENSE'), path.join(folder, 'LICENSE'));
  // On Windows npm needs a shell, which would split a path with spaces. So the path is in the environment.
  const env = { ...process.env, npm_config_pack_destination: target };
  execSync('npm pack --silent', { cwd: folder, env, stdio: 'inherit' });
}
