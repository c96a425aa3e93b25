import type { Acl, Client } from '@moldau/client';
import { unlessError } from '@moldau/client/parts';
import { ALL_USERS, aclKey, aclText, placeholderFor } from '@moldau/metadata';
import type { MirroredAcls, MirrorLink, Acl as StoredAcl } from '@moldau/proto';
import { type Call, type Clusters, hasCode } from '../../cluster/call.ts';
import { checkSource } from '../../cluster/topics.ts';
import { type ItemRound, runItemRound } from '../rounds/item-round.ts';
import { firstRound, type StateSync, type SyncProblem, type SyncRound } from '../state-sync.ts';
import { aclDifferences } from './acl-differences.ts';
import {
  byKey,
  coversMoved,
  isGrant,
  isWideGrant,
  limitedGrants,
  matchesNoClient,
  mirroredAcls,
  movedAcls,
  wantedAcls,
} from './acl-plan.ts';
import { givenBy, successorsAmong } from './acl-twins.ts';
import { AclUpdate, OWNED, ownedAcls } from './acl-update.ts';
import { withoutAdministrators } from './administrators.ts';
import { namesTeam, planTeamDenials, teamDifferences } from './team-plan.ts';
import { teamsOfBoth } from './team-sync.ts';
import {
  DELIVERED,
  deliveredGrants,
  noteDelivered,
  withheldAmong,
  withheldEntry,
  withheldProblems,
  withhold,
  withholdToo,
} from './withheld-rights.ts';

export const ACL_SYNC: StateSync = {
  name: 'ACLs',
  everyMs: 5_000,
  copy: syncAcls,

  async differences(clusters, { link }, call) {
    const { source, target } = clusters;
    const acls = (await aclsOf(source, call)) ?? [];
    return [
      ...aclDifferences(link, { source: acls, target: acls.length === 0 ? [] : await aclsOf(target, call) }),
      ...(acls.some(namesTeam) ? teamDifferences(link, await teamsOfBoth(clusters, call)) : []),
    ];
  },

  async removed({ source, target }, { link, oldStore }, call) {
    const listed = byKey(link.copiesAcls ? ownedAcls(oldStore, link.name) : []);
    if (listed.size === 0) return [];
    const ofSource = (await aclsOf(source, call)) ?? [];
    const [held, isGiven] = [heldAcls(ofSource, link), givenBy(ofSource)];
    const lost = ((await aclsOf(target, call)) ?? []).filter(
      (acl) => listed.has(aclKey(acl)) && !held.has(aclKey(acl)) && !isGiven(acl),
    );
    const grants = await withoutAdministrators(target, lost.filter(isGrant), call);
    return [...lost.filter((acl) => !isGrant(acl)), ...grants].map((acl) => `"${aclText(acl)}"`);
  },

  /** The ACLs that followed the old source now follow the new one. */
  async reverse(clusters, reversal, call) {
    const { link, store, oldStore } = reversal;
    const followed = ownedAcls(oldStore, link.name);
    const existing = link.copiesAcls ? await aclsOf(clusters.target, call) : undefined;
    // The new source must not lock out the operator of this very failback, or its copier.
    const spared = byKey(existing?.filter(isGrant) ?? []);
    const grants = followed.filter((acl) => spared.has(aclKey(acl)));
    for (const acl of await withoutAdministrators(clusters.target, grants, call)) spared.delete(aclKey(acl));
    await store.put(OWNED, link.name, { acls: followed.filter((acl) => !spared.has(aclKey(acl))) }, call);
    if (existing === undefined) return;
    const keys = lackingGrants(followed, { existing, link }).map(aclKey);
    await withhold(reversal, { kind: 'ACLs', keys }, call);
    await store.refresh(call);
    // The copier reports the problems of its own rounds.
    await syncAcls(clusters, firstRound(reversal, call), call);
  },
};

