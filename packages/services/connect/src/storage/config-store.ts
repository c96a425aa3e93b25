/**
 * The connectors, in the topic of configurations. Any worker writes, and the order of the log decides: a record counts
 * if its revision is higher than that of all earlier records of its connector. Each record has a key of its own, so
 * that compaction cannot replace a winner with a loser. Writers delete the keys that no longer count.
 */
import { randomUUID } from 'node:crypto';
import { MoldauError } from '@moldau/client';
import type { RawConfig } from '../sdk/config.ts';
import { type ConnectorRecord, NO_CONNECTOR, type TaskId, taskNumbers } from './connector-record.ts';
import { isSealed } from './secret-cipher.ts';
import type { StoredSecrets } from './stored-secrets.ts';
import { type LogParts, logRecord, SEALED_FORMAT, TopicLog } from './topic-log.ts';

/** One of the concurrent writers of a connector wins in each round. */
const ATTEMPTS_MAX = 32;

interface Entry {
  readonly key: string;
  /** With plain passwords. */
  readonly record: ConnectorRecord;
  /** Its configuration as the topic has it. */
  readonly stored: RawConfig;
}

export class ConfigStore {
  readonly log: TopicLog<ConnectorRecord>;
  readonly #onChange: () => void;
  readonly #current = new Map<string, Entry>();
  readonly #secrets: StoredSecrets;
  readonly #obsoleteKeys = new Set<string>();
  /** Whether the writes that this worker waits for have won, by key. */
  readonly #outcomes = new Map<string, boolean>();

  constructor(parts: LogParts, secrets: StoredSecrets, onChange: () => void) {
    this.log = new TopicLog(parts, {
      apply: (key, record) => this.#apply(key, record),
      // The connectors stay: only a higher revision replaces one, and no tombstone does.
      reset: () => this.#obsoleteKeys.clear(),
    });
    this.#secrets = secrets;
    this.#onChange = onChange;
  }

  get(name: string): ConnectorRecord {
    return this.#current.get(name)?.record ?? NO_CONNECTOR;
  }

  /** Returns the names of the connectors that exist, sorted. */
  names(): string[] {
    return [...this.#current.keys()].filter((name) => this.get(name).state !== 'DELETED').sort();
  }

  tasks(): TaskId[] {
    return this.names().flatMap((connector) => taskNumbers(this.get(connector)).map((task) => ({ connector, task })));
  }

  /**
   * Changes a record atomically. `change` returns its argument or the next revision. It is called again if another
   * write came first. @throws MoldauError
   */
  async update(
    name: string,
    change: (current: ConnectorRecord) => ConnectorRecord | Promise<ConnectorRecord>,
  ): Promise<{ readonly before: ConnectorRecord; readonly after: ConnectorRecord }> {
    await this.log.readToEnd();
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      const before = this.get(name);
      const after = await change(before);
      if (after === before || (await this.#propose(name, after))) return { before, after };
    }
    throw new MoldauError('REBALANCE_IN_PROGRESS', `other requests keep changing the connector ${name}: try again`);
  }

  /** Returns the settings of a connector whose secrets the topic has in plain text. */
  plainSecrets(name: string): string[] {
    return this.#secrets.plainIn(this.#stored(name));
  }

  /** Stores the connectors again whose secrets are plain or have an old key. No task restarts. @throws MoldauError */
  async sealOutdated(): Promise<void> {
    const isOutdated = (name: string): boolean => this.#secrets.isOutdated(name, this.#stored(name));
    const names = this.names().filter(isOutdated);
    if (names.length === 0 || !(await this.#secrets.maySeal())) return;
    for (const name of names)
      await this.update(name, (current) =>
        isOutdated(name) ? { ...current, revision: current.revision + 1 } : current,
      );
  }

  #stored(name: string): RawConfig {
    return this.#current.get(name)?.stored ?? {};
  }

  async #propose(name: string, record: ConnectorRecord): Promise<boolean> {
    const key = JSON.stringify(['connector', name, randomUUID()]);
    const config = await this.#secrets.close(name, record.config, this.#stored(name));
    const format = Object.values(config).some(isSealed) ? SEALED_FORMAT : undefined;
    this.#outcomes.set(key, false);
    try {
      await this.log.write(logRecord(key, { ...record, config }, format));
      await this.log.readToEnd();
      await this.log.writeEntries([...this.#obsoleteKeys].map((obsolete) => [obsolete, null]));
      return this.#outcomes.get(key) === true;
    } finally {
      this.#outcomes.delete(key);
    }
  }

  #apply(key: string, record: ConnectorRecord | null): void {
    const [, name]: [string, string] = JSON.parse(key);
    const current = this.#current.get(name);
    if (record === null) this.#obsoleteKeys.delete(key);
    else if (key === current?.key) return;
    else if (record.revision <= this.get(name).revision) this.#obsoleteKeys.add(key);
    else {
      if (current !== undefined) this.#obsoleteKeys.add(current.key);
      if (this.#outcomes.has(key)) this.#outcomes.set(key, true);
      const config = this.#secrets.open(name, record.config);
      this.#current.set(name, { key, record: { ...record, config }, stored: record.config });
      this.#onChange();
    }
  }
}
