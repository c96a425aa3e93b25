import { partitionKey, partsOf } from '@moldau/client/parts';
import { movesAll } from '@moldau/metadata';
import type { MirrorMove } from '@moldau/proto';
import { type Call, type Clusters, failureOf } from '../cluster/call.ts';
import { endOffsets } from '../cluster/end-offsets.ts';
import { isWorking, unmoved } from '../cluster/link-scope.ts';
import {
  type ConfiguredTopic,
  configOf,
  isAnyCopy,
  isOfMoldau,
  partitionsOf,
  sourceTopics,
  withConfigs,
} from '../cluster/topics.ts';
import { type Runner, type SourceFence, topicFilter } from '../link/move.ts';
import { fenceGroups } from './group-configs.ts';
import { closeSource, type Fence, reopenSource } from './topic-fence.ts';

/** Time for which the ends must stand still: a leader may not have received the fence yet, or still replicate batches. */
const SETTLE_MS = 500;

/**
 * The handover from a source that follows no record: Apache Kafka, a cluster below level 18 on either side, or with
 * `--no-fence`. Its topics are closed one by one, and no leader confirms that.
 */
export class PlainFence implements SourceFence {
  readonly #runner: Runner & Clusters;
  readonly #move: MirrorMove;
  /** The topics that this process has seen, by name. */
  readonly #seen = new Map<string, ConfiguredTopic>();
  #closesGroups = false;
  #still: { readonly ends: ReadonlyMap<string, number>; readonly sinceMs: number; readonly key: string } | undefined;

  constructor(runner: Runner & Clusters, move: MirrorMove) {
    this.#runner = runner;
    this.#move = move;
  }

  async finalEnds(call: Call): Promise<ReadonlyMap<string, number> | string> {
    const { source } = this.#runner;
    const topics = await this.#list(call);
    if (this.#move.fences !== false) await this.#close(topics, { ...call, timeoutMs: this.#move.timeoutMs });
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
      // Without a stored record, only the link tells of another command's success.
      await store.refresh(call).catch(failed);
      const link = store.link(name);
      if (this.#move.fences !== false && isWorking(link)) {
        const topics = this.#seen.size > 0 ? [...this.#seen.values()] : this.#own(await this.#list(call));
        await reopenSource(this.#runner, this.#fenceOf(unmoved(link, topics)), call);
        if (movesAll(this.#move)) await fenceGroups(this.#runner, { link, closed: [], note }, call);
      }
      await control.proceed('abort', call, { failure });
      if (this.#move.fences !== false && this.#seen.size > 0) await control.proceed('leave-source', call);
    } catch (error) {
      failed(error);
      note(
        'if topics of the source stay read-only, run moldau topic config unset TOPIC mirror.state mirror.link there',
      );
    }
  }

  async #list(call: Call): Promise<ConfiguredTopic[]> {
    const { source, store, name } = this.#runner;
    const [link, moves] = [store.link(name), topicFilter(this.#move)];
    const moving = unmoved(link, await sourceTopics(source, link, call)).filter((topic) => moves(topic.name));
    return await withConfigs(source, moving, call);
  }

  /** Also closes the topics that are new, or that another command has opened. */
  async #close(topics: readonly ConfiguredTopic[], call: Call): Promise<void> {
    const { control, store, name, note } = this.#runner;
    const open = this.#own(topics).filter(
      (topic) => !this.#seen.has(topic.name) || (isOfMoldau(topic) && configOf(topic, 'mirror.state') !== 'stopped'),
    );
    const closesGroups = control.state.wantedFence?.state === 'closed';
    if (open.length === 0 && closesGroups === this.#closesGroups) return;
    for (const topic of open) this.#seen.set(topic.name, topic);
    const kinds = closesGroups ? (['groups', 'queues'] as const) : (['queues'] as const);
    await fenceGroups(this.#runner, { link: store.link(name), closed: movesAll(this.#move) ? kinds : [], note }, call);
    await closeSource(this.#runner, this.#fenceOf(open), call);
    this.#closesGroups = closesGroups;
    if (open.length > 0) this.#still = undefined;
  }

  /** Leaves out copies, which have no producers, and what another mirror has closed. */
  #own(topics: readonly ConfiguredTopic[]): ConfiguredTopic[] {
    return topics.filter(
      (topic) =>
        !isAnyCopy(topic) &&
        (configOf(topic, 'mirror.state') !== 'stopped' || configOf(topic, 'mirror.link') === this.#runner.name),
    );
  }

  #fenceOf(topics: readonly ConfiguredTopic[]): Fence {
    return { ...this.#runner, topics, usesAcls: this.#move.fences === true };
  }
}
