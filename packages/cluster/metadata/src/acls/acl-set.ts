/**
 * The ACLs of a cluster, immutable and indexed. A check looks up the name, the wildcard and each length of prefix that
 * is in use, for each principal of the client. A change copies only the shards that it touches.
 */
import { assert, hostKey } from '@moldau/base';
import type { Acl, AclResourceType } from '@moldau/proto';
import { textBytes } from '../heap-bytes.ts';
import { ShardedMap, type ShardedMapEdit } from '../sharded-map.ts';
import { ACL_TEXT_LENGTH_MAX, ACL_WILDCARD } from './acl.ts';

/** The resources that an ACL applies to. */
export type ResourcePattern = Pick<Acl, 'resourceType' | 'patternType' | 'resourceName'>;

/** Memory of an ACL and of its entries in the indexes, beside its texts. */
const ACL_BYTES = 700;

interface Indexes {
  readonly size: number;
  readonly bytes: number;
  /** By {@link entriesKey}. */
  readonly entries: ShardedMap<readonly Acl[]>;
  /** Number of ACLs by {@link patternKey}. */
  readonly patterns: ShardedMap<number>;
  /** Number of ACLs that allow writing to topics, by {@link writerKey}. */
  readonly writers: ShardedMap<number>;
  /** Number of prefixed ACLs by the length of the prefix. */
  readonly prefixLengths: ReadonlyMap<number, number>;
}

export class AclSet {
  static readonly EMPTY: AclSet = new AclSet({
    size: 0,
    bytes: 0,
    entries: ShardedMap.empty(),
    patterns: ShardedMap.empty(),
    writers: ShardedMap.empty(),
    prefixLengths: new Map(),
  });

  readonly size: number;
  /** An estimate of its memory. */
  readonly bytes: number;
  readonly #indexes: Indexes;
  #byPattern: ReadonlyMap<string, readonly Acl[]> | undefined;
  #namesHosts: boolean | undefined;

  private constructor(indexes: Indexes) {
    this.size = indexes.size;
    this.bytes = indexes.bytes;
    this.#indexes = indexes;
  }

  has(acl: Acl): boolean {
    return this.entries(acl, acl.principal).some((each) => isSameEntry(each, acl));
  }

  /** Returns the ACLs with exactly this pattern and principal. */
  entries(pattern: ResourcePattern, principal: string): readonly Acl[] {
    return this.#indexes.entries.get(entriesKey(pattern, principal)) ?? [];
  }

