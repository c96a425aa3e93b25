import { GROUP_SETTINGS_DEFAULT } from '../../src/groups/group-settings.ts';
import type { GroupNow } from '../../src/groups/group-types.ts';
import type { ClusterTopics } from '../../src/groups/modern/group-draft.ts';
import {
  ModernGroup,
  type ModernHeartbeat,
  type ModernHeartbeatResponse,
  type ModernSettings,
  type Rejection,
} from '../../src/groups/modern/modern-group.ts';
import type { ModernGroupType, ModernRecord } from '../../src/groups/modern/modern-records.ts';
import { ModernState } from '../../src/groups/modern/modern-state.ts';

export type DriverResponse = Rejection | ({ readonly error: undefined } & ModernHeartbeatResponse);

interface Pending {
  readonly records: readonly ModernRecord[];
  readonly respond: () => void;
}

/** Topics by name with their number of partitions. The id of a topic is its name. */
export class TestTopics extends Map<string, number> implements ClusterTopics {
  topic(name: string): { readonly topicId: string; readonly partitions: number } | undefined {
    const partitions = this.get(name);
    return partitions === undefined ? undefined : { topicId: name, partitions };
  }

  nameOf(topicId: string): string | undefined {
    return this.has(topicId) ? topicId : undefined;
  }

  matching(pattern: string): readonly string[] {
    return [...this.keys()].filter((name) => new RegExp(`^(?:${pattern})$`).test(name));
  }
}

/** Drives one group: the test moves the time and decides when records are replicated. */
export class ModernDriver {
  group: ModernGroup;
  readonly topics: TestTopics;
  /** Replicated records, oldest first. */
  readonly log: ModernRecord[] = [];
  /** Appended records that are not replicated yet, with the responses that wait for them. */
  pending: Pending[] = [];
  nowMs = 1000;
  readonly #type: ModernGroupType;
  readonly #settings: ModernSettings;

  constructor(
    topics: Readonly<Record<string, number>>,
    more: {
      readonly type?: ModernGroupType;
      readonly settings?: Partial<ModernSettings>;
    } = {},
  ) {
    this.topics = new TestTopics(Object.entries(topics));
    this.#type = more.type ?? 'consumer';
    this.#settings = {
      ...GROUP_SETTINGS_DEFAULT,
      sessionTimeoutMs: () => GROUP_SETTINGS_DEFAULT.consumerSessionTimeoutMs,
      ...more.settings,
    };
    this.group = this.#newGroup();
  }

  get now(): GroupNow {
    return { ms: this.nowMs, ageMs: 1_700_000_000_000 + this.nowMs };
  }

  /** Sends a heartbeat. `answered` is called when everything that the response depends on is replicated. */
  send(request: Partial<ModernHeartbeat>, answered: (response: DriverResponse) => void): void {
    const decision = this.group.heartbeat({ ...UNCHANGED, ...request }, this.now);
    if (decision.error !== undefined) {
      answered(decision);
      return;
    }
    const { response, records } = decision;
    this.#append(records, () => answered({ error: undefined, ...response }));
  }

  /** Sends a heartbeat and replicates everything. */
  beat(request: Partial<ModernHeartbeat>): DriverResponse {
    const responses: DriverResponse[] = [];
    this.send(request, (response) => responses.push(response));
    this.replicateAll();
    const [response] = responses;
    if (response === undefined) throw new Error('there is no response');
    return response;
  }

  /** Lets time pass, and does what the coordinator does periodically. */
  pass(ms: number): void {
    for (let left = ms; left > 0; left -= 1000) {
      this.nowMs += Math.min(left, 1000);
      const overdue = this.group.overdue(this.now, 0);
      if (overdue.length > 0) this.#append(this.group.remove(overdue), () => undefined);
      if (!this.group.needsRefresh(this.now)) continue;
      this.group.isOutdated = false;
      this.#append(this.group.refresh(), () => undefined);
    }
  }

  changeTopic(name: string, partitions: number | undefined): void {
    if (partitions === undefined) this.topics.delete(name);
    else this.topics.set(name, partitions);
    this.group.topicsChanged(new Set([name]));
  }

  replicate(): void {
    const next = this.pending.shift();
    this.log.push(...(next?.records ?? []));
    next?.respond();
  }

  replicateAll(): void {
    while (this.pending.length > 0) this.replicate();
  }

  /** Continues with a new coordinator that has the first `kept` pending writes. The others are lost with their responses. */
  failover(kept: number): void {
    for (const { records } of this.pending.slice(0, kept)) this.log.push(...records);
    this.pending = [];
    this.group = this.#newGroup();
    for (const record of this.log) this.group.apply(record, this.now);
    this.group.start(this.now);
  }

  #newGroup(): ModernGroup {
    return new ModernGroup(new ModernState(this.#type, 'g'), this.#settings, this.topics);
  }

  #append(records: readonly ModernRecord[], respond: () => void): void {
    for (const record of records) this.group.apply(record, this.now);
    if (records.length > 0 || this.pending.length > 0) this.pending.push({ records, respond });
    else respond();
  }
}

/** A heartbeat that reports no change. */
const UNCHANGED: ModernHeartbeat = {
  memberId: 'm',
  epoch: 0,
  instanceId: null,
  rackId: null,
  clientId: 'client',
  clientHost: '/127.0.0.1',
  rebalanceTimeoutMs: -1,
  topics: null,
  pattern: null,
  assignor: null,
  owned: null,
};
