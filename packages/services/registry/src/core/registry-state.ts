import { getOrCreate, unreachable } from '@moldau/base';
import type { CompatibilityLevel, Mode, RegistryConfig, SubjectVersion } from '@moldau/registry-client';
import { contextOf, DEFAULT_CONTEXT, qualified } from '@moldau/registry-client';
import type { Content, Fields } from './fields.ts';
import { GLOBAL_SCOPE, isInScope } from './subject-name.ts';

/** A version of a subject. It is immutable. */
export interface Version extends SubjectVersion, Content {
  readonly id: number;
  readonly guid: string;
  readonly ts: number;
  readonly deleted: boolean;
  /** Whether another registry has written its record. */
  readonly isForeign?: boolean;
  /** The encrypted properties whose key is missing. `metadata` lacks them, and they are only written back. */
  readonly encrypted?: Fields;
}

/** What Confluent's registry does not keep in the topic. All instances need the same values. */
export interface ConfigRules {
  /** The level where no config has one. Default BACKWARD. */
  readonly defaultCompatibility?: CompatibilityLevel | undefined;
  /**
   * `merged`: each setting comes from the nearest config that has it. `nearest`: the nearest config hides the others, as in
   * Confluent's registry. Default: `nearest` for a topic that was taken over, otherwise `merged`.
   */
  readonly configInheritance?: 'merged' | 'nearest' | undefined;
}

/** One record of the topic. A `value` of undefined removes the thing. */
export type Change =
  | ({ readonly kind: 'version'; readonly value: Version | undefined } & SubjectVersion)
  | { readonly kind: 'config'; readonly scope: string; readonly value: RegistryConfig | undefined }
  | { readonly kind: 'mode'; readonly scope: string; readonly value: Mode | undefined }
  /** Soft-deletes the versions up to `value`. */
  | { readonly kind: 'delete-subject'; readonly subject: string; readonly value: number | undefined }
  /** Removes the soft-deleted versions. Only Confluent's registry writes it. */
  | { readonly kind: 'clear-deleted'; readonly scope: string; readonly value: true | undefined }
  | { readonly kind: 'context'; readonly context: string; readonly value: true | undefined }
  /** Gives a topic its subject. Only Confluent's registry creates it. */
  | { readonly kind: 'association'; readonly key: string; readonly value: Fields | undefined }
  /** A version in the format of a plugin. It cannot be served, but its id, the `value`, is in use. */
  | ({ readonly kind: 'plugin-version'; readonly value: number } & SubjectVersion)
  /** Says that the topic began with another registry, also after the versions of that one are gone. */
  | { readonly kind: 'takeover'; readonly value: true | undefined }
  /** Says that the ids have jumped for this restore of the cluster. */
  | { readonly kind: 'restore'; readonly value: string | undefined }
  /** Keeps an id used after compaction has removed its schema. */
  | { readonly kind: 'highest-id'; readonly context: string; readonly value: number | undefined };

/** The outcome of a decision: what to store, and what to answer once it is stored. */
export interface Plan<T> {
  readonly changes: readonly Change[];
  readonly result: T;
}

/** Maps a key to all schema versions that have it. */
class Index {
  readonly #sets = new Map<string, Set<Version>>();

