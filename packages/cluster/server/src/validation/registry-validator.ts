import {
  assert,
  type Ports,
  type RecordError,
  type RecordFields,
  type RecordsVerdict,
  type RecordValidator,
  type ValidatorCounts,
} from '@moldau/base';
import { RegistryClient, type RegistryLogin, unframe } from '@moldau/registry-client';
import { readTrust } from '../tls/store-reader.ts';
import type { StoreSource } from '../tls/tls-config.ts';
import { WatchedStore } from '../tls/watched-store.ts';
import { copyOfFields, FIELD_NUMBERS, fieldAt } from './field-at.ts';
import { type KnownSchema, SchemaCatalog } from './schema-catalog.ts';
import type { TurnError, TurnSchema } from './turn.ts';
import { type TurnEnd, ValidationThread } from './validation-thread.ts';

/** A turn gets records up to this size, and at least one. */
const TURN_BYTES = 256 * 1024;

export type ValidatorPorts = Pick<Ports, 'clock' | 'logger'>;

export interface ValidatorSettings {
  readonly urls: readonly string[];
  readonly login: RegistryLogin | undefined;
  readonly trust: StoreSource | undefined;
  /** For one key or value. */
  readonly timeoutMs: number;
}

/** The fields that one turn validates, with their schemas. */
interface TurnInput {
  readonly start: number;
  readonly end: number;
  readonly schemas: ReadonlyMap<number, KnownSchema | 'missing'>;
  /** Why the record at `end` cannot be validated. */
  readonly undecided: string | undefined;
}

/** The outcome of the fields before `end`. */
interface Step extends RecordsVerdict {
  readonly end: number;
}

/**
 * Validates records against the schemas of a registry. The event loop only looks up the ids. Schemas are compiled and
 * run in a thread, because they come from users. Those that have proved slow get a second thread, so that they delay
 * only one another.
 */
export class RegistryValidator implements RecordValidator {
  readonly #ports: ValidatorPorts;
  readonly #timeoutMs: number;
  readonly #catalog: SchemaCatalog;
  readonly #usual: ValidationThread;
  readonly #slow: ValidationThread;
  #timeouts = 0;

  constructor(ports: ValidatorPorts, settings: ValidatorSettings) {
    this.#ports = ports;
    this.#timeoutMs = settings.timeoutMs;
    this.#catalog = new SchemaCatalog(ports, registryOf(settings));
    this.#usual = new ValidationThread(settings.timeoutMs);
    this.#slow = new ValidationThread(settings.timeoutMs);
  }

