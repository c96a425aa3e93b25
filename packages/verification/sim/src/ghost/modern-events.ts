/** A record of a share group, as a member received it. */
export interface SharedRecord {
  readonly offset: number;
  /** Number of deliveries, including this one. */
  readonly deliveryCount: number;
}

/**
 * What members of groups with server-side assignment (KIP-848) and of share groups (KIP-932) were told. Partitions are
 * named `topic/partition`, as in all events of groups.
 */
export type ModernEvent =
  /** A member received its epoch. It may read these partitions until it releases them, or until `untilMs`. */
  | {
      readonly kind: 'owns';
      readonly group: string;
      readonly memberId: string;
      readonly epoch: number;
      readonly partitions: readonly string[];
      readonly atMs: number;
      /** True time before which the coordinator cannot have removed the member. */
      readonly untilMs: number;
    }
  /** A member sent a heartbeat. If the response takes partitions away and does not arrive, it may be removed at `untilMs`. */
  | {
      readonly kind: 'heartbeat';
      readonly group: string;
      readonly memberId: string;
      readonly partitions: readonly string[];
      readonly untilMs: number;
    }
  /** A member received records. `asked` is the number of events at the time of its request. */
  | {
      readonly kind: 'delivered';
      readonly group: string;
      readonly partition: string;
      readonly asked: number;
      readonly records: readonly SharedRecord[];
    }
  /** Acknowledgements were confirmed. `done`: the records were accepted or rejected. */
  | {
      readonly kind: 'confirmed';
      readonly group: string;
      readonly partition: string;
      readonly outcome: 'done' | 'released';
      readonly records: readonly SharedRecord[];
    };
