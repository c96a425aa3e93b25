import type { Ports } from '@moldau/base';
import type { Hold } from '@moldau/coordinators';
import type { StorageCoordinatorClient } from '../coordinator/coordinator-client.ts';
import type { Bucket } from '../formats/bucket.ts';
import type { TierLimits } from '../formats/limits.ts';
import type { BlobCache } from '../reads/blob-cache.ts';
import type { DownloadPace } from '../reads/download-pace.ts';
import type { DamagedRange } from '../reads/remote-log.ts';
import type { Failures } from './failures.ts';
import type { LedManifest } from './led-manifest.ts';
import type { ManifestCommits } from './manifest-commits.ts';

/** What the parts of tiering share on a broker with object storage. */
export interface TieringContext {
  readonly ports: Ports;
  readonly limits: TierLimits;
  readonly bucket: Bucket;
  readonly cache: BlobCache;
  readonly pace: DownloadPace;
  readonly coordinator: StorageCoordinatorClient;
  readonly commits: ManifestCommits;
  readonly failures: Failures;
  /**
   * While this hold is on, the broker raises the log start offset of no tiered partition, because a restore point that
   * is being made may need the records.
   */
  readonly freeze: Hold;
  /** Whether `metadata.version` allows a loss offset in a partition manifest. */
  readonly storesLossOffset: () => boolean;
  /**
   * Gives the partition a new `OpenManifest` that shows the current state of `led`. Call it after a change of that
   * state; a new manifest is passed on without this call.
   */
  readonly publish: (led: LedManifest) => void;
}

export function noteDamage({ failures }: TieringContext, led: LedManifest, damage: DamagedRange): void {
  // Ignore the damage if the leadership has ended, or if the records were deleted while they were being read.
  if (!led.isCurrent || damage.end <= led.manifest.start) return;
  led.damage = damage;
  failures.log('records in object storage are damaged', led.partition, damage.message);
}
