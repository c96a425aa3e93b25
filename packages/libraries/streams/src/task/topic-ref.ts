import type { Partitioner } from './partitioner.ts';

/** A topic of a topology. The name of an internal topic in the cluster is `<applicationId>-<name>`. */
export interface TopicRef {
  readonly name: string;
  /** Whether it is a repartition topic, which the application creates. */
  readonly isInternal: boolean;
  /** Number of partitions that the topology requires of an internal topic. Default: derived from the sources. */
  readonly partitions?: number | undefined;
  /** How the keys of a source or of an internal topic are placed. Default `murmur2`. */
  readonly partitioner?: Partitioner | undefined;
  /** Whether it is a source of the user whose tombstones the steps act on. */
  readonly needsTombstones?: boolean;
}
