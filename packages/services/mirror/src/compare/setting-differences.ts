import { type Client, MoldauError } from '@moldau/client';
import type { MirrorDifference } from '@moldau/proto';
import { configDefinition } from '@moldau/settings';
import { type Call, type Clusters, hasCode } from '../cluster/call.ts';

/** When the target's value differs in a way that programs notice. */
type Rule = 'other' | 'lower' | 'higher';

/** Settings of brokers that programs depend on, each with the effect of a difference. */
const SETTINGS: readonly (readonly [name: string, rule: Rule, effect: string])[] = [
  ['auto.create.topics.enable', 'other', 'it decides whether producers can write to a topic that nobody has created'],
  ['num.partitions', 'other', 'new topics get another number of partitions'],
  ['default.replication.factor', 'lower', 'the copies and new topics get fewer replicas'],
  ['min.insync.replicas', 'lower', 'fewer replicas must have a record before it is acknowledged'],
  ['message.max.bytes', 'lower', 'new topics reject large batches'],
  ['compression.type', 'other', 'new batches are stored with another codec'],
  ['log.message.timestamp.before.max.ms', 'lower', 'new records with old timestamps are rejected'],
  ['log.message.timestamp.after.max.ms', 'lower', 'new records with timestamps in the future are rejected'],
  ['transaction.max.timeout.ms', 'lower', 'producers with a longer transaction timeout do not start'],
  ['offsets.retention.minutes', 'lower', 'idle groups lose their offsets sooner'],
  ['group.min.session.timeout.ms', 'higher', 'consumers with a shorter session cannot join'],
  ['group.max.session.timeout.ms', 'lower', 'consumers with a longer session cannot join'],
  ['allow.everyone.if.no.acl.found', 'other', 'it decides who may use a topic or group that has no ACL'],
  ['ssl.principal.mapping.rules', 'other', 'certificates get other user names, so ACLs may not apply'],
];

/** Compares the settings of one broker of each cluster. @throws MoldauError */
export async function settingDifferences(
  { source, target }: Clusters,
  _: unknown,
  call: Call,
): Promise<MirrorDifference[]> {
  const ofSource = await brokerSettings(source, call).catch((error: unknown) => {
    // Managed services answer with these codes, which would mislead.
    if (!hasCode(error, 'INVALID_REQUEST') && !hasCode(error, 'UNKNOWN_TOPIC_OR_PARTITION')) throw error;
    throw new MoldauError('UNSUPPORTED_VERSION', 'the source does not describe its brokers', { cause: error });
  });
  const ofTarget = await brokerSettings(target, call);
  return SETTINGS.flatMap(([name, rule, effect]) => {
    const [theirs, ours] = [ofSource.get(name), ofTarget.get(name)];
    if (!theirs || !ours || theirs === ours) return [];
    if (rule !== 'other' && Number(ours) < Number(theirs) !== (rule === 'lower')) return [];
    return {
      kind: 'settings',
      message: `${name} is ${theirs} in the source and ${ours} here: ${effect}`,
      remedy: remedyFor(name, theirs),
    };
  });
}

function remedyFor(name: string, value: string): string {
  // The rules of the source would also rename the nodes and administrators of this cluster, and lock them out.
  if (name === 'ssl.principal.mapping.rules')
    return 'if clients log in by certificates, add rules that keep their names. Keep the rules for the nodes and super users';
  const type = configDefinition('cluster', name)?.type;
  if (type?.kind === 'integer' && Number.isSafeInteger(Number(value)) && Number(value) > type.max)
    return `Moldau allows at most ${name}=${type.max}: see whether your programs work with that`;
  return `set ${name}=${value} on the nodes of this cluster`;
}

async function brokerSettings(client: Client, call: Call): Promise<Map<string, string>> {
  const { brokers } = await client.admin().describeCluster(call);
  const brokerId = brokers.find(({ fenced }) => !fenced)?.brokerId;
  const broker = { type: 'broker', name: String(brokerId) } as const;
  const [found] = await client.admin().describeConfigs([broker], { ...call, brokerId });
  return new Map(found?.entries.map(({ name, value }) => [name, value]));
}
