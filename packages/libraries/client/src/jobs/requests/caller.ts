import type { AbortSignalLike } from '@moldau/base';
import type { RecordHeader } from '@moldau/records';
import type { BaseClient } from '../../admin/base-client.ts';
import type { JobName } from '../../admin/queues/job-types.ts';
import { errorText, MoldauError } from '../../core/base/errors.ts';
import { LinkedAbortController, throwIfAborted, within } from '../../core/base/waiting.ts';
import { partsOf } from '../../core/cluster/parts-of.ts';
import { jobTimeOf } from '../../core/ports/ports.ts';
import type { Message } from '../../core/records/record.ts';
import type { DeclaredTopic } from '../../core/typed/typed-topic.ts';
import type { ClusterClock } from './cluster-clock.ts';
import { LateJobs } from './late-jobs.ts';
import { ReplyReader } from './reply-reader.ts';
import { requestHeaders, resultOf } from './request-records.ts';

/** Maximum number of requests of one queue that a client awaits. Each takes a few KB. */
const REQUESTS_MAX = 100_000;

/** The queue to which a caller sends. */
interface CalledQueue extends Omit<JobName, 'id'> {
  readonly replies: DeclaredTopic;
  /** Resolves when the queue is set up, or with the error. */
  readonly setUp: () => Promise<MoldauError | undefined> | undefined;
}

interface JobRequest {
  readonly timeoutMs: number;
  readonly signal: AbortSignalLike | undefined;
  /** Sends the job with these headers too. */
  readonly send: (headers: readonly RecordHeader[]) => Promise<JobPosition>;
}

interface JobPosition {
  readonly partition: number;
  readonly offset: bigint;
}

/** How far the job of a request has come. */
type Progress = 'unsent' | 'sending' | JobPosition;

/** Sends the requests of a queue, and awaits their replies. */
export class Caller {
  readonly #client: BaseClient;
  readonly #clusterClock: ClusterClock;
  readonly #queue: CalledQueue;
  readonly #aborter = new LinkedAbortController();
  readonly #lateJobs: LateJobs;
  #reader: ReplyReader | undefined;
  #awaited = 0;

  constructor(client: BaseClient, clusterClock: ClusterClock, queue: CalledQueue) {
    this.#client = client;
    this.#clusterClock = clusterClock;
    this.#queue = queue;
    this.#lateJobs = new LateJobs(partsOf(client), queue, this.#aborter);
  }

  /** See `Queue.request`. */
  async request(request: JobRequest): Promise<unknown> {
    const { group, topic, replies, setUp } = this.#queue;
    throwIfAborted(request.signal);
    throwIfAborted(this.#aborter);
    if (this.#awaited >= REQUESTS_MAX) {
      const message = `this client awaits ${REQUESTS_MAX} requests of queue ${group}: make more when some have ended`;
      throw new MoldauError('QUEUE_FULL', message, { topic });
    }
    if (this.#reader?.hasEnded !== false) this.#reader = new ReplyReader(this.#client, replies.name, setUp());
    return await resultOf(replies, await this.#replyTo(request, this.#reader));
  }

  /** Ends the requests that wait with CLOSED. */
  close(): void {
    this.#aborter.abort(new MoldauError('CLOSED', `queue ${this.#queue.group} is closed`));
    this.#reader?.close();
  }

  async #replyTo({ timeoutMs, signal, send }: JobRequest, reader: ReplyReader): Promise<Message> {
    const { clock, timers } = jobTimeOf(partsOf(this.#client).ports);
    const deadlineMs = clock.nowMs() + timeoutMs;
    const { address, reply } = reader.expect();
    let progress: Progress = 'unsent';
    let [hasEnded, isLate] = [false, false];
    const sendJob = async (): Promise<void> => {
      await reader.started;
      if (!(await this.#clusterClock.synchronize())) throw this.#unsupported();
      if (hasEnded) return;
      progress = 'sending';
      const expiresMs = this.#clusterClock.wallMs() + deadlineMs - clock.nowMs();
      const { partition, offset } = await send(requestHeaders(expiresMs, address));
      if (offset >= 0n) progress = { partition, offset };
    };
    const read = reply.catch((error: unknown) => {
      throw progress === 'unsent' ? error : this.#unread(error);
    });
    const late = (): MoldauError => {
      isLate = true;
      return this.#late(timeoutMs, 'TIMED_OUT', 'its job was not sent, because the cluster has not answered');
    };
    this.#awaited++;
    try {
      // The reply may come before the acknowledgement of the job.
      return await within(timers, Promise.race([read, sendJob().then(() => read)]), { timeoutMs, signal, late });
    } catch (error) {
      hasEnded = true;
      throw isLate && progress !== 'unsent' ? await this.#expire(progress, timeoutMs) : error;
    } finally {
      this.#awaited--;
      reader.forget(address);
    }
  }

  /** Ends a job that still waits, and returns the error of its request. Only the leader knows whether it has run. */
  async #expire(progress: Exclude<Progress, 'unsent'>, timeoutMs: number): Promise<MoldauError> {
    const unknown = (why: string, cause?: unknown): MoldauError =>
      this.#late(timeoutMs, 'OUTCOME_UNKNOWN', `its job may have run, and will not start any more (${why})`, cause);
    if (progress === 'sending') return unknown('no broker has confirmed it');
    try {
      if (await this.#lateJobs.expire(progress))
        return this.#late(timeoutMs, 'TIMED_OUT', 'no worker has started its job, and none will');
      return unknown(`see the fate of job @${progress.partition}:${progress.offset}`);
    } catch (cause) {
      if (!(cause instanceof MoldauError)) throw cause;
      return unknown(`its leader could not be asked: ${cause.message}`, cause);
    }
  }

  #late(timeoutMs: number, code: 'TIMED_OUT' | 'OUTCOME_UNKNOWN', fate: string, cause?: unknown): MoldauError {
    const { group, topic } = this.#queue;
    const message = `a request to queue ${group} got no reply within ${timeoutMs} ms: ${fate}`;
    return new MoldauError(code, message, { topic, cause });
  }

  /** Returns the error for a job that was sent when the reader ended. A retriable one would invite a second run. */
  #unread(cause: unknown): MoldauError {
    if (cause instanceof MoldauError && cause.code === 'CLOSED') return cause;
    const { group, topic } = this.#queue;
    const message = `the job of a request to queue ${group} may run, but its reply cannot be read: ${errorText(cause)}`;
    return new MoldauError('OUTCOME_UNKNOWN', message, { topic, cause });
  }

  #unsupported(): MoldauError {
    const message = 'jobs cannot expire in this cluster: requests need brokers of 0.4.0, and metadata.version 19';
    return new MoldauError('UNSUPPORTED_VERSION', message, { topic: this.#queue.topic });
  }
}
