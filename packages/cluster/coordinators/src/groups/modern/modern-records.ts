import { type ByteReader, ByteWriter, type PartitionId, type TopicId } from '@moldau/base';
import { storedValue } from '@moldau/kafka-protocol';
import type { KeyAndValue } from '../../runtime/coordinator-log.ts';
import { readString, string } from '../../runtime/record-fields.ts';
import type { Assignment } from './assignment.ts';
import type { CurrentAssignment, MemberState } from './reconciliation.ts';

// Records of the groups whose coordinator assigns the partitions, in Kafka's layout. The key has a 16-bit version, which
// names the part of the group, the group id, and the member id if the part belongs to one member:
//
//   part              consumer group   share group
//   group epoch              3              11
//   member                   5              10
//   assignment epoch         6              12
//   target of member         7              13
//   current of member        8              14
//
// Kafka also has partition metadata (4, until 4.0) and resolved regular expressions (16). Here both follow from the
// metadata of the cluster.

export type ModernGroupType = 'consumer' | 'share';

/** Protocols of a member that uses the classic protocol in such a group. */
interface ClassicMetadata {
  readonly sessionTimeoutMs: number;
  readonly protocols: readonly { readonly name: string; readonly metadata: Uint8Array }[];
}

/** The subscription and identity of a member. */
export interface MemberMetadata {
  readonly instanceId: string | null;
  readonly rackId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  /** Names of the subscribed topics. */
  readonly topics: readonly string[];
  /** Regular expression for further topics; null or empty if there is none. */
  readonly pattern: string | null;
  readonly rebalanceTimeoutMs: number;
  /** The assignor that the member prefers; null if it has no preference. */
  readonly assignor: string | null;
  /** Null if the member uses the same protocol as the group. */
  readonly classic: ClassicMetadata | null;
}

/** A part of a group with its new value; null deletes it. */
export type ModernRecord = { readonly kind: 'modern'; readonly type: ModernGroupType; readonly group: string } & (
  | { readonly part: 'epoch' | 'assignment-epoch'; readonly value: number | null }
  | { readonly part: 'member'; readonly member: string; readonly value: MemberMetadata | null }
  | { readonly part: 'target'; readonly member: string; readonly value: Assignment | null }
  | { readonly part: 'current'; readonly member: string; readonly value: CurrentAssignment | null }
);

type Part = ModernRecord['part'];

const KEYS: Readonly<Record<ModernGroupType, Readonly<Record<Part, number>>>> = {
  consumer: { epoch: 3, member: 5, 'assignment-epoch': 6, target: 7, current: 8 },
  share: { epoch: 11, member: 10, 'assignment-epoch': 12, target: 13, current: 14 },
};
const PARTS: ReadonlyMap<number, { readonly type: ModernGroupType; readonly part: Part }> = new Map(
  (['consumer', 'share'] as const).flatMap((type) => {
    return (Object.keys(KEYS[type]) as Part[]).map((part) => [KEYS[type][part], { type, part }] as const);
  }),
);

const PARTITIONS = {
  type: 'array',
  of: { topicId: { type: 'uuid' }, partitions: { type: 'array', of: 'int32' } },
} as const;

const EPOCH = storedValue('group epoch', { epoch: { type: 'int32' } });
const SHARE_EPOCH = storedValue('share group epoch', {
  epoch: { type: 'int32' },
  // Kafka compares this hash to see whether topics have changed. Here the assignment itself is compared.
  metadataHash: { type: 'int64' },
});
const MEMBER = storedValue('group member', {
  instanceId: { type: 'string', nullable: '0+' },
  rackId: { type: 'string', nullable: '0+' },
  clientId: { type: 'string' },
  clientHost: { type: 'string' },
  topics: { type: 'array', of: 'string' },
  pattern: { type: 'string', nullable: '0+' },
  rebalanceTimeoutMs: { type: 'int32' },
  assignor: { type: 'string', nullable: '0+' },
  classic: {
    type: 'struct',
    tag: 0,
    nullable: '0+',
    default: null,
    fields: {
      sessionTimeoutMs: { type: 'int32' },
      protocols: { type: 'array', of: { name: { type: 'string' }, metadata: { type: 'bytes' } } },
    },
  },
});
const SHARE_MEMBER = storedValue('share group member', {
  rackId: { type: 'string', nullable: '0+' },
  clientId: { type: 'string' },
  clientHost: { type: 'string' },
  topics: { type: 'array', of: 'string' },
});
const TARGET = storedValue('target assignment', { partitions: PARTITIONS });
const CURRENT = storedValue('current assignment', {
  epoch: { type: 'int32' },
  previousEpoch: { type: 'int32' },
  state: { type: 'int8' },
  assigned: PARTITIONS,
  revoking: PARTITIONS,
});
const SHARE_CURRENT = storedValue('current assignment of a share group', {
  epoch: { type: 'int32' },
  previousEpoch: { type: 'int32' },
  state: { type: 'int8' },
  assigned: PARTITIONS,
});

