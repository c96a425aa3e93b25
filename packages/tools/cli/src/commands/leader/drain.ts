import { setTimeout as sleep } from 'node:timers/promises';
import { listValue, shortened } from '@moldau/base';
import { alterConfigs, partsOf } from '@moldau/client/parts';
import { DRAINED_ZONES } from '@moldau/settings';
import { CliError, EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';

const POLL_MS = 500;
const CLUSTER = { type: 'cluster', name: '' } as const;

/** Adds a zone to the drained ones, and waits until it leads nothing. A second run only waits. */
export async function drainZone(context: Context, zone: string): Promise<number> {
  const admin = await context.admin();
  // A cluster that could not confirm the drain fails here, before any change.
  await admin.diagnose({}, context.call);
  const brokerIds = await brokersIn(context, zone);
  if (await changeDrained(context, 'append', zone)) await awaitDrained(context, zone, brokerIds);
  return await show(context, [...new Set([...(await drainedZones(context)), zone])]);
}

export async function undrainZone(context: Context, zone: string): Promise<number> {
  const wasDrained = (await drainedZones(context)).includes(zone);
  if (!wasDrained) await brokersIn(context, zone);
  // The broker that has answered may not know of the drain yet.
  if (await changeDrained(context, 'subtract', zone))
    context.note(`zone ${zone} ${wasDrained ? 'may lead again' : 'is not drained'}`);
  const others = (await drainedZones(context)).filter((each) => each !== zone);
  return await show(context, others);
}

/** Only the word of the active controller counts: the user may not see all topics, and a broker may be behind. */
async function awaitDrained(context: Context, zone: string, brokerIds: readonly number[]): Promise<void> {
  const admin = await context.admin();
  const { signal, timeoutMs } = context.call;
  for (const endMs = performance.now() + timeoutMs; ; await sleep(POLL_MS, undefined, { signal })) {
    const { problems, notes } = await admin.diagnose({}, context.call);
    const own = [...problems, ...notes].filter(({ nodeIds }) => nodeIds.some((id) => brokerIds.includes(id)));
    const left = own.filter(({ kind }) => kind === 'zone-still-leads');
    const done = own.find(({ kind }) => kind === 'zone-drained');
    if (done !== undefined && left.length === 0) return context.note(done.summary);
    if (performance.now() < endMs) continue;
    const reasons = left.map(({ summary, cause, topics }) => {
      const names = shortened(topics.map(({ topic }) => topic).join(', '));
      return `${summary}${names && ` of ${names}`}: ${cause}`;
    });
    throw new CliError(
      'FAILED',
      reasons.join('; ') || `no active controller confirms that zone ${zone} has no leaders`,
      {
        exitCode: EXIT.no,
        hint: `${left[0]?.nextStep ?? 'see npx moldau why, with the right to describe the cluster and all topics'}. Run this command again to wait, or end the drain with npx moldau leader undrain ${zone}`,
      },
    );
  }
}

/** @throws CliError if there is none */
async function brokersIn(context: Context, zone: string): Promise<number[]> {
  const zoned = (await (await context.admin()).describeCluster(context.call)).brokers.filter(({ rack }) => rack !== '');
  const brokerIds = zoned.filter(({ rack }) => rack === zone).map(({ brokerId }) => brokerId);
  if (brokerIds.length > 0) return brokerIds;
  const known = [...new Set(zoned.map(({ rack }) => rack))].sort().join(', ');
  throw usageError(`no broker is in zone ${zone}`, known ? `the zones are ${known}` : 'give the brokers a broker.rack');
}

async function drainedZones(context: Context): Promise<string[]> {
  const [described] = await (await context.admin()).describeConfigs([CLUSTER], context.call);
  return listValue(described?.entries.find(({ name }) => name === DRAINED_ZONES)?.value ?? '');
}

/** Returns false with `--dry-run`. The controller changes the list, so two commands do not undo each other. */
async function changeDrained(context: Context, how: 'append' | 'subtract', zone: string): Promise<boolean> {
  const validateOnly = context.options.dryRun === true;
  const change = { ...CLUSTER, setting: DRAINED_ZONES, value: zone };
  await alterConfigs(partsOf(await context.client()), [change], { ...context.call, validateOnly }, how);
  if (validateOnly) context.note('nothing was changed: --dry-run');
  return !validateOnly;
}

function show(context: Context, zones: readonly string[]): Promise<number> {
  return context.show({
    kind: 'LeaderDrain',
    items: [{ drainedZones: zones }],
    columns: [{ header: 'DRAINED-ZONES', value: (each) => each.drainedZones.join() || 'none' }],
  });
}
