import type { LinkedAbortController } from '@moldau/client/parts';
import type { MirrorProblem } from '@moldau/proto';
import { type Call, type Clusters, failureOf } from '../cluster/call.ts';
import { type CopyPartition, describeMirrored } from '../cluster/mirror-calls.ts';
import { type ConfiguredTopic, configOf } from '../cluster/topics.ts';
import type { PartitionLag } from '../compare/partition-lag.ts';
import { compareCopies, subjectsOf } from '../history/comparison.ts';
import { copyFindings, type Finding, findingText } from '../history/findings.ts';
import { lastEpochOf, type StoredLink } from '../history/history-entries.ts';
import { releaseOldCopies } from '../history/old-copies.ts';
import { repairPartitions, savePartitions } from '../history/repair.ts';
import type { CopiedTopic, DoubtfulCopy } from './copy-history.ts';
import type { CopyContext, PartitionCopier } from './partition-copier.ts';

type Context = Clusters & StoredLink & Pick<CopyContext, 'point'>;

/** A copied topic of a link, with the copiers of its partitions. */
export class TopicCopy implements CopiedTopic {
  topic: ConfiguredTopic;
  readonly lags: PartitionLag[] = [];
  copying: { readonly aborter: LinkedAbortController; readonly copiers: PartitionCopier[] } | undefined;
  /** Why a copier has stopped, until the topic has it as `mirror.error`. */
  unnoted: string | undefined;
  /** The partition of that copier, and its end. */
  stoppedAt: { readonly at: CopyPartition; readonly endOffset: number; readonly lastEpoch: number } | undefined;
  readonly #of: Context;
  /** The doubtful copies that this run has saved, by partition. */
  readonly #saved = new Map<number, DoubtfulCopy>();
  #needsRepair = false;
  /** The error whose lost records are saved. */
  #savedError = '';

  constructor(of: Context, topic: ConfiguredTopic) {
    this.#of = of;
    this.topic = topic;
  }

  /** Why the topic is not copied; empty if it is. */
  get error(): string {
    return this.unnoted ?? configOf(this.topic, 'mirror.error');
  }

  /** Returns why the copy cannot be relied on. */
  findings({ isOrphan = false }: { readonly isOrphan?: boolean } = {}): Finding[] {
    return copyFindings(this.#of, this.topic, { isOrphan, error: this.error });
  }

  /** While the source is silent every partition fails, so those failures are left out. */
  problems({ isOrphan, isSourceSilent }: Readonly<Record<'isOrphan' | 'isSourceSilent', boolean>>): MirrorProblem[] {
    const { topic } = this;
    const findings = this.findings({ isOrphan });
    const copiers = isSourceSilent ? [] : (this.copying?.copiers ?? []);
    const failure = copiers.flatMap(({ problem }) => problem ?? []).slice(0, 1);
    return [...findings.map(findingText), ...failure].map((message) => ({
      topic: topic.name,
      message,
    }));
  }

  completeMs(partition: number): number {
    return this.lags[partition]?.progress.completeMs ?? 0;
  }

  needsRepair(): void {
    this.#needsRepair = true;
  }

  isSaved({ partition, endOffset, lastEpoch }: DoubtfulCopy): boolean {
    const saved = this.#saved.get(partition);
    const isSaved = saved?.endOffset === endOffset && saved.lastEpoch === lastEpoch;
    if (!isSaved) this.needsRepair();
    return isSaved;
  }

  /** Whether a command may have taken on the partition since its copier stopped. New copiers then compare it again. */
  async mayBeRepaired(call: Call): Promise<boolean> {
    const { target, store, name } = this.#of;
    const { stoppedAt } = this;
    if (stoppedAt === undefined) return false;
    const copy = await describeMirrored(target, stoppedAt.at, call).catch((error: unknown) =>
      failureOf(error, call.signal),
    );
    // The copy may be deleted or without a leader, which must not hold up other topics. Its stored epochs keep the evidence.
    if (copy instanceof Error) return true;
    const { state, endOffset } = copy;
    await store.refresh(call);
    const lastEpoch = lastEpochOf({ name, store }, stoppedAt.at, endOffset);
    return state !== 'mirroring' || endOffset !== stoppedAt.endOffset || lastEpoch !== stoppedAt.lastEpoch;
  }

  /** Does the repairs that need no decision of an operator, and returns why they have failed. */
  async repair(mayChange: () => Promise<boolean>, call: Call): Promise<MirrorProblem[]> {
    const [of, { topic, error }] = [this.#of, this];
    try {
      const markedEnd = (at: CopyPartition): number => of.point.limits(at).endOffset;
      if (error === '') await releaseOldCopies({ ...of, markedEnd }, topic, call);
      if (error === '' ? this.#needsRepair : error !== this.#savedError) {
        // A command has stopped the topic, and saves its records itself.
        const found = (await compareCopies(of, subjectsOf(topic), call)).filter(
          ({ copy }) => copy.state === 'mirroring',
        );
        if (!(await mayChange())) return [];
        // The copy keeps the lost records, but its retention would delete them.
        const lost = error === '' ? [] : found.filter(({ loss }) => loss !== undefined);
        const doubtful = found.filter(({ isDoubtful, isStale }) => isDoubtful && !isStale);
        await savePartitions(of, topic, [...lost, ...doubtful], call);
        for (const { at, copy, lastEpoch } of doubtful)
          this.#saved.set(at.partition, { partition: at.partition, endOffset: copy.endOffset, lastEpoch });
        if (error === '')
          await repairPartitions(
            of,
            topic,
            found.filter(({ isStale }) => isStale),
            call,
          );
      }
      this.#needsRepair = false;
      this.#savedError = error;
      return [];
    } catch (failure) {
      return [
        {
          topic: topic.name,
          message: `a repair has failed, and is tried again: ${failureOf(failure, call.signal).message}`,
        },
      ];
    }
  }
}
