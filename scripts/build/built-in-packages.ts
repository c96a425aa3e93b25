/**
 * Builds the client's npm packages into its file. They are CommonJS and `require` modules of Node, which fails at run time
 * when esbuild puts them into an ES module. docs/decisions/README.md has the reasons.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import path from 'node:path';
import type { RolldownPlugin } from 'rolldown';

export const BUILT_IN_PACKAGES: readonly string[] = ['@grpc/grpc-js', 'croner', 'lru-cache', 'pino', 'protobufjs'];

/** grpc-js loads it only for its channelz and ORCA services, which the client does not serve. */
const UNUSED = '@grpc/proto-loader';
const VIRTUAL = '\0required:';

/** Turns each `require` of a module of Node into an import. `createRequire` would need `import.meta`, which bundles lose. */
export const requireAsImport: RolldownPlugin = {
  name: 'require-as-import',
  resolveId(id, _, { kind }) {
    if (kind !== 'require-call' || !(isBuiltin(id) || id === UNUSED)) return undefined;
    return VIRTUAL + id.replace(/^node:/, '');
  },
  load(id) {
    if (!id.startsWith(VIRTUAL)) return undefined;
    const name = id.slice(VIRTUAL.length);
    if (name === UNUSED) return `throw new Error('${UNUSED} is not part of the client');`;
    return `import builtin from 'node:${name}'; module.exports = builtin;`;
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
