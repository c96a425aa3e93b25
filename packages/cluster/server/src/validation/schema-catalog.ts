/**
 * What a broker knows of the registry.
 *
 * - A known schema is used without waiting. It is looked up again in the background, and stays if that fails.
 * - A record is rejected only after a lookup that began after its arrival, or within a second of such a rejection for the
 *   same topic. So a producer can register a schema and use it at once.
 * - Lookups that find nothing are rationed, for each topic and for the broker.
 * - After the registry has failed to answer, nobody waits for it until a lookup in the background has succeeded.
 */
import { isDeepStrictEqual } from 'node:util';
import { type Ports, RecentlyUsed, TokenBucket } from '@moldau/base';
import { type RegistryClient, RegistryError } from '@moldau/registry-client';
import type { SchemaSource } from '@moldau/schemas';
import { resolveSource, sourceCharacters } from '@moldau/schemas/resolve-source';
import { ConfigError } from '@moldau/settings';

const SCHEMAS_MAX = 10_000;
const SCHEMA_CHARACTERS_MAX = 32 * 1024 * 1024;
/** A deleted subject is noticed with the first record after this time. */
const REFRESH_MS = 60_000;
/** Time for which a lookup that found nothing also answers for later records. */
const MISS_MS = 1000;
const TOPIC_MISSES_PER_SECOND = 10;
const BROKER_MISSES_PER_SECOND = 100;
/** The misses of this time may come at once. */
const BURST_SECONDS = 2;
/** More than the broker's misses in the time for which they matter. */
const MISSES_KEPT = 1000;
/** For all requests of one lookup. The batches of the partition wait meanwhile. */
const LOOKUP_MS_MAX = 5000;
/** Time between lookups while the registry does not answer. */
const PROBE_MS = 250;
const LOG_INTERVAL_MS = 10_000;

/** A schema that is registered under at least one subject. */
export interface KnownSchema {
  readonly key: number;
  readonly source: SchemaSource;
  subjects: ReadonlySet<string>;
  lookedUpMs: number;
  /** Whether it has held up a thread. */
  isSlow: boolean;
  /** Why it cannot be compiled. The next lookup allows another attempt. */
  problem: string | undefined;
}

/** The id that a record of a topic has, and the subject that it needs, if that is known. */
export interface SchemaLookup {
  readonly topic: string;
  readonly id: number;
  readonly subject?: string;
}

export type Finding = KnownSchema | 'missing' | { readonly undecided: string };

