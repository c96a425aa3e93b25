/**
 * The hook before an upgrade or a rollback. It ends with 0 once the rendering WANTED can be applied, and with 2 if that
 * is refused. Only a change that ends nodes, or lets Kubernetes replace them, needs the operator and the cluster. So a
 * repair can always get through.
 */
import { execFileSync } from 'node:child_process';
import process from 'node:process';
import { setTimeout as delay } from 'node:timers/promises';
import { ApiError, Kubernetes } from './kubernetes.mts';
import {
  asksLess,
  growingClaims,
  growthOf,
  judgeChart,
  judgeHeld,
  judgeLevel,
  judgePlace,
  needsConsent,
  successorOf,
  type Wanted,
} from './preparation.mts';
import { declaredIn, type StatefulSet } from './resources.mts';
import { type Answer, ROLES, type Role, refused, type Verdict, type Wish, waiting } from './view.mts';

const PAUSE_MS = 1000;
/** A wish outlasts its hook by at least half of this, in which the tool applies the rendering. */
const WISH_MS = 240_000;
/** Failed calls in a row. New rights take a moment, and a tool that gives up takes them away. */
const FAILURES_MAX = 20;
const COMMAND_TIMEOUT_MS = 120_000;
const EXIT_REFUSED = 2;
const AFTER_ROLLBACK =
  'If this was a rollback, helm leaves it pending and blocks upgrades: roll back to the revision that `helm history` shows as deployed.';

const { WANTED = '' } = process.env;
const roles: Readonly<Record<Role, Wanted>> = JSON.parse(WANTED);
const api = new Kubernetes(process.env);
const statusName = `${api.name}-status`;
const startedMs = Date.now();
const ofImage = levelOfImage();
let said = '';
let replaces: string | undefined;

process.on('SIGTERM', () => process.exit(1));
// What cannot be undone comes last.
await until(checkLevel);
await until(async () =>
  (await running())
    .map(({ role, set }) => judgeChart(set) ?? judgePlace(set, roles[role]) ?? judgeHeld(set, roles[role]))
    .find(Boolean),
);
await until(() => growClaims({ isDryRun: true }));
await until(askOperator);
await until(() => growClaims({ isDryRun: false }));
await until(askOperator);
// Emptying brokers can take hours, in which somebody may have raised the level.
await until(checkLevel);
for (const role of ROLES) await makeApplicable(role);

/** Repeats an attempt until it has no objection. The job's deadline is its limit. */
async function until(attempt: () => Promise<Verdict | undefined>): Promise<void> {
  for (let failures = 0; ; await delay(PAUSE_MS)) {
    try {
      const verdict = await attempt();
      if (verdict === undefined) return;
      failures = 0;
      say(`${verdict.phase}: ${verdict.message}`);
      if (verdict.phase !== 'Refused') continue;
      await withdraw();
      say(AFTER_ROLLBACK);
      process.exit(EXIT_REFUSED);
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      if (!error.isConflict) say(error.message);
      if (++failures >= FAILURES_MAX) process.exit(1);
    }
  }
}

/** Returns the StatefulSets that exist. Argo CD also runs the hook before the first install. */
async function running(): Promise<{ role: Role; set: StatefulSet }[]> {
  const sets = await Promise.all(
    ROLES.map(async (role) => ({ role, set: await api.get('statefulsets', `${api.name}-${role}`) })),
  );
  return sets.flatMap(({ role, set }) => (set === undefined ? [] : { role, set }));
}

/** The hook runs in the image that the nodes are to get. */
function levelOfImage(): number {
  const text = execFileSync('moldau', ['version', '--output=json'], { encoding: 'utf8', timeout: COMMAND_TIMEOUT_MS });
  return JSON.parse(text).items[0].metadataVersionMax;
}

/** The hook has no login at the cluster, so it takes the level that the operator has last seen. */
async function checkLevel(): Promise<Verdict | undefined> {
  const seen = (await api.get('configmaps', statusName))?.data?.['metadataVersion'];
  return seen === undefined ? undefined : judgeLevel({ inForce: Number(seen), ofImage });
}

