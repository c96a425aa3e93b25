/** A planned failover copies positions too. It may be given up, and a forced one then goes back to the consistent point. */
import { delay, partsOf } from '@moldau/client/parts';
import { markKey } from '@moldau/metadata';
import { type Cut, type MirrorLink, MirrorScope } from '@moldau/proto';
import { type Call, type Clusters, failureOf } from '../cluster/call.ts';
import { type ConfiguredTopic, inSource } from '../cluster/topics.ts';
import { CutSource, readPoint } from '../point/point-calls.ts';
import { idsOf } from '../point/point-plan.ts';

const RECHECK_MS = 50;
const RETRY_MS = 250;
/** The source's broker may be frozen, and replaced by now. */
const CUT_MS = 3_000;

interface Wait {
  readonly link: MirrorLink;
  /** The copies that the point follows. */
  readonly copies: readonly ConfiguredTopic[];
  readonly waitMs: number;
}

/** Waits until a copier has stored a point with all that the source has now. Returns why it has not. @throws MoldauError */
export async function awaitStoredPoint(
  { source, target }: Clusters,
  { link, copies, waitMs }: Wait,
  call: Call,
): Promise<string | undefined> {
  const { clock, timers } = partsOf(target).ports;
  const endMs = clock.nowMs() + waitMs;
  const cuts = new CutSource(source, link);
  const bySourceId = new Map(copies.map((copy) => [inSource(copy).topicId, copy]));
  let cut: Cut | undefined;
  for (;;) {
    const { number, marks } = await readPoint(target, link, call);
    if (number === 0 && marks.length === 0) return undefined;
    const ends = new Map(marks.map((mark) => [markKey(mark), mark.endOffset]));
    let why: string;
    try {
      const markedIds = idsOf(marks);
      const topicIds = [...bySourceId].flatMap(([sourceId, { topicId }]) => (markedIds.has(topicId) ? sourceId : []));
      const request = { scope: MirrorScope.create(link), topicIds, isCheck: marks.length === 0 };
      cut ??= await cuts.ask(request, { ...call, timeoutMs: CUT_MS });
      const behind = cut.topics.find(({ topicId, partitions }) => {
        const copy = bySourceId.get(topicId);
        return (
          copy && partitions.some((it, partition) => it.endOffset > (ends.get(markKey({ ...copy, partition })) ?? 0))
        );
      });
      if (behind === undefined) return undefined;
      why = `the consistent point lacks records of topic ${behind.name}`;
    } catch (error) {
      why = `the source gives no consistent point: ${failureOf(error, call.signal).message}`;
    }
    if (clock.nowMs() >= endMs) return why;
    await delay(timers, cut === undefined ? RETRY_MS : RECHECK_MS, call.signal);
  }
}
