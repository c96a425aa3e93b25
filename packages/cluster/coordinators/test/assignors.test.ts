import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { assignmentSize, inAssignment } from '../src/groups/modern/assignment.ts';
import {
  type Assignor,
  type MemberToAssign,
  rangeAssignor,
  simpleAssignor,
  uniformAssignor,
} from '../src/groups/modern/assignors.ts';

const ASSIGNORS: readonly (readonly [string, Assignor])[] = [
  ['uniform', uniformAssignor],
  ['range', rangeAssignor],
];

function newMembers(count: number, topics: readonly string[], first = 0): MemberToAssign[] {
  return Array.from({ length: count }, (_, index) => {
    return { memberId: `m${String(first + index).padStart(5, '0')}`, topics, previous: new Map() };
  });
}

/** Returns the members with their new assignment as the previous one. */
function assigned(
  assignor: Assignor,
  members: readonly MemberToAssign[],
  partitions: ReadonlyMap<string, number>,
): MemberToAssign[] {
  const assignments = assignor(members, partitions);
  return members.map((member, index) => ({ ...member, previous: assignments[index] ?? new Map() }));
}

const topics = fc.dictionary(fc.constantFrom('a', 'b', 'c', 'd'), fc.nat(12), { noNullPrototype: true });
const subscriptions = fc.array(fc.subarray(['a', 'b', 'c', 'd']), { maxLength: 7 });

test.each(ASSIGNORS)(
  'assignor %s: each partition has one subscribed owner, and a repetition changes nothing',
  async (_, assignor) => {
    await fc.assert(
      fc.property(topics, subscriptions, subscriptions, (counts, before, after) => {
        const partitions = new Map(Object.entries(counts));
        const subscribe = (
          members: readonly MemberToAssign[],
          to: readonly (readonly string[])[],
        ): MemberToAssign[] => {
          return to.map((names, index) => {
            const memberId = `m${index}`;
            const previous = members.find((each) => each.memberId === memberId)?.previous ?? new Map();
            return { memberId, topics: names.filter((name) => partitions.has(name)), previous };
          });
        };
        const first = assigned(assignor, subscribe([], before), partitions);
        const second = assigned(assignor, subscribe(first, after), partitions);
        for (const [topicId, count] of partitions) {
          for (let partition = 0; partition < count; partition++) {
            const owners = second.filter(({ previous }) => inAssignment(previous, topicId, partition));
            const isRead = second.some((member) => member.topics.includes(topicId));
            expect(owners.length).toBe(isRead ? 1 : 0);
            expect(owners.every((owner) => owner.topics.includes(topicId))).toBe(true);
          }
        }
        expect(assigned(assignor, second, partitions)).toEqual(second);
      }),
    );
  },
);

test('assignor uniform: members with the same subscription have equally many partitions, give or take one', async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 40 }),
      fc.array(fc.nat(30), { minLength: 1, maxLength: 6 }),
      (count, counts) => {
        const partitions = new Map(counts.map((each, index) => [`t${index}`, each]));
        const members = assigned(uniformAssignor, newMembers(count, [...partitions.keys()]), partitions);
        const sizes = members.map(({ previous }) => assignmentSize(previous));
        expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThanOrEqual(1);
      },
    ),
  );
});

test.each(ASSIGNORS)('assignor %s: a new member gets its share, and nothing else moves', async (_, assignor) => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 30 }), fc.integer({ min: 0, max: 100 }), (count, size) => {
      const names = ['t'];
      const partitions = new Map([['t', size]]);
      const before = assigned(assignor, newMembers(count, names), partitions);
      const after = assigned(assignor, [...before, ...newMembers(1, names, count)], partitions);
      const moved = before.flatMap(({ previous }, index) => {
        const now = after[index]?.previous ?? new Map();
        return (previous.get('t') ?? []).filter((partition) => !inAssignment(now, 't', partition));
      });
      expect(moved.length).toBe(assignmentSize(after.at(-1)?.previous ?? new Map()));
      expect(moved.length).toBeLessThanOrEqual(Math.ceil(size / (count + 1)));
    }),
  );
});

test('assignor range: one member has the same partitions of topics with equal numbers of partitions', () => {
  const partitions = new Map([
    ['a', 10],
    ['b', 10],
  ]);
  let members = assigned(rangeAssignor, newMembers(3, ['a', 'b']), partitions);
  members = assigned(rangeAssignor, [...members, ...newMembers(1, ['a', 'b'], 3)], partitions);
  const later = new Map([...partitions, ['c', 10]]);
  const names = ['a', 'b', 'c'];
  members = assigned(
    rangeAssignor,
    members.slice(1).map((each) => ({ ...each, topics: names })),
    later,
  );
  for (const { previous } of members) {
    expect(previous.get('b')).toEqual(previous.get('a'));
    expect(previous.get('c')).toEqual(previous.get('a'));
  }
});

test('assignor simple: all partitions are read, and no member of a share group is idle', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 20 }), fc.integer({ min: 1, max: 20 }), (count, size) => {
      const assignments = simpleAssignor(newMembers(count, ['t']), new Map([['t', size]]));
      expect(new Set(assignments.flatMap((each) => [...(each.get('t') ?? [])])).size).toBe(size);
      expect(assignments.every((each) => assignmentSize(each) > 0)).toBe(true);
    }),
  );
});
