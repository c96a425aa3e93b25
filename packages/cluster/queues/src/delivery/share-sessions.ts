import { type ErrorCode, INT32_MAX, type PartitionId, type TopicId } from '@moldau/base';

// Share sessions (KIP-932): a member sends only the partitions that change. A session ends with epoch -1 or with the
// connection of the member. All its records are then released.

const FIRST_EPOCH = 0;
const LAST_EPOCH = -1;
const EPOCH_MAX = INT32_MAX;
/** Maximum number of partitions in a session, about 200 bytes each. */
const PARTITIONS_MAX = 10_000;

/** A partition that a member reads. */
export interface SharedPartition {
  readonly topicId: TopicId;
  readonly partition: PartitionId;
}

export interface ShareSession {
  readonly groupId: string;
  readonly memberId: string;
  /** Epoch of the next request. */
  epoch: number;
  /** The partitions of the session, in the order in which the next request reads them. */
  readonly partitions: Map<string, SharedPartition>;
  /** Stops listening for the end of the connection. */
  forget: () => void;
}

export interface ShareSessionRequest {
  readonly groupId: string;
  readonly memberId: string;
  readonly epoch: number;
  readonly added: readonly SharedPartition[];
  readonly forgotten: readonly SharedPartition[];
  /** Registers a callback for the end of the connection, and returns a function that removes it. */
  readonly whenDisconnected: (run: () => void) => () => void;
}

export type OpenedShareSession =
  | { readonly kind: 'rejected'; readonly code: ErrorCode }
  /** `last`: the request ends the session. The caller must call {@link ShareSessions.end} after its acknowledgements. */
  | { readonly kind: 'open' | 'last'; readonly session: ShareSession };

export class ShareSessions {
  readonly #sessionsMax: number;
  readonly #ended: (groupId: string, memberId: string) => void;
  readonly #sessions = new Map<string, ShareSession>();

  /** @param ended called when a member no longer has a session */
  constructor(sessionsMax: number, ended: (groupId: string, memberId: string) => void) {
    this.#sessionsMax = sessionsMax;
    this.#ended = ended;
  }

  get count(): number {
    return this.#sessions.size;
  }

  /** Opens or continues the session of a request that fetches. */
  fetch(request: ShareSessionRequest): OpenedShareSession {
    const { epoch, added, forgotten } = request;
    if (epoch === FIRST_EPOCH) return this.#create(request);
    const opened = this.acknowledge(request);
    if (opened.kind !== 'open') return opened;
    const { partitions } = opened.session;
    for (const each of added) if (partitions.size < PARTITIONS_MAX) partitions.set(partitionKey(each), each);
    // A request with the last acknowledgements of a partition names it in both lists. It is forgotten, as in Kafka.
    for (const each of forgotten) partitions.delete(partitionKey(each));
    // The next request begins with another partition, so that each of them gets its turn.
    const [first] = partitions;
    if (first !== undefined) {
      partitions.delete(first[0]);
      partitions.set(...first);
    }
    return opened;
  }

  /** Continues the session of a request that only acknowledges. */
  acknowledge({
    groupId,
    memberId,
    epoch,
  }: Pick<ShareSessionRequest, 'groupId' | 'memberId' | 'epoch'>): OpenedShareSession {
    if (epoch === FIRST_EPOCH) return { kind: 'rejected', code: 'INVALID_SHARE_SESSION_EPOCH' };
    const session = this.#sessions.get(sessionKey(groupId, memberId));
    if (session === undefined) return { kind: 'rejected', code: 'SHARE_SESSION_NOT_FOUND' };
    if (epoch === LAST_EPOCH) return { kind: 'last', session };
    if (epoch !== session.epoch) return { kind: 'rejected', code: 'INVALID_SHARE_SESSION_EPOCH' };
    session.epoch = epoch === EPOCH_MAX ? 1 : epoch + 1;
    return { kind: 'open', session };
  }

  end(session: ShareSession): void {
    const { groupId, memberId } = session;
    const key = sessionKey(groupId, memberId);
    if (this.#sessions.get(key) !== session) return;
    this.#sessions.delete(key);
    session.forget();
    this.#ended(groupId, memberId);
  }

  #create({ groupId, memberId, added, whenDisconnected }: ShareSessionRequest): OpenedShareSession {
    const key = sessionKey(groupId, memberId);
    const before = this.#sessions.get(key);
    // The member has started again: it does not know the records that it had.
    if (before !== undefined) this.end(before);
    if (this.#sessions.size >= this.#sessionsMax) return { kind: 'rejected', code: 'SHARE_SESSION_LIMIT_REACHED' };
    const partitions = new Map(added.slice(0, PARTITIONS_MAX).map((each) => [partitionKey(each), each]));
    const session: ShareSession = { groupId, memberId, epoch: 1, partitions, forget: () => undefined };
    session.forget = whenDisconnected(() => this.end(session));
    this.#sessions.set(key, session);
    return { kind: 'open', session };
  }
}

function sessionKey(groupId: string, memberId: string): string {
  return `${memberId} ${groupId}`;
}

function partitionKey({ topicId, partition }: SharedPartition): string {
  return `${topicId} ${partition}`;
}
