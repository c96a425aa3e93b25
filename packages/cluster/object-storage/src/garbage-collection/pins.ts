/**
 * A pin holds objects of one store for another, its owner. It names no tree and is not encrypted. So a sweep needs neither
 * the owner's secrets nor its objects.
 *
 *     0  u32  CRC-32C of the rest
 *     4       TierPin
 */
import {
  ByteReader,
  ByteWriter,
  OBJECT_KEYS_MAX,
  ObjectStoreError,
  type Ports,
  randomUuid,
  utf8Encode,
} from '@moldau/base';
import { TierPin } from '@moldau/proto';
import { DamagedBlob } from '../formats/bucket.ts';
import { type FolderAccess, isRetired } from '../formats/cluster-manifests.ts';
import { generationOf } from '../formats/object-key.ts';
import { StorageError } from '../formats/storage-error.ts';
import { KeyFilter } from './key-filter.ts';

/** Lists of a store's pins after which a sweep gives up, if each has shown a new one. */
const PIN_LISTS_MAX = 8;
/** Sorts after the id of every store, which has 22 characters. */
const LIST_END = `${'z'.repeat(23)}-end-`;
const PIN_KEY = /\/pins\/([\w-]+)-(\d{10})-[\w-]{22}$/;

interface PinName {
  readonly owner: string;
  /** Of the owner. Its sweeps delete a pin when they would delete an unused object of this generation. */
  readonly generation: number;
}

type ListedPin = PinName & { readonly key: string };

/** Any object may be pinned. */
export class UnreadablePin extends StorageError {
  override readonly name = 'UnreadablePin';
}

/** Puts two objects, whose keys differ in their last letter. Either holds all. @throws ObjectStoreError */
export async function putPin(
  { checksum, random }: Pick<Ports, 'checksum' | 'random'>,
  { folder, bucket }: FolderAccess,
  { owner, generation, ...held }: PinName & Partial<TierPin>,
): Promise<void> {
  const key = `${folder}/pins/${owner}-${String(generation).padStart(10, '0')}-${randomUuid(random).slice(0, -1)}`;
  const body = TierPin.encode(TierPin.create(held));
  const parts = [new ByteWriter(4).uint32(checksum.crc32c(body)).finish(), body];
  for (const twin of ['A', 'Q']) await bucket.put(key + twin, parts);
}

/** @throws ObjectStoreError */
export async function listPins(access: FolderAccess): Promise<ListedPin[]> {
  return pinsAmong(await listKeys(access));
}

async function listKeys({ folder, bucket }: FolderAccess): Promise<string[]> {
  const all: string[] = [];
  for await (const keys of bucket.keyPages(`${folder}/pins/`)) all.push(...keys);
  return all;
}

function pinsAmong(keys: readonly string[]): ListedPin[] {
  return keys.flatMap((key) => {
    const [, owner, generation] = PIN_KEY.exec(key) ?? [];
    return owner === undefined ? [] : { key, owner, generation: Number(generation) };
  });
}

/**
 * An empty or short list of pins would let a sweep delete what others use. So the work gets lists that must reach an
 * object which was just put behind all pins.
 *
 * @throws ObjectStoreError
 */
async function withWholeLists<T>(
  { random }: Pick<Ports, 'random'>,
  access: FolderAccess,
  work: (list: () => Promise<ListedPin[]>) => Promise<T>,
): Promise<T> {
  const ends = `${access.folder}/pins/${LIST_END}`;
  const own = ends + randomUuid(random);
  // Those of sweeps that have failed go too. A sweep of another cluster that still runs then begins again.
  const leftovers = new Set([own]);
  await access.bucket.put(own, [utf8Encode('end of the pins\n')]);
  try {
    return await work(async () => {
      const keys = await listKeys(access);
      if (!keys.includes(own))
        throw new ObjectStoreError('unavailable', `The list of the bucket lacks the new object ${own}.`);
      for (const key of keys) if (key.startsWith(ends)) leftovers.add(key);
      return pinsAmong(keys);
    });
  } finally {
    await access.bucket.delete([...leftovers].slice(0, OBJECT_KEYS_MAX));
  }
}

/**
 * Returns a test of whether an object is pinned, and deletes the pins of retired stores. A pin ends only after its
 * successor was put, but one list may miss both. So the lists go on until a later one shows nothing new.
 *
 * @throws UnreadablePin, ObjectStoreError
 */
export function readPins(
  ports: Pick<Ports, 'checksum' | 'random'>,
  access: FolderAccess,
): Promise<(key: string) => boolean> {
  return withWholeLists(ports, access, (list) => readListed(ports, access, list));
}

async function readListed(
  ports: Pick<Ports, 'checksum'>,
  access: FolderAccess,
  list: () => Promise<ListedPin[]>,
): Promise<(key: string) => boolean> {
  const read = new Map<string, (key: string) => boolean>();
  let unread = await list();
  for (let lists = 1; lists < PIN_LISTS_MAX; lists++) {
    for (const { key, owner } of unread) {
      if (await isRetired({ ...access, folder: owner })) await access.bucket.delete([key]);
      else {
        const pin = await readPin(ports, access, key);
        if (pin !== undefined) read.set(twinsOf(key), holds(pin));
      }
    }
    unread = (await list()).filter(({ key }) => !read.has(twinsOf(key)));
    const tests = [...read.values()];
    if (unread.length === 0) return (key) => tests.some((test) => test(key));
  }
  throw new UnreadablePin(`the pin ${unread[0]?.key} is damaged, or is replaced faster than it can be read`);
}

function twinsOf(key: string): string {
  return key.slice(0, -1);
}

/** Returns undefined for a pin that is gone or damaged. The next list tells which. */
async function readPin(
  { checksum }: Pick<Ports, 'checksum'>,
  { bucket }: FolderAccess,
  key: string,
): Promise<TierPin | undefined> {
  try {
    const bytes = await bucket.get(key);
    const body = bytes.subarray(4);
    const isSound = body.length > 0 && new ByteReader(bytes).uint32() === checksum.crc32c(body);
    return isSound ? TierPin.decode(body) : undefined;
  } catch (error) {
    if (error instanceof DamagedBlob) return undefined;
    throw error;
  }
}

function holds({ generationEnd, filter }: TierPin): (key: string) => boolean {
  const keys = filter.length > 0 ? new KeyFilter(filter) : undefined;
  return (key) => (generationOf(key) ?? 0) < generationEnd || keys?.mayHave(key) === true;
}
