import type { Call } from '../cluster/call.ts';
import { isIdRejected } from '../cluster/mirror-calls.ts';
import { listTopics } from '../cluster/topics.ts';
import { savedSet } from '../history/history-entries.ts';
import type { RepairContext } from '../history/repair.ts';

/** Removes what a link has stored about deleted topics. */
export class EntrySweeper {
  readonly #context: RepairContext;
  /** The ids that the last sweep has missed. A broker may not know a new topic yet, so it takes two sweeps. */
  #missed: ReadonlySet<string> = new Set();

  constructor(context: RepairContext) {
    this.#context = context;
  }

  /** @throws MoldauError */
  async sweep(call: Call): Promise<void> {
    const { target, store, name } = this.#context;
    const keys = store.memberKeys(name);
    if (keys.size === 0) return;
    const existing = new Set((await listTopics(target, call)).topics.map(({ topicId }) => topicId));
    const savedIds = [...keys.keys()].flatMap((topicId) =>
      store.members(savedSet(name, { topicId })).map(({ savedTopicId }) => savedTopicId),
    );
    const missed = new Set<string>();
    for (const topicId of new Set([...keys.keys(), ...savedIds]))
      if (!existing.has(topicId) && (await isIdRejected(target, topicId, 'UNKNOWN_TOPIC_ID', call)))
        missed.add(topicId);
    const isGone = (topicId: string): boolean => missed.has(topicId) && this.#missed.has(topicId);
    for (const [topicId, own] of keys) {
      if (isGone(topicId)) await store.removeKeys(own, call);
      const set = savedSet(name, { topicId });
      // A failover must know of a partial copy even without its old one.
      const removed = store.members(set).filter((each) => each.wholeOffset === 0 && isGone(each.savedTopicId));
      await store.changeMembers(set, { removed }, call);
    }
    this.#missed = missed;
  }
}
