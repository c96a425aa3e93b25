import { type ErrorCode, errorNumber, NO_ERROR } from '@moldau/base';
import { type Client, MoldauError } from '@moldau/client';
import { MIRROR_GUARD, partsOf, unlessError } from '@moldau/client/parts';
import {
  ApiService,
  type ExportUsersResponse,
  type ImportedUser,
  ImportUsersRequest,
  type MirrorDifference,
  MirroredUsers,
  type UserImport,
} from '@moldau/proto';
import { type Call, type Clusters, failureOf, inParts } from '../../cluster/call.ts';
import { someNames } from '../../cluster/some-names.ts';
import { checkSource } from '../../cluster/topics.ts';
import { compareAndList, type ItemList, type ItemRound, reverseList, runItemRound } from '../rounds/item-round.ts';
import { listedOnlyIn } from '../rounds/listed-items.ts';
import { firstRound, type StateSync, type SyncProblem, type SyncRound } from '../state-sync.ts';
import type { RightsOfBoth } from './excess-rights.ts';
import { membersOnlyIn, reverseTeams, syncTeams } from './team-sync.ts';
import { withheldAmong, withheldEntry, withheldProblems, withhold } from './withheld-rights.ts';

const OWNED: ItemList<MirroredUsers> = { kind: 'users', codec: MirroredUsers };
/** The controller's limit. */
const USERS_PER_CALL = 100;
/** Names in one difference. It lists all users to create, and a line must stay readable. */
const NAMES_PER_LINE = 50;
/** The last export of each source. With its digest, the keys are sent and audited only after a change. */
const EXPORTS = new WeakMap<Client, ExportUsersResponse>();

/** Why the target leaves a user alone. These are differences, and no problems. */
const LEFT_ALONE: readonly { readonly code: ErrorCode; readonly why: string; readonly remedy: string }[] = [
  {
    code: 'DUPLICATE_RESOURCE',
    why: 'this cluster has its own password',
    remedy: 'to follow the source, run moldau user delete NAME here',
  },
  {
    code: 'POLICY_VIOLATION',
    why: 'the name is that of a super user here, or of one who may copy users',
    remedy: 'manage such a user in each cluster, with moldau user',
  },
];

/** Copies SCRAM users and teams between Moldau clusters. A user is the link's as long as it has keys that the link has copied. */
export const USER_SYNC: StateSync = {
  name: 'users',
  everyMs: 5_000,

  async copy(clusters, round, call) {
    if (!round.link.copiesUsers) return [];
    const teams = (): Promise<SyncProblem[]> => syncTeams(clusters, round, call);
    try {
      const scope = { target: clusters.target, list: OWNED, entries: [withheldEntry('users')] };
      return await runItemRound(round, scope, (attempt) => copyUsers(clusters, attempt, teams, call), call);
    } catch (error) {
      return [loss(`users are not copied: ${failureOf(error, call.signal).message}`)];
    }
  },

  async differences(clusters, of, call) {
    if (!of.link.copiesUsers) return await missingUsers(clusters, call);
    const { results } = await compareUsers(clusters, of, call);
    return LEFT_ALONE.flatMap(({ code, why, remedy }) => {
      const names = results.filter(({ outcome }) => outcome?.errorCode === errorNumber(code)).map(({ user }) => user);
      return names.length === 0
        ? []
        : { kind: 'users', message: `${someNames(names)}: not copied, because ${why}`, remedy };
    });
  },

  async check({ source, target }, { asked }, call) {
    if (asked.copiesUsers !== true) return;
    try {
      await exportUsers(source, call);
      await checkImporter(target, call);
    } catch (error) {
      const { code, message } = failureOf(error, call.signal);
      throw new MoldauError(
        code === 'UNSUPPORTED_VERSION' ? 'INVALID_ARGUMENT' : code,
        `--users cannot work: ${message}. Without it, moldau mirror check lists the users to create`,
      );
    }
  },

  async removed({ source, target }, of, call) {
    if (!of.link.copiesUsers) return [];
    const sides = { having: target, lacking: source };
    const listed = of.oldStore.get(OWNED, of.link.name)?.users ?? [];
    const names = listed.map(({ user }) => user);
    const users = await listedOnlyIn(sides, names, (client) => namesIn(client, call));
    // The list has two fingerprints until a round has seen the new keys in the target.
    const changing = listed.filter(({ fingerprints }) => fingerprints.length > 1);
    // Whoever runs a failback need not have the right to compare keys.
    return [
      ...users.map((user) => `user ${user} (who stays if the password here is newer than its copy)`),
      ...(await membersOnlyIn(sides, of, call)),
      ...changing.map(
        ({ user }) => `the newest password of ${user} (unless its copy arrived, or you have set it since)`,
      ),
    ];
  },

  async reverse(clusters, reversal, call) {
    if (!reversal.link.copiesUsers) return;
    const users = (await reverseList(reversal, OWNED, call))?.users ?? [];
    const existing = new Set(await namesIn(clusters.target, call));
    const keys = users.map(({ user }) => user).filter((user) => !existing.has(user));
    await withhold(reversal, { kind: 'users', keys }, call);
    await reverseTeams(clusters.target, reversal, call);
    // Whoever runs a failback need not have the right to copy keys. The copier repeats the round, and reports its problems.
    await USER_SYNC.copy(clusters, firstRound(reversal, call), call);
  },
};