const STATES: readonly MemberState[] = ['stable', 'unrevoked', 'unreleased'];

export function encodeModernRecord(record: ModernRecord): KeyAndValue {
  const key = new ByteWriter(64).int16(KEYS[record.type][record.part]);
  string(key, record.group);
  if ('member' in record) string(key, record.member);
  return { key: key.finish(), value: encodeValue(record) };
}

/**
 * Returns undefined if the version belongs to another kind of record.
 *
 * @param key the key after its version
 * @throws MalformedBytesError
 */
export function decodeModernRecord(
  version: number,
  key: ByteReader,
  bytes: Uint8Array | null,
): ModernRecord | undefined {
  const found = PARTS.get(version);
  if (found === undefined) return undefined;
  const { type, part } = found;
  const of = { kind: 'modern', type, group: readString(key) } as const;
  switch (part) {
    case 'epoch':
    case 'assignment-epoch': {
      const isShare = type === 'share' && part === 'epoch';
      return { ...of, part, value: bytes && (isShare ? SHARE_EPOCH : EPOCH).decode(bytes).epoch };
    }
    case 'member':
      return { ...of, part, member: readString(key), value: bytes && decodeMember(type, bytes) };
    case 'target':
      return { ...of, part, member: readString(key), value: bytes && toAssignment(TARGET.decode(bytes).partitions) };
    case 'current':
      return { ...of, part, member: readString(key), value: bytes && decodeCurrent(type, bytes) };
  }
}

function encodeValue(record: ModernRecord): Uint8Array | null {
  const isShare = record.type === 'share';
  switch (record.part) {
    case 'epoch':
      if (record.value === null) return null;
      return isShare
        ? SHARE_EPOCH.encode({ epoch: record.value, metadataHash: 0 })
        : EPOCH.encode({ epoch: record.value });
    case 'assignment-epoch':
      return record.value === null ? null : EPOCH.encode({ epoch: record.value });
    case 'member':
      return record.value && (isShare ? SHARE_MEMBER.encode(record.value) : MEMBER.encode(record.value));
    case 'target':
      return record.value && TARGET.encode({ partitions: fromAssignment(record.value) });
    case 'current': {
      if (record.value === null) return null;
      const { epoch, previousEpoch, state, assigned, revoking } = record.value;
      const value = { epoch, previousEpoch, state: STATES.indexOf(state), assigned: fromAssignment(assigned) };
      return isShare ? SHARE_CURRENT.encode(value) : CURRENT.encode({ ...value, revoking: fromAssignment(revoking) });
    }
  }
}

function decodeMember(type: ModernGroupType, bytes: Uint8Array): MemberMetadata {
  if (type === 'share') {
    const none = { instanceId: null, pattern: null, rebalanceTimeoutMs: -1, assignor: null, classic: null };
    return { ...SHARE_MEMBER.decode(bytes), ...none };
  }
  const member = MEMBER.decode(bytes);
  if (member.classic === null) return member;
  // Copied, because the stored value must not keep the batch in memory.
  const protocols = member.classic.protocols.map(({ name, metadata }) => ({
    name,
    metadata: new Uint8Array(metadata),
  }));
  return { ...member, classic: { ...member.classic, protocols } };
}

function decodeCurrent(type: ModernGroupType, bytes: Uint8Array): CurrentAssignment {
  const { epoch, previousEpoch, state, assigned, revoking } =
    type === 'share' ? { ...SHARE_CURRENT.decode(bytes), revoking: [] } : CURRENT.decode(bytes);
  return {
    epoch,
    previousEpoch,
    // A member in a state that this version does not know is taken through the reconciliation again.
    state: STATES[state] ?? 'unreleased',
    assigned: toAssignment(assigned),
    revoking: toAssignment(revoking),
  };
}

interface TopicPartitions {
  readonly topicId: TopicId;
  readonly partitions: readonly PartitionId[];
}

export function fromAssignment(assignment: Assignment): TopicPartitions[] {
  return [...assignment].map(([topicId, partitions]) => ({ topicId, partitions }));
}

/** Sorts the partitions and leaves out repeated ones. */
export function toAssignment(topics: readonly TopicPartitions[]): Assignment {
  const assignment = new Map<TopicId, readonly PartitionId[]>();
  for (const { topicId, partitions } of topics) {
    const all = new Set([...(assignment.get(topicId) ?? []), ...partitions]);
    if (all.size > 0) {
      assignment.set(
        topicId,
        [...all].sort((left, right) => left - right),
      );
    }
  }
  return assignment;
}
