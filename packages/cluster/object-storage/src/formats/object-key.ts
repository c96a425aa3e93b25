import type { TierPointer } from '@moldau/proto';

export type Pointer = TierPointer;

export function objectsPrefix(folder: string): string {
  return `${folder}/objects/`;
}

/** Returns the key of an object in the bucket. Keys sort by their generation. */
export function objectKey({ folder, generation, id }: Pick<Pointer, 'folder' | 'generation' | 'id'>): string {
  return `${objectsPrefix(folder)}${String(generation).padStart(10, '0')}-${id}`;
}

/** Returns the generation in an object's key, or undefined for a key that {@link objectKey} has not made. */
export function generationOf(key: string): number | undefined {
  const digits = /\/objects\/(\d{10})-[\w-]{22}$/.exec(key)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

/** Returns a unique name for a blob. It needs no folder or generation, because the object's id has 128 random bits. */
export function nameOf({ id, position }: Pointer): string {
  return `${id}@${position}`;
}
