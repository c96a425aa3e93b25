import type { BucketCopy, BucketGhost } from '../../ghost/bucket-ghost.ts';
import { type Invariant, violationReporter } from '../checker.ts';

type Holder = Pick<BucketCopy, 'objects'>;

export const referencedObjectsExist: Invariant = {
  name: 'tier/referenced-objects-exist',
  sentence:
    'The saved cluster manifest exists, and so does every object that a committed or saved manifest or a saved restore point reaches, also in the folder of another cluster.',
  create() {
    const check = violationReporter(referencedObjectsExist.name);
    let looked: { readonly bucket: BucketGhost; readonly deletions: number; readonly whole: Set<Holder> } | undefined;
    return (observation) => {
      const { bucket, backup, partitions, unsettled } = observation.ghost;
      const { clusterManifest, keys, deletions } = bucket;
      if (clusterManifest === undefined) return;
      check(keys.has(clusterManifest), () => `the saved cluster manifest ${clusterManifest} is missing`);
      if (looked?.bucket !== bucket || looked.deletions !== deletions) looked = { bucket, deletions, whole: new Set() };
      const { whole } = looked;
      const isFull = whole.size === 0 || observation.changed === undefined;
      const look = (name: string, holder: Holder | undefined): void => {
        if (holder === undefined || whole.has(holder)) return;
        whole.add(holder);
        for (const object of holder.objects)
          check(keys.has(object), () => `${name} reaches ${object}, which is missing`);
      };
      for (const all of [partitions, unsettled, backup.unborn]) {
        for (const key of isFull ? all.keys() : (observation.changed ?? [])) {
          look(key, all.get(key)?.uploaded);
          look(key, all.get(key)?.saved);
        }
      }
      if (!isFull) return;
      for (const point of backup.saved) look(point.id, point);
      for (const copy of bucket.kept) look('a kept manifest', copy);
    };
  },
};
