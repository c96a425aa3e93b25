import { GROWTH_EFFECTS, planConfigChange } from '@moldau/admin-plans';
import { counted } from '@moldau/base';
import { declareLists, partsOf } from '@moldau/client/parts';
import { idleTopicConfigs } from '@moldau/settings';
import { EXIT } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import type { InternalOptions } from '../../input/allow-internal.ts';
import { type Declaration, readDeclaration } from '../../input/declaration.ts';
import { readDocuments } from '../../input/documents.ts';
import type { MoveOptions } from '../../moves/move-run.ts';
import type { ListingSpec } from '../../output/listing.ts';
import { type Change, type CurrentState, entriesOf, planChanges, targetText } from './apply/cluster-plan.ts';
import { describeDeclared, reportUnknownOwners, untilBrokersRun } from './apply/cluster-state.ts';
import { checkSteps, clusterSteps } from './apply/cluster-steps.ts';
import { factorChanges, splitAtMoves } from './apply/factor-changes.ts';
import { factorSteps, untilMoved } from './apply/factor-steps.ts';
import { listChanges } from './apply/ownership.ts';
import { withGrants } from './apply/queue-grants.ts';
import { queueSteps } from './apply/queue-steps.ts';
import { checkMinimums } from './apply/raised-minimums.ts';
import { openServices, planService, type ServiceOptions } from './apply/services.ts';
import { about, type Step } from './apply/step.ts';

export interface ApplyOptions extends MoveOptions, ServiceOptions, InternalOptions {
  /** Replicas are placed only when this many brokers run, so that they are spread over all of them. */
  readonly brokers?: number;
}

const CHANGES: ListingSpec<Omit<Step, 'run'>> = {
  kind: 'ChangeList',
  columns: [
    { header: 'CHANGE', value: ({ change }) => change },
    { header: 'SUBJECT', value: ({ subject }) => subject },
  ],
};

/**
 * Checks a file, and then makes the changes that it needs. It stops at the first failure, and the next run continues
 * there. The cluster comes before the services, which may need its users and ACLs to start.
 */
export async function applyFile(context: Context, file: string, options: ApplyOptions): Promise<number> {
  const isDryRun = context.options.dryRun === true;
  const given = readDeclaration(await readDocuments(context.io.directory, file), file, (text) => context.note(text));
  const services = await openServices(context, given, file, options);
  const declared = await withGrants(context, given);
  const admin = await context.admin();
  const present = await describeDeclared(context, admin, declared);
  noteIdleConfigs(context, declared, present);
  const factors = factorChanges(declared, present);
  const { before, after } = splitAtMoves(planChanges(declared, present), declared, present);
  const steps = [...(await clusterSteps(context, present, before)), ...(await queueSteps(context, declared, before))];
  const placesReplicas =
    factors.length > 0 ||
    steps.some(({ change }) => ['create-topic', 'add-partitions', 'create-queue'].includes(change));
  if (placesReplicas && !isDryRun) await untilBrokersRun(context, admin, options.brokers ?? 1);
  await checkSteps(context, steps);
  await checkMinimums(context, admin, declared, [...before, ...after]);
  steps.push(...(await factorSteps(context, admin, factors, options)));
  const servicePlans: (() => Promise<readonly Step[]>)[] = [];
  for (const service of services) servicePlans.push(await planService(context, service));
  await planEffects(context, [...before, ...after], options);
  if (isDryRun) context.note('nothing was changed: --dry-run');
  else await confirmLosses(context, steps, file);

  const listing = context.listing(CHANGES);
  const perform = async (some: readonly Step[]): Promise<void> => {
    for (const { change, subject, run } of some) {
      if (!isDryRun) await run();
      await listing.add([{ change, subject }]);
    }
  };
  // The cluster remembers the lists before they are filled, so that a run which fails halfway leaves no right without its file.
  const lists = present.owned ? listChanges(declared, present.owned) : [];
  if (!isDryRun && lists.length > 0)
    await declareLists(partsOf(await context.client()), { declared: lists }, context.call);
  await perform(steps);
  for (const plan of servicePlans) await perform(await plan());
  if (!isDryRun && (options.wait === true || after.length > 0)) await untilMoved(context, admin, declared);
  else if (!isDryRun && factors.length > 0)
    context.note('see the progress of the moves with npx moldau reassign status');
  await perform(await clusterSteps(context, present, after));
  const exitCode = await listing.end();
  return (await reportUnknownOwners(context, declared, present)) ? EXIT.incomplete : exitCode;
}

function noteIdleConfigs(context: Context, { topics }: Declaration, present: CurrentState): void {
  for (const { name, config } of topics) {
    const stored = new Map(entriesOf({ type: 'topic', name }, present).map((each) => [each.name, each.value]));
    for (const line of idleTopicConfigs(
      (each) => config[each] ?? stored.get(each),
      (each) => each in config,
    ))
      context.note(`topic ${name}: ${line}`);
  }
}

/** Notes what the changes will lose. @throws CliError if a plan refuses one */
async function planEffects(
  context: Context,
  changes: readonly Change[],
  { allowInternal }: InternalOptions,
): Promise<void> {
  const admin = await context.admin();
  for (const change of changes) {
    if (change.kind === 'add-partitions') context.note(`topic ${change.name}: ${GROWTH_EFFECTS.join('; ')}`);
    if (change.kind !== 'set-config') continue;
    const { target, config } = change;
    const plan = () =>
      planConfigChange(admin, { target, changes: Object.entries(config), allowInternal }, context.call);
    for (const loss of await about(targetText(target), plan)) context.note(`${targetText(target)}: ${loss}`);
  }
}

async function confirmLosses(context: Context, steps: readonly Step[], file: string): Promise<void> {
  const users = steps.filter(({ change }) => change === 'delete-user');
  const lists = steps.filter(({ change }) => change === 'revoke');
  const acls = steps.filter(({ change }) => change === 'delete-acl');
  const members = steps.filter(({ change }) => change === 'remove-member');
  const topics = steps.filter(({ change }) => change === 'remove-replicas');
  const queues = steps.filter(({ change }) => change === 'remove-rules');
  const losses = [
    ...(users.length > 0
      ? [`${counted(users.length, 'user')} that ${file} no longer names, with all their rights`]
      : []),
    ...(lists.length > 0 ? [`the grants and members of users and teams that ${file} no longer names`] : []),
    ...(acls.length > 0 ? [`${counted(acls.length, 'ACL')} that ${file} does not have`] : []),
    ...(members.length > 0 ? [counted(members.length, 'team membership')] : []),
    ...(topics.length > 0 ? [`replicas of ${counted(topics.length, 'topic')}`] : []),
    ...(queues.length > 0 ? [`rules of ${counted(queues.length, 'queue')}`] : []),
  ];
  if (losses.length === 0) return;
  if (context.options.yes !== true)
    for (const { subject } of [...users, ...lists, ...acls, ...members, ...topics, ...queues]) context.note(subject);
  await context.confirm(
    `this deletes ${losses.join(', and ')}. To undo it, apply a file that has them; replicas are then copied again`,
  );
}
