/**
 * Builds the package `@moldau/testing`. It uses the `@moldau/client` of the project, so that both have the same classes.
 * A project that tests only Kafka's clients has none, and no installer can fetch one. So the package also has a copy.
 */
import { type Built, buildClient, buildTesting } from './build-lib.ts';

const CHOICE = './chosen-client.js';

/**
 * Fields of its package.json. `require` cannot load an ES module that awaits, so it gets CommonJS on every runtime.
 * TypeScript takes the first target of `#client` that exists. Its resolution `node10` reads neither field.
 */
export const TESTING_ENTRIES: Readonly<Record<string, unknown>> = {
  exports: {
    '.': { types: './testing-exports.d.ts', require: './testing.cjs', default: './testing.js' },
    './package.json': './package.json',
  },
  imports: { '#client': { types: ['@moldau/client', './client.d.ts'] } },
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
    ['chosen-client.js', `${choice('await import', 'js')}export const { createClient, MoldauError } = client;\n`],
    ['chosen-client.cjs', `${choice('require', 'cjs')}module.exports = client;\n`],
  ]);
  return { files, dependencies: { ...client.dependencies, ...testing.dependencies } };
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