async function syncAcls(clusters: Clusters, round: SyncRound, call: Call): Promise<SyncProblem[]> {
  if (!round.link.copiesAcls) return [];
  const scope = { target: clusters.target, list: OWNED, entries: [DELIVERED, withheldEntry('ACLs')] };
  return await runItemRound(round, scope, (attempt) => copyAcls(clusters, attempt, call), call);
}

/**
 * Creates the ACLs of the source, and deletes those that it no longer has: the grants of single users, and all that the link
 * has created. An ACL that the target rejects does not hold up the others, except that a denial holds up the grants which
 * it limits. A round can end after any request, so the former twins of a grant go before their successors come.
 *
 * @throws MoldauError
 */
async function copyAcls(clusters: Clusters, round: ItemRound<MirroredAcls>, call: Call): Promise<SyncProblem[]> {
  const { link, store } = round;
  const { target } = clusters;
  const found = await round.read(readAcls(clusters, round, call));
  if (found === undefined) return [];
  const { acls, wanted, wantedDenials, standIns, ineffective, existing } = found;
  const update = new AclUpdate({ target, round, call }, existing);
  // Denials are created first and deleted last, so that no step allows what neither state does.
  const denials = [...(await update.ensure([...wantedDenials, ...standIns])), ...ineffective];
  const owned = byKey(ownedAcls(store, link.name));
  const wantedByKey = byKey(wanted);
  const isUnwanted = (acl: StoredAcl): boolean => !wantedByKey.has(aclKey(acl));
  const present = byKey(existing);
  const isOwn = givenBy(existing.filter((acl) => isUnwanted(acl) && !owned.has(aclKey(acl))));
  const isHeld = (acl: StoredAcl): boolean => present.has(aclKey(acl)) || isOwn(acl);
  const isMoved = movedAcls(link);
  // The source still gives these, but in another form: the patterns of the link have changed.
  const former = [...owned.values()]
    .filter((acl) => isGrant(acl) && isUnwanted(acl) && !isMoved(acl))
    .filter(givenBy(acls));
  const withheld = byKey(await withheldGrants(round, { wanted, former, existing, isHeld }));
  const grants = wanted.filter((acl) => isGrant(acl) && !withheld.has(aclKey(acl)));
  const limited = byKey(
    limitedGrants(
      grants,
      denials.map(({ acl }) => acl),
    ),
  );
  const free = grants.filter((acl) => !limited.has(aclKey(acl)));
  // A narrowed twin of a wider grant of the target would outlive it, so it is only recorded.
  const common = free.filter(isHeld);
  // The source must not lock out the copier or an operator, who may also rely on a grant for a team or for all.
  const personal = common.filter((acl) => !owned.has(aclKey(acl)) && acl.principal !== ALL_USERS && !namesTeam(acl));
  const adopted = await withoutAdministrators(target, personal, call);
  await update.record([...common.filter((acl) => owned.has(aclKey(acl))), ...adopted, ...withheld.values()]);
  const missing = grants.filter((acl) => !isHeld(acl));
  await update.makeWay({ former, successors: successorsAmong(missing, former) });
  const uncopied = [
    ...denials,
    ...(await update.ensure(free.filter((acl) => !isHeld(acl)))),
    ...Array.from(limited.values(), (acl) => ({ acl, why: 'A denial that limits it is not copied. Fix that one.' })),
  ];
  const placeholders = await update.ensure(uncopied.map(({ acl }) => placeholderFor(acl)));
  // A failback needs these records, also of those that the target has revoked since.
  await update.record([...owned.values()].filter(isMoved));
  const absent = byKey(uncopied.map(({ acl }) => acl));
  const wide = byKey(wanted.filter((acl) => isWideGrant(acl) && !absent.has(aclKey(acl))));
  // A deletion that is still on its way must not pass for a revocation in the target.
  const delivered = deliveredGrants(round);
  const fresh = [...wide].filter(([key]) => !delivered.has(key) && !withheld.has(key));
  if (fresh.length > 0) {
    const isGranted = givenBy(await update.fencedAcls());
    for (const [key, acl] of fresh) if (!isGranted(acl)) wide.delete(key);
  }
  await noteDelivered(round, [...wide.keys()]);
  await update.deleteOthers();
  const problems = [...uncopied, ...placeholders].map(
    ({ acl, why }): SyncProblem => ({
      topic: '',
      message: `the target ${ineffective.some((each) => each.acl === acl) ? 'cannot apply' : 'lacks'} the ACL "${aclText(acl)}": ${why}`,
      severity: matchesNoClient(acl) ? 'harmless' : 'unsafe',
    }),
  );
  return [
    ...problems,
    ...withheldProblems(
      'ACLs',
      // As the source has them: a narrowed ACL cannot be removed there.
      acls
        .filter((acl) => withheld.size > 0 && mirroredAcls(acl, link).some((each) => withheld.has(aclKey(each))))
        .map((acl) => `"${aclText(acl)}"`),
    ),
  ];
}

