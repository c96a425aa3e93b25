import type { Client } from '@moldau/client';
import { unlessError } from '@moldau/client/parts';
import type { MirrorDifference } from '@moldau/proto';
import { type Call, type Clusters, failureOf } from '../../cluster/call.ts';
import { copiesGroup, unmoved } from '../../cluster/link-scope.ts';
import { nameLists } from '../../cluster/some-names.ts';
import { sourceTopics } from '../../cluster/topics.ts';
import type { StateSync, SyncProblem, SyncRound } from '../state-sync.ts';
import { wantedAcls } from './acl-plan.ts';
import { ACL_SYNC, aclsOf } from './acl-sync.ts';
import { withoutAdministrators } from './administrators.ts';
import { type Excess, excessRights, type Resource } from './excess-rights.ts';
import { NO_TEAMS, namesTeam } from './team-plan.ts';
import { teamsOfBoth } from './team-sync.ts';
import { ownUsers, USER_SYNC } from './user-sync.ts';

type Compared = Pick<SyncRound, 'link' | 'store' | 'handover'>;

/** Rights that are named. Their differences are part of each report of a copier. */
const RIGHTS_MAX = 500;

const TEXTS: readonly (readonly [Excess['kind'], what: string, remedy: string])[] = [
  ['grant', 'by these ACLs', 'delete or narrow them here, or create them in the source too'],
  ['denial', 'because it lacks these ACLs', 'create them here'],
  ['member', 'by these members', 'run moldau user team remove here, or add them in the source too'],
  ['user', 'because only it has these users', 'run moldau user delete here, or create them in the source too'],
  ['password', 'because these users have their own passwords', 'run moldau user delete here, so that they are copied'],
];

/** Compares what both clusters allow on the mirrored names. */
export const RIGHTS_SYNC: StateSync = {
  name: 'rights',

  async copy(clusters, round, call) {
    const { copiesAcls, copiesUsers } = round.link;
    // The user has chosen to manage in each cluster what the link does not copy.
    const isCopied = (kind: Excess['kind']): boolean =>
      kind === 'user' || kind === 'password' ? copiesUsers : copiesAcls;
    const problem = (message: string, holdsUp: boolean): SyncProblem => ({
      topic: '',
      message,
      severity: holdsUp ? 'loss' : 'harmless',
    });
    try {
      let excess = await findExcess(clusters, round, call);
      if (excess.length > 0) {
        // The last revocations may not have arrived yet. The rounds of these two report their own problems.
        for (const sync of [USER_SYNC, ACL_SYNC]) await sync.copy(clusters, round, call);
        excess = await findExcess(clusters, round, call);
      }
      return [true, false].flatMap((holdsUp) =>
        differencesOf(excess.filter(({ kind }) => isCopied(kind) === holdsUp)).map(({ message, remedy }) =>
          problem(`${message}; ${remedy}`, holdsUp),
        ),
      );
    } catch (error) {
      return [problem(`the rights could not be compared: ${failureOf(error, call.signal).message}`, copiesAcls)];
    }
  },

  differences: async (clusters, of, call) => differencesOf(await findExcess(clusters, of, call)),
};

async function findExcess(clusters: Clusters, of: Compared, call: Call): Promise<Excess[]> {
  // The target first, or a right that is granted and copied in between would seem to be its own.
  const target = await aclsOf(clusters.target, call);
  if (target === undefined || target.length === 0) return [];
  // A source without an authorizer allows everything. One that does not tell its ACLs is a difference of those.
  const source = await unlessError('UNSUPPORTED_VERSION', aclsOf(clusters.source, call));
  if (source === undefined) return [];
  const teams = [...source, ...target].some(namesTeam) ? await teamsOfBoth(clusters, call) : {};
  const { memberships } = teams.target ?? NO_TEAMS;
  const excess = excessRights({
    resources: await resourcesOf(clusters.source, of, call),
    acls: { source: wantedAcls(source, of.link), target },
    memberships: { source: teams.source?.memberships ?? memberships, target: memberships },
    users: await ownUsers(clusters, of, call),
  });
  return (await withoutAdministrators(clusters.target, excess, call)).slice(0, RIGHTS_MAX);
}

/** Returns the topics and groups that the link copies; in a planned failover, those that move. */
async function resourcesOf(source: Client, { link, handover }: Compared, call: Call): Promise<Resource[]> {
  const topics = unmoved(link, await sourceTopics(source, link, call, () => handover !== undefined)).filter(
    ({ name }) => !handover?.isStep || handover.topics.has(name),
  );
  const groups = (link.groups.length === 0 ? [] : await source.admin().listGroups(call)).filter(
    ({ groupId }) => copiesGroup(link, groupId) && handover?.movesGroup(groupId) !== false,
  );
  return [
    ...topics.map(({ name }): Resource => ({ resourceType: 'topic', resourceName: name })),
    ...groups.map(({ groupId }): Resource => ({ resourceType: 'group', resourceName: groupId })),
  ];
}

function differencesOf(excess: readonly Excess[]): MirrorDifference[] {
  return TEXTS.flatMap(([kind, what, remedy]) =>
    nameLists(excess.flatMap((each) => (each.kind === kind ? each.text : []))).map((list) => ({
      kind: 'rights',
      message: `this cluster allows more on the mirrored names than the source, ${what}: ${list}`,
      remedy,
    })),
  );
}