  get counts(): ValidatorCounts {
    const { lookups, failedLookups, count: schemas } = this.#catalog;
    return { lookups, failedLookups, schemas, timeouts: this.#timeouts };
  }

  async validate(records: RecordFields): Promise<RecordsVerdict> {
    const errors: RecordError[] = [];
    for (let start = 0; start < records.fields.length && errors.length < records.errorsMax; ) {
      if (this.#ports.clock.nowMs() > records.deadlineMs)
        return { errors, undecided: 'the batch takes too long; send smaller batches' };
      const portion = await this.#portion(records, start);
      if (portion.end === start) return { errors, undecided: portion.undecided };
      const step = await this.#step({ ...records, errorsMax: records.errorsMax - errors.length }, portion);
      errors.push(...step.errors);
      const undecided = step.undecided ?? (step.end === portion.end ? portion.undecided : undefined);
      if (undecided !== undefined) return { errors, undecided };
      start = step.end;
    }
    return { errors, undecided: undefined };
  }

  async close(): Promise<void> {
    this.#catalog.close();
    await Promise.all([this.#usual.close(), this.#slow.close()]);
  }

  /** Returns whole records from `start` on, as far as their schemas can be found. */
  async #portion(records: RecordFields, start: number): Promise<TurnInput> {
    const schemas = new Map<number, KnownSchema | 'missing'>();
    const { topic, fields } = records;
    let recordStart = start;
    for (let at = start; at < fields.length; at += FIELD_NUMBERS) {
      if (fields[at] !== fields[recordStart]) recordStart = at;
      // Headers and fields that are not validated lie between the others, and are copied with them.
      const bytes = (fields[at + 3] ?? 0) - (fields[start + 2] ?? 0);
      if (bytes > TURN_BYTES && recordStart > start) return { start, end: recordStart, schemas, undecided: undefined };
      const id = unframe(fieldAt(records, at).bytes)?.id;
      if (id === undefined || schemas.has(id)) continue;
      const found = await this.#catalog.find({ topic, id });
      if (found !== 'missing' && 'undecided' in found) return { start, end: recordStart, schemas, ...found };
      schemas.set(id, found);
    }
    return { start, end: fields.length, schemas, undecided: undefined };
  }

  async #step(records: RecordFields, portion: TurnInput): Promise<Step> {
    let end = await this.#turn(records, portion, { withSources: false });
    if (end.kind === 'lacks-schema') end = await this.#turn(records, portion, { withSources: true });
    assert(end.kind !== 'lacks-schema', 'a turn with sources has all its schemas');
    switch (end.kind) {
      case 'validated': {
        const { errors, slowAt } = end;
        if (slowAt !== undefined) this.#blame(records, portion, slowAt);
        return await this.#confirmed(records.topic, { errors, start: portion.start, end: portion.start + end.end });
      }
      case 'stuck':
        return this.#stuck(records, portion, end);
      case 'failed':
        this.#ports.logger.warn('the validation thread has failed', { err: end.error });
        return { errors: [], end: portion.start, undecided: end.error.message };
    }
  }

  #turn(
    records: RecordFields,
    portion: TurnInput,
    { withSources }: { readonly withSources: boolean },
  ): Promise<TurnEnd> {
    const schemas = new Map<number, TurnSchema>();
    let thread = this.#usual;
    for (const [id, known] of portion.schemas) {
      if (known === 'missing') schemas.set(id, { problem: 'which is not registered' });
      else if (known.problem !== undefined) schemas.set(id, { problem: known.problem });
      else {
        schemas.set(id, { key: known.key, subjects: known.subjects, source: withSources ? known.source : undefined });
        if (known.isSlow) thread = this.#slow;
      }
    }
    const { topic, rules, errorsMax } = records;
    return thread.run(() => ({ topic, rules, errorsMax, schemas, ...copyOfFields(records, portion) }));
  }

  /** The subjects of a known schema may be outdated. If a lookup finds a missing one, the turn is repeated. */
  async #confirmed(
    topic: string,
    turn: { readonly errors: readonly TurnError[]; readonly start: number; readonly end: number },
  ): Promise<Step> {
    const errors: RecordError[] = [];
    for (const { index, message, unlisted } of turn.errors) {
      const found = unlisted === undefined ? 'missing' : await this.#catalog.find({ topic, ...unlisted });
      if (found === 'missing') errors.push({ index, message });
      else if ('undecided' in found) return { errors, end: turn.start, ...found };
      else return { errors: [], end: turn.start, undecided: undefined };
    }
    return { errors, end: turn.end, undecided: undefined };
  }

  /** Later records of the batch are left alone, because each of them could cost the same. */
  #stuck(records: RecordFields, portion: TurnInput, { at, isCompiling, error }: TurnEnd & { kind: 'stuck' }): Step {
    const { index, part } = fieldAt(records, portion.start + at);
    const { id, known } = this.#blame(records, portion, at);
    const reason =
      error === 'timeout'
        ? `it takes longer than ${this.#timeoutMs} ms (schema.validation.timeout.ms)`
        : `it fails with ${error.message}`;
    if (error === 'timeout') this.#timeouts++;
    const fields = { topic: records.topic, id, isCompiling, reason };
    this.#ports.logger.warn('the validation of a record was ended', fields);
    if (isCompiling && known !== undefined) {
      known.problem = `which cannot be compiled: ${reason}; simplify the schema`;
      return { errors: [], end: portion.start, undecided: undefined };
    }
    const message = `the ${part} cannot be validated against schema ${id}: ${reason}; simplify the schema or the record`;
    return { errors: [{ index, message }], end: portion.start, undecided: reason };
  }

  /** Moves the schema of a field of the turn to the second thread. */
  #blame(
    records: RecordFields,
    portion: TurnInput,
    at: number,
  ): { readonly id: number | undefined; readonly known: KnownSchema | undefined } {
    const id = unframe(fieldAt(records, portion.start + at).bytes)?.id;
    const known = id === undefined ? undefined : portion.schemas.get(id);
    if (typeof known !== 'object') return { id, known: undefined };
    known.isSlow = true;
    return { id, known };
  }
}

/** Returns the client for the next lookup. It follows changes of the trust store. */
function registryOf({ urls: url, login, trust }: ValidatorSettings): () => Promise<RegistryClient> {
  if (trust === undefined) {
    const registry = new RegistryClient({ url, login });
    return () => Promise.resolve(registry);
  }
  const store = new WatchedStore(
    trust,
    async (bytes) => new RegistryClient({ url, login, tls: { ca: await readTrust(bytes, trust) } }),
  );
  let refreshing: Promise<void> | undefined;
  return async () => {
    refreshing ??= store.refresh().finally(() => {
      refreshing = undefined;
    });
    await refreshing;
    return store.content;
  };
}
