/** The kinds of progress. Each probe repeats one small piece of work, and says whether it was done. */
import { errorCodeFromNumber, NO_ERROR, present, topicPartitionKey, utf8Encode } from '@moldau/base';
import { OFFSETS_TOPIC, partitionForKey, SHARE_STATE_TOPIC, TRANSACTIONS_TOPIC } from '@moldau/coordinators';
import { endTxn, fetch, initProducerId, offsetCommit, produce, shareGroupHeartbeat } from '@moldau/kafka-protocol';
import { BatchBuilder } from '@moldau/records';
import type { ProducerName } from '../ghost/transaction-history.ts';
import type { TopicPartition } from '../workloads/kafka/kafka-cluster.ts';
import type { KafkaLink } from '../workloads/kafka/kafka-link.ts';
import { ShareSession } from '../workloads/kafka/share-session.ts';
import { LEDGER_TOPIC } from '../world/observe/transaction-ghosts.ts';
import { PROBED_SHARE_GROUP } from '../world/topics.ts';
import type { World } from '../world/world.ts';
import { PROMPT_MS, type ProbeClient, statesOf } from './probe-client.ts';

/** Has a partition for each broker. */
export const PROBED_TOPIC = 'probed';

export interface Probe {
  readonly name: string;
  /** The partitions that must have enough in-sync replicas in the core. */
  readonly needs: readonly TopicPartition[];
  /** How many round trips or operations of a disk an attempt may need, one after the other. */
  readonly waitsMax: number;
  /** Resolves with what went wrong; undefined if the work was done. @throws LinkLost */
  attempt(client: ProbeClient): Promise<string | undefined>;
}

/** Makes a record too large for a link that loses large packets. */
const PADDING_BYTES = 1_400;
/** The request and the replication, or the flush in progress and its own; one more because waits vary. */
const WRITE_WAITS = 3;
const READ_WAITS = 2;
const TRANSACTION_TIMEOUT_MS = 5_000;
const SHARE_FETCH = { waitMs: 0.8 * PROMPT_MS, recordsMax: 2, isExact: false };
/** The last versions that name topics, and the first with the transactions of KIP-890. */
const VERSIONS = { produce: 12, fetch: 12, offsetCommit: 9, initProducerId: 4, endTxn: 5, shareGroupHeartbeat: 1 };

/** Returns a probe of each kind for each partition of the probed topic, and one for each coordinator. */
export function probesOf(world: World): Probe[] {
  const partitionsOf = (topic: string): TopicPartition[] =>
    statesOf(world, topic).map(({ partition }) => ({ topic, partition }));
  const probed = partitionsOf(PROBED_TOPIC);
  const groups = partitionsOf(OFFSETS_TOPIC);
  const shareStates = Array.from({ length: world.options.groups }, (_, partition) => ({
    topic: SHARE_STATE_TOPIC,
    partition,
  }));
  const shareGroup = { topic: OFFSETS_TOPIC, partition: partitionForKey(PROBED_SHARE_GROUP, groups.length) };
  return [
    ...probed.flatMap((at) => [writes(at), reads(at), sharedRecords(at, shareGroup, shareStates)]),
    ...groups.map((at) => commits(at, keyIn(at, groups.length))),
    ...partitionsOf(TRANSACTIONS_TOPIC).map((at, _, all) => transactions(at, keyIn(at, all.length))),
  ];
}

function writes(at: TopicPartition): Probe {
  let count = 0;
  let acknowledgedCount = 0;
  return {
    name: `writes to ${nameOf(at)}`,
    waitsMax: WRITE_WAITS,
    needs: [at],
    async attempt(client) {
      const { ghost, coverage, options } = client.world;
      const value = `probe ${at.partition}.${count++}`;
      // The second record pushes the first one out of the broker's memory.
      const paddingBytes = acknowledgedCount === 1 ? options.segmentBytes : PADDING_BYTES;
      const { errorCode, baseOffset: offset } = await write(client, at, { value, paddingBytes });
      if (errorCode !== NO_ERROR) return problemOf(errorCode);
      acknowledgedCount++;
      ghost.witness('acknowledged', topicPartitionKey(ghost.topicIds.get(at.topic) ?? '', at.partition), {
        offset,
        value,
      });
      coverage.acknowledgedRecords++;
      return undefined;
    },
  };
}

