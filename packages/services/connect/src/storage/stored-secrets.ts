/** The passwords of configurations on their way to and from the topic. In memory they are plain. */
import { type Client, MoldauError } from '@moldau/client';
import { allowsSealedSettings } from '@moldau/metadata/features';
import type { RawConfig } from '../sdk/config.ts';
import { cipherKey, isSealed, seal, unseal } from './secret-cipher.ts';

interface Parts {
  readonly client: Client;
  /** Apache Kafka counts its levels in another way. */
  readonly hasLevels: boolean;
  readonly secretKeys: readonly string[];
  /** Returns the settings of a configuration that hold a secret. */
  readonly secretsIn: (config: RawConfig) => readonly string[];
}

export class StoredSecrets {
  readonly #parts: Parts;
  readonly #keys: readonly Buffer[];
  #hasLevel: boolean;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#keys = parts.secretKeys.map(cipherKey);
    this.#hasLevel = !parts.hasLevels;
  }

  /** Decrypts a stored configuration. A value that no key opens stays sealed, and its connector does not start. */
  open(connector: string, stored: RawConfig): RawConfig {
    const opened = Object.entries(stored).map(([name, text]) => [
      name,
      this.#keys.map((key) => unseal(key, [connector, name], text)).find((plain) => plain !== undefined) ?? text,
    ]);
    return Object.fromEntries(opened);
  }

  /** Returns the settings whose secrets anybody can read in this stored configuration. */
  plainIn(stored: RawConfig): string[] {
    return this.#parts.secretsIn(stored).filter((name) => !isSealed(stored[name] ?? ''));
  }

  /** Whether a stored configuration has a secret that is plain, or sealed with a later key than the first. */
  isOutdated(connector: string, stored: RawConfig): boolean {
    const hasOldKey = ([name, text]: [string, string]): boolean =>
      this.#keys.findIndex((key) => unseal(key, [connector, name], text) !== undefined) > 0;
    return this.plainIn(stored).length > 0 || Object.entries(stored).some(hasOldKey);
  }

  /**
   * Returns a configuration as it is stored.
   *
   * @param stored its predecessor. What was sealed there stays so, even if this worker lacks the plugin that declares it
   * @throws MoldauError
   */
  async close(connector: string, config: RawConfig, stored: RawConfig): Promise<RawConfig> {
    const [key] = this.#keys;
    const before = this.open(connector, stored);
    const kept = Object.keys(config).filter((name) => isSealed(stored[name] ?? '') && before[name] === config[name]);
    const names = new Set([...this.plainIn(config), ...kept.filter((name) => !isSealed(config[name] ?? ''))]);
    if (key === undefined || names.size === 0 || !(await this.maySeal())) return config;
    const sealed = [...names].map((name) => [name, seal(key, [connector, name], config[name] ?? '')]);
    return { ...config, ...Object.fromEntries(sealed) };
  }

  /** @throws MoldauError */
  async maySeal(): Promise<boolean> {
    if (this.#keys.length === 0) return false;
    this.#hasLevel ||= allowsSealedSettings(await this.#levels());
    return this.#hasLevel;
  }

  async #levels(): Promise<ReadonlyMap<string, number>> {
    try {
      const { levels } = await this.#parts.client.admin().describeFeatures();
      return new Map(levels.map(({ name, level }) => [name, level]));
    } catch (cause) {
      if (!(cause instanceof MoldauError && cause.code === 'CLUSTER_AUTHORIZATION_FAILED')) throw cause;
      const message =
        'to encrypt passwords, the worker must see metadata.version: give it the right Describe on the cluster';
      throw new MoldauError(cause.code, message, { cause });
    }
  }
}