interface Compared {
  readonly wanted: readonly Acl[];
  readonly former: readonly StoredAcl[];
  readonly existing: readonly Acl[];
  readonly isHeld: (acl: StoredAcl) => boolean;
}

/** Returns the wanted grants that the target has revoked while it was in use, also in a former form. @throws MoldauError */
async function withheldGrants(round: ItemRound<MirroredAcls>, compared: Compared): Promise<Acl[]> {
  const { link } = round;
  const { wanted, former, existing, isHeld } = compared;
  const delivered = deliveredGrants(round);
  const lacking = lackingGrants([...byKey([...wanted, ...former]).values()], { existing, link });
  const revoked = byKey([
    ...(await withheldAmong(round, { kind: 'ACLs', lacking, keyOf: aclKey })),
    ...lacking.filter((acl) => delivered.has(aclKey(acl)) && coversMoved(acl, link) && !isHeld(acl)),
  ]);
  const isRevoked = (acl: StoredAcl): boolean => revoked.has(aclKey(acl));
  const successors = successorsAmong(
    wanted.filter((acl) => !isHeld(acl)),
    former.filter(isRevoked),
  );
  await withholdToo(round, { kind: 'ACLs', keys: successors.map(aclKey) });
  return [...wanted.filter(isRevoked), ...successors];
}

/** Returns undefined if the round has nothing to do. @throws MoldauError */
async function readAcls(clusters: Clusters, { link, store, mayChange }: SyncRound, call: Call) {
  const { source, target } = clusters;
  // A managed service may keep its rights elsewhere. That is reported as a difference.
  const acls = await unlessError(
    'UNSUPPORTED_VERSION',
    aclsOf(source, call).then((found) => found ?? []),
  );
  if (acls === undefined) return undefined;
  const wanted = wantedAcls(acls, link);
  if (wanted.length === 0 && ownedAcls(store, link.name).length === 0) return undefined;
  await checkSource(source, link, call);
  const wantedDenials = wanted.filter(({ permission }) => permission === 'deny');
  const teams = wantedDenials.some(namesTeam) ? await teamsOfBoth(clusters, call) : {};
  const existing = await target.admin().describeAcls({}, call);
  if (!(await mayChange())) return undefined;
  return { acls, wanted, wantedDenials, existing, ...planTeamDenials(wantedDenials, teams) };
}

/** Returns the ACLs by key, also as the link narrows them. */
function heldAcls(existing: readonly Acl[], link: MirrorLink): ReadonlyMap<string, StoredAcl> {
  return byKey([...existing, ...wantedAcls(existing, link)]);
}

function lackingGrants(
  acls: readonly StoredAcl[],
  { existing, link }: { readonly existing: readonly Acl[]; readonly link: MirrorLink },
): StoredAcl[] {
  const held = heldAcls(existing, link);
  return acls.filter((acl) => isGrant(acl) && !held.has(aclKey(acl)));
}

/** Returns undefined for a cluster without an authorizer. */
export async function aclsOf(client: Client, call: Call): Promise<readonly Acl[] | undefined> {
  try {
    return await client.admin().describeAcls({}, call);
  } catch (error) {
    if (hasCode(error, 'SECURITY_DISABLED')) return undefined;
    throw error;
  }
}
