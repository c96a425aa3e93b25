import { counted, type Offset, type Ports, type ProducerId } from '@moldau/base';
import { OFFSETS_TOPIC, TRANSACTIONS_TOPIC } from '@moldau/coordinators';
import { bySeverity, normalWaitMs, topicByName, topicConfig } from '@moldau/metadata';
import type { BlockedPartition, Findings, FindTransactionsResponse } from '@moldau/proto';
import type { BrokerView, Replica } from '../broker-view.ts';
import type { ReportsView } from '../reports/broker-reports.ts';
import type { OwnMeasurements, SeriesView } from '../series/series-view.ts';
import type { BrokerTimeline } from '../timeline/broker-timeline.ts';
import { DiskRules } from './disk-rules.ts';
import { DiskTopics } from './disk-topics.ts';
import { GroupWatch } from './group-watch.ts';
import { JobLossRules } from './job-loss-rules.ts';
import { stalledDiskProblems } from './stalled-disks.ts';

/** Maximum number of problems, notes or blocked partitions of one kind that a broker returns. */
const FINDINGS_MAX = 1_000;
/**
 * Time by which the broker's periodic check may be overdue. After that, its groups and disks are reported as not
 * checked.
 */
const LATE_MS_MAX = 20_000;

/** The parts of a broker that are read to find problems. */
export interface WatchedParts {
  readonly ports: Ports;
  readonly broker: Pick<
    BrokerView,
    | 'nodeId'
    | 'image'
    | 'checkCurrent'
    | 'isCurrent'
    | 'link'
    | 'replicas'
    | 'directories'
    | 'disks'
    | 'witness'
    | 'groups'
    | 'transactions'
    | 'budgets'
    | 'storageCoordinator'
    | 'tiering'
    | 'strays'
  >;
  readonly series: SeriesView;
  readonly timeline: BrokerTimeline;
  readonly workReports: ReportsView;
}

/**
 * Finds the problems that only this broker can see: in the groups that it coordinates, the partitions that it leads,
 * and its disks.
 */
export class OwnFindings {
  readonly #parts: WatchedParts;
  readonly #groups: GroupWatch;
  readonly #jobLosses = new JobLossRules();
  #disks = new Map<string, { readonly rules: DiskRules; readonly topics: DiskTopics }>();
  /** The first offset of the oldest open transaction of each partition, and when it was first seen. */
  #open = new Map<Replica, { readonly offset: Offset; readonly seenMs: number }>();
  #last: { readonly nowMs: number; readonly shards: ReadonlySet<number>; readonly skipped: number } | undefined;
  #isStepping = false;