/** States the wish, which also withdraws an earlier one. */
async function askOperator(): Promise<Verdict | undefined> {
  const sets = await running();
  const isAsking = sets.some(({ role, set }) => needsConsent(set, roles[role]));
  const status = await api.get('configmaps', statusName);
  if (status === undefined)
    return isAsking ? refused(`${statusName} is missing: upgrade with the present numbers first`) : undefined;
  const { wish: wishText, answer: answerText, message } = status.data ?? {};
  const stated: Wish | null = JSON.parse(wishText ?? 'null');
  const answer: Answer | null = JSON.parse(answerText ?? 'null');
  const applied = sets.map(({ set }) => declaredIn(set)?.checksum).at(-1) ?? '';
  // A tool that does not order hooks has applied the rendering already.
  if (replaces === undefined || applied === roles.broker.checksum) replaces = applied;
  if (isAsking && ((stated?.startedMs ?? 0) > startedMs || applied !== replaces))
    return refused('a later change has replaced this one');
  if (stated?.startedMs !== startedMs || stated.replaces !== replaces || stated.untilMs - Date.now() < WISH_MS / 2) {
    const wish: Wish = { startedMs, untilMs: isAsking ? Date.now() + WISH_MS : 0, replaces, roles };
    const { resourceVersion } = status.metadata;
    await api.patch('configmaps', statusName, { metadata: { resourceVersion }, data: { wish: JSON.stringify(wish) } });
  }
  if (!isAsking) return undefined;
  if (answer?.startedMs !== startedMs) return waiting(`${api.name}-operator has not answered yet`);
  if (answer.phase === 'Settled') return undefined;
  // The status also says if the step has failed.
  return answer.phase === 'Working' ? { ...answer, message: message ?? answer.message } : answer;
}

async function withdraw(): Promise<void> {
  const status = await api.get('configmaps', statusName);
  const stated: Wish | null = JSON.parse(status?.data?.['wish'] ?? 'null');
  if (status === undefined || stated?.startedMs !== startedMs) return;
  const { resourceVersion } = status.metadata;
  await api.patch('configmaps', statusName, {
    metadata: { resourceVersion },
    data: { wish: JSON.stringify({ ...stated, untilMs: 0 }) },
  });
}

async function growClaims({ isDryRun }: { readonly isDryRun: boolean }): Promise<Verdict | undefined> {
  const claims = await api.list('persistentvolumeclaims');
  const growing = (await running()).flatMap(({ role, set }) => growingClaims(set, roles[role], claims));
  for (const { claim, size } of growing.filter((each) => asksLess(each.claim, each.size))) {
    const { name } = claim.metadata;
    try {
      await api.patch(
        'persistentvolumeclaims',
        name,
        { spec: { resources: { requests: { storage: size } } } },
        isDryRun,
      );
    } catch (error) {
      if (!(error instanceof ApiError) || ![403, 422].includes(error.status)) throw error;
      return refused(`${name} cannot grow to ${size}: ${error.message}`);
    }
    if (!isDryRun) say(`${name} now asks for ${size}`);
  }
  return isDryRun ? undefined : growing.map(({ claim, size }) => growthOf(claim, size)).find(Boolean);
}

/** If the hook dies between the deletion and the creation, the pods run on, and the tool creates the StatefulSet. */
async function makeApplicable(role: Role): Promise<void> {
  const name = `${api.name}-${role}`;
  let first: StatefulSet | undefined;
  await until(async () => {
    const set = await api.get('statefulsets', name);
    first ??= set;
    const successor = first && successorOf(first, roles[role]);
    if (first === undefined || successor === undefined) return undefined;
    if (set === undefined) await api.create('statefulsets', successor);
    else if (set.metadata.uid === first.metadata.uid) await api.delete('statefulsets', set.metadata);
    else if (set.status.currentRevision) {
      // The tool must own its fields again, or it could neither change nor remove them.
      await api.patch('statefulsets', name, { metadata: { managedFields: first.metadata.managedFields } });
      return undefined;
    }
    return {
      phase: 'Working',
      message: `creating the StatefulSet ${name} again; its pods run on, and no claim shrinks`,
    };
  });
  await until(async () => {
    const set = await api.get('statefulsets', name);
    if (set !== undefined) await api.disown('statefulsets', set);
    return undefined;
  });
}

function say(line: string): void {
  if (line !== said) process.stdout.write(`${line}\n`);
  said = line;
}