/** Reads the oldest batch, which has to come from a disk. The share group reads the newest ones. */
function reads(at: TopicPartition): Probe {
  const partitions = [{ partition: at.partition, fetchOffset: 0, partitionMaxBytes: 1 }];
  const request = { maxWaitMs: PROMPT_MS, minBytes: 1, maxBytes: 1, topics: [{ topic: at.topic, partitions }] };
  return {
    name: `reads of ${nameOf(at)}`,
    waitsMax: READ_WAITS,
    needs: [at],
    async attempt(client) {
      const { responses } = await client.ask(at, fetch, VERSIONS.fetch, request);
      const { errorCode, records } = present(responses[0]?.partitions[0], 'a fetched partition');
      return problemOf(errorCode) ?? (records?.length ? undefined : 'no records');
    },
  };
}

function commits(coordinator: TopicPartition, groupId: string): Probe {
  let committedOffset = 0;
  return {
    name: `commits in ${nameOf(coordinator)}`,
    waitsMax: WRITE_WAITS,
    needs: [coordinator],
    async attempt(client) {
      const partitions = [{ partitionIndex: 0, committedOffset: committedOffset++, committedMetadata: '' }];
      const request = {
        groupId,
        generationIdOrMemberEpoch: -1,
        memberId: '',
        topics: [{ name: PROBED_TOPIC, partitions }],
      };
      const { topics } = await client.ask(coordinator, offsetCommit, VERSIONS.offsetCommit, request);
      return problemOf(present(topics[0]?.partitions[0], 'a committed partition').errorCode);
    },
  };
}

/** A transaction begins only when the markers of the last one are written, so they are probed too. */
function transactions(coordinator: TopicPartition, transactionalId: string): Probe {
  const at = { topic: LEDGER_TOPIC, partition: coordinator.partition };
  let next: ProducerName | undefined;
  let count = 0;
  return {
    name: `transactions in ${nameOf(coordinator)} and ${nameOf(at)}`,
    // The added partition, the record, the decision, the marker and the completion.
    waitsMax: 5 * WRITE_WAITS,
    needs: [coordinator, at],
    async attempt(client) {
      const { ghost } = client.world;
      let producer = next;
      next = undefined;
      if (producer === undefined) {
        const request = { transactionalId, transactionTimeoutMs: TRANSACTION_TIMEOUT_MS };
        const response = await client.ask(coordinator, initProducerId, VERSIONS.initProducerId, request);
        if (response.errorCode !== NO_ERROR) return `InitProducerId: ${problemOf(response.errorCode)}`;
        producer = response;
      }
      const { producerId, producerEpoch } = producer;
      const value = `${transactionalId}.${count++}`;
      const written = await write(
        client,
        at,
        { value, paddingBytes: 0 },
        { transactionalId, producerId, producerEpoch },
      );
      if (problemOf(written.errorCode) === 'CONCURRENT_TRANSACTIONS') next = producer;
      if (written.errorCode !== NO_ERROR) return `Produce: ${problemOf(written.errorCode)}`;
      ghost.transactionSeen({ kind: 'ending', producerId, producerEpoch, keepsEpoch: false });
      const request = { transactionalId, producerId, producerEpoch, committed: true };
      const ended = await client.ask(coordinator, endTxn, VERSIONS.endTxn, request);
      if (ended.errorCode !== NO_ERROR) return `EndTxn: ${problemOf(ended.errorCode)}`;
      ghost.transactionSeen({ kind: 'ended', values: [value], outcome: 'commit' });
      next = ended;
      return undefined;
    },
  };
}

