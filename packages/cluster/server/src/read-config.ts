import { createReadStream } from 'node:fs';
import path from 'node:path';
import { InputError, readUpTo, utf8Text } from '@moldau/base';
import {
  ConfigError,
  Faults,
  PROPERTIES_BYTES_MAX,
  type ReadSettings,
  readSettings,
  type SettingSources,
} from '@moldau/settings';
import { type NodeConfig, nodeConfig } from './node-config.ts';

/** Where the settings of a node come from. */
export interface ConfigSources {
  /** Properties file. Without it, all settings come from the environment and from `sets`. */
  readonly configFile?: string;
  /** Settings as `name=value`. They override file and environment. */
  readonly sets: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
}

/** @throws ConfigError with all faults of the settings */
export async function readConfig({
  configFile,
  env,
  sets,
}: ConfigSources): Promise<{ config: NodeConfig } & Omit<ReadSettings, 'settings'>> {
  let file: SettingSources['file'];
  if (configFile !== undefined) {
    try {
      const bytes = await readUpTo(createReadStream(configFile), PROPERTIES_BYTES_MAX);
      if (bytes === undefined) throw new ConfigError(`it has more than ${PROPERTIES_BYTES_MAX} bytes`);
      file = { path: configFile, text: utf8Text(bytes, 'it'), directory: path.resolve(configFile, '..') };
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      const hint = error instanceof InputError ? `; ${error.hint}` : '';
      throw new ConfigError(`--config ${configFile} cannot be read: ${why}${hint}`, { cause: error });
    }
  }
  const faults = new Faults();
  const { settings, ...notes } = readSettings({ ...(file && { file }), env, sets }, faults);
  const config = faults.of(() => nodeConfig(settings));
  if (config !== undefined && faults.count === 0) return { config, ...notes };
  if (notes.unread !== undefined) faults.add(notes.unread);
  throw faults.error();
}
