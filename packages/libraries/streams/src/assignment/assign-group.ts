import {
  type MemberShare,
  type PartitionCounts,
  type PartitionName,
  partitionKey,
  type Subscriber,
} from '@moldau/client';
import { type Candidate, placeTasks } from './place-tasks.ts';
import { decodeReport, encodeUserData, type Orders, type Report, type TaskLayout, taskId } from './user-data.ts';

const IDLE: Orders = { standbys: [], warmUps: [], hosts: [] };

/**
 * Makes the assignment of one generation. Only instances with the layout of the newest topology get tasks. A task that
 * another member still owns is left out, and its next owner keeps a copy until the following generation.
 */
export function assignGroup(
  members: readonly Subscriber[],
  counts: PartitionCounts,
  standbyCount: number,
): ReadonlyMap<string, MemberShare> {
  const reports = members.flatMap((member) => {
    const report = decodeReport(member.userData);
    return report === undefined ? [] : [{ member, report }];
  });
  const layout =
    reports.toSorted((left, right) => right.report.revision - left.report.revision)[0]?.report.layout ?? [];
  const rejection = rejectionOf(layout, counts);
  const unreadable = 'the leader of the group cannot read its subscription: run the same version on all instances';
  const shares = new Map(members.map(({ memberId }) => [memberId, idle({ refusal: rejection ?? unreadable })]));
  if (rejection !== undefined) return shares;

  const groups = layout.map((each) => ({
    partitions: partitionsByTask(each, counts),
    isStateful: each.stores.length > 0,
  }));
  const partitions = new Map(groups.flatMap((group) => [...group.partitions]));
  const stateful = new Set(groups.flatMap((group) => (group.isStateful ? [...group.partitions.keys()] : [])));
  const tasksByPartition = new Map(
    [...partitions].flatMap(([task, all]) => all.map((each) => [partitionKey(each), task])),
  );
  const ownedBy = ({ owned }: Subscriber): string[] =>
    owned.flatMap((each) => tasksByPartition.get(partitionKey(each)) ?? []);
  const owners = members.map((member) => ({ member, tasks: new Set(ownedBy(member)) }));
  const current = reports
    .filter(({ report }) => JSON.stringify(report.layout) === JSON.stringify(layout))
    .map(({ member, report }) => ({ member, report, candidate: candidateOf(member, report, ownedBy(member)) }));
  const placed = placeTasks(
    groups.map(({ partitions: tasks, isStateful }) => ({ tasks: [...tasks.keys()], isStateful })),
    current.map(({ candidate }) => candidate),
    standbyCount,
  );
  const results = current.map(({ member, report: { queryAddress }, candidate }) => {
    const { active = [], standbys = [], warmUps = [] } = placed.get(candidate) ?? {};
    const isHeld = (task: string): boolean => owners.some((other) => other.member !== member && other.tasks.has(task));
    const waiting = active.filter((task) => isHeld(task) && stateful.has(task));
    return {
      member,
      queryAddress,
      active: active.filter((task) => !isHeld(task)),
      standbys: [...standbys, ...waiting],
      warmUps,
    };
  });
  const hosts = results.flatMap(({ queryAddress, active, standbys }) =>
    queryAddress === undefined ? [] : [{ queryAddress, active, standbys }],
  );
  const maySort = reports.every(({ report }) => report.canSort);
  for (const { member } of reports) shares.set(member.memberId, idle({ isOutdated: true }));
  for (const { member, active, standbys, warmUps } of results) {
    shares.set(member.memberId, {
      partitions: active.flatMap((task) => partitions.get(task) ?? []),
      userData: encodeUserData({ standbys, warmUps, hosts, maySort }),
    });
  }
  return shares;
}

function idle(reason: Partial<Orders>): MemberShare {
  return { partitions: [], userData: encodeUserData({ ...IDLE, ...reason }) };
}

function rejectionOf(layout: readonly TaskLayout[], counts: PartitionCounts): string | undefined {
  const grown = layout
    .flatMap(({ sources, mayGrow }) => (mayGrow ? [] : sources))
    .find(({ topic, partitionCount }) => (counts.get(topic) ?? 0) > partitionCount);
  if (grown === undefined) return undefined;
  const change = `topic ${grown.topic} has grown from ${grown.partitionCount} to ${counts.get(grown.topic)} partitions`;
  return `${change}, so its keys no longer meet their state: call repartition() on its stream, and run "moldau streams reset"`;
}

/** The leader's metadata may not contain a new topic yet, so a count below that of the layout is ignored. */
function partitionsByTask({ name, sources }: TaskLayout, counts: PartitionCounts): Map<string, PartitionName[]> {
  const tasks = new Map<string, PartitionName[]>();
  for (const { topic, partitionCount } of sources) {
    for (let partition = 0; partition < Math.max(partitionCount, counts.get(topic) ?? 0); partition++) {
      const task = taskId(name, partition);
      tasks.set(task, [...(tasks.get(task) ?? []), { topic, partition }]);
    }
  }
  return tasks;
}

function candidateOf({ memberId }: Subscriber, report: Report, owned: readonly string[]): Candidate {
  const { instanceId, caughtUp, offsets } = report;
  return {
    id: `${instanceId} ${memberId}`,
    owned: new Set(owned),
    caughtUp: new Set(caughtUp),
    offsets: new Map(offsets),
  };
}
