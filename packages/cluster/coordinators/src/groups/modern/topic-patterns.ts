import { type ClusterImage, topicByName } from '@moldau/metadata';
import { namePattern, PatternError } from '../../runtime/name-pattern.ts';
import type { ClusterTopics } from './group-draft.ts';

/** Number of regular expressions whose topics are kept. Others are matched again when they are needed. */
const PATTERNS_KEPT_MAX = 1000;
/** Number of new topics after which all expressions are matched again, so that the list of them stays short. */
const CREATED_MAX = 10_000;

interface Matches {
  readonly topics: Set<string>;
  /** Number of created topics that have been matched. */
  created: number;
}

/**
 * The topics of the cluster, and the regular expressions that consumers subscribe with. Each topic is matched once with
 * each expression.
 */
export class TopicPatterns implements ClusterTopics {
  readonly mayBeHidden: boolean;
  readonly #image: () => ClusterImage;
  /** The least recently used one is first. */
  readonly #matches = new Map<string, Matches>();
  /** Names of the topics that were created since the first one in {@link #matches}. */
  #created: string[] = [];

  constructor(image: () => ClusterImage, mayBeHidden = false) {
    this.mayBeHidden = mayBeHidden;
    this.#image = image;
  }

  /** Returns why a regular expression is rejected; undefined if it is accepted. */
  fault(pattern: string): string | undefined {
    const compiled = compile(pattern);
    return compiled instanceof PatternError ? compiled.message : undefined;
  }

  topic(name: string): { readonly topicId: string; readonly partitions: number } | undefined {
    const topic = topicByName(this.#image(), name);
    return topic && { topicId: topic.topicId, partitions: topic.partitions.length };
  }

  nameOf(topicId: string): string | undefined {
    return this.#image().topics.get(topicId)?.name;
  }

  matching(pattern: string): readonly string[] {
    const { topicIds } = this.#image();
    let matches = this.#matches.get(pattern);
    this.#matches.delete(pattern);
    const names =
      matches === undefined ? Array.from(topicIds.entries(), ([name]) => name) : this.#created.slice(matches.created);
    matches ??= { topics: new Set(), created: 0 };
    matches.created = this.#created.length;
    this.#matches.set(pattern, matches);
    const [oldest] = this.#matches.keys();
    if (this.#matches.size > PATTERNS_KEPT_MAX && oldest !== undefined) this.#matches.delete(oldest);
    if (names.length > 0) {
      const isMatch = compile(pattern);
      // An earlier or later version accepted it. It matches nothing here.
      if (isMatch instanceof PatternError) return [];
      for (const name of names) if (isMatch(name)) matches.topics.add(name);
    }
    return [...matches.topics].filter((name) => topicIds.has(name));
  }

  topicsCreated(names: readonly string[]): void {
    for (const name of names) this.#created.push(name);
    if (this.#created.length <= CREATED_MAX) return;
    this.#created = [];
    this.#matches.clear();
  }
}

function compile(pattern: string): ReturnType<typeof namePattern> | PatternError {
  try {
    return namePattern(pattern);
  } catch (error) {
    if (error instanceof PatternError) return error;
    throw error;
  }
}
