import { partitionKey, partsOf } from '@moldau/client/parts';
import type { Call, Clusters } from '../cluster/call.ts';
import { type ConfiguredTopic, isCopy } from '../cluster/topics.ts';
import { compareCopies, type Subject, subjectsOf } from '../history/comparison.ts';
import { comparisonFindings, type Finding, findingText, gapFindings } from '../history/findings.ts';
import { gapSet, type StoredLink } from '../history/history-entries.ts';
import { releaseOldCopies } from '../history/old-copies.ts';
import type { SyncProblem } from '../sync/state-sync.ts';
import { type ComparedPartition, HIDDEN } from './judgement.ts';
import { earlierFindings, hiddenFindings, uncopiedFindings } from './side-findings.ts';
import { compareSides } from './sides.ts';

export interface HandoverProblem extends SyncProblem {
  /** Set on what is pending until a copier has caught up. `--accept-loss` waits for that too. */
  readonly isOfRecords?: boolean;
}

/** Checks for a planned failover that the target has the records of the whole source. A copier may not have noticed yet. */
export class HandoverCheck {
  readonly #of: Clusters & StoredLink;
  readonly #moves: (topic: string) => boolean;
  /** The epoch of the source's leader that has confirmed each copy. Only a new leader can lack records. */
  readonly #epochs = new Map<string, number | undefined>();

  constructor(of: Clusters & StoredLink, moves: (topic: string) => boolean) {
    this.#of = of;
    this.#moves = moves;
  }

  /**
   * The first call compares all histories, so that the later ones are quick while producers wait.
   *
   * @param isFinal whether the source is closed, so that the ends must become equal
   * @throws MoldauError
   */
  async problems({ isFinal }: { readonly isFinal: boolean }, call: Call): Promise<HandoverProblem[]> {
    const link = this.#of.store.link(this.#of.name);
    const sides = await compareSides(this.#of, { link, moves: this.#moves }, call);
    const copies = sides.target.topics.filter((topic) => isCopy(topic, link));
    const topicsThatAre = (relation: ComparedPartition['relation']): Set<string> =>
      new Set(sides.partitions.filter((it) => it.relation === relation).map(({ topic }) => topic));
    const [paired, unseen, unrelated] = [topicsThatAre('pair'), topicsThatAre('unseen'), topicsThatAre('unrelated')];
    const stale = { message: `${HIDDEN}, so its copy may lack records`, remedy: 'allow that login to read it' };
    const unsafe = [
      ...copies.filter(({ name }) => unseen.has(name)).map(({ name: topic }) => ({ ...stale, topic })),
      ...uncopiedFindings(sides).filter(({ topic }) => unrelated.has(topic)),
    ];
    if (unsafe.length > 0) return unsafe.map((it) => problemOf(it.topic, it, 'unsafe'));
    const answered = new Set(sides.partitions.filter(({ unknown }) => unknown === undefined).map(partitionKey));
    const pairs = copies.filter(({ name }) => paired.has(name));
    // Before the source is closed, a partition without a leader fails the check, and so interrupts no producer.
    const subjects = pairs.flatMap(subjectsOf).filter(({ at }) => !isFinal || answered.has(partitionKey(at)));
    const ofHistories = await this.#compareHistories(subjects, call);
    if (ofHistories.some(({ severity }) => severity === 'unsafe')) return ofHistories;
    return [
      ...(isFinal ? [...sides.partitions.flatMap(lagProblems), ...ofHistories] : []),
      ...hiddenFindings(sides).map((it) => problemOf('', it, 'loss')),
      ...(await this.#gaps(pairs, call)),
      ...earlierFindings(sides).map((it) => problemOf(it.topic, it, 'harmless')),
    ];
  }

  async #compareHistories(subjects: readonly Subject[], call: Call): Promise<HandoverProblem[]> {
    const { metadata } = partsOf(this.#of.source);
    const keyOf = ({ at }: Subject): string => `${at.topicId}/${at.partition}`;
    const now = new Map(subjects.map((it) => [keyOf(it), metadata.leader(it.at.topic, it.at.partition)?.leaderEpoch]));
    const due = subjects.filter((it) => (now.get(keyOf(it)) ?? -1) !== this.#epochs.get(keyOf(it)));
    return (await compareCopies(this.#of, due, call)).flatMap((each) => {
      const findings = comparisonFindings(this.#of, each);
      if (findings.length === 0) this.#epochs.set(keyOf(each), now.get(keyOf(each)));
      return findings.map((it) => problemOf(each.topic.name, it, each.loss === undefined ? 'pending' : 'unsafe'));
    });
  }

  async #gaps(copies: readonly ConfiguredTopic[], call: Call): Promise<HandoverProblem[]> {
    const of = this.#of;
    await of.store.refresh(call);
    for (const copy of copies) await releaseOldCopies(of, copy, call);
    return copies.flatMap((copy) =>
      gapFindings(of.name, copy, of.store.members(gapSet(of.name, copy))).map((it) => problemOf(copy.name, it, 'loss')),
    );
  }
}

function lagProblems(compared: ComparedPartition): HandoverProblem[] {
  const { relation, source, target } = compared;
  const key = partitionKey(compared);
  const pending = (message: string): HandoverProblem[] => [
    { topic: '', message, severity: 'pending', isOfRecords: true },
  ];
  if (relation === 'only in source') return pending(`${key} has no copy`);
  if (relation !== 'pair') return [];
  if (source === undefined || target === undefined) return pending(`${key} has no leader that answers`);
  if (source.end !== target.end)
    return pending(`the copy of ${key} ends at offset ${target.end}, the source at ${source.end}`);
  // It could still commit there.
  return source.stable === source.end ? [] : pending(`${key} has an open transaction`);
}

function problemOf(topic: string, finding: Finding, severity: SyncProblem['severity']): HandoverProblem {
  return { topic, message: findingText(finding), severity, isOfRecords: severity === 'pending' };
}