  get(key: string): Version[] {
    return [...(this.#sets.get(key) ?? [])];
  }

  add(key: string, version: Version): void {
    getOrCreate(this.#sets, key, () => new Set()).add(version);
  }

  delete(key: string, version: Version): void {
    const set = this.#sets.get(key);
    if (set?.delete(version) && set.size === 0) this.#sets.delete(key);
  }
}

/** All that the registry knows: the result of applying the records of the topic in order. Lists include what is soft-deleted. */
export class RegistryState {
  readonly #subjects = new Map<string, Map<number, Version>>();
  #index = new Index();
  readonly #configs = new Map<string, RegistryConfig>();
  readonly #modes = new Map<string, Mode>();
  readonly #contexts = new Set<string>();
  readonly #highestIds = new Map<string, number>();
  readonly #associations = new Map<string, Fields>();
  readonly #rules: ConfigRules;
  /** Whose records the topic has had. */
  #seen = { foreign: false, own: false, takeover: false };
  /** The restore of the cluster, and the one for which the ids have jumped; empty for none. */
  readonly #restores = { current: '', jumped: '' };
  #revision = 0;
  #versionCount = 0;

  constructor(rules: ConfigRules) {
    this.#rules = rules;
  }

  apply(change: Change): void {
    this.#revision++;
    switch (change.kind) {
      case 'version':
        if (change.value) this.#seen[change.value.isForeign ? 'foreign' : 'own'] = true;
        this.#put(change, change.value);
        return;
      case 'config':
        setOrDelete(this.#configs, change.scope, change.value);
        return;
      case 'mode':
        setOrDelete(this.#modes, change.scope, change.value);
        return;
      case 'delete-subject':
        for (const each of this.versions(change.subject))
          if (each.version <= (change.value ?? 0)) this.#put(each, { ...each, deleted: true });
        return;
      case 'clear-deleted':
        for (const subject of this.subjects().filter((each) => change.value && isInScope(each, change.scope)))
          for (const each of this.versions(subject)) if (each.deleted) this.#put(each, undefined);
        return;
      case 'context':
        if (change.value) this.#contexts.add(change.context);
        else this.#contexts.delete(change.context);
        return;
      case 'association':
        setOrDelete(this.#associations, change.key, change.value);
        return;
      case 'plugin-version':
        this.#useId(contextOf(change.subject), change.value);
        return;
      case 'takeover':
        this.#seen.takeover = change.value === true;
        return;
      case 'restore':
        this.#restores.jumped = change.value ?? '';
        return;
      case 'highest-id':
        // A mirror reserves ids also in the topic of another registry.
        this.#seen.own ||= change.context !== contextOf(GLOBAL_SCOPE);
        this.#useId(change.context, change.value ?? 0);
        return;
      default:
        unreachable(change);
    }
  }

  /** Forgets all records, before the topic is read again. */
  clear(): void {
    this.#revision++;
    for (const each of [
      this.#subjects,
      this.#configs,
      this.#modes,
      this.#contexts,
      this.#highestIds,
      this.#associations,
    ])
      each.clear();
    this.#index = new Index();
    this.#restores.jumped = '';
    this.#seen = { foreign: false, own: false, takeover: false };
    this.#versionCount = 0;
  }

  noteRestore(restoreId: string): void {
    this.#revision++;
    this.#restores.current = restoreId;
  }

  /** The restore of the cluster, until the ids have jumped beyond those that it may have lost. */
  get newRestore(): string | undefined {
    const { current, jumped } = this.#restores;
    return current === '' || current === jumped ? undefined : current;
  }

  get highestIdOfAll(): number {
    return [...this.#highestIds.values()].reduce((max, id) => Math.max(max, id), 0);
  }

  /** Rises with each change. */
  get revision(): number {
    return this.#revision;
  }

  get counts(): { readonly subjects: number; readonly versions: number } {
    return { subjects: this.#subjects.size, versions: this.#versionCount };
  }

  /** Whether the next write is the first after a takeover, and must record it. */
  get needsTakeoverRecord(): boolean {
    return this.#seen.foreign && !this.#seen.own && !this.#seen.takeover;
  }

  get configInheritance(): 'merged' | 'nearest' {
    return this.#rules.configInheritance ?? (this.#seen.takeover || this.needsTakeoverRecord ? 'nearest' : 'merged');
  }

  get defaultCompatibility(): CompatibilityLevel {
    return this.#rules.defaultCompatibility ?? 'BACKWARD';
  }

  get associations(): ReadonlyMap<string, Fields> {
    return this.#associations;
  }

  get configs(): ReadonlyMap<string, RegistryConfig> {
    return this.#configs;
  }

  get modes(): ReadonlyMap<string, Mode> {
    return this.#modes;
  }

  /** Returns the subjects, sorted. */
  subjects(): string[] {
    return [...this.#subjects.keys()].sort();
  }

  /** Returns the contexts, sorted, with the default one. */
  contexts(): string[] {
    return [...new Set([DEFAULT_CONTEXT, ...this.#contexts, ...[...this.#subjects.keys()].map(contextOf)])].sort();
  }

  /** Returns the subjects of this name in the other contexts, sorted. Only a subject of the default context has any. */
  namesakesOf(subject: string): string[] {
    const names = [...this.#highestIds.keys()].sort().map((context) => qualified(subject, context));
    return names.filter((each) => each !== subject && this.#subjects.has(each));
  }

  hasContextRecord(context: string): boolean {
    return this.#contexts.has(context);
  }

  /** Returns the versions of a subject, the oldest first. */
  versions(subject: string): Version[] {
    return [...(this.#subjects.get(subject)?.values() ?? [])].sort((left, right) => left.version - right.version);
  }

  version({ subject, version }: SubjectVersion): Version | undefined {
    return this.#subjects.get(subject)?.get(version);
  }

  withId(context: string, id: number): Version[] {
    return this.#index.get(`id ${id} ${context}`);
  }

  withGuid(guid: string): Version[] {
    return this.#index.get(`guid ${guid}`);
  }

  referrersOf({ subject, version }: SubjectVersion): Version[] {
    return this.#index.get(`reference ${version} ${subject}`);
  }

  /** Includes ids that were deleted permanently. 0 if there was none. */
  highestId(context: string): number {
    return this.#highestIds.get(context) ?? 0;
  }

  #put({ subject, version }: SubjectVersion, value: Version | undefined): void {
    const versions = getOrCreate(this.#subjects, subject, () => new Map<number, Version>());
    const old = versions.get(version);
    if (old !== undefined) for (const key of indexKeys(old)) this.#index.delete(key, old);
    if (value !== undefined) for (const key of indexKeys(value)) this.#index.add(key, value);
    this.#useId(contextOf(subject), value?.id ?? 0);
    this.#versionCount += Number(value !== undefined) - Number(old !== undefined);
    setOrDelete(versions, version, value);
    if (versions.size === 0) this.#subjects.delete(subject);
  }

  #useId(context: string, id: number): void {
    if (id > this.highestId(context)) this.#highestIds.set(context, id);
  }
}

function indexKeys({ subject, id, guid, references }: Version): string[] {
  const context = contextOf(subject);
  const referenced = references.map((each) => `reference ${each.version} ${qualified(each.subject, context)}`);
  return [`id ${id} ${context}`, `guid ${guid}`, ...referenced];
}

function setOrDelete<K, V>(map: Map<K, V>, key: K, value: V | undefined): void {
  if (value === undefined) map.delete(key);
  else map.set(key, value);
}
