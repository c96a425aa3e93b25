/** Which versions an import adds and soft-deletes. It overwrites and removes none, because records may name them. */
import { isDeepStrictEqual } from 'node:util';
import { getOrCreate, quoted } from '@moldau/base';
import { contextOf, qualified, type SchemaVersion } from '@moldau/registry-client';
import { contentOf } from '../core/fields.ts';
import { Rejection } from '../core/rejection.ts';
import { type Listed, placeOf } from './listing.ts';

/** Something that an import leaves different. */
export interface Finding {
  readonly message: string;
  readonly remedy: string;
  /** `pending`: later rounds import the rest. `loss`: records may name an id that the target lacks or misreads. */
  readonly severity: 'harmless' | 'pending' | 'loss';
}

export interface ImportPlan {
  /** Each comes after those that it references. */
  readonly added: readonly SchemaVersion[];
  /** Each comes before those that it references. Some must be added first. */
  readonly deleted: readonly SchemaVersion[];
  readonly refused: readonly Finding[];
  /** Live versions that only the target has. */
  readonly extra: readonly Listed[];
}

const REMOVE = 'delete that version here with moldau schema delete --permanent, if no record needs it';

export function planImport({ source, target }: Readonly<Record<'source' | 'target', readonly Listed[]>>): ImportPlan {
  const idOf = ({ subject, id }: Listed): string => `${id} ${contextOf(subject)}`;
  const owners = new Map(target.map((each) => [idOf(each), each]));
  const occupants = new Map(target.map((each) => [placeOf(each), each]));
  const refused: Finding[] = [];
  const fitting: SchemaVersion[] = [];
  for (const each of source) {
    const [owner, occupant] = [owners.get(idOf(each)), occupants.get(placeOf(each))];
    if (!('schema' in each))
      refused.push(notImported(each, 'its format is that of a plugin', 'use Avro, JSON Schema or Protobuf'));
    else if (owner !== undefined && !isCopyOf(each, owner))
      refused.push(notImported(each, `that id means another schema here, ${nameOf(owner)}`, REMOVE));
    else if (occupant !== undefined && occupant.id !== each.id)
      refused.push(notImported(each, `that version has the id ${occupant.id} here`, REMOVE));
    else fitting.push(each);
  }
  const places = new Set(source.map(placeOf));
  const ordered = referencesFirst(fitting, places);
  for (const each of fitting)
    if (!ordered.has(each))
      refused.push(notImported(each, 'a schema that it references is not', 'see to that one first'));
  const differing = [...ordered].filter((each) => occupants.get(placeOf(each))?.deleted !== each.deleted);
  return {
    added: differing.filter((each) => !each.deleted || !occupants.has(placeOf(each))),
    deleted: differing.filter((each) => each.deleted).reverse(),
    refused,
    extra: target.filter((each) => !each.deleted && !places.has(placeOf(each))),
  };
}

export function notImported(version: Listed | SchemaVersion, why: string, remedy: string): Finding {
  return { message: `schema ${version.id}, ${nameOf(version)}, is not imported (${why})`, remedy, severity: 'loss' };
}

export function nameOf({ subject, version }: Listed | SchemaVersion): string {
  return `version ${version} of ${quoted(subject)}`;
}

/** Sorts topologically. It leaves out a version that references one of `places` that is not among `versions`. */
function referencesFirst(versions: readonly SchemaVersion[], places: ReadonlySet<string>): Set<SchemaVersion> {
  const ordered = new Set<SchemaVersion>();
  const referrers = new Map<string, { readonly version: SchemaVersion; readonly awaited: Set<string> }[]>();
  for (const version of versions) {
    const context = contextOf(version.subject);
    const named = version.references.map((each) => placeOf({ ...each, subject: qualified(each.subject, context) }));
    const awaited = new Set(named.filter((place) => places.has(place)));
    if (awaited.size === 0) ordered.add(version);
    for (const place of awaited) getOrCreate(referrers, place, () => []).push({ version, awaited });
  }
  // The loop also visits what it adds.
  for (const done of ordered) {
    for (const { version, awaited } of referrers.get(placeOf(done)) ?? [])
      if (awaited.delete(placeOf(done)) && awaited.size === 0) ordered.add(version);
  }
  return ordered;
}

/** The registry keeps the text of an import. It sorts the metadata and rules, and replaces the version -1 in references. */
function isCopyOf(original: SchemaVersion, copy: Listed): boolean {
  if (!('schema' in copy) || copy.schema !== original.schema) return false;
  const references = original.references.map((each, at) =>
    each.version === -1 ? { ...each, version: copy.references[at]?.version } : each,
  );
  try {
    return isDeepStrictEqual(contentOf({ ...original, references }), contentOf({ ...copy }));
  } catch (error) {
    if (error instanceof Rejection) return false;
    throw error;
  }
}