  constructor(parts: WatchedParts) {
    const { ports, broker, timeline } = parts;
    this.#parts = parts;
    this.#groups = new GroupWatch(ports, {
      nodeId: broker.nodeId,
      image: broker.image,
      timeline: timeline.copy,
      groups: broker.groups,
    });
  }

  async step({ lag, queues }: OwnMeasurements): Promise<void> {
    const { ports, broker } = this.#parts;
    const nowMs = ports.clock.nowMs();
    this.#stepDisks();
    const configOf = (topic: string) => topicConfig(broker.image(), topic);
    this.#jobLosses.step({ queues, nowMs, wallMs: ports.clock.wallMs(), configOf });
    const before = this.#open;
    this.#open = new Map();
    for (const { name } of broker.directories.online.flatMap((directory) => directory.unstableLogs())) {
      const partition = broker.replicas.get(name.topicId, name.partition);
      if (partition?.leader === undefined) continue;
      const { lastStableOffset: offset, highWatermark } = partition;
      const known = before.get(partition);
      if (offset < highWatermark)
        this.#open.set(partition, known?.offset === offset ? known : { offset, seenMs: nowMs });
    }
    if (this.#isStepping) return;
    this.#isStepping = true;
    // Find the partitions of the offsets topic whose groups were measured. One that was loaded during the measurement
    // was missed, and is reported as not checked.
    const { shards: all } = broker.groups;
    const measured = new Set([...lag.groups, ...lag.dormant].map(({ groupId }) => all.of(groupId)));
    const covered = [...all].filter(
      (each) => each.fault === undefined && (each.offsets.size === 0 || measured.has(each)),
    );
    await this.#groups.step(lag);
    this.#last = { nowMs, shards: new Set(covered.map(({ partition }) => partition)), skipped: lag.skipped };
    this.#isStepping = false;
  }

  /**
   * Returns the problems that the last periodic check has found.
   *
   * @param groupId selects one group; empty for all
   */
  read(groupId: string): Findings {
    const { ports, broker, series } = this.#parts;
    const { rules } = this.#groups;
    const groups = groupId === '' ? [...rules.values()] : [rules.get(groupId) ?? []].flat();
    const ofJobs = this.#jobLosses.problems.filter(({ subject }) => groupId === '' || subject?.name === groupId);
    const problems = [...groups.flatMap((each) => each.problems), ...ofJobs].sort(bySeverity);
    const blocked = this.#blocked();
    const undecided = groups.filter((each) => each.isUndecided && each.problems.length === 0).length;
    const last = this.#last;
    const isLate = last === undefined || ports.clock.nowMs() - last.nowMs > series.stepMs + LATE_MS_MAX;
    const name = `broker ${broker.nodeId}`;
    const unchecked = [
      isLate && { part: `the groups and disks of ${name}`, reason: 'it has just started, or is too busy' },
      !isLate &&
        this.#led(OFFSETS_TOPIC).some((each) => !last.shards.has(each)) && {
          part: `some groups of ${name}`,
          reason: 'it has just taken them over, or cannot load them',
        },
      undecided > 0 && {
        part: `${counted(undecided, 'group')} of ${name}`,
        reason: 'the backlog is unknown, or has not been watched for long enough',
      },
      (Math.max(problems.length, blocked.length) > FINDINGS_MAX || (last?.skipped ?? 0) > 0) && {
        part: `further groups and transactions of ${name}`,
        reason: 'there are too many; ask about one group with `moldau why group GROUP`',
      },
    ];
    return {
      problems: [
        ...[...this.#disks.values()].flatMap(({ rules }) => rules.problem ?? []),
        ...stalledDiskProblems(broker),
        ...broker.budgets.problems(),
        ...broker.strays.problems(),
        ...broker.storageCoordinator.problems(),
        ...broker.tiering.problems().toSorted(bySeverity).slice(0, FINDINGS_MAX),
        ...problems.slice(0, FINDINGS_MAX),
      ],
      unchecked: unchecked.filter((each) => each !== false),
      notes: groups
        .flatMap((each) => [...each.notes, ...(groupId === '' ? [] : each.dormantNotes)])
        .slice(0, FINDINGS_MAX),
      groupCount: groups.length,
      clock: { nodeId: broker.nodeId, wallMs: Math.floor(ports.clock.wallMs()) },
      blocked: blocked.slice(0, FINDINGS_MAX),
    };
  }

  /** Returns the open transactions of these producers that this broker coordinates. */
  transactionsOf(producerIds: readonly ProducerId[]): FindTransactionsResponse {
    const ready = [...this.#parts.broker.transactions.shards].filter(({ fault }) => fault === undefined);
    const wanted = new Set(producerIds);
    const transactions = ready.flatMap((shard) =>
      [...shard.all()].flatMap(([transactionalId, { producerId, state, timeoutMs, partitions }]) => {
        const isEnding = state === 'PrepareCommit' || state === 'PrepareAbort';
        if (!wanted.has(producerId) || !(isEnding || state === 'Ongoing')) return [];
        const topics = [...partitions].map(([topic, numbers]) => ({ topic, partitions: [...numbers] }));
        return { transactionalId, producerId, timeoutMs, isEnding, topics };
      }),
    );
    return { transactions, isComplete: ready.length >= this.#led(TRANSACTIONS_TOPIC).length };
  }

  close(): void {
    this.#groups.close();
  }

  #led(topic: string): number[] {
    const { broker } = this.#parts;
    const partitions = topicByName(broker.image(), topic)?.partitions ?? [];
    return partitions.filter(({ leader }) => leader === broker.nodeId).map(({ partition }) => partition);
  }

  /** Returns the partitions in which a transaction has been open for longer than `group.normal.wait.ms`. */
  #blocked(): BlockedPartition[] {
    const { ports, broker } = this.#parts;
    const normalMs = normalWaitMs(broker.image());
    return [...this.#open].flatMap(([{ topic, partition, leader, log }, { offset, seenMs }]) => {
      const openMs = Math.round(ports.clock.nowMs() - seenMs);
      if (openMs < normalMs || leader === undefined) return [];
      // Skip a transaction that has ended since the last check. Its coordinator no longer knows it, so it would look
      // abandoned.
      const open = log.openTransactions.find(({ firstOffset }) => firstOffset <= offset);
      return open === undefined ? [] : { topic, partition, offset, producerId: open.producerId, openMs };
    });
  }

  #stepDisks(): void {
    const { ports, broker, series } = this.#parts;
    const before = this.#disks;
    this.#disks = new Map();
    for (const directory of broker.directories.online) {
      const [path, space] = [directory.path, directory.space()];
      if (space === undefined) continue;
      const disk = before.get(path) ?? { rules: new DiskRules(), topics: new DiskTopics(broker.nodeId) };
      disk.rules.step({
        ...space,
        isWaitingForSpace: directory.isWaitingForSpace,
        nodeId: broker.nodeId,
        path,
        wallMs: ports.clock.wallMs(),
        stepMs: series.stepMs,
        topics: disk.topics.next(directory, broker.image()),
      });
      this.#disks.set(path, disk);
    }
  }
}
