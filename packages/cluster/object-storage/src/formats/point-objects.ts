import { concatBytes } from '@moldau/base';
import { type ManifestEntry, type PointEntry, PointPart } from '@moldau/proto';
import type { BlobWriter } from './blob-writer.ts';
import type { Bucket } from './bucket.ts';
import { entriesOf, POINT_ENTRIES } from './manifest-entries.ts';
import { objectKey, type Pointer } from './object-key.ts';
import { readEitherWay } from './second-copy.ts';

/**
 * The most partition manifests in one blob of a restore point. A blob also names at most this many topics that the
 * restore point leaves out.
 */
const POINT_MANIFESTS_MAX = 5000;
/** The most bytes of cluster metadata in one blob of a restore point. */
const POINT_METADATA_BYTES_MAX = 4 * 1024 * 1024;

/** Returns the restore points among the entries of a cluster manifest, oldest first. */
export function pointsOf(entries: Iterable<ManifestEntry>): PointEntry[] {
  return [...entriesOf(POINT_ENTRIES, entries).values()].sort((left, right) => left.sequence - right.sequence);
}

/**
 * Uploads the content of a restore point in parts, and returns their pointers once they are stored.
 *
 * @throws MissingSecret, ObjectStoreError
 */
export async function writePoint(out: BlobWriter, { manifests, metadata, leftOut }: PointPart): Promise<Pointer[]> {
  const count = Math.max(
    Math.max(manifests.length, leftOut.length) / POINT_MANIFESTS_MAX,
    metadata.length / POINT_METADATA_BYTES_MAX,
  );
  const parts: Pointer[] = [];
  for (let part = 0; part < count; part++) {
    const range = (size: number): [number, number] => [part * size, (part + 1) * size];
    const plain = PointPart.encode({
      manifests: manifests.slice(...range(POINT_MANIFESTS_MAX)),
      metadata: metadata.subarray(...range(POINT_METADATA_BYTES_MAX)),
      leftOut: leftOut.slice(...range(POINT_MANIFESTS_MAX)),
    });
    parts.push(await out.twice('point', plain, 'packed'));
  }
  await out.finish();
  return parts;
}

/**
 * Downloads all parts of a restore point, and returns its whole content.
 *
 * @throws DamagedBlob, MissingSecret, ObjectStoreError
 */
export async function readPoint(bucket: Bucket, point: Pick<PointEntry, 'parts'>): Promise<PointPart> {
  const parts: PointPart[] = [];
  const read = async (at: Pointer): Promise<Uint8Array> => {
    const { position, bytes } = at;
    const key = objectKey(at);
    return await bucket.open('point', await bucket.get(key, { position, bytes }), { key, position });
  };
  for (const at of point.parts) parts.push(PointPart.decode(await readEitherWay(at, read)));
  return {
    manifests: parts.flatMap(({ manifests }) => manifests),
    metadata: concatBytes(parts.map(({ metadata }) => metadata)),
    leftOut: parts.flatMap(({ leftOut }) => leftOut),
  };
}