/** A member of a share group that acquires new records, and accepts them. */
function sharedRecords(at: TopicPartition, coordinator: TopicPartition, states: readonly TopicPartition[]): Probe {
  const who = { groupId: PROBED_SHARE_GROUP, memberId: `probe-${at.partition}` };
  let memberEpoch = 0;
  let open: { readonly link: KafkaLink; readonly session: ShareSession } | undefined;
  return {
    name: `shared records of ${nameOf(at)}`,
    // The record, and its state after the delivery and after the acknowledgement.
    waitsMax: 3 * WRITE_WAITS,
    needs: [at, coordinator, ...states],
    async attempt(client) {
      const request = { ...who, memberEpoch, subscribedTopicNames: memberEpoch === 0 ? [at.topic] : null };
      const beat = await client.ask(coordinator, shareGroupHeartbeat, VERSIONS.shareGroupHeartbeat, request);
      memberEpoch = beat.errorCode === NO_ERROR ? beat.memberEpoch : 0;
      if (beat.errorCode !== NO_ERROR) return `ShareGroupHeartbeat: ${problemOf(beat.errorCode)}`;
      const link = client.link(at);
      if (open?.link !== link) open = { link, session: new ShareSession(link, who) };
      const shared = { topicId: client.world.ghost.topicIds.get(at.topic) ?? '', partition: at.partition };
      const [fetched] = await client.timed(link, open.session.fetch([shared], [], SHARE_FETCH));
      const records = (fetched?.told.acquiredRecords ?? []).flatMap(({ firstOffset, lastOffset, deliveryCount }) =>
        Array.from({ length: lastOffset - firstOffset + 1 }, (_, index) => ({
          offset: firstOffset + index,
          deliveryCount,
          type: 'accept' as const,
        })),
      );
      if (records.length === 0) return `ShareFetch: ${problemOf(fetched?.told.errorCode ?? NO_ERROR) ?? 'no records'}`;
      const [answer] = (await client.timed(link, open.session.acknowledge([{ ...shared, records }]))) ?? [];
      const problem = answer === undefined ? 'no session' : problemOf(answer.errorCode);
      return problem && `ShareAcknowledge: ${problem}`;
    },
  };
}

async function write(
  client: ProbeClient,
  at: TopicPartition,
  { value, paddingBytes }: { readonly value: string; readonly paddingBytes: number },
  transaction?: ProducerName & { readonly transactionalId: string },
): Promise<{ readonly errorCode: number; readonly baseOffset: number }> {
  const { clock, checksum } = client.cluster.ports;
  const builder = new BatchBuilder(
    transaction ? { producer: { ...transaction, baseSequence: 0 }, transactional: true } : {},
  );
  builder.append(
    { key: null, value: utf8Encode(value), headers: [{ name: 'padding', value: new Uint8Array(paddingBytes) }] },
    Math.floor(clock.wallMs()),
  );
  const { responses } = await client.ask(at, produce, VERSIONS.produce, {
    transactionalId: transaction?.transactionalId ?? null,
    acks: -1,
    timeoutMs: 30_000,
    topicData: [{ name: at.topic, partitionData: [{ index: at.partition, records: builder.finish(checksum) }] }],
  });
  return present(responses[0]?.partitionResponses[0], 'a written partition');
}

/** Returns a group or transactional id that this partition of a coordinator holds. */
function keyIn({ partition }: TopicPartition, partitionCount: number): string {
  const keys = Array.from({ length: partitionCount }, (_, index) => `probe-${index}`);
  return present(
    keys.find((key) => partitionForKey(key, partitionCount) === partition),
    'a key of the partition',
  );
}

function problemOf(errorCode: number): string | undefined {
  return errorCode === NO_ERROR ? undefined : errorCodeFromNumber(errorCode);
}

function nameOf({ topic, partition }: TopicPartition): string {
  return `${topic}/${partition}`;
}
