import { counted } from '@moldau/base';
import type { Client } from '@moldau/client';
import { partitionKey } from '@moldau/client/parts';
import { type Call, failureOf, mapConcurrently } from '../cluster/call.ts';
import { someNames } from '../cluster/some-names.ts';
import type { Tail } from '../history/tails.ts';
import { offsetsOf } from '../sync/groups/group-commits.ts';

/**
 * Returns a warning for each group and topic with commits within the tails. The failback lowers these offsets, so
 * nobody can find out afterwards. Groups that cannot be read are named, and do not stop the failback.
 */
export async function handledTailWarnings(oldSource: Client, tails: readonly Tail[], call: Call): Promise<string[]> {
  if (tails.length === 0) return [];
  const failures = new Set<string>();
  const failed = (error: unknown): never[] => {
    failures.add(failureOf(error, call.signal).message);
    return [];
  };
  const groups = await oldSource
    .admin()
    .listGroups({ ...call, onPartial: failed, onUnverified: failed })
    .catch(failed);
  const groupIds = groups.flatMap(({ groupId, protocolType }) => (protocolType === 'share' ? [] : groupId)).sort();
  const topics = [...Map.groupBy(tails, ({ at }) => at.topic)];
  const warnings = await mapConcurrently(groupIds, async (groupId) => {
    const offsets = await offsetsOf(oldSource, groupId, call).catch(failed);
    const committed = new Map(offsets.map((each) => [partitionKey(each), Number(each.offset)]));
    return topics.flatMap(([topic, own]) => handledText({ groupId, topic }, own, committed) ?? []);
  });
  const unknown = `it is unknown how far some groups have read the records that only this cluster has: ${someNames([...failures])}`;
  return [...warnings.flat(), ...(failures.size === 0 ? [] : [unknown])];
}

function handledText(
  { groupId, topic }: Readonly<Record<'groupId' | 'topic', string>>,
  tails: readonly Tail[],
  committed: ReadonlyMap<string, number>,
): string | undefined {
  const handled = tails
    .map((tail) => ({ ...tail, endOffset: Math.min(committed.get(partitionKey(tail.at)) ?? 0, tail.endOffset) }))
    .filter(({ startOffset, endOffset }) => startOffset < endOffset);
  if (handled.length === 0) return undefined;
  const count = (some: readonly Tail[]): number => some.reduce((sum, it) => sum + it.endOffset - it.startOffset, 0);
  const places = someNames(handled.map(({ at, endOffset }) => `${partitionKey(at)} below offset ${endOffset}`));
  return `group ${groupId} has committed ${count(handled)} of the ${counted(count(tails), 'offset')} of ${topic} that only this cluster has: ${places}`;
}
