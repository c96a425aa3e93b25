import { errorCodeFromNumber, NO_ERROR, present } from '@moldau/base';
import { type ClusterImage, moveReplicas, topicByName, zonesIn, zonesOf } from '@moldau/metadata';
import { AlterConfigsRequest, ConfigChange, type MetadataRecord, NewTopic, type Outcome } from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import { fenceBroker, registerBroker, unfenceBroker } from '../src/managers/brokers.ts';
import { alterConfigs } from '../src/managers/configs.ts';
import { alterPartitionReassignments } from '../src/managers/reassignments.ts';
import { alterPartition } from '../src/managers/replication.ts';
import { createPartitions, createTopics } from '../src/managers/topics.ts';
import { apply, cluster, context, registration } from './images.ts';

/** A cluster with one topic `t`. Requests return `ok`, or the code and message of their rejection. */
class Zoned {
  image: ClusterImage;
  #runs = 0;

  /** @param racks one letter for each broker from 1 on; `-`: it has no rack */
  constructor(racks: string) {
    this.image = cluster(0);
    for (const [index, rack] of [...racks].entries()) this.start(index + 1, rack === '-' ? '' : rack);
  }

  get partition() {
    return present(topicByName(this.image, 't')?.partitions[0], 'a partition');
  }

  get placement(): number[][] {
    const partitions = topicByName(this.image, 't')?.partitions ?? [];
    return partitions.map(({ replicas }) => replicas.map(({ brokerId }) => brokerId));
  }

  /** The different numbers of zones that the partitions span. */
  spans(placement: readonly (readonly number[] | undefined)[] = this.placement): number[] {
    return [...new Set(placement.map((ids) => zonesOf(ids ?? [], zonesIn(this.image)).length))];
  }

  start(brokerId: number, rack: string): void {
    const fields = { rack, incarnationId: `run-${this.#runs++}` };
    const request = { clusterId: '', registration: registration(brokerId, fields), damaged: [], history: undefined };
    this.#commit(registerBroker(this.image, request).records);
    this.#commit(unfenceBroker(this.image, brokerId));
  }

  fence(...brokerIds: readonly number[]): void {
    for (const id of brokerIds) this.#commit(fenceBroker(this.image, id));
  }

  create(shape: { partitions: number; replicationFactor: number } | readonly number[], zones?: number): string {
    const configs = new Map(zones === undefined ? [] : [['min.insync.zones', String(zones)]]);
    const layout = 'partitions' in shape ? shape : { assignments: [{ partition: 0, brokerIds: shape }] };
    const topics = [NewTopic.create({ name: 't', configs, ...layout })];
    const { records, respond } = createTopics(this.image, { topics, validateOnly: false }, context());
    return this.#commit(records, respond(1).topics[0]?.outcome);
  }

  grow(partitions: number): string {
    const topics = [{ name: 't', partitions, assignments: [] }];
    const { records, respond } = createPartitions(this.image, { topics, validateOnly: false }, context());
    return this.#commit(records, respond(1).outcomes[0]);
  }

  set(resourceType: 'topic' | 'cluster', zones: number | undefined): string {
    const resourceName = resourceType === 'topic' ? 't' : '';
    const change = { resourceType, resourceName, name: 'min.insync.zones', value: zones?.toString() };
    const request = AlterConfigsRequest.create({ changes: [ConfigChange.create(change)] });
    const { records, respond } = alterConfigs(this.image, request, context());
    return this.#commit(records, respond(1).outcomes[0]);
  }

  move(brokerIds: readonly number[] | undefined): string {
    const reassignments = [{ topic: 't', partition: 0, replicas: brokerIds && { brokerIds } }];
    const request = { reassignments, allowReplicationFactorChange: true };
    const { records, respond } = alterPartitionReassignments(this.image, request, context());
    return this.#commit(records, respond(1).outcomes[0]);
  }

  propose(isr: readonly number[]): void {
    const { topicId, leader, leaderEpoch, partitionEpoch } = this.partition;
    const member = (brokerId: number) => ({
      brokerId,
      brokerEpoch: this.image.brokers.get(brokerId)?.brokerEpoch ?? -1,
    });
    const item = { topicId, partition: 0, leaderEpoch, partitionEpoch, isr: isr.map(member) };
    this.#commit(alterPartition(this.image, { ...member(leader), partitions: [item] }, () => true).records);
  }

  #commit(records: readonly MetadataRecord[], outcome?: Outcome): string {
    if (records.length > 0) this.image = apply(this.image, records);
    if (outcome === undefined || outcome.errorCode === NO_ERROR) return 'ok';
    return `${errorCodeFromNumber(outcome.errorCode)}: ${outcome.message}`;
  }
}

