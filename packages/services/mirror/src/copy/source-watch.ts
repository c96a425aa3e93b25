import type { AbortSignalLike } from '@moldau/base';
import { delay, partitionKey, partsOf } from '@moldau/client/parts';
import { type MirrorLink, MirrorProgress } from '@moldau/proto';
import { type Call, type Clusters, failureOf } from '../cluster/call.ts';
import { isWorking } from '../cluster/link-scope.ts';
import { listSource, sourceTopics } from '../cluster/topics.ts';
import { findDifferences } from '../compare/differences.ts';
import { lacksCopy } from '../compare/judgement.ts';
import { findLeftBehind } from '../compare/left-behind.ts';
import { compareSides } from '../compare/sides.ts';
import type { LinkStore } from '../link/link-store.ts';

const ROUND_MS = 5_000;
const DIFFERENCES_EVERY_MS = 60_000;
const CALL_MS = 10_000;
/** Number of findings of each kind in a report, which must stay small. `moldau mirror check` lists all differences. */
const FINDINGS_MAX = 50;
/** Their lag is a lower bound in any case, so further ones may be left out. */
const UNCOPIED_MAX = 1_000;

type Findings = Pick<MirrorProgress, 'differences' | 'lateWrites' | 'uncopied' | 'unlistedTopics'>;

/** Looks at the source for what the link does not copy. While the source is gone, the last findings stand. */
export class SourceWatch {
  readonly #clusters: Clusters;
  readonly #store: LinkStore;
  readonly #name: string;
  #found: Partial<Findings> = {};
  #compared: { readonly link: MirrorLink; readonly atMs: number; readonly shape: string } | undefined;

  constructor(clusters: Clusters, store: LinkStore, name: string) {
    this.#clusters = clusters;
    this.#store = store;
    this.#name = name;
  }

  get findings(): Findings {
    const {
      differences = [],
      lateWrites = [],
      uncopied = [],
      unlistedTopics = [],
    } = { ...this.#store.progress(this.#name), ...this.#found };
    return { differences, lateWrites, uncopied, unlistedTopics };
  }

  /** @throws MoldauError when the signal aborts */
  async run(signal: AbortSignalLike): Promise<never> {
    const { timers, logger } = partsOf(this.#clusters.target).ports;
    for (;;) {
      await delay(timers, ROUND_MS, signal);
      try {
        await this.#look({ timeoutMs: CALL_MS, signal });
      } catch (error) {
        // Before a failover the copier reports a silent cluster. After it, the source is expected to go away.
        logger.debug('the source cannot be inspected', { reason: failureOf(error, signal).message });
      }
    }
  }

  async #look(call: Call): Promise<void> {
    const link = this.#store.find(this.#name);
    if (link === undefined) return;
    const lateWrites = (await findLeftBehind(this.#clusters, { link, skipsHidden: true }, call)).slice(0, FINDINGS_MAX);
    const known = new Set(this.findings.lateWrites.map(({ topic }) => topic));
    for (const { topic, message } of lateWrites.filter((each) => !known.has(each.topic)))
      partsOf(this.#clusters.target).ports.logger.warn('the mirror has a problem', { topic, problem: message });
    this.#found = { ...this.#found, lateWrites };
    if (isWorking(link)) return await this.#compare(link, call);
    // Nothing else reports after a failover.
    const last = this.#store.progress(link.name) ?? MirrorProgress.create({});
    if (JSON.stringify(last.lateWrites) !== JSON.stringify(lateWrites) && this.#store.isCurrent(link))
      await this.#store.putProgress(link.name, { ...last, lateWrites }, call);
  }

  async #compare(link: MirrorLink, call: Call): Promise<void> {
    const atMs = partsOf(this.#clusters.target).ports.clock.nowMs();
    const last = this.#compared;
    const listed = await listSource(this.#clusters.source, link, call);
    const shape = JSON.stringify(listed);
    const isDue = last === undefined || !this.#store.isCurrent(last.link) || atMs - last.atMs >= DIFFERENCES_EVERY_MS;
    if (isDue || shape !== last.shape || this.findings.uncopied.length > 0) await this.#findUncopied(link, call);
    // The differences would lack those of a failed topic, so the earlier ones stay.
    if (isDue && listed.failures.length === 0) {
      const differences = await findDifferences(this.#clusters, { link, store: this.#store }, call);
      // Fails if the source has gone meanwhile. A forced failover then needs the earlier findings.
      await sourceTopics(this.#clusters.source, link, call);
      await this.#keep(link, { differences: differences.slice(0, FINDINGS_MAX) }, call);
    }
    this.#compared = { link, shape, atMs: isDue ? atMs : last.atMs };
  }

  async #findUncopied(link: MirrorLink, call: Call): Promise<void> {
    const nowMs = partsOf(this.#clusters.target).ports.clock.wallMs();
    const { partitions, source, target } = await compareSides(this.#clusters, { link, allowsFailures: true }, call);
    const since = new Map(this.findings.uncopied.map((each) => [partitionKey(each), each.sinceMs]));
    const ids = new Map(target.topics.map(({ name, topicId }) => [name, topicId]));
    const uncopied = partitions
      .filter(lacksCopy)
      .slice(0, UNCOPIED_MAX)
      .map((each) => ({
        topic: each.topic,
        partition: each.partition,
        sourceStart: each.source?.start ?? -1,
        sourceEnd: each.source?.end ?? -1,
        sinceMs: since.get(partitionKey(each)) ?? nowMs,
        otherTopicId: each.relation === 'unrelated' ? (ids.get(each.topic) ?? '') : '',
      }));
    const unlisted = source ? [...source.hidden, ...source.failures.map(({ name }) => name)] : [];
    await this.#keep(link, { uncopied, unlistedTopics: unlisted.slice(0, FINDINGS_MAX) }, call);
  }

  /** Drops findings of a link that has changed meanwhile: a topic that has moved would seem to have no copy. */
  async #keep(link: MirrorLink, found: Partial<Findings>, call: Call): Promise<void> {
    await this.#store.refresh(call);
    if (this.#store.isCurrent(link)) this.#found = { ...this.#found, ...found };
  }
}