export class SchemaCatalog {
  lookups = 0;
  failedLookups = 0;
  readonly #ports: Pick<Ports, 'clock' | 'logger'>;
  readonly #registry: () => Promise<RegistryClient>;
  readonly #schemas = new RecentlyUsed<number, KnownSchema>({
    entriesMax: SCHEMAS_MAX,
    sizeMax: SCHEMA_CHARACTERS_MAX,
  });
  readonly #missedMs = new RecentlyUsed<string, number>({ entriesMax: MISSES_KEPT });
  readonly #topicBuckets = new RecentlyUsed<string, TokenBucket>({ entriesMax: MISSES_KEPT });
  readonly #brokerBucket = new TokenBucket(BURST_SECONDS);
  readonly #running = new Map<number, Promise<Finding>>();
  readonly #closing = new AbortController();
  #outage: { readonly undecided: string; probeAtMs: number } | undefined;
  #loggedMs = -Infinity;
  #keyNext = 0;

  /** @param registry rejects with a ConfigError if the trust store cannot be used */
  constructor(ports: Pick<Ports, 'clock' | 'logger'>, registry: () => Promise<RegistryClient>) {
    this.#ports = ports;
    this.#registry = registry;
  }

  get count(): number {
    return this.#schemas.count;
  }

  async find(wanted: SchemaLookup): Promise<Finding> {
    const { clock } = this.#ports;
    const { topic, id, subject = '' } = wanted;
    const known = this.#schemas.get(id);
    if (known !== undefined && matches(known, wanted)) return this.#refreshed(id, known);
    const missKey = `${topic} ${id} ${subject}`;
    if (clock.nowMs() - (this.#missedMs.get(missKey) ?? -Infinity) < MISS_MS) return 'missing';
    // A running lookup may have begun before the schema was registered, so only its success counts.
    const earlier = this.#outage === undefined ? await this.#running.get(id) : undefined;
    if (earlier !== undefined && matches(earlier, wanted)) return earlier;
    if (this.#outage !== undefined) return this.#probe(id, this.#outage);
    const found = await (this.#running.get(id) ?? this.#rationedLookUp(wanted));
    if (matches(found, wanted) || (typeof found === 'object' && 'undecided' in found)) return found;
    this.#missedMs.set(missKey, clock.nowMs());
    return 'missing';
  }

  close(): void {
    this.#closing.abort();
  }

  #refreshed(id: number, known: KnownSchema): KnownSchema {
    const nowMs = this.#ports.clock.nowMs();
    if (nowMs - known.lookedUpMs < REFRESH_MS) return known;
    known.lookedUpMs = nowMs;
    this.#lookUpInBackground(id);
    return known;
  }

  #probe(id: number, outage: { readonly undecided: string; probeAtMs: number }): Finding {
    const nowMs = this.#ports.clock.nowMs();
    if (nowMs >= outage.probeAtMs) {
      outage.probeAtMs = nowMs + PROBE_MS;
      this.#lookUpInBackground(id);
    }
    return { undecided: outage.undecided };
  }

  async #rationedLookUp(wanted: SchemaLookup): Promise<Finding> {
    const ofTopic = this.#topicBuckets.get(wanted.topic) ?? new TokenBucket(BURST_SECONDS);
    this.#topicBuckets.set(wanted.topic, ofTopic);
    const buckets = [
      [ofTopic, TOPIC_MISSES_PER_SECOND],
      [this.#brokerBucket, BROKER_MISSES_PER_SECOND],
    ] as const;
    const nowMs = this.#ports.clock.nowMs();
    if (buckets.some(([bucket, rate]) => bucket.tokens(rate, nowMs) < 1))
      return { undecided: 'too many records have schema ids that are not registered' };
    for (const [bucket, rate] of buckets) bucket.take(1, rate, nowMs);
    const found = await this.#lookUp(wanted.id);
    if (matches(found, wanted)) for (const [bucket, rate] of buckets) bucket.take(-1, rate, this.#ports.clock.nowMs());
    return found;
  }

  #lookUpInBackground(id: number): void {
    if (this.#running.has(id)) return;
    this.#lookUp(id).catch((err: unknown) => this.#ports.logger.error('a lookup of a schema has failed', { id, err }));
  }

  #lookUp(id: number): Promise<Finding> {
    const running = this.#ask(id).finally(() => this.#running.delete(id));
    this.#running.set(id, running);
    return running;
  }

  async #ask(id: number): Promise<Finding> {
    this.lookups++;
    try {
      const registry = await this.#registry();
      const call = { signal: AbortSignal.any([this.#closing.signal, AbortSignal.timeout(LOOKUP_MS_MAX)]) };
      const versions = await registry.versionsOfId(id, call).catch(noneIfNotFound);
      // `schemaById` has a cache, but a registry that was set up again gives its ids to other schemas.
      const version = versions[0] && (await registry.storedVersion(versions[0].subject, versions[0].version, call));
      const source = version && (await resolveSource(registry, version, call));
      this.#outage = undefined;
      if (source !== undefined) return this.#keep(id, source, new Set(versions.map(({ subject }) => subject)));
      this.#schemas.delete(id);
      return 'missing';
    } catch (error) {
      if (!(error instanceof RegistryError || error instanceof ConfigError)) throw error;
      return this.#failed(id, error);
    }
  }

  #keep(id: number, source: SchemaSource, subjects: ReadonlySet<string>): KnownSchema {
    const before = this.#schemas.get(id);
    const fresh = { subjects, lookedUpMs: this.#ports.clock.nowMs(), problem: undefined };
    if (before !== undefined && isDeepStrictEqual(before.source, source)) return Object.assign(before, fresh);
    const known = { key: this.#keyNext++, source, isSlow: false, ...fresh };
    this.#schemas.set(id, known, sourceCharacters(source));
    return known;
  }

  #failed(id: number, error: RegistryError | ConfigError): Finding {
    if (this.#closing.signal.aborted) return { undecided: 'the broker is stopping' };
    this.failedLookups++;
    const nowMs = this.#ports.clock.nowMs();
    const isLate = error instanceof RegistryError && error.failure === 'aborted';
    const reason = isLate ? `no response within ${LOOKUP_MS_MAX} ms` : error.message;
    if (nowMs - this.#loggedMs >= LOG_INTERVAL_MS) {
      this.#loggedMs = nowMs;
      this.#ports.logger.warn('the schema registry cannot be used; records with new schemas must wait', { id, reason });
    }
    const undecided = `the broker cannot use the schema registry (${reason})`;
    if (isLate || error instanceof ConfigError || error.retriable)
      this.#outage = { undecided, probeAtMs: nowMs + PROBE_MS };
    return { undecided };
  }
}

function matches(found: Finding, { subject }: SchemaLookup): boolean {
  return typeof found === 'object' && 'subjects' in found && (subject === undefined || found.subjects.has(subject));
}

/** A bare 404 comes from a wrong URL, and says nothing about the id. @throws the error */
function noneIfNotFound(error: unknown): never[] {
  if (error instanceof RegistryError && error.status === 404 && error.errorCode !== 404) return [];
  throw error;
}
