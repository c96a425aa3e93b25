import { assert, ownBytes } from '@moldau/base';
import { MetadataBatch } from '@moldau/proto';
import type { ClusterDelta } from './cluster-delta.ts';
import type { ClusterImage } from './cluster-image.ts';
import { type BatchPosition, ImageBuilder } from './image-builder.ts';
import { MetadataError } from './metadata-error.ts';

/** Format version of a {@link MetadataBatch}. */
export const METADATA_BATCH_VERSION = 1;

/**
 * Returns the image after a committed batch, and the delta. Copies only what the batch touches, once.
 *
 * @throws MetadataError when the batch needs a newer version of Moldau
 */
export function applyBatch(
  image: ClusterImage,
  batch: MetadataBatch,
  at: BatchPosition,
): { readonly image: ClusterImage; readonly delta: ClusterDelta } {
  assert(at.offset > image.offset && at.epoch >= image.epoch, 'batches are applied in order', {
    appliedOffset: image.offset,
    appliedEpoch: image.epoch,
    ...at,
  });
  checkVersion(batch);
  const builder = new ImageBuilder(image, at);
  for (const record of batch.records) builder.apply(record);
  return builder.finish();
}

/**
 * Returns the image after an entry of the quorum itself (a new leader's first entry, a voter change), which only
 * advances the offset.
 */
export function advanceImage(image: ClusterImage, at: BatchPosition): ClusterImage {
  assert(at.offset > image.offset && at.epoch >= image.epoch, 'entries are applied in order', {
    appliedOffset: image.offset,
    ...at,
  });
  return { ...image, offset: at.offset, epoch: at.epoch };
}

/** Encodes one metadata batch, which controllers keep for long. */
export function encodeBatch(records: MetadataBatch['records'], timestampMs: number): Uint8Array {
  return ownBytes(MetadataBatch.encode({ version: METADATA_BATCH_VERSION, records, timestampMs }));
}

/**
 * @throws MetadataError when the batch needs a newer version of Moldau
 * @throws MalformedBytesError when the bytes are not a batch
 */
export function decodeBatch(bytes: Uint8Array): MetadataBatch {
  const batch = MetadataBatch.decode(bytes);
  checkVersion(batch);
  return batch;
}

function checkVersion(batch: MetadataBatch): void {
  if (batch.version === METADATA_BATCH_VERSION) return;
  throw new MetadataError(
    `A metadata batch has format ${batch.version}; this version of Moldau reads format ${METADATA_BATCH_VERSION}. Upgrade this node.`,
  );
}
