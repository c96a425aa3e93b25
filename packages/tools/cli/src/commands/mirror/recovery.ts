import { counted } from '@moldau/base';
import type { Client } from '@moldau/client';
import { compareClusters, describeLinks, drill, failOver, readLink, resolveStep } from '@moldau/mirror';
import type { MirrorLink } from '@moldau/proto';
import { CliError, EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { noteDifferences } from './check.ts';
import { missingText, notePoint, POINTS, pointRow, showFailover } from './recovery-points.ts';
import { openRegistries } from './registries.ts';
import { openSource, openTarget, reachSource, type SourceOptions } from './source.ts';

interface FailoverOptions extends SourceOptions {
  readonly force?: boolean;
  readonly topics?: readonly string[];
  readonly groups?: readonly string[];
  readonly fence?: boolean;
  readonly acceptLoss?: boolean;
}

export async function failOverMirror(context: Context, name: string, options: FailoverOptions): Promise<number> {
  const kind = 'RecoveryPointList';
  const target = await openTarget(context);
  const link = await readLink(target, name, context.call);
  const registries = openRegistries(context, target, options);
  const isForced = options.force === true;
  await using source = isForced
    ? await sourceIfAny(context, options, link)
    : (await openSource(context, options, link)).client;
  const { topics, groups, fence: fences, acceptLoss: acceptsLoss } = options;
  if (isForced && fences) throw usageError('--force changes no ACLs of the source, so it excludes --fence');
  const wanted = (topics ?? groups) && { topics: topics ?? [], groups: groups ?? [] };
  const step = wanted && (await resolveStep(target, link, wanted, context.call));
  // An interrupted failover continues without the source.
  if (source === undefined || isForced || link.state !== 'active') await noteReported(context, target, name);
  else {
    await reachSource(context, source, 'add --force: records that are not copied yet will then be missing');
    noteDifferences(context, await compareClusters({ source, target, registries }, link, context.call));
  }
  const ended = step
    ? `the mirroring of ${[...step.topics.map((it) => `topic ${it}`), ...step.groups.map((it) => `group ${it}`)].join(', ')}`
    : `mirror ${name}`;
  const ofSource = fences === false ? 'the source stays writable' : 'the topics of the source become read-only';
  const closing = step?.topics.length === 0 ? '' : `: ${ofSource}, and the copies become writable`;
  const what = isForced
    ? `this ends ${ended} at once: records that are not copied yet will be missing, and ${ofSource}${fences === false ? '' : ' if it can be fenced'}`
    : `this ends ${ended}${closing}`;
  if (context.options.dryRun === true) {
    context.note(`${what}: --dry-run, nothing was changed; see also moldau mirror drill`);
    return await context.show({ kind, items: [], columns: POINTS });
  }
  await context.confirm(`${what}. This cannot be undone; the way back is a failback and another failover`);
  const startedMs = context.io.nowMs();
  const how =
    isForced || source === undefined ? ({ isForced: true, source } as const) : ({ isForced, source } as const);
  const items = await failOver(
    {
      name,
      target,
      registries,
      step,
      fences,
      acceptsLoss,
      generation: link.generation,
      note: (text) => context.warn(text),
      ...how,
    },
    context.call,
  );
  const done = `failed over in ${Math.round(context.io.nowMs() - startedMs)} ms`;
  if (step?.topics.length === 0) {
    context.note(`${done}; start the members of these groups with the addresses of this cluster`);
    await context.showNothing(kind);
    return EXIT.done;
  }
  return await showFailover(context, { source, target }, items, { done, isForced, acceptsLoss });
}

export async function drillMirror(context: Context, name: string, options: SourceOptions): Promise<number> {
  const target = await openTarget(context);
  await using source = await sourceIfAny(context, options, await readLink(target, name, context.call));
  const { points, startedMs, recoveryMs } = await drill({ source, target }, name, context.call);
  await noteReported(context, target, name);
  const oldestMs = points.reduce((oldest, { completeMs }) => Math.min(oldest, completeMs ?? -Infinity), startedMs);
  const age = oldestMs === -Infinity ? '' : `, from the last ${((startedMs - oldestMs) / 1000).toFixed(1)} s at most`;
  context.note(`recovery point: ${missingText(points)}${age}`);
  notePoint(context, points);
  context.note(
    `recovery time: temporary topics with ${counted(points.filter(({ hasCopy }) => hasCopy).length, 'partition')} were writable after ${recoveryMs} ms`,
  );
  const items = points.map((point) => ({ ...pointRow(point), recoveryMs }));
  return await context.show({
    kind: 'DrillList',
    items,
    columns: [...POINTS, { header: 'RECOVERY-MS', value: () => recoveryMs, right: true }],
  });
}

/** Names what the mirror does not copy, as a copier last found it. */
async function noteReported(context: Context, target: Client, name: string): Promise<void> {
  for (const { differences } of await describeLinks(target, name, context.call)) noteDifferences(context, differences);
}

/** In an emergency, a missing profile or secret must not be in the way. */
async function sourceIfAny(context: Context, options: SourceOptions, link: MirrorLink): Promise<Client | undefined> {
  try {
    return (await openSource(context, options, link)).client;
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    context.note(`the source is not asked for its ends: ${error.message}`);
    return undefined;
  }
}
