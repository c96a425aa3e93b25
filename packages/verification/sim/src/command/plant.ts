/** Plants a bug in a process: a load hook applies its mutations to the modules that the process imports afterwards. */
// biome-ignore lint/style/noRestrictedImports: only Node's loader can change a module before it runs
import { registerHooks } from 'node:module';
import { assert, present, utf8Decode } from '@moldau/base';
import { mutate } from '../planted/mutate.ts';
import { MUTATIONS } from '../planted/mutations.ts';

const PACKAGES = new URL('../../../../', import.meta.url);

let planted: { readonly bug: string; readonly unloadedFiles: Set<string> } | undefined;

/** Returns the option with which Node starts a process that has this bug. */
export function plantOption(bug: string): string {
  return `--import=${new URL(`preload.ts?bug=${bug}`, import.meta.url).href}`;
}

/** Registers the load hook. `preload.ts` calls this before the program loads. */
export function plant(bug: string): void {
  const mutations = present(MUTATIONS[bug], `the mutations of ${bug}`);
  const unloadedFiles = new Set(mutations.map(({ file }) => file));
  planted = { bug, unloadedFiles };
  registerHooks({
    load(url, context, nextLoad) {
      const loaded = nextLoad(url, context);
      const own = mutations.filter(({ file }) => url === new URL(file, PACKAGES).href);
      if (own.length === 0) return loaded;
      for (const { file } of own) unloadedFiles.delete(file);
      const { source } = loaded;
      assert(typeof source === 'string' || source instanceof Uint8Array, 'a module has a source text', { url });
      return { ...loaded, source: own.reduce(mutate, typeof source === 'string' ? source : utf8Decode(source)) };
    },
  });
}

/** Asserts that this process has exactly this bug, with all its mutations applied; undefined: no bug. */
export function assertPlanted(bug: string | undefined): void {
  assert(planted?.bug === bug, 'the process has the bug of its job', { bug, planted: planted?.bug });
  const files = [...(planted?.unloadedFiles ?? [])].join(', ');
  assert(files === '', 'all mutations of the bug are applied', { bug, files });
}
