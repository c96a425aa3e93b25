import { counted, durationText, lagTrend, type SeriesSet, shortened, TREND_STEPS } from '@moldau/base';
import { ABANDONED_MS, isThrowawayGroup, type ProblemKind, problemOf, type ShareGroupConfig } from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
import { IF_NORMAL } from './group-causes.ts';
import { growthOf, type Values } from './growth.ts';
import { letterTopicWord } from './letter-topic-word.ts';

/** A backlog that the workers finish within this time is no problem, because queues exist to absorb bursts. */
const DRAIN_MS_MAX = 600_000;

/** The settings and the recent history of a queue in one topic, from which its problems are found. */
export interface QueueFacts extends Pick<SeriesSet, 'stepMs' | 'endMs'> {
  readonly name: string;
  readonly topic: string;
  readonly normalMs: number;
  readonly config: Pick<ShareGroupConfig, 'deadLetterTopic' | 'isPaused' | 'rateLimit' | 'rateWindowMs'>;
  readonly waiting: Values;
  /** Whether the latest number of waiting jobs is only a lower bound. */
  readonly isPartlyCounted?: boolean;
  readonly running: Values;
  readonly oldestSeconds: Values;
  readonly done: Values;
  readonly failed: Values;
  /** Number of partitions in which the rate limit keeps jobs from workers. */
  readonly rateLimited: Values;
}

export function queueProblems(facts: QueueFacts): ClusterProblem[] {
  const about = { subject: { kind: 'queue', name: facts.name }, topics: [{ topic: facts.topic, partitions: [] }] };
  return isThrowawayGroup(facts.name)
    ? []
    : [...aging(facts), ...failing(facts)].map((each) => ({ ...each, ...about }));
}

/** Returns a problem if jobs wait too long, and the workers will not finish them soon. */
function aging({ name, normalMs, stepMs, endMs, config, ...series }: QueueFacts): ClusterProblem[] {
  const known = (values: Values): number[] => values.slice(-TREND_STEPS).filter((each) => each !== undefined);
  const [waiting, ages, done] = [known(series.waiting), known(series.oldestSeconds), known(series.done)];
  const [count, oldestMs] = [waiting.at(-1) ?? 0, (ages.at(-1) ?? 0) * 1000];
  const trend = lagTrend(waiting, stepMs);
  // Report old jobs only if jobs were waiting in all recent samples. The age alone proves nothing, because a new record
  // may have an old timestamp.
  if (oldestMs < normalMs || trend === undefined || waiting.includes(0)) return [];
  if ((trend.catchUpSeconds ?? Number.POSITIVE_INFINITY) * 1000 <= Math.max(normalMs, DRAIN_MS_MAX)) return [];
  const perSecond = done.reduce((sum, rate) => sum + rate / done.length, 0);
  const running = known(series.running).at(-1) ?? 0;
  const isAncient = oldestMs > normalMs + ABANDONED_MS;
  const found = (cause: string, nextStep: string, kind: ProblemKind = 'queue-aging'): ClusterProblem[] => [
    problemOf(kind, {
      summary: `queue ${shortened(name)} has ${series.isPartlyCounted ? 'at least ' : ''}${counted(count, 'job')} waiting, the oldest for ${durationText(oldestMs)}`,
      cause,
      nextStep: `${nextStep}; ${IF_NORMAL}`,
      sinceMs: Math.round(endMs - oldestMs),
      isWarning: perSecond > 0 || kind !== 'queue-aging',
    }),
  ];
  if (config.isPaused)
    return found(
      'the queue is paused (`share.paused`)',
      `resume it with \`moldau queue resume ${shortened(name)}\``,
      'queue-paused',
    );
  if (config.rateLimit > 0 && known(series.rateLimited).some((partitions) => partitions > 0))
    return found(
      `its rate limit allows only ${counted(config.rateLimit, 'job')} in ${durationText(config.rateWindowMs)}`,
      'raise its `rateLimit`, or `share.rate.limit` if it declares none. Or send fewer jobs, because more workers do not help',
      'queue-rate-limited',
    );
  if (perSecond === 0 && running > 0)
    return found(
      `its workers have taken ${counted(running, 'job')}, and finish none`,
      'look in their logs for a job that hangs',
    );
  if (perSecond === 0) return isAncient ? [] : found('no worker takes its jobs', 'start a worker');
  if ((count / perSecond) * 1000 >= normalMs / 2)
    return found(
      `its workers finish only ${counted(Math.ceil(perSecond * 60), 'job')} a minute`,
      'add workers, or raise their concurrency',
    );
  const isSameJob = !isAncient && oldestMs - (ages[0] ?? 0) * 1000 >= (ages.length - 2) * stepMs;
  return isSameJob
    ? found('its workers finish newer jobs, and leave the oldest', 'look for the worker that hangs')
    : [];
}

/** Returns a problem if the queue has recently given up on jobs. */
function failing(facts: QueueFacts): ClusterProblem[] {
  let before: number | undefined;
  const counts = facts.failed.map((level) => {
    const count = level === undefined ? undefined : Math.max(0, level - (before ?? level));
    before = level ?? before;
    return count;
  });
  const growth = growthOf(counts, facts);
  if (growth === undefined) return [];
  const topic = letterTopicWord([facts.config.deadLetterTopic]);
  return [
    problemOf('dead-letters-growing', {
      summary: `queue ${shortened(facts.name)} has given up ${counted(growth.count, 'job')} lately`,
      cause: 'a worker rejected the job, or every attempt failed',
      nextStep:
        facts.config.deadLetterTopic === ''
          ? "look for the errors in the workers' logs, and give the queue a dead-letter topic (`errors.deadletterqueue.topic.name`) to keep such jobs"
          : `read the errors with \`moldau dead-letter list ${topic}\`, fix the worker or the job, and send the jobs back with \`moldau dead-letter resend ${topic}\``,
      sinceMs: growth.sinceMs,
    }),
  ];
}
