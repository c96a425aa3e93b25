import { present, type Random, randomFraction, randomInteger } from '@moldau/base';
import { type Client, type Keys, MoldauError, type Producer, partitionOfKey, string } from '@moldau/client';
import { type KeyOperation, type KeyValue, OPERATION_HEADER } from './key-operation.ts';

export interface RacedKey {
  readonly topic: string;
  readonly key: string;
  readonly hasHistory: boolean;
}

/** What all racers share. */
export interface Race {
  /** Gets each call as it begins, so that the call of a killed client stays unknown. */
  readonly operations: KeyOperation[];
  /** Reads a clock that never shows the same time twice. */
  now(): number;
  /** Gets each error but a conflict. */
  onError(error: unknown): void;
}

export interface RacerOptions {
  /** Unique in the race. */
  readonly name: string;
  readonly random: Random;
  /** The limit of a call. */
  readonly timeoutMs: number;
  /** The size of a further header of each record. Default 0. */
  readonly paddingBytes?: number;
}

/** A value, and the version that it has given its key. */
interface Seen {
  readonly value: KeyValue;
  readonly version: string | null;
}

type Told = Partial<Pick<KeyOperation, 'values' | 'version'>>;

const KINDS: readonly KeyOperation['kind'][] = [
  'get',
  'get',
  'history',
  'append',
  'append',
  'append',
  'append',
  'send',
];
const NOTHING: Seen = { value: null, version: null };
/** Shares of the conditions that are not the last version that the racer knows. */
const SHARES = { older: 0.1, none: 0.05, otherEpoch: 0.05 };
const CHAIN_SHARE = 0.3;
/** Keeps histories short, and gives compaction work. */
const TOMBSTONE_SHARE = 0.12;

/** A client that reads and changes the same few keys as others do, and records what it is told. Its calls may overlap. */
export class Racer {
  readonly #client: Client;
  readonly #race: Race;
  readonly #options: RacerOptions;
  readonly #producer: Producer<string, string>;
  /** What it has learned of each key, the oldest first. */
  readonly #seen = new Map<string, Seen[]>();
  /** The keys for which that has proved to be old. */
  readonly #outdated = new Set<string>();
  #count = 0;

  constructor(client: Client, race: Race, options: RacerOptions) {
    const { timeoutMs } = options;
    this.#client = client;
    this.#race = race;
    this.#options = options;
    const limits = { lingerMs: 0, deliveryTimeoutMs: timeoutMs, requestTimeoutMs: Math.floor(timeoutMs / 3) };
    this.#producer = client.producer({ key: string(), value: string(), ...limits });
  }

  /** Makes one call for one of the keys. After a conflict, it reads the key before it appends again. */
  async call(keys: readonly RacedKey[], kinds: readonly KeyOperation['kind'][] = KINDS): Promise<void> {
    const [raced, drawn] = [this.#oneOf(keys), this.#oneOf(kinds)];
    const [key, hasHistory] = [`${raced.topic}/${raced.key}`, raced.hasHistory];
    if (drawn === 'append' && this.#outdated.delete(key)) await this.call([raced], ['get']);
    const kind = drawn === 'history' && !hasHistory ? 'get' : drawn;
    const id = `${this.#options.name}.${this.#count++}`;
    const seen = this.#seen.getOrInsert(key, [NOTHING]);
    const isConditional = kind === 'append' || (kind === 'history' && this.#chance(0.5));
    const since = isConditional ? this.#drawCondition(seen) : NOTHING;
    const values = this.#drawValues(id, kind);
    const calledAt = this.#race.now();
    const operation: KeyOperation = {
      id,
      key,
      hasHistory,
      kind,
      since: since.value,
      values,
      outcome: 'unknown',
      calledAt,
    };
    this.#race.operations.push(operation);
    try {
      Object.assign(operation, await this.#perform(raced, operation, since.version), { outcome: 'ok' });
      const { version = null } = operation;
      const isNews = kind === 'get' || kind === 'append' || version !== null;
      if (isNews) seen.push({ value: operation.values.at(-1) ?? null, version });
    } catch (error) {
      const code = error instanceof MoldauError ? error.code : undefined;
      // A whole history conflicts only between its pages, which tells nothing.
      const isConflict = code === 'CONFLICT' && (kind === 'append' || since.version !== null);
      if (code !== 'OUTCOME_UNKNOWN') operation.outcome = isConflict ? 'conflict' : 'failed';
      if (code === 'CONFLICT') this.#outdated.add(key);
      else this.#race.onError(error);
    }
    operation.returnedAt = this.#race.now();
  }

  async #perform({ topic, key }: RacedKey, { id, kind, values }: KeyOperation, version: string | null): Promise<Told> {
    const keys: Keys<string, string> = this.#client.keys(topic, { key: string(), value: string() });
    const { timeoutMs, paddingBytes = 0 } = this.#options;
    const headers = { [OPERATION_HEADER]: id, padding: 'x'.repeat(paddingBytes) };
    if (kind === 'send') {
      await this.#producer.send(topic, { key, value: values[0] ?? null, headers });
      return {};
    }
    if (kind === 'append')
      return {
        version: (await keys.append(key, values, { ifVersion: version, headers, timeoutMs })).version ?? undefined,
      };
    const records =
      kind === 'get'
        ? [(await keys.get(key, { timeoutMs })) ?? []].flat()
        : await Array.fromAsync(keys.history(key, { after: version, timeoutMs }));
    return { values: records.map(({ value }) => value), version: records.at(-1)?.version };
  }

  #drawCondition(seen: readonly Seen[]): Seen {
    if (this.#chance(SHARES.none)) return NOTHING;
    if (this.#chance(SHARES.older)) return this.#oneOf(seen);
    const last = seen.at(-1) ?? NOTHING;
    if (last.version === null || !this.#chance(SHARES.otherEpoch)) return last;
    // Such a version is left from a record that a log has lost.
    const version = last.version.replace(/\d+$/, (epoch) => String(Number(epoch) + 1));
    return { value: version, version };
  }

  #drawValues(id: string, kind: KeyOperation['kind']): KeyValue[] {
    if (kind === 'get' || kind === 'history') return [];
    const length = kind === 'append' && this.#chance(CHAIN_SHARE) ? this.#oneOf([2, 3]) : 1;
    return Array.from({ length }, (_, index) => (this.#chance(TOMBSTONE_SHARE) ? null : `${id}.${index}`));
  }

  #chance(share: number): boolean {
    return randomFraction(this.#options.random) < share;
  }

  #oneOf<T>(all: readonly T[]): T {
    return present(all[randomInteger(this.#options.random, 0, all.length)], 'a choice');
  }
}

/** Returns a key that lies in the partition, and begins with the prefix. */
export function keyInPartition(
  prefix: string,
  place: Readonly<Record<'partition' | 'partitionCount', number>>,
): string {
  for (let number = 0; ; number++) {
    const key = `${prefix}${number}`;
    if (partitionOfKey(string().encode(key), place.partitionCount) === place.partition) return key;
  }
}