/** Returns the users of the target whom the source lacks, and those whose password the link cannot replace. */
export async function ownUsers(
  clusters: Clusters,
  of: Pick<SyncRound, 'link' | 'store'>,
  call: Call,
): Promise<RightsOfBoth['users']> {
  const ours = await namesIn(clusters.target, call);
  if (ours.length === 0) return { user: [], password: [] };
  const theirs = new Set(await unlessError('UNSUPPORTED_VERSION', namesIn(clusters.source, call)));
  const user = ours.filter((name) => !theirs.has(name));
  // A source without SCRAM users has another kind of login.
  if (!of.link.copiesUsers) return { user: theirs.size === 0 ? [] : user, password: [] };
  const password = (await compareUsers(clusters, of, call)).results
    .filter((each) => theirs.has(each.user) && each.outcome?.errorCode === errorNumber('DUPLICATE_RESOURCE'))
    .map((each) => each.user);
  return { user, password };
}

async function copyUsers(
  clusters: Clusters,
  round: ItemRound<MirroredUsers>,
  copyTeams: () => Promise<SyncProblem[]>,
  call: Call,
): Promise<SyncProblem[]> {
  const found = await compareAndList(round, () => compareUsers(clusters, round, call), keysOf);
  if (found === undefined) return [];
  const { wanted, results } = found;
  // Before the keys, so that the denials of a team hold from a user's first login.
  const ofTeams = await copyTeams().catch((error: unknown) => [
    loss(`teams are not copied: ${failureOf(error, call.signal).message}`),
  ]);
  const changed = new Set(results.filter(({ isChanged }) => isChanged).map(({ user }) => user));
  const existing = new Set(changed.size === 0 ? [] : await namesIn(clusters.target, call));
  const lacking = [...changed].filter((user) => !existing.has(user));
  const withheld = await withheldAmong(round, { kind: 'users', lacking, keyOf: (user) => user });
  for (const user of withheld) changed.delete(user);
  for (const part of inParts(
    wanted.filter(({ user }) => changed.has(user)),
    USERS_PER_CALL,
  )) {
    if (!(await round.mayChange())) return [];
    const { [MIRROR_GUARD]: guard } = await round.callToSet();
    results.push(...(await importUsers(clusters.target, { users: part, validateOnly: false, guard }, call)));
  }
  const expected = [NO_ERROR, ...LEFT_ALONE.map(({ code }) => errorNumber(code))];
  const ofUsers = results.flatMap(({ user, outcome }) =>
    outcome === undefined || expected.includes(outcome.errorCode)
      ? []
      : loss(`user ${user} is not copied: ${outcome.message}`),
  );
  return [...ofTeams, ...ofUsers, ...withheldProblems('users', withheld)];
}

function keysOf({ users }: MirroredUsers): string[] {
  return users.flatMap(({ user, fingerprints }) => fingerprints.map((each) => JSON.stringify([user, each])));
}

/** Asks the target what an import would do. Its own keys never leave it. */
async function compareUsers(
  { source, target }: Clusters,
  { link, store }: Pick<SyncRound, 'link' | 'store'>,
  call: Call,
): Promise<MirroredUsers & { readonly wanted: UserImport[]; readonly results: ImportedUser[] }> {
  await checkSource(source, link, call);
  await checkImporter(target, call);
  const exported = Map.groupBy((await exportUsers(source, call)).credentials, ({ user }) => user);
  await store.refresh(call);
  const owned = new Map(store.get(OWNED, link.name)?.users.map(({ user, fingerprints }) => [user, fingerprints]));
  const wanted = [...new Set([...exported.keys(), ...owned.keys()])]
    .sort()
    .map((user) => ({ user, credentials: exported.get(user) ?? [], fingerprints: owned.get(user) ?? [] }));
  const results: ImportedUser[] = [];
  for (const users of inParts(wanted, USERS_PER_CALL))
    results.push(...(await importUsers(target, { users, validateOnly: true }, call)));
  const users = results.flatMap(({ user, fingerprints }) => (fingerprints.length > 0 ? { user, fingerprints } : []));
  return { wanted, results, users };
}

async function missingUsers({ source, target }: Clusters, call: Call): Promise<MirrorDifference[]> {
  const wanted = await namesIn(source, call);
  const existing = new Set(wanted.length === 0 ? [] : await namesIn(target, call));
  return inParts(
    wanted.filter((name) => !existing.has(name)),
    NAMES_PER_LINE,
  ).map((names) => ({
    kind: 'users',
    message: `this cluster lacks these users of the source: ${names.join(', ')}`,
    remedy: 'run moldau user create NAME here. Between Moldau clusters, --users copies them',
  }));
}

async function namesIn(client: Client, call: Call): Promise<string[]> {
  return (await client.admin().describeUsers([], call)).map(({ name }) => name);
}

async function exportUsers(source: Client, call: Call): Promise<ExportUsersResponse> {
  const known = EXPORTS.get(source);
  const request = { knownDigest: known?.digest ?? '' };
  const found = await partsOf(source).calls.any(
    (channel, limits) => channel.call(ApiService.exportUsers, request, limits),
    call,
  );
  if (found.digest === known?.digest) return known;
  EXPORTS.set(source, found);
  return found;
}

/** Imports nobody. A broker can refuse a connection without TLS only after the request has crossed it. */
async function checkImporter(target: Client, call: Call): Promise<void> {
  await importUsers(target, { users: [], validateOnly: true }, call);
}

async function importUsers(
  target: Client,
  fields: Partial<ImportUsersRequest>,
  call: Call,
): Promise<readonly ImportedUser[]> {
  const request = ImportUsersRequest.create(fields);
  const { calls } = partsOf(target);
  return (await calls.any((channel, limits) => channel.call(ApiService.importUsers, request, limits), call)).users;
}

function loss(message: string): SyncProblem {
  return { topic: '', message, severity: 'loss' };
}
