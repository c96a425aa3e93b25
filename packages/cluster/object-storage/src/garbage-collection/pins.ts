/**
 * A pin is an object in one cluster's folder with which another cluster, its owner, keeps objects there from being
 * deleted. A pin names the objects directly, instead of pointing to a partition's tree, and is not encrypted. So
 * garbage collection needs neither the owner's secrets nor its objects.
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

/**
 * The most times that one garbage collection lists the pins of a folder. It gives up if every listing still shows a pin
 * that it has not read.
 */
const PIN_LISTS_MAX = 8;
/**
 * The key prefix of the marker object that proves that a listing of pins is complete. The key of a pin begins with a
 * folder id of 22 characters, so the marker sorts after all pins.
 */
const LIST_END = `${'z'.repeat(23)}-end-`;
const PIN_KEY = /\/pins\/([\w-]+)-(\d{10})-[\w-]{22}$/;

interface PinName {
  readonly owner: string;
  /**
   * The generation in which the owner, the cluster that needs the pinned objects, wrote the pin. The owner's garbage
   * collection deletes the pin once it deletes unused objects of that generation.
   */
  readonly generation: number;
}

type ListedPin = PinName & { readonly key: string };

/** The error for a pin that cannot be read. Nothing can be deleted then, since the pin may protect any object. */
export class UnreadablePin extends StorageError {
  override readonly name = 'UnreadablePin';
}

/**
 * Writes a pin as two identical objects, whose keys differ in their last letter. Either one is enough.
 *
 * @throws ObjectStoreError
 */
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
 * Calls `work` with a function that lists the folder's pins, and that throws if the listing is incomplete. With an
 * incomplete listing, garbage collection would delete objects that other clusters use. So a marker object whose key
 * sorts after all pins is written first, and each listing must include it.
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
  // Also delete the marker objects that failed garbage collections have left. If a marker belongs to another cluster
  // whose garbage collection is still running, that garbage collection fails and is retried.
  const leftovers = new Set([own]);
  await access.bucket.put(own, [utf8Encode('end of the pins\n')]);
  try {
    return await work(async () => {
      const keys = await listKeys(access);
      if (!keys.includes(own))
        throw new ObjectStoreError(
          'unavailable',
          `The object ${own} was just written, but a listing of the bucket does not show it. Garbage collection deletes nothing until listings are complete. Check the object store, and any proxy in front of it.`,
        );
      for (const key of keys) if (key.startsWith(ends)) leftovers.add(key);
      return pinsAmong(keys);
    });
  } finally {
    await access.bucket.delete([...leftovers].slice(0, OBJECT_KEYS_MAX));
  }
}

/**
 * Reads the pins of a folder, and returns a function that tells whether an object is pinned. It also deletes the pins
 * whose owner is retired.
 *
 * An owner deletes a pin only after writing its replacement, but a single listing may miss both. So the pins are listed
 * until a listing shows nothing new.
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

/** Reads one pin. Returns undefined if it is gone or damaged; the next listing shows which. */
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
