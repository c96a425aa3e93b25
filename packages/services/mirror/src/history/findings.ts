/** What operators are told about the history of a copy. */

import type { DoubtfulGap, MirrorDifference, SavedPartition } from '@moldau/proto';
import { someNames } from '../cluster/some-names.ts';
import { type ConfiguredTopic, configOf } from '../cluster/topics.ts';
import type { Comparison } from './comparison.ts';
import { gapSet, oldCopies, type StoredLink, savedSet } from './history-entries.ts';
import { keepsRecords } from './kept-records.ts';

const GAP_TEXT = 'was behind for longer than delete.retention.ms, so it may have deleted keys and aborted records';

const PASSED_TEXT =
  'the source has changed its leader and deleted all offsets of the copy, so it may have lost records';

/** For a copy whose original is known to be gone. A source that hides it or does not answer may still have it. */
export const ORPHAN_REMEDY =
  'no repair is possible without the original topic. Export what you need with moldau consume before you delete this copy, or fail it over by force';

export type Finding = Omit<MirrorDifference, 'kind'>;

export function findingText({ message, remedy }: Finding): string {
  return `${message}; ${remedy}`;
}

/** Returns why the copy of a topic cannot be relied on. */
export function copyFindings(
  of: StoredLink,
  topic: ConfiguredTopic,
  { isOrphan, error = configOf(topic, 'mirror.error') }: { readonly isOrphan: boolean; readonly error?: string },
): Finding[] {
  const olds = [...oldCopies(of, topic).values()];
  const renewal = {
    message: `it is being copied anew in ${partitionsText(olds)}, and its old copy is in ${savedNames(olds)}`,
    remedy: 'keep that topic and wait for the copier. Until then a forced failover puts the old copy back',
  };
  return [
    ...(error === '' ? [] : [errorFinding(of, topic, error, { isOrphan })]),
    ...(olds.length === 0 ? [] : [renewal]),
    ...gapFindings(of.name, topic, of.store.members(gapSet(of.name, topic)), { isOrphan }),
  ];
}

function errorFinding(
  { name, store }: StoredLink,
  topic: ConfiguredTopic,
  error: string,
  { isOrphan = false }: { readonly isOrphan?: boolean } = {},
): Finding {
  const lost = store.members(savedSet(name, topic)).filter(({ lostOffset }) => lostOffset >= 0);
  return {
    message: lost.length === 0 ? error : `${error} (lost records are saved in ${savedNames(lost)})`,
    remedy: isOrphan
      ? ORPHAN_REMEDY
      : `to save what only the copy has and follow the source again, run ${repairCommand(name, topic)}. To go on with the copy instead, fail it over by force`,
  };
}

export function comparisonFindings(of: StoredLink, found: Comparison): Finding[] {
  const { topic, at, loss, isStale, isDoubtful } = found;
  if (loss !== undefined) return [errorFinding(of, topic, `partition ${at.partition}: ${loss.reason}`)];
  const message = `partition ${at.partition}: the source has dropped tombstones or transaction markers that the copy lacks`;
  if (isStale && !isDoubtful) return [{ message, remedy: 'let a copier run, which saves the copy and makes it anew' }];
  const doubt = {
    message: `partition ${at.partition}: ${keepsRecords(found) ? 'the source has none of the offsets of the copy' : PASSED_TEXT}`,
    remedy: 'let a copier run, which saves the copy before it follows',
  };
  return isDoubtful ? [doubt] : [];
}

export function gapFindings(
  name: string,
  topic: ConfiguredTopic,
  gaps: readonly DoubtfulGap[],
  { isOrphan = false }: { readonly isOrphan?: boolean } = {},
): Finding[] {
  const message = `the copy of ${partitionsText(gaps)} ${GAP_TEXT}`;
  return gaps.length === 0 ? [] : [{ message, remedy: isOrphan ? ORPHAN_REMEDY : `run ${repairCommand(name, topic)}` }];
}

/** Returns the saved topics that wait for an operator. */
export function savedFindings(saved: readonly SavedPartition[]): Finding[] {
  const kept = saved.filter((it) => it.lostOffset >= 0 || !(it.isTemporary || it.isObsolete || it.wholeOffset > 0));
  return [...Map.groupBy(kept, ({ savedTopic }) => savedTopic)].map(([savedTopic, entries]) => {
    const lost = entries
      .filter(({ lostOffset }) => lostOffset >= 0)
      .map((it) => `offsets ${it.lostOffset} to ${it.endOffset - 1} of partition ${it.partition}`);
    const message =
      lost.length === 0
        ? `${savedTopic} has an earlier copy of ${partitionsText(entries)}, which may have records that the source lacks`
        : `${savedTopic} has records that the source has lost, within ${someNames(lost)}`;
    const remedy = `read them with moldau consume ${savedTopic} --until-end, and send those that you need to the source. Transactions that were still open need --isolation read-uncommitted. The records are listed here as long as that topic exists`;
    return { message, remedy };
  });
}

function repairCommand(name: string, topic: ConfiguredTopic): string {
  return `moldau mirror repair ${name} --topics ${topic.name}`;
}

function savedNames(entries: readonly SavedPartition[]): string {
  return someNames([...new Set(entries.map(({ savedTopic }) => savedTopic))]);
}

function partitionsText(items: readonly { readonly partition: number }[]): string {
  return `${items.length === 1 ? 'partition' : 'partitions'} ${someNames(items.map(({ partition }) => String(partition)))}`;
}
