import { advanceImage, applyBatch, type ClusterImage, decodeBatch } from '@moldau/metadata';
import type { Entry } from '@moldau/raft';

/** Returns the metadata at the end of a controller's log. The lost voters may have committed all of it. */
export function loggedImage(applied: ClusterImage, entryAt: (index: number) => Entry | undefined): ClusterImage {
  let image = applied;
  for (let entry = entryAt(image.offset + 1); entry !== undefined; entry = entryAt(image.offset + 1)) {
    const at = { offset: entry.index, epoch: entry.term };
    image = entry.kind === 'data' ? applyBatch(image, decodeBatch(entry.payload), at).image : advanceImage(image, at);
  }
  return image;
}
