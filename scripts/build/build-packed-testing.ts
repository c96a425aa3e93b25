/**
 * Builds the package `@moldau/testing`. It uses the `@moldau/client` of the project, so that both have the same classes.
 * A project that tests only Kafka's clients has none, and no installer can fetch one. So the package also has a copy.
 */
import { type Built, buildClient, buildTesting, conditionsOf } from './build-lib.ts';

const CHOICE = '#chosen-client.js';
const REQUIRED = './required-client.js';

/**
 * Fields of its package.json. `require` cannot load an ES module if any of its imports awaits. So a runtime that can require
 * the client's ES module does so. Other loaders, such as Jest, get that module only from an `import`.
 * TypeScript takes the first target of `#client` that exists. Its resolution `node10` reads neither field.
 */
export const TESTING_ENTRIES: Readonly<Record<string, unknown>> = {
  exports: {
    '.': { ...conditionsOf('testing', '.'), types: './testing-exports.d.ts' },
    './package.json': './package.json',
  },
  imports: {
    '#client': { types: ['@moldau/client', './client.d.ts'] },
    [CHOICE]: { 'module-sync': REQUIRED, bun: REQUIRED, default: './imported-client.js' },
    '#chosen-client.cjs': './required-client.cjs',
  },
};

export async function buildPackedTesting(): Promise<Built> {
  const client = await buildClient({ withMaps: false });
  const testing = await buildTesting({ withMaps: true }, CHOICE);
  const types = String(testing.files.get('testing.d.ts'));
  const files = new Map([
    ...client.files,
    ...testing.files,
    ['testing.d.ts', types.replaceAll(CHOICE, '@moldau/client')],
    ['testing-exports.d.ts', types.replaceAll(CHOICE, '#client')],
    ['required-client.js', requiredClient()],
    ['imported-client.js', `${choice('await import', 'js')}export const { createClient, MoldauError } = client;\n`],
    ['required-client.cjs', `${choice('require', 'cjs')}module.exports = client;\n`],
  ]);
  return { files, dependencies: { ...client.dependencies, ...testing.dependencies } };
}

/**
 * The client is required at its first use, because Node cannot require a module that an `import` is still loading.
 * A `MoldauError` of the copy is an instance of the project's class too.
 */
function requiredClient(): string {
  return `import { createRequire } from "node:module";
export { MoldauError } from "./client.js";
const require = createRequire(import.meta.url);
export function createClient(options) {
${choice('require', 'js')}return client.createClient(options);
}
`;
}

function choice(load: 'await import' | 'require', extension: 'js' | 'cjs'): string {
  return `let client;
try {
  client = ${load}("@moldau/client");
} catch (error) {
  if (!/MODULE_NOT_FOUND$/.test(error.code)) throw error;
  client = ${load}("./client.${extension}");
}
`;
}
