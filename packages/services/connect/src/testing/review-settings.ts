import { BUILT_IN_PLUGINS } from '../built-in-plugins.ts';
import type { ConfigProblems, RawConfig } from '../sdk/config.ts';
import type { Plugin } from '../sdk/plugin.ts';
import { validate, validateStored } from '../worker/validation.ts';

/** Returns what a worker with these plugins says about the whole configuration of a connector, for tests. */
export async function reviewSettings(
  plugins: readonly Plugin[],
  config: RawConfig,
  { isStored = false }: { readonly isStored?: boolean } = {},
): Promise<{ readonly problems: ConfigProblems; readonly warnings: ConfigProblems }> {
  const { problems, warnings } = await (isStored ? validateStored : validate)(
    { name: 'test', ...config },
    { plugins: [...BUILT_IN_PLUGINS, ...plugins], groupId: '', connectorDefaults: {}, configProviders: {} },
  );
  return { problems, warnings };
}
