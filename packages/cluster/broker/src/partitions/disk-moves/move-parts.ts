import type { Logger, Ports } from '@moldau/base';
import type { ClusterImage } from '@moldau/metadata';
import type { ReplicaLogDirMove } from '@moldau/proto';
import type { DataDirectories, DirectoriesConfig } from '../directories/data-directories.ts';
import type { MoveLedger } from '../directories/move-ledger.ts';
import type { ReplicaManager } from '../replica-manager.ts';
import type { Cordons } from './cordons.ts';
import type { DiskMoves } from './disk-moves.ts';

/** The parts of a broker that moves and cordons use. */
export interface MoveParts {
  readonly ports: Pick<Ports, 'clock' | 'disk' | 'stopProcess'>;
  readonly logger: Logger;
  readonly config: DirectoriesConfig;
  readonly observer: { readonly image: ClusterImage };
  readonly directories: DataDirectories;
  readonly ledger: MoveLedger;
  readonly replicas: ReplicaManager;
  readonly timeline: { readonly events: { diskMoveFailed(move: ReplicaLogDirMove, cause: string): void } };
  readonly moves: DiskMoves;
  readonly cordons: Cordons;
}
