import type { PartitionId, TopicId } from '@moldau/base';
import { heapBytesOf } from '@moldau/metadata';
import { Ledger } from '../../runtime/ledger.ts';
import { type Assignment, NO_PARTITIONS } from './assignment.ts';
import type { MemberMetadata, ModernGroupType, ModernRecord } from './modern-records.ts';
import { type CurrentAssignment, NOTHING_ASSIGNED } from './reconciliation.ts';

/**
 * The stored state of a group whose coordinator assigns the partitions. Only {@link apply} changes it, with the records
 * that are appended to the log, so a replay of the log leads to the same state.
 */
export class ModernState {
  readonly type: ModernGroupType;
  readonly groupId: string;
  readonly #members = new Map<string, MemberMetadata>();
  readonly #targets = new Map<string, Assignment>();
  readonly #currents = new Map<string, CurrentAssignment>();
  /** Member ids of static members by their instance ids. */
  readonly #static = new Map<string, string>();
  /** The member that has each partition or was told to give it up. Not for share groups, whose members share. */
  readonly #owners = new Map<TopicId, Map<PartitionId, string>>();
  readonly #ledger = new Ledger();
  #epoch = 0;
  #classicMembers = 0;

  constructor(type: ModernGroupType, groupId: string) {
    this.type = type;
    this.groupId = groupId;
  }

  /** Rises with every change of the members, their subscriptions or the target assignment. */
  get epoch(): number {
    return this.#epoch;
  }

  get members(): ReadonlyMap<string, MemberMetadata> {
    return this.#members;
  }

  /** Number of members that use the classic protocol. */
  get classicMembers(): number {
    return this.#classicMembers;
  }

  /** An estimate of the memory of its members. */
  get bytes(): number {
    return this.#ledger.bytes;
  }

  staticMember(instanceId: string): string | undefined {
    return this.#static.get(instanceId);
  }

  target(memberId: string): Assignment {
    return this.#targets.get(memberId) ?? NO_PARTITIONS;
  }

  current(memberId: string): CurrentAssignment {
    return this.#currents.get(memberId) ?? NOTHING_ASSIGNED;
  }

  ownerOf(topicId: TopicId, partition: PartitionId): string | undefined {
    return this.#owners.get(topicId)?.get(partition);
  }

  apply(record: ModernRecord): void {
    if ('member' in record) {
      const key = `${record.part} ${record.member}`;
      this.#ledger.set(key, record.value === null ? 0 : heapBytesOf(key) + heapBytesOf(record.value));
    }
    switch (record.part) {
      case 'epoch':
        this.#epoch = record.value ?? 0;
        return;
      case 'assignment-epoch':
        // Always equal to the group epoch, since each epoch begins with its target.
        return;
      case 'member':
        this.#setMember(record.member, record.value);
        return;
      case 'target':
        if (record.value === null) this.#targets.delete(record.member);
        else this.#targets.set(record.member, record.value);
        return;
      case 'current':
        this.#setCurrent(record.member, record.value);
        return;
    }
  }

  /** Returns the records that lead to this state. */
  *records(): Iterable<ModernRecord> {
    const of = { kind: 'modern', type: this.type, group: this.groupId } as const;
    for (const [member, value] of this.#members) yield { ...of, part: 'member', member, value };
    for (const [member, value] of this.#targets) yield { ...of, part: 'target', member, value };
    for (const [member, value] of this.#currents) yield { ...of, part: 'current', member, value };
    yield { ...of, part: 'assignment-epoch', value: this.#epoch };
    yield { ...of, part: 'epoch', value: this.#epoch };
  }

  #setMember(memberId: string, metadata: MemberMetadata | null): void {
    const before = this.#members.get(memberId);
    const instanceId = before?.instanceId ?? null;
    if (instanceId !== null && this.#static.get(instanceId) === memberId) this.#static.delete(instanceId);
    this.#classicMembers += (metadata?.classic ? 1 : 0) - (before?.classic ? 1 : 0);
    if (metadata === null) {
      this.#members.delete(memberId);
      return;
    }
    this.#members.set(memberId, metadata);
    if (metadata.instanceId !== null) this.#static.set(metadata.instanceId, memberId);
  }

  #setCurrent(memberId: string, current: CurrentAssignment | null): void {
    if (this.type === 'consumer') {
      const before = this.current(memberId);
      for (const assignment of [before.assigned, before.revoking]) this.#free(memberId, assignment);
      for (const assignment of [current?.assigned, current?.revoking])
        this.#take(memberId, assignment ?? NO_PARTITIONS);
    }
    if (current === null) this.#currents.delete(memberId);
    else this.#currents.set(memberId, current);
  }

  #take(memberId: string, assignment: Assignment): void {
    for (const [topicId, partitions] of assignment) {
      let owners = this.#owners.get(topicId);
      if (owners === undefined) {
        owners = new Map();
        this.#owners.set(topicId, owners);
      }
      for (const partition of partitions) owners.set(partition, memberId);
    }
  }

  #free(memberId: string, assignment: Assignment): void {
    for (const [topicId, partitions] of assignment) {
      const owners = this.#owners.get(topicId);
      for (const partition of partitions) if (owners?.get(partition) === memberId) owners.delete(partition);
      if (owners?.size === 0) this.#owners.delete(topicId);
    }
  }
}
