import { advanceImage, applyBatch, type ClusterImage, decodeBatch } from '@moldau/metadata';
import type { Observation, QuorumView } from '../observation.ts';

export interface ImageStep {
  /** Undefined for the first image. */
  readonly before: ClusterImage | undefined;
  readonly after: ClusterImage;
  /** Whether exactly one log entry lies between the two images, so that its effect can be judged. */
  readonly isSingle: boolean;
}

/** The steps that lead to an image, shared by all trackers: they move between the same images. */
const known = new WeakMap<ClusterImage, { readonly before: ClusterImage; readonly steps: readonly ImageStep[] }>();

/**
 * Hands each committed image to a checker once, in order. All controllers apply the same entries, so the most advanced
 * controller stands for all. When one event commits several entries, the tracker builds the images between them.
 */
export class ImageTracker {
  #last: ClusterImage | undefined;

  next({ quorum }: Observation): readonly ImageStep[] {
    let newest = this.#last;
    for (const { image } of quorum) if (newest === undefined || image.offset > newest.offset) newest = image;
    if (newest === undefined || newest === this.#last) return [];
    const before = this.#last;
    this.#last = newest;
    if (before === undefined) return [{ before, after: newest, isSingle: false }];
    const cached = known.get(newest);
    if (cached?.before === before) return cached.steps;
    const steps = stepsBetween(before, newest, quorum);
    known.set(newest, { before, steps });
    return steps;
  }
}

/** Returns one step for each entry, or a single step over all entries if one of them is no longer available. */
function stepsBetween(before: ClusterImage, after: ClusterImage, quorum: readonly QuorumView[]): readonly ImageStep[] {
  const steps: ImageStep[] = [];
  let image = before;
  for (let offset = before.offset + 1; offset < after.offset; offset++) {
    const next = imageAt(image, offset, quorum);
    if (next === undefined) return [{ before, after, isSingle: false }];
    steps.push({ before: image, after: next, isSingle: true });
    image = next;
  }
  steps.push({ before: image, after, isSingle: true });
  return steps;
}

function imageAt(image: ClusterImage, offset: number, quorum: readonly QuorumView[]): ClusterImage | undefined {
  for (const { commitIndex, entryAt } of quorum) {
    const entry = commitIndex < offset ? undefined : entryAt(offset);
    if (entry === undefined) continue;
    const at = { offset, epoch: entry.term };
    return entry.kind === 'data' ? applyBatch(image, decodeBatch(entry.payload), at).image : advanceImage(image, at);
  }
  return undefined;
}
