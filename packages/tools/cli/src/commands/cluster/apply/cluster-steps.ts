import { aclSlip, unreachable, userSlip } from '@moldau/base';
import {
  type Admin,
  type ConfigAlteration,
  type ConfigTarget,
  MoldauError,
  type NewTopicSpec,
  PartialFailureError,
} from '@moldau/client';
import {
  declareLists,
  deleteUsers,
  describeUserVersions,
  partsOf,
  refuseSlip,
  setPassword,
} from '@moldau/client/parts';
import { aclText, declaredListText, membershipText } from '@moldau/metadata';
import { CliError, EXIT } from '../../../cli-error.ts';
import { readSecret } from '../../../connection/secret.ts';
import type { Context } from '../../../context.ts';
import type { Config, DeclaredTopic } from '../../../input/declaration.ts';
import { entityText } from '../../../input/quotas.ts';
import { ignoredConfigs } from '../../topic/ignored-configs.ts';
import { type Change, CLUSTER, type CurrentState, entriesOf, targetText } from './cluster-plan.ts';
import { about, type Step } from './step.ts';

export interface ClusterStep extends Step {
  /** Asks whether the cluster would accept the change. */
  check?(): Promise<unknown>;
}

/**
 * Returns steps that fail with CONFLICT if what they replace is no longer as in `present`. It reads the passwords at once, so
 * that a missing one is found before the first change.
 *
 * @throws CliError
 */
export async function clusterSteps(
  context: Context,
  present: CurrentState,
  changes: readonly Change[],
): Promise<ClusterStep[]> {
  const [first] = changes;
  const defaults = first?.kind === 'set-config' && first.target.type === 'cluster' ? first.config : {};
  const steps: ClusterStep[] = [];
  for (const change of changes)
    steps.push({
      change: change.kind,
      ...(await requestOf(context, present, change, change === first ? {} : defaults)),
    });
  return steps;
}

/** @throws CliError for the first step that the cluster would reject */
export async function checkSteps(context: Context, steps: readonly ClusterStep[]): Promise<void> {
  for (const { subject, check } of steps) {
    await about(subject, async () => {
      try {
        await check?.();
      } catch (error) {
        const cause = error instanceof PartialFailureError ? error.outcomes.find((each) => each.error)?.error : error;
        // A dry run needs only the right to look.
        const isDenied = cause instanceof MoldauError && cause.code.endsWith('_AUTHORIZATION_FAILED');
        if (!isDenied || context.options.dryRun !== true) throw cause;
        context.note(`${subject} was not checked: ${cause.message}`);
      }
    });
  }
}

