import { setTimeout as delay } from 'node:timers/promises';
import { unreachable } from '@moldau/base';
import type { Admin, ConfigTarget } from '@moldau/client';
import { aclText } from '@moldau/metadata';
import { CliError, EXIT } from '../../cli-error.ts';
import { readSecret } from '../../connection/secret.ts';
import type { Context } from '../../context.ts';
import { type Declaration, readDeclaration } from '../../input/declaration.ts';
import { readDocuments } from '../../input/documents.ts';
import { counted } from '../../output/counted.ts';
import type { ListingSpec } from '../../output/listing.ts';
import { type Change, CLUSTER, type CurrentState, planChanges } from './apply-plan.ts';

export interface ApplyOptions {
  /** Topics are created only when this many brokers run, so that their replicas are spread over all of them. */
  readonly brokers?: number;
}

interface Row {
  readonly change: Change['kind'];
  readonly subject: string;
}

interface Step {
  readonly subject: string;
  run(): Promise<unknown>;
}

const CHANGES: ListingSpec<Row> = {
  kind: 'ChangeList',
  columns: [
    { header: 'CHANGE', value: ({ change }) => change },
    { header: 'SUBJECT', value: ({ subject }) => subject },
  ],
};

const BROKERS_POLL_MS = 250;

/** Makes the changes that a file needs. It stops at the first failure, and the next run continues there. */
export async function applyFile(context: Context, file: string, { brokers = 1 }: ApplyOptions): Promise<number> {
  const declared = readDeclaration(await readDocuments(context.io.directory, file), file, (text) => context.note(text));
  const admin = await context.admin();
  const changes = planChanges(declared, await describe(context, admin, declared));
  const steps: (Step & Row)[] = [];
  for (const change of changes) steps.push({ change: change.kind, ...(await stepOf(context, admin, change)) });
  if (context.options.dryRun === true) {
    context.note('nothing was changed: --dry-run');
    return await context.show({ ...CHANGES, items: steps.map(({ change, subject }) => ({ change, subject })) });
  }
  const deletions = steps.filter(({ change }) => change === 'delete-acl');
  if (deletions.length > 0) {
    if (context.options.yes !== true) for (const { subject } of deletions) context.note(subject);
    await context.confirm(`this deletes ${counted(deletions.length, 'ACL')} that ${file} does not have`);
  }
  if (changes.some(({ kind }) => kind === 'create-topic' || kind === 'add-partitions'))
    await untilBrokersRun(context, admin, brokers);
  const listing = context.listing(CHANGES);
  for (const { change, subject, run } of steps) {
    await run();
    await listing.add([{ change, subject }]);
  }
  return await listing.end();
}

/** Asks only for what is declared, so that a file without ACLs needs no authorizer and no right to see them. */
async function describe(
  { call }: Context,
  admin: Admin,
  { config, topics, users }: Declaration,
): Promise<CurrentState> {
  const names = new Set(topics.map(({ name }) => name));
  const found = (await admin.describeTopics([], call)).filter(({ name }) => names.has(name));
  const targets = found.map(({ name }): ConfigTarget => ({ type: 'topic', name }));
  if (Object.keys(config).length > 0) targets.push(CLUSTER);
  return {
    topics: found,
    configs: targets.length === 0 ? [] : await admin.describeConfigs(targets, call),
    acls: users.some(({ acls }) => acls !== undefined) ? await admin.describeAcls({}, call) : [],
  };
}

/** Reads a password at once, so that a missing one is found before the first change. @throws CliError */
async function stepOf({ call, io }: Context, admin: Admin, change: Change): Promise<Step> {
  switch (change.kind) {
    case 'set-config': {
      const { target } = change;
      const alterations = Object.entries(change.config).map(([setting, value]) => ({ ...target, setting, value }));
      const values = alterations.map(({ setting, value }) => `${setting}=${value}`).join(' ');
      const owner = target.type === 'cluster' ? 'cluster' : `topic ${target.name}`;
      return { subject: `${owner}: ${values}`, run: () => admin.alterConfigs(alterations, call) };
    }
    case 'create-topic': {
      const { config, ...topic } = change.topic;
      return { subject: topic.name, run: () => admin.createTopics([{ ...topic, configs: config }], call) };
    }
    case 'add-partitions': {
      const { name, partitions } = change;
      return { subject: `${name}: to ${partitions}`, run: () => admin.createPartitions([{ name, partitions }], call) };
    }
    case 'set-password': {
      const { name, passwordEnv } = change;
      const password = await readSecret(`password of ${name}`, { env: passwordEnv }, io);
      return { subject: name, run: () => admin.setPassword({ name, password }, call) };
    }
    case 'create-acl':
      return { subject: aclText(change.acl), run: () => admin.createAcls([change.acl], call) };
    case 'delete-acl':
      return { subject: aclText(change.acl), run: () => admin.deleteAcls([change.acl], call) };
    default:
      return unreachable(change);
  }
}

/** @throws CliError after the time of `--timeout` */
async function untilBrokersRun({ call, io }: Context, admin: Admin, wanted: number): Promise<void> {
  const deadlineMs = io.nowMs() + call.timeoutMs;
  for (;;) {
    const running = (await admin.describeCluster(call)).brokers.filter(({ fenced }) => !fenced).length;
    if (running >= wanted) return;
    if (io.nowMs() >= deadlineMs) {
      throw new CliError('TIMED_OUT', `only ${running} of ${wanted} brokers run: nothing was changed`, {
        exitCode: EXIT.unreachable,
        hint: 'see which are missing with npx moldau broker list',
      });
    }
    await delay(BROKERS_POLL_MS);
  }
}
