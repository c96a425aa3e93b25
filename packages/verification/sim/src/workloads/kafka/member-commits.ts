import type { ErrorCode } from '@moldau/base';
import type { World } from '../../world/world.ts';
import type { CommitEntry, CommittedEntry, CoordinatorClient, MemberIdentity } from './coordinator-client.ts';
import { nameOf } from './group-assignors.ts';
import type { TopicPartition } from './kafka-cluster.ts';
import type { Position } from './kafka-fetcher.ts';
import { LinkLost } from './kafka-link.ts';
import { failUnlessPlanted } from './kafka-machine.ts';

/** Rejections after which the commit has no effect, now or later. */
const REJECTIONS: readonly ErrorCode[] = [
  'ILLEGAL_GENERATION',
  'UNKNOWN_MEMBER_ID',
  'FENCED_INSTANCE_ID',
  'STALE_MEMBER_EPOCH',
  'REBALANCE_IN_PROGRESS',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'UNKNOWN_TOPIC_OR_PARTITION',
  'UNKNOWN_TOPIC_ID',
];
/** Errors that only say that the coordinator does not know the topic yet, and nothing about the member. */
const TOPIC_CODES: readonly ErrorCode[] = ['UNKNOWN_TOPIC_OR_PARTITION', 'UNKNOWN_TOPIC_ID'];

/** Offsets to commit, and the identity to commit them with. */
interface Commitment {
  readonly from: MemberIdentity;
  readonly positions: readonly (TopicPartition & { readonly offset: number; readonly epoch: number })[];
}

/** The commits of one member. The ghost learns of each, and its metadata holds a unique id. */
export class MemberCommits {
  readonly #world: World;
  readonly #coordinator: CoordinatorClient;
  readonly #group: string;
  readonly #name: string;
  readonly #kept = new Map<string, number>();
  #count = 0;

  constructor(world: World, coordinator: CoordinatorClient, group: string, name: string) {
    this.#world = world;
    this.#coordinator = coordinator;
    this.#group = group;
    this.#name = name;
  }

  /** Returns the last offset of this partition whose commit was confirmed. */
  keptOffset(name: string): number | undefined {
    return this.#kept.get(name);
  }

  remember(from: MemberIdentity, positions: Iterable<Position>): Commitment {
    const known = [...positions].flatMap(({ topic, partition, offset, epoch }) => {
      return offset === undefined ? [] : [{ topic, partition, offset, epoch }];
    });
    return { from, positions: known };
  }

  /** Returns the error that concerns the member; undefined if there is none. @throws LinkLost */
  commit(from: MemberIdentity, positions: Iterable<Position>): Promise<ErrorCode | undefined> {
    return this.#send(this.remember(from, positions));
  }

  /** Sends a commit of an earlier generation, as if it arrived late. */
  commitLate(commitment: Commitment): void {
    if (commitment.from.generation < 0) return;
    this.#send(commitment).catch((error: unknown) => {
      if (!(error instanceof LinkLost)) failUnlessPlanted(this.#world, error);
    });
  }

  /** @throws LinkLost */
  async fetch(wanted: readonly TopicPartition[]): Promise<ErrorCode | readonly CommittedEntry[]> {
    const { ghost } = this.#world;
    const asked = ghost.groups.now;
    const committed = await this.#coordinator.committed(wanted);
    if (typeof committed === 'string') return committed;
    for (const { commitId, ...at } of committed) {
      ghost.groupSeen({ kind: 'fetched', group: this.#group, partition: nameOf(at), asked, commitId });
    }
    return committed;
  }

  async #send({ from, positions }: Commitment): Promise<ErrorCode | undefined> {
    if (positions.length === 0) return undefined;
    const { ghost, coverage } = this.#world;
    const entries = positions.map((at): CommitEntry => ({ ...at, commitId: `${this.#name}.${++this.#count}` }));
    for (const entry of entries) {
      const { commitId, offset } = entry;
      ghost.groupSeen({ kind: 'commit', group: this.#group, ...from, commitId, partition: nameOf(entry), offset });
    }
    try {
      const outcomes = await this.#coordinator.commit(from, entries);
      for (const [index, entry] of entries.entries()) {
        const code = outcomes[index];
        const outcome = code === undefined ? 'kept' : REJECTIONS.includes(code) ? 'refused' : 'unknown';
        ghost.groupSeen({ kind: 'committed', commitId: entry.commitId, outcome });
        if (outcome !== 'kept') continue;
        this.#kept.set(nameOf(entry), entry.offset);
        coverage.groupCommits++;
      }
      return outcomes.find((code) => code !== undefined && !TOPIC_CODES.includes(code));
    } catch (error) {
      for (const { commitId } of entries) ghost.groupSeen({ kind: 'committed', commitId, outcome: 'unknown' });
      throw error;
    }
  }
}
