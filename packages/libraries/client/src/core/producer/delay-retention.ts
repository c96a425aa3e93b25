import { type AbortSignalLike, getOrCreate } from '@moldau/base';
import { unlessWithheld } from '../base/errors.ts';
import type { LibraryPorts } from '../ports/ports.ts';

/** Time for which the retention of a topic is remembered. */
const KEPT_MS = 5 * 60_000;
/** The default of `retention.ms`, in Moldau and in Kafka. */
const RETENTION_MS_DEFAULT = 7 * 86_400_000;

/** Asks the cluster for the configs of one topic. The result has the form of `admin.describeConfigs`. */
export type TopicConfigsReader = (
  topic: string,
  signal: AbortSignalLike,
) => Promise<readonly { readonly entries: readonly { readonly name: string; readonly value: string }[] }[]>;

interface RetentionSource {
  readonly ports: LibraryPorts;
  readonly readTopicConfigs: TopicConfigsReader;
}

interface WatchedTopic {
  /** The longest delay since the retention was asked for. */
  delayMs: number;
  askedMs: number;
  /** Undefined until the first answer. */
  retention: { readonly ms: number; readonly isAssumed: boolean } | undefined;
  isWarned: boolean;
}

/** Warns once for each topic whose retention would delete a delayed job before it is due. No record waits for that. */
export class DelayRetention {
  readonly #source: RetentionSource;
  readonly #topics = new Map<string, WatchedTopic>();

  constructor(source: RetentionSource) {
    this.#source = source;
  }

  /** @param signal ends the request for the retention, if this call begins one */
  note(topic: string, delayMs: number, signal: AbortSignalLike): void {
    const { clock, logger } = this.#source.ports;
    const watched = getOrCreate(
      this.#topics,
      topic,
      (): WatchedTopic => ({ delayMs, askedMs: -Infinity, retention: undefined, isWarned: false }),
    );
    if (watched.isWarned || delayMs <= 0) return;
    watched.delayMs = Math.max(watched.delayMs, delayMs);
    if (clock.nowMs() < watched.askedMs + KEPT_MS) {
      this.#compare(topic, watched);
      return;
    }
    Object.assign(watched, { delayMs, askedMs: clock.nowMs(), retention: undefined });
    this.#ask(topic, watched, signal).catch((err: unknown) => {
      // The next delayed record asks again.
      this.#topics.delete(topic);
      logger.debug('producer.retention_unknown', { topic, err });
    });
  }

  async #ask(topic: string, watched: WatchedTopic, signal: AbortSignalLike): Promise<void> {
    const asked = this.#source.readTopicConfigs(topic, signal);
    const [found] = (await unlessWithheld(asked)) ?? [];
    if (found !== undefined) {
      const config = (name: string): string => found.entries.find((entry) => entry.name === name)?.value ?? '';
      const ms = Number(config('retention.ms'));
      const keepsJobs = ms < 0 || config('queue.groups') !== '' || !config('cleanup.policy').includes('delete');
      watched.retention = { ms: keepsJobs ? Infinity : ms, isAssumed: false };
    } else {
      // Brokers log each denial, so the question is not repeated.
      watched.askedMs = Infinity;
      watched.retention = { ms: RETENTION_MS_DEFAULT, isAssumed: true };
    }
    this.#compare(topic, watched);
  }

  #compare(topic: string, watched: WatchedTopic): void {
    const { delayMs, retention } = watched;
    if (retention === undefined || delayMs < retention.ms) return;
    watched.isWarned = true;
    const assumed = retention.isAssumed ? ' (this client may not read retention.ms, and assumes the default)' : '';
    const reason = `retention can delete the job before it is due${assumed}: use defineQueue, or raise retention.ms of the topic`;
    this.#source.ports.logger.warn('producer.delay_beyond_retention', {
      topic,
      delayMs,
      retentionMs: retention.ms,
      reason,
    });
  }
}
