/**
 * The API has no feed of changes, and its only list of versions has their texts. So a context is read again only if its
 * highest id has changed, or if the list of all versions or that of the live ones no longer ends where it did.
 */
import {
  DEFAULT_CONTEXT,
  qualified,
  type RegistryCallOptions,
  type RegistryClient,
  RegistryError,
  type SubjectVersion,
} from '@moldau/registry-client';
import { GLOBAL_SCOPE } from '../core/subject-name.ts';

/** The default of Confluent's `schema.search.max.limit`. A registry may return fewer. */
const PAGE_VERSIONS = 1_000;
/** Versions of one context. They are kept in memory with their texts. */
const VERSIONS_MAX = 200_000;
/** Attempts to read a list while versions are added or removed. */
const READS_MAX = 3;

type Entry = Awaited<ReturnType<RegistryClient['schemasOfAnyType']>>[number];
type Query = RegistryCallOptions & { readonly subjectPrefix: string | undefined; readonly deleted: boolean };

/** A version. It has no `schema` if its format is that of a plugin. */
export type Listed = Entry & { readonly deleted: boolean };

interface ContextListing {
  readonly highestId: number | undefined;
  readonly all: readonly Listed[];
  readonly live: readonly Entry[];
}

/** The versions of a registry by context. */
export type Listing = ReadonlyMap<string, ContextListing>;

/** Returns `known` itself if nothing has changed. @throws RegistryError */
export async function readListing(
  registry: RegistryClient,
  known: Listing | undefined,
  call: RegistryCallOptions,
): Promise<Listing> {
  const listing = new Map<string, ContextListing>();
  // Older registries have no contexts.
  for (const context of new Set([DEFAULT_CONTEXT, ...((await unlessNotFound(registry.contexts(call))) ?? [])])) {
    const subjectPrefix = scopeOf(context);
    if (subjectPrefix === GLOBAL_SCOPE) continue;
    listing.set(context, await readContext(registry, known?.get(context), { ...call, subjectPrefix, deleted: true }));
  }
  return known?.size === listing.size && [...listing].every(([name, each]) => known.get(name) === each)
    ? known
    : listing;
}

export function versionsIn(listing: Listing): Listed[] {
  return [...listing.values()].flatMap(({ all }) => all);
}

/** Returns the `subject` by which the client names a context. */
export function scopeOf(context: string): string | undefined {
  return qualified('', context) || undefined;
}

/** Identifies a version of a subject. */
export function placeOf({ subject, version }: SubjectVersion): string {
  return `${version} ${subject}`;
}

export async function unlessNotFound<T>(request: Promise<T>): Promise<T | undefined> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof RegistryError && error.status === 404) return undefined;
    throw error;
  }
}

async function readContext(
  registry: RegistryClient,
  known: ContextListing | undefined,
  query: Query,
): Promise<ContextListing> {
  const ofLive = { ...query, deleted: false };
  const [first] = await registry.schemasOfAnyType({ ...query, limit: 1 });
  const highestId =
    first && (await unlessNotFound(registry.highestId(first.id, { ...query, subject: query.subjectPrefix })));
  const isWhole = async (list: readonly Entry[], of: Query) =>
    (await readOn(registry, list, { ...of, limit: 2 }))?.length === 0;
  if (
    known &&
    known.highestId === highestId &&
    (await isWhole(known.all, query)) &&
    (await isWhole(known.live, ofLive))
  )
    return known;
  // In this order, a version that is added in between does not look deleted. Older registries do not say which are.
  const all = await readList(registry, query);
  const live = (await readList(registry, ofLive)).map(({ subject, version, id }) => ({ subject, version, id }));
  const places = new Set(live.map(placeOf));
  const listed = all.map((each) => ({ ...each, deleted: !places.has(placeOf(each)) }));
  const deletedBefore = new Set(known?.all.filter(({ deleted }) => deleted).map(placeOf));
  if (listed.every((each) => !each.deleted || deletedBefore.has(placeOf(each))))
    return { highestId, all: listed, live };
  // A version that was hidden from this login in between looks deleted too. Only a deleted one is still listed.
  const visible = new Set((await readList(registry, query)).map(placeOf));
  return { highestId, all: listed.filter((each) => !each.deleted || visible.has(placeOf(each))), live };
}

async function readList(registry: RegistryClient, query: Query): Promise<Entry[]> {
  let list: Entry[] = [];
  for (let reads = 1; reads <= READS_MAX; ) {
    const more = await readOn(registry, list, { ...query, limit: PAGE_VERSIONS });
    if (more?.length === 0) return list;
    if (more === undefined) reads++;
    list = more === undefined ? [] : list.concat(more);
    if (list.length > VERSIONS_MAX)
      throw new RegistryError(
        'bad-answer',
        `a context has over ${VERSIONS_MAX} versions: mirror the registry's topic instead`,
      );
  }
  throw new RegistryError('timed-out', `the list of schemas changed ${READS_MAX} times while it was read: try again`);
}

/** Returns the entries after the list; undefined if its last one has moved, so that a page could skip some. */
async function readOn(
  registry: RegistryClient,
  list: readonly Entry[],
  query: Query & { readonly limit: number },
): Promise<Entry[] | undefined> {
  const offset = Math.max(list.length - 1, 0);
  const page = await registry.schemasOfAnyType({ ...query, offset });
  const last = list.at(-1);
  if (last === undefined) return page;
  const at = page.findIndex((each) => placeOf(each) === placeOf(last) && each.id === last.id);
  // A registry without pages returns the whole list.
  const isInPlace = at === 0 || (at === offset && page[0]?.subject === list[0]?.subject && page[0]?.id === list[0]?.id);
  return isInPlace ? page.slice(at + 1) : undefined;
}