/** @param defaults settings of the cluster that will have changed before this request, but not before its check */
async function requestOf(
  context: Context,
  present: CurrentState,
  change: Change,
  defaults: Config,
): Promise<Omit<ClusterStep, 'change'>> {
  const { call, io } = context;
  const admin = await context.admin();
  const trial = { ...call, validateOnly: true };
  const idOf = (topic: string): string | undefined => present.topics.find(({ name }) => name === topic)?.topicId;
  switch (change.kind) {
    case 'set-config': {
      const { target, config } = change;
      const alterations = alterationsOf(target, config);
      const expectedTopicId = target.type === 'topic' ? idOf(target.name) : undefined;
      const planned = alterations.map((each) => ({ ...each, expectedTopicId, expectedValue: ownValue(each, present) }));
      return {
        subject: `${targetText(target)}: ${valuesText(config)}`,
        check: () => admin.alterConfigs([...alterationsOf(CLUSTER, defaults), ...alterations], trial),
        run: () => admin.alterConfigs(planned, call),
      };
    }
    case 'create-topic':
      return {
        subject: change.topic.name,
        check: () => admin.createTopics([specOf(change.topic, defaults)], trial),
        run: () => createTopic(context, admin, specOf(change.topic, {})),
      };
    case 'add-partitions': {
      const { name, partitions } = change;
      return {
        subject: `${name}: to ${partitions}`,
        // This request cannot carry the new defaults.
        ...(Object.keys(minimumsOf(defaults)).length === 0 && {
          check: () => admin.createPartitions([{ name, partitions }], trial),
        }),
        run: () => admin.createPartitions([{ name, partitions, expectedTopicId: idOf(name) }], call),
      };
    }
    case 'set-quota':
      return {
        subject: `${entityText(change.quota.entity)}: ${valuesText(change.quota.values)}`,
        check: () => admin.alterQuotas([change.quota], trial),
        run: () => admin.alterQuotas([change.quota], call),
      };
    case 'set-password': {
      const { name, passwordEnv, declaredBy } = change;
      const password = await readSecret(`password of ${name}`, { env: passwordEnv }, io);
      const parts = partsOf(await context.client());
      const check = async (): Promise<void> => {
        const slip = userSlip(name);
        if (slip !== undefined && !(await admin.describeUsers([], call)).some((user) => user.name === name))
          refuseSlip(slip);
      };
      return { subject: name, check, run: () => setPassword(parts, { name, password }, call, declaredBy) };
    }
    case 'delete-user': {
      const parts = partsOf(await context.client());
      const shown = await describeUserVersions(parts, [change.name], call);
      return { subject: change.name, run: () => deleteUsers(parts, [change.name], call, shown) };
    }
    case 'revoke': {
      const parts = partsOf(await context.client());
      return {
        subject: declaredListText(change.list),
        run: () => declareLists(parts, { revoked: [change.list] }, call),
      };
    }
    case 'add-member':
    case 'remove-member': {
      const method = change.kind === 'add-member' ? 'addTeamMembers' : 'removeTeamMembers';
      return {
        subject: membershipText(change.membership),
        check: () => admin[method]([change.membership], trial),
        run: () => admin[method]([change.membership], call),
      };
    }
    case 'create-acl':
      return {
        subject: aclText(change.acl),
        check: async () => refuseSlip(aclSlip(change.acl)),
        run: () => admin.createAcls([change.acl], call),
      };
    case 'delete-acl':
      return { subject: aclText(change.acl), run: () => admin.deleteAcls([change.acl], call) };
    default:
      return unreachable(change);
  }
}

function specOf({ name, partitions, replicationFactor, config }: DeclaredTopic, defaults: Config): NewTopicSpec {
  const count = (setting: string): number | undefined => (setting in defaults ? Number(defaults[setting]) : undefined);
  return {
    name,
    partitions: partitions ?? count('num.partitions'),
    replicationFactor: replicationFactor ?? count('default.replication.factor'),
    configs: { ...minimumsOf(defaults), ...config },
  };
}

function minimumsOf(config: Config): Config {
  return Object.fromEntries(Object.entries(config).filter(([name]) => name.startsWith('min.insync.')));
}

function alterationsOf(target: ConfigTarget, config: Config): ConfigAlteration[] {
  return Object.entries(config).map(([setting, value]) => ({ ...target, setting, value }));
}

/** Returns the value that the target itself sets: null for none, and undefined for a secret, which is not told. */
function ownValue({ setting, ...target }: ConfigAlteration, present: CurrentState): string | null | undefined {
  const entry = entriesOf(target, present).find(({ name }) => name === setting);
  if (entry?.type === 'password') return undefined;
  return entry?.source === target.type ? entry.value : null;
}

function valuesText(values: object): string {
  return Object.entries(values)
    .map(([name, value]) => `${name}=${value ?? '(none)'}`)
    .join(' ');
}

/** @throws CliError if the cluster has ignored a config */
async function createTopic(context: Context, admin: Admin, spec: NewTopicSpec): Promise<void> {
  for (const topic of await admin.createTopics([spec], context.call)) {
    const [ignored] = await ignoredConfigs(context, topic, spec.configs ?? {});
    if (ignored !== undefined)
      throw new CliError(ignored.code, ignored.message, { exitCode: EXIT.someFailed, hint: ignored.hint });
  }
}