  /** Returns the patterns that match a resource and have ACLs. */
  patternsOf(resourceType: AclResourceType, name: string): ResourcePattern[] {
    const candidates: ResourcePattern[] = [];
    // A client may send a very long name for many partitions. It is not hashed each time.
    if (name.length <= ACL_TEXT_LENGTH_MAX)
      candidates.push({ resourceType, patternType: 'literal', resourceName: name });
    for (const length of this.#indexes.prefixLengths.keys()) {
      if (length <= name.length)
        candidates.push({ resourceType, patternType: 'prefixed', resourceName: name.slice(0, length) });
    }
    if (name !== ACL_WILDCARD) candidates.push({ resourceType, patternType: 'literal', resourceName: ACL_WILDCARD });
    return candidates.filter((pattern) => this.#indexes.patterns.has(patternKey(pattern)));
  }

  /** Returns the ACLs of all principals that match a resource. The first call visits all ACLs. */
  matching(resourceType: AclResourceType, name: string): Acl[] {
    this.#byPattern ??= Map.groupBy(this.values(), patternKey);
    return this.patternsOf(resourceType, name).flatMap((pattern) => this.#byPattern?.get(patternKey(pattern)) ?? []);
  }

  /** Whether any ACL is for a host or a subnet. The first call visits all ACLs. */
  namesHosts(): boolean {
    this.#namesHosts ??= [...this.values()].some(({ host }) => host !== ACL_WILDCARD);
    return this.#namesHosts;
  }

  /** Whether an ACL with exactly this principal allows writing to a topic from this host. */
  hasWriter({ principal, host }: Pick<Acl, 'principal' | 'host'>): boolean {
    const key = hostKey(host);
    for (let length = 0; length <= key.length; length++)
      if (this.#indexes.writers.has(writerKey(key.slice(0, length), principal))) return true;
    return false;
  }

  *values(): IterableIterator<Acl> {
    for (const entries of this.#indexes.entries.values()) yield* entries;
  }

  edit(): AclSetEdit {
    return new AclSetEdit(this.#indexes, (indexes) => new AclSet(indexes));
  }
}

/** Changes to a set. It sees its own changes; the original set does not. May be finished once. */
export class AclSetEdit {
  readonly #make: (indexes: Indexes) => AclSet;
  readonly #entries: ShardedMapEdit<readonly Acl[]>;
  readonly #patterns: ShardedMapEdit<number>;
  readonly #writers: ShardedMapEdit<number>;
  readonly #prefixLengths: Map<number, number>;
  #size: number;
  #bytes: number;

  constructor(base: Indexes, make: (indexes: Indexes) => AclSet) {
    this.#make = make;
    this.#entries = base.entries.edit();
    this.#patterns = base.patterns.edit();
    this.#writers = base.writers.edit();
    this.#prefixLengths = new Map(base.prefixLengths);
    this.#size = base.size;
    this.#bytes = base.bytes;
  }

  get size(): number {
    return this.#size;
  }

  has(acl: Acl): boolean {
    return this.entriesLike(acl).some((each) => isSameEntry(each, acl));
  }

  /** Returns the ACLs with the same pattern and principal. */
  entriesLike(acl: Acl): readonly Acl[] {
    return this.#entries.get(entriesKey(acl, acl.principal)) ?? [];
  }

  add(acl: Acl): void {
    assert(!this.has(acl), 'an ACL is added once');
    this.#change(acl, [...this.entriesLike(acl), acl], 1);
  }

  remove(acl: Acl): void {
    assert(this.has(acl), 'a removed ACL exists');
    const others = this.entriesLike(acl).filter((each) => !isSameEntry(each, acl));
    this.#change(acl, others, -1);
  }

  finish(): AclSet {
    return this.#make({
      size: this.#size,
      bytes: this.#bytes,
      entries: this.#entries.finish(),
      patterns: this.#patterns.finish(),
      writers: this.#writers.finish(),
      prefixLengths: this.#prefixLengths,
    });
  }

  #change(acl: Acl, entries: readonly Acl[], step: 1 | -1): void {
    const { resourceType, resourceName, patternType, principal, operation, permission } = acl;
    if (entries.length === 0) this.#entries.delete(entriesKey(acl, principal));
    else this.#entries.set(entriesKey(acl, principal), entries);
    this.#size += step;
    // The keys of the indexes repeat the texts.
    this.#bytes += step * (ACL_BYTES + 2 * (textBytes(resourceName) + textBytes(principal)));
    count(this.#patterns, patternKey(acl), step);
    if (patternType === 'prefixed') count(this.#prefixLengths, resourceName.length, step);
    if (resourceType === 'topic' && permission === 'allow' && (operation === 'write' || operation === 'all'))
      count(this.#writers, writerKey(hostKey(acl.host), principal), step);
  }
}

interface Counts<Key> {
  get(key: Key): number | undefined;
  set(key: Key, value: number): void;
  delete(key: Key): void;
}

function count<Key>(counts: Counts<Key>, key: Key, step: number): void {
  const value = (counts.get(key) ?? 0) + step;
  if (value === 0) counts.delete(key);
  else counts.set(key, value);
}

function isSameEntry(one: Acl, other: Acl): boolean {
  return one.host === other.host && one.operation === other.operation && one.permission === other.permission;
}

function patternKey({ resourceType, patternType, resourceName }: ResourcePattern): string {
  return `${resourceType} ${patternType} ${resourceName}`;
}

/** The length separates the principal from the name, since both may contain any character. */
function entriesKey(pattern: ResourcePattern, principal: string): string {
  return `${principal.length} ${principal} ${patternKey(pattern)}`;
}

function writerKey(keyOfHost: string, principal: string): string {
  return `${keyOfHost} ${principal}`;
}
