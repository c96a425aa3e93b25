import type { History } from '../history/history.ts';
import type { Topics } from '../world/topics.ts';
import type { World } from '../world/world.ts';

/** State that all workloads of a run share. */
export interface WorkloadContext {
  readonly world: World;
  readonly history: History;
  readonly topics: Topics;
  /** Workloads start nothing new after this becomes false. */
  loading: boolean;
}
