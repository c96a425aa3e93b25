import { partitionKey, partsOf } from '@moldau/client/parts';
import type { MirrorMove } from '@moldau/proto';
import { type Call, type Clusters, failureOf } from '../cluster/call.ts';
import { endOffsets } from '../cluster/end-offsets.ts';
import { isWorking, movedTopics, unmoved } from '../cluster/link-scope.ts';
import { partitionsOf, sourceTopics, type Topic } from '../cluster/topics.ts';
import { type Runner, type SourceFence, topicFilter } from '../link/move.ts';
import { closeSource, type Fence, HOW_TO_REOPEN, reopenSource } from './acl-fence.ts';

/** Time for which the ends must stand still: a leader may not have received the fence yet, or still replicate batches. */
const SETTLE_MS = 500;

/**
 * The handover from a source that follows no record: Apache Kafka, or any source with `--no-fence`. Its topics are closed
 * one by one, and no leader confirms that.
 */
export class PlainFence implements SourceFence {
  readonly #runner: Runner & Clusters;
  readonly #move: MirrorMove;
  /** The names of the topics that this process has seen. */
  readonly #seen = new Set<string>();
  #still: { readonly ends: ReadonlyMap<string, number>; readonly sinceMs: number; readonly key: string } | undefined;

  constructor(runner: Runner & Clusters, move: MirrorMove) {
    this.#runner = runner;
    this.#move = move;
  }

  async finalEnds(call: Call): Promise<ReadonlyMap<string, number> | string> {
    const { source } = this.#runner;
    const topics = await this.#list(call);
    if (this.#move.fences === true) await this.#close(topics, { ...call, timeoutMs: this.#move.timeoutMs });
    if (topics.length === 0) return new Map();
    const stable = (await endOffsets(source, topics, call, 'stable')).ends;
    const { ends } = await endOffsets(source, topics, call);
    const nowMs = partsOf(source).ports.clock.nowMs();
    for (const key of topics.flatMap(partitionsOf).map(partitionKey)) {
      if (!ends.has(key)) return `${key} has no leader that answers`;
      if (this.#still?.ends.get(key) !== ends.get(key)) this.#still = { ends, sinceMs: nowMs, key };
      if (stable.get(key) !== ends.get(key)) return `${key} has an open transaction`;
    }
    return this.#still && nowMs - this.#still.sinceMs < SETTLE_MS ? `${this.#still.key} is still written to` : ends;
  }

  async abort(failure: string, call: Call): Promise<void> {
    const { control, store, name, note } = this.#runner;
    const failed = (error: unknown): void =>
      note(`the end of the failover is not confirmed: ${failureOf(error, undefined).message}`);
    try {
      // A new turn keeps a commit that is still on its way from taking effect.
      await control.proceed('claim', call);
      if (control.state.phase !== 'handing-over') return;
      await store.refresh(call).catch(failed);
      const link = store.link(name);
      if (this.#move.fences === true && isWorking(link)) {
        const names = this.#seen.size > 0 ? [...this.#seen] : (await this.#list(call)).map((topic) => topic.name);
        const moved = movedTopics(link);
        await reopenSource(this.#runner.source, this.#fenceOf(names.filter((topic) => !moved.has(topic))), call);
      }
      await control.proceed('abort', call, { failure });
      if (this.#move.fences === true && this.#seen.size > 0) await control.proceed('leave-source', call);
    } catch (error) {
      failed(error);
      if (this.#move.fences === true) note(`if topics of the source stay read-only, ${HOW_TO_REOPEN}`);
    }
  }

  async #list(call: Call): Promise<Topic[]> {
    const { source, store, name } = this.#runner;
    const [link, moves] = [store.link(name), topicFilter(this.#move)];
    return unmoved(link, await sourceTopics(source, link, call)).filter((topic) => moves(topic.name));
  }

  /** Closes the topics that are new. */
  async #close(topics: readonly Topic[], call: Call): Promise<void> {
    const open = topics.map(({ name }) => name).filter((name) => !this.#seen.has(name));
    if (open.length === 0) return;
    for (const name of open) this.#seen.add(name);
    await closeSource(this.#runner.source, this.#fenceOf(open), call);
    this.#still = undefined;
  }

  #fenceOf(topics: readonly string[]): Fence {
    return { ...this.#runner, topics };
  }
}
