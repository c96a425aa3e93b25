import { aclSlip, counted, quotaSlip, userSlip } from '@moldau/base';
import { type ClusterImage, problemOf } from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';

/** The counts by the part of an image, which is immutable. There can be 100,000 ACLs. */
const counts = new WeakMap<object, number>();

/** Finds stored names that match nothing. It quotes none, because each list needs its own right. */
export function unmatchedNameProblems({ acls, credentials, quotas }: ClusterImage): ClusterProblem[] {
  const users = () => new Set(credentials.values().map(({ user }) => user));
  const entities = () =>
    quotas.values().map(({ entity }) => {
      const nameOf = (type: string) => entity.find((part) => part.type === type)?.name;
      return { user: nameOf('user'), clientId: nameOf('client-id') };
    });
  return Object.entries({
    ACL: countSlips(acls, () => acls.values(), aclSlip),
    user: countSlips(credentials, users, userSlip),
    quota: countSlips(quotas, entities, quotaSlip),
  }).flatMap(([noun, count]) =>
    count === 0
      ? []
      : problemOf('name-unmatched', {
          summary: `${counted(count, noun)} ${count === 1 ? 'has a name that matches' : 'have names that match'} nothing`,
          cause: 'a blank, a wildcard or the type of a principal is misspelt',
          nextStep: `\`moldau ${noun.toLowerCase()} list\` shows the right spelling: create each again with it, and delete the old one`,
        }),
  );
}

function countSlips<T>(part: object, items: () => Iterable<T>, slipOf: (item: T) => string | undefined): number {
  const count = counts.get(part) ?? [...items()].filter((item) => slipOf(item) !== undefined).length;
  counts.set(part, count);
  return count;
}
