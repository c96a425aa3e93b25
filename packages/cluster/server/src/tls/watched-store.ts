/**
 * Follows a key store or a trust store by reading it again. Events of the file system would miss a swap of symbolic
 * links, which Kubernetes uses, and changes on a network file system.
 */
import { readFile, stat } from 'node:fs/promises';
import { KeyStoreError, STORE_BYTES_MAX } from '@moldau/host';
import { ConfigError } from '@moldau/settings';
import type { StoreSource } from './tls-config.ts';

export class WatchedStore<Content> {
  readonly #source: StoreSource;
  readonly #parse: (bytes: Uint8Array) => Promise<Content>;
  #lastRead: Buffer | undefined;
  /** Undefined before the first parse, and after a failed read. */
  #parsed: Buffer | undefined;
  #outcome: Content | KeyStoreError = new KeyStoreError('it has not been read');

  constructor(source: StoreSource, parse: (bytes: Uint8Array) => Promise<Content>) {
    this.#source = source;
    this.#parse = parse;
  }

  /** The same value until the store changes. @throws ConfigError while the store cannot be used */
  get content(): Content {
    const outcome = this.#outcome;
    if (!(outcome instanceof KeyStoreError)) return outcome;
    throw new ConfigError(`${this.#source.label} cannot be used: ${outcome.message}`, { cause: outcome });
  }

  async refresh(): Promise<void> {
    try {
      const bytes = await this.#read();
      // Half of a PEM file can be valid, so a change counts only when the next read finds it again.
      const isSettled = this.#lastRead?.equals(bytes) ?? true;
      this.#lastRead = bytes;
      if (!isSettled || this.#parsed?.equals(bytes)) return;
      this.#parsed = bytes;
      this.#outcome = await this.#parse(bytes);
    } catch (error) {
      if (!(error instanceof KeyStoreError)) throw error;
      this.#outcome = error;
    }
  }

  async #read(): Promise<Buffer> {
    const parts = [Buffer.from(this.#source.text)];
    try {
      for (const file of this.#source.files) {
        const facts = await stat(file);
        if (!facts.isFile() || facts.size > STORE_BYTES_MAX)
          throw new Error(`it is not a file of at most ${STORE_BYTES_MAX} bytes`);
        parts.push(await readFile(file));
      }
    } catch (cause) {
      this.#parsed = undefined;
      throw new KeyStoreError(cause instanceof Error ? cause.message : String(cause), { cause });
    }
    return Buffer.concat(parts);
  }
}
