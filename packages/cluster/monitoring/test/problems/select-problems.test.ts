import { AuditLog, Authorizer } from '@moldau/broker/test-support';
import { aboutBroker, EMPTY_IMAGE, problemOf } from '@moldau/metadata';
import { type Acl, type ClusterProblem, MergedReport, SubjectFilter, WorkReport } from '@moldau/proto';
import { LogRing, Scheduler, SimClock, SimLogger, SimProcess, SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { selectProblems } from '../../src/problems/select-problems.ts';
import { Subject } from '../../src/timeline/subject.ts';

const at = (topic: string, offset = 0) => ({
  topics: [{ topic, partitions: [0] }],
  record: { topic, partition: 0, offset },
});
const stalled = (name: string, topic: string, offset = 0) =>
  problemOf('group-stalled', { subject: { kind: 'group', name }, ...at(topic, offset) });
const REPORTS = [
  MergedReport.create({ kind: 'connector', work: WorkReport.create({ name: 'sink', groupId: 'connect-sink' }) }),
];
const PROBLEMS = [
  stalled('connect-sink', 'a'),
  problemOf('task-failed', { subject: { kind: 'connector', name: 'sink' } }),
  problemOf('transaction-hanging', { subject: { kind: 'group', name: 'blocked' }, topics: at('a').topics }),
  stalled('past', 'a', 101),
  stalled('past', 'secret'),
  problemOf('transaction-hanging', { subject: { kind: 'transaction', name: 'shop' }, ...at('a', 100) }),
  problemOf('disk-filling', { ...aboutBroker(1), cause: 'topic secret grows', topics: at('secret').topics }),
];

/** @param rights what the caller may describe; a super user without them */
function select(
  problems: readonly ClusterProblem[],
  filter: Partial<SubjectFilter>,
  rights?: [Acl['resourceType'], string][],
) {
  const scheduler = new Scheduler(new SimRandom(1));
  const clock = new SimClock(new SimProcess(scheduler, { name: 'b' }).start());
  const audit = new AuditLog(clock, new SimLogger(new LogRing(scheduler), 'b'));
  const acls = EMPTY_IMAGE.acls.edit();
  const allow = {
    patternType: 'literal',
    principal: 'User:ann',
    host: '*',
    operation: 'describe',
    permission: 'allow',
  } as const;
  for (const [resourceType, resourceName] of rights ?? []) acls.add({ ...allow, resourceType, resourceName });
  const image = { ...EMPTY_IMAGE, acls: acls.finish() };
  const settings = { superUsers: new Set(rights ? [] : ['User:ann']), allowsIfNoAclFound: false };
  const authorizer = new Authorizer(settings, { audit, image: () => image, metadataState: () => 'current' });
  const subject = new Subject(
    image,
    authorizer.admit({ principal: 'User:ann', peer: 'h:1' }),
    SubjectFilter.create(filter),
  );
  return selectProblems({ problems, reports: REPORTS }, subject, undefined);
}

const names = (problems: readonly ClusterProblem[]): string[] =>
  problems.map(({ subject, affected }) => [subject, ...affected].map((each) => each?.name).join(' > '));

test('problems: one cause gives one problem, which the affected find too', () => {
  expect(names(select(PROBLEMS, {}))).toEqual(['shop > blocked', 'sink > connect-sink', 'past', '1']);
  expect(names(select(PROBLEMS, { groupId: 'blocked' }))).toEqual(['shop > blocked']);
  expect(select(PROBLEMS, { groupId: 'past' })).toMatchObject([{ partitionCount: 2 }]);
});

test('problems: a loss is shown beside the reason why the group does not read', () => {
  const losses = ['past', 'connect-sink'].map((name) =>
    problemOf('group-lost-records', { subject: { kind: 'group', name }, topics: at('a').topics }),
  );
  const kinds = (groupId: string) => select([...PROBLEMS, ...losses], { groupId }).map(({ kind }) => kind);
  expect(kinds('past')).toEqual(['group-lost-records', 'group-stalled']);
  expect(kinds('connect-sink')).toEqual(['task-failed', 'group-lost-records']);
});

test('problems: a caller sees the effects of hidden causes, and no hidden name', () => {
  const found = select(PROBLEMS, {}, [
    ['group', '*'],
    ['topic', 'a'],
    ['cluster', 'kafka-cluster'],
  ]);
  expect(names(found)).toEqual(['a > blocked', 'connect-sink', 'past', '1']);
  expect(JSON.stringify(found)).not.toMatch(/secret|shop|"sink/);
  expect(select(PROBLEMS, {}, [['topic', 'a']])).toEqual([]);
});

test('problems: an offline partition explains 10,000 groups, and the topics of users come first', () => {
  const internal = { topic: '__consumer_offsets', partitions: Array.from({ length: 200 }, (_, index) => index) };
  const groups = Array.from({ length: 10_000 }, (_, index) => ({ ...stalled(`g${index}`, 'a'), record: undefined }));
  const found = select([...groups, problemOf('offline', { topics: [internal, ...at('a').topics] })], {});
  expect(found).toMatchObject([{ partitionCount: 201, topics: [{ topic: 'a' }, {}], affected: { length: 100 } }]);
});
