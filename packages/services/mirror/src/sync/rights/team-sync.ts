import { userPrincipal } from '@moldau/base';
import type { Client, TeamMembership, TeamsDescription } from '@moldau/client';
import { alterTeams, partsOf } from '@moldau/client/parts';
import { membershipsWithout, membershipText } from '@moldau/metadata';
import { MirroredTeams } from '@moldau/proto';
import { type Call, type Clusters, failureOf, hasCode, inParts } from '../../cluster/call.ts';
import { type ItemList, type ItemRound, reverseList, runItemRound } from '../rounds/item-round.ts';
import { listedOnlyIn, type Sides } from '../rounds/listed-items.ts';
import { isOvertaken } from '../rounds/undisturbed-round.ts';
import type { Reversal, SyncProblem, SyncRound } from '../state-sync.ts';
import { withoutAdministrators } from './administrators.ts';
import { type BothTeams, NO_TEAMS } from './team-plan.ts';
import { withheldAmong, withheldEntry, withheldProblems, withhold } from './withheld-rights.ts';

/** The memberships that both clusters have had. A link removes only those. */
const OWNED_TEAMS: ItemList<MirroredTeams> = { kind: 'teams', codec: MirroredTeams };
/** The controller's limit. */
const MEMBERSHIPS_PER_CALL = 1000;

/** Makes the stored memberships of the target follow the source, except in teams of super users. @throws MoldauError */
export function syncTeams(clusters: Clusters, round: SyncRound, call: Call): Promise<SyncProblem[]> {
  const scope = { target: clusters.target, list: OWNED_TEAMS, entries: [withheldEntry('members')] };
  return runItemRound(round, scope, (attempt) => copyTeams(clusters, attempt, call), call);
}

async function copyTeams(clusters: Clusters, round: ItemRound<MirroredTeams>, call: Call): Promise<SyncProblem[]> {
  const { link, store, mayChange } = round;
  const { source = NO_TEAMS, target = NO_TEAMS } = await round.read(teamsOfBoth(clusters, call));
  let owned = store.get(OWNED_TEAMS, link.name)?.memberships ?? [];
  const isCopied = ({ team }: TeamMembership): boolean => !target.superTeams.includes(team);
  let isSending = false;
  const add = async (part: readonly TeamMembership[]): Promise<void> => {
    // A rejected membership must not be recorded, or a failback would remove its original.
    await alterTeams(partsOf(clusters.target), 'additions', part, { ...call, validateOnly: true });
    owned = [...membershipsWithout(owned, part), ...part];
    await round.put(OWNED_TEAMS, { memberships: owned });
    isSending = true;
    await alterTeams(partsOf(clusters.target), 'additions', part, await round.callToSet());
    isSending = false;
  };
  const remove = async (part: readonly TeamMembership[]): Promise<void> => {
    await round.fence();
    await alterTeams(partsOf(clusters.target), 'removals', part, await round.callToRemove());
    owned = membershipsWithout(owned, part);
    await round.put(OWNED_TEAMS, { memberships: owned });
  };
  const wanted = source.memberships.filter(isCopied);
  const lacking = membershipsWithout(wanted, target.memberships);
  const withheld = await withheldAmong(round, { kind: 'members', lacking, keyOf });
  const missing = membershipsWithout(lacking, withheld);
  const unrecorded = membershipsWithout(wanted, [...lacking, ...owned]).map((each) => ({
    ...each,
    principal: userPrincipal(each.user),
    host: '*',
  }));
  const common = await withoutAdministrators(clusters.target, unrecorded, call);
  if (common.length > 0 && (await mayChange())) {
    owned = [...owned, ...common];
    await round.put(OWNED_TEAMS, { memberships: owned });
  }
  const revoked = membershipsWithout(owned, source.memberships);
  const removeRevoked = async (): Promise<void> => {
    for (const part of inParts(revoked, MEMBERSHIPS_PER_CALL)) if (await mayChange()) await remove(part);
  };
  // Additions come first, so that a user who changes teams is never free of the denials of both.
  try {
    for (const part of inParts(missing, MEMBERSHIPS_PER_CALL)) if (await mayChange()) await add(part);
  } catch (error) {
    // An addition that is rejected for good must not hold up the removals. One that is sent has passed its validation.
    if (!isSending && !isOvertaken(error) && !failureOf(error, call.signal).retriable) await removeRevoked();
    throw error;
  }
  await removeRevoked();
  return withheldProblems('members', withheld.map(membershipText));
}

/** The memberships that followed the old source now follow the new one. @throws MoldauError */
export async function reverseTeams(target: Client, reversal: Reversal, call: Call): Promise<void> {
  const owned = await reverseList(reversal, OWNED_TEAMS, call);
  if (owned === undefined) return;
  const revoked = membershipsWithout(owned.memberships, (await target.admin().describeTeams(call)).memberships);
  await withhold(reversal, { kind: 'members', keys: revoked.map(keyOf) }, call);
}

/** Names the copied memberships that only one cluster has. @throws MoldauError */
export function membersOnlyIn(
  sides: Sides,
  { link, oldStore }: Pick<Reversal, 'link' | 'oldStore'>,
  call: Call,
): Promise<string[]> {
  const listed = oldStore.get(OWNED_TEAMS, link.name)?.memberships.map(membershipText) ?? [];
  return listedOnlyIn(sides, listed, async (client) =>
    ((await teamsOf(client, call)) ?? NO_TEAMS).memberships.map(membershipText),
  );
}

function keyOf({ team, user }: TeamMembership): string {
  return JSON.stringify([team, user]);
}

/** @throws MoldauError */
export async function teamsOfBoth({ source, target }: Clusters, call: Call): Promise<BothTeams> {
  return { source: await teamsOf(source, call), target: await teamsOf(target, call) };
}

async function teamsOf(client: Client, call: Call): Promise<TeamsDescription | undefined> {
  try {
    return await client.admin().describeTeams(call);
  } catch (error) {
    if (hasCode(error, 'UNSUPPORTED_VERSION')) return undefined;
    throw error;
  }
}
