import { type ClusterImage, EMPTY_IMAGE, membershipRecord } from '@moldau/metadata';
import { AlterTeamsRequest, type Membership } from '@moldau/proto';
import { expect, test } from 'vitest';
import { alterTeams } from '../src/managers/teams.ts';
import { apply } from './images.ts';

const ANN = { team: 'ops', user: 'ann' };
const BOB = { team: 'ops', user: 'bob' };

function imageOf(memberships: readonly Membership[]): ClusterImage {
  return apply(EMPTY_IMAGE, [...memberships.map(membershipRecord)]);
}

const alter = (image: ClusterImage, request: Partial<AlterTeamsRequest>) =>
  alterTeams(image, AlterTeamsRequest.create(request)).records;
const many = (length: number, field: keyof Membership) =>
  Array.from({ length }, (_, index) => ({ ...ANN, [field]: `${index}` }));

test('teams: a repeated or only validated request writes nothing', () => {
  const [before, request] = [imageOf([ANN]), { additions: [BOB], removals: [ANN] }];
  const after = apply(before, alter(before, request));
  expect([...after.teams]).toEqual([['bob', ['ops']]]);
  expect([alter(after, request), alter(before, { ...request, validateOnly: true })]).toEqual([[], []]);
});

test.each<[Partial<Membership>, string]>([
  [{ team: '' }, '0 characters'],
  [{ user: 'x'.repeat(256) }, '256 characters'],
  [{ team: 'a\n' }, 'control character'],
  [{ user: '*' }, 'no wildcards'],
  [{ user: 'Group:dev' }, 'is a principal'],
  [{}, 'twice'],
])('teams: one wrong membership rejects the request (%#)', (fields, message) => {
  expect(() => alter(imageOf([]), { additions: [ANN, { ...ANN, ...fields }] })).toThrow(message);
});

test.each([
  [100, 'team'],
  [10_000, 'user'],
] as const)('teams: the limit of %i leaves room only for an exchange', (count, field) => {
  const image = imageOf(many(count, field));
  expect(() => alter(image, { additions: [ANN] })).toThrow(`at most ${count} `);
  expect(alter(image, { additions: [ANN], removals: many(1, field) })).toHaveLength(2);
});