describe('zones: placement', () => {
  test.each([
    ['abcabc', 3, 3],
    ['aaaaaabc', 3, 3],
    ['aaaaab', 2, 2],
    ['aaaaab', 4, 2],
    ['ab----', 2, 2],
    ['ab----', 3, 2],
    ['abc---', 3, 3],
  ])('with racks %s, %i replicas of new and added partitions are in %i zones', (racks, replicationFactor, span) => {
    const zoned = new Zoned(racks);
    expect(zoned.create({ partitions: 20, replicationFactor }, 2)).toBe('ok');
    expect(zoned.grow(41)).toBe('ok');
    expect(zoned.spans()).toEqual([span]);
  });

  test('a topic that was created without a zone is spread over it by a rebalance', () => {
    const zoned = new Zoned('abcabc');
    zoned.fence(3, 6);
    expect(zoned.create({ partitions: 12, replicationFactor: 3 }, 2)).toBe('ok');
    expect(zoned.spans()).toEqual([2]);
    const brokers = [...zoned.image.brokers.values()];
    const open = { brokers, targets: new Set(zoned.image.brokers.keys()), leaving: new Set<number>() };
    const moved = moveReplicas({ ...open, partitions: zoned.placement, existing: [], even: true, start: 0 });
    expect(zoned.spans(moved)).toEqual([3]);
  });
});

describe('zones: rejections', () => {
  test('a topic whose replicas would be in too few zones is not created, unless it asks for fewer', () => {
    const zoned = new Zoned('aab-');
    expect(zoned.set('cluster', 2)).toBe('ok');
    expect(zoned.create([1, 2, 4])).toContain(
      'in 1 zone (broker 1 in a, broker 2 in a, broker 4 without a rack), fewer than min.insync.zones=2',
    );
    expect(zoned.create({ partitions: 1, replicationFactor: 1 })).toMatch(/^INVALID_REPLICA_ASSIGNMENT/);
    expect(zoned.create({ partitions: 1, replicationFactor: 3 }, 3)).toMatch(/^INVALID_REPLICA_ASSIGNMENT/);
    expect(zoned.create([4], 1)).toBe('ok');
  });

  test('partitions are not added while too few zones run', () => {
    const zoned = new Zoned('aab');
    zoned.create([1, 3], 2);
    zoned.fence(3);
    expect(zoned.grow(2)).toMatch(/^INVALID_REPLICA_ASSIGNMENT/);
  });

  test('the minimum is not raised above the zones of a partition, in whichever way', () => {
    const zoned = new Zoned('aab');
    zoned.create([1, 2]);
    expect(zoned.set('topic', 2)).toMatch(/^INVALID_CONFIG: t-0 has its replicas in 1 zone/);
    expect(zoned.set('cluster', 2)).toMatch(/^INVALID_CONFIG: t-0/);
    expect([zoned.set('topic', 1), zoned.set('cluster', 2)]).toEqual(['ok', 'ok']);
    expect(zoned.set('topic', undefined)).toMatch(/^INVALID_CONFIG: t-0/);
    zoned.move([1, 3]);
    expect(zoned.set('topic', 2)).toMatch(/^INVALID_CONFIG: t-0/);
    zoned.propose([1, 2, 3]);
    expect(zoned.set('topic', 2)).toBe('ok');
  });

  test('a reassignment neither goes to too few zones, nor is cancelled when that drops the only other zone', () => {
    const zoned = new Zoned('aabcc');
    zoned.create([1, 2, 3], 2);
    expect(zoned.move([1, 2])).toMatch(/^INVALID_REPLICA_ASSIGNMENT: t-0: The replicas would be in 1 zone/);
    expect(zoned.move([1, 4, 5])).toBe('ok');
    zoned.propose([1, 2, 4]);
    expect(zoned.move(undefined)).toMatch(/^INVALID_REPLICA_ASSIGNMENT/);
    zoned.propose([1, 2, 3, 4]);
    expect(zoned.move(undefined)).toBe('ok');
  });
});

describe('zones: eligible replicas', () => {
  test('the last replica of another zone stays eligible, and leads when the first zone is lost', () => {
    const zoned = new Zoned('aabc');
    zoned.create([1, 2, 3, 4], 2);
    zoned.propose([1, 2, 3]);
    expect(zoned.partition.elr).toEqual([]);
    zoned.propose([1, 2]);
    expect(zoned.partition.elr).toEqual([3]);
    zoned.fence(1, 2);
    expect(zoned.partition).toMatchObject({ leader: 3, isr: [3], elr: [1, 2] });
  });

  test.each(['topic', 'cluster'] as const)('a lower minimum of the %s clears the ELR', (type) => {
    const zoned = new Zoned('aab');
    zoned.create([1, 2, 3]);
    zoned.set(type, 2);
    zoned.propose([1, 2]);
    expect(zoned.partition.elr).toEqual([3]);
    zoned.set(type, undefined);
    expect(zoned.partition.elr).toEqual([]);
  });

  test.each(['a', ''])('a broker that returns with rack "%s" does not count for its old zone', (rack) => {
    const zoned = new Zoned('aabc');
    zoned.create([1, 2, 3, 4], 2);
    zoned.start(3, rack);
    zoned.propose([1, 2, 3]);
    expect(zoned.partition).toMatchObject({ isr: [1, 2, 3], elr: [4] });
  });

  test('a reassignment whose target has lost a zone keeps the old replicas until the minimum is lowered', () => {
    const zoned = new Zoned('abc');
    zoned.create([1, 2], 2);
    zoned.move([1, 3]);
    zoned.start(3, 'a');
    zoned.propose([1, 2, 3]);
    expect(zoned.partition).toMatchObject({ isr: [1, 2, 3], removingReplicas: [2] });
    zoned.set('topic', 1);
    expect(zoned.placement).toEqual([[1, 3]]);
  });
});
