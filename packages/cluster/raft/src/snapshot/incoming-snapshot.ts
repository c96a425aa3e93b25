import type { SnapshotMeta } from './snapshot-meta.ts';

/** A snapshot being received. It survives a change of leader, because the next leader may offer the same bytes. */
export interface IncomingSnapshot {
  readonly snapshot: SnapshotMeta;
  /** Bytes written. The next chunk begins here. */
  readonly receivedBytes: number;
  /** `idle`: ready for a chunk. `writing`: a chunk is being written to disk. `installing`: all bytes are written. */
  readonly state: 'idle' | 'writing' | 'installing';
}
