/**
 * Builds npm packages into `lib/`. Most are CommonJS and `require` modules of Node, which fails at run time when esbuild
 * puts them into an ES module. docs/decisions/README.md has the reasons.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import path from 'node:path';
import type { RolldownPlugin } from 'rolldown';

/** What the client needs. */
export const BUILT_IN_PACKAGES: readonly string[] = ['@grpc/grpc-js', 'croner', 'lru-cache', 'pino', 'protobufjs'];
/** What every command or node loads at its start. */
export const BUILT_IN_PROGRAMS: readonly string[] = [...BUILT_IN_PACKAGES, 'commander'];

/** grpc-js loads it only for its channelz and ORCA services, which Moldau does not serve. */
const UNUSED = '@grpc/proto-loader';
const VIRTUAL = '\0required:';

/**
 * Serves each `require` of a module of Node. `createRequire` would need `import.meta`, which bundles lose. An import would
 * load all that the module itself loads only on demand, such as undici for `node:http`.
 */
export const requireOfNode: RolldownPlugin = {
  name: 'require-of-node',
  resolveId(id, _, { kind }) {
    if (kind !== 'require-call' || !(isBuiltin(id) || id === UNUSED)) return undefined;
    return VIRTUAL + id.replace(/^node:/, '');
  },
  load(id) {
    if (!id.startsWith(VIRTUAL)) return undefined;
    const name = id.slice(VIRTUAL.length);
    if (name === UNUSED) return `throw new Error('${UNUSED} is not part of Moldau');`;
    return `module.exports = process.getBuiltinModule('node:${name}');`;
  },
};

/** Adds a file with the licence of each npm package that is built in. */
export function licenseFile(fileName: string): RolldownPlugin {
  return {
    name: 'license-file',
    generateBundle(_, files) {
      const ids = Object.values(files).flatMap((file) => (file.type === 'chunk' ? file.moduleIds : []));
      const folders = ids.flatMap((id) => /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(id.replaceAll('\\', '/')) ?? []);
      const source = [...new Set(folders)].map(licenseOf).sort().join('\n\n');
      this.emitFile({ type: 'asset', fileName, source });
    },
  };
}

function licenseOf(folder: string): string {
  const read = (file: string): string => readFileSync(path.join(folder, file), 'utf8');
  const { name, version, license } = JSON.parse(read('package.json'));
  const texts = readdirSync(folder).filter((file) => /^(licen[cs]e|notice)/i.test(file));
  if (texts.length === 0) throw new Error(`${name} has no file with its licence, so it cannot be built in`);
  return [`# ${name} ${version} (${license})`, ...texts.map(read)].join('\n\n');
}
