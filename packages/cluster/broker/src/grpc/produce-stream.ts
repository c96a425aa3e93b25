import {
  type ErrorCode,
  errorNumber,
  type Offset,
  type RpcContext,
  type RpcHandler,
  type RpcStream,
  type RpcStreamEvents,
  release,
  streamHandler,
  WorkQueues,
} from '@moldau/base';
import {
  ApiService,
  type JobIdCheck,
  type ProduceItem,
  type ProduceRequest,
  type ProduceResponse,
  ProduceResult,
  type Verdicts,
} from '@moldau/proto';
import type { Access } from '../access/authorization/access.ts';
import type { QuotaClient } from '../access/quotas/client-limit.ts';
import type { ClientThrottle } from '../access/quotas/client-throttle.ts';
import type { Partition, ProduceWait } from '../partitions/partition.ts';
import type { Durations } from '../requests/durations.ts';
import { leaderInstead } from '../requests/leadership.ts';
import type { ConnectionBytes } from '../requests/limits/in-flight-bytes.ts';
import type { AdmissionReport } from '../requests/produce/admission.ts';
import {
  afterAppend,
  BATCH_OVERHEAD_BYTES,
  type ProduceAsk,
  type ProduceOutcome,
  produce,
} from '../requests/produce/produce.ts';
import { ACKS_ALL, ACKS_NONE } from '../requests/produce/produce-leader.ts';
import type { ProduceRejection } from '../requests/produce/record-rules.ts';
import { ITEMS_PER_MESSAGE_MAX, type RequestContext } from '../requests/request-context.ts';
import type { Services } from '../requests/services.ts';
import type { TurnTask } from '../turn.ts';

/**
 * Size with which an unsent answer counts as in flight, so that a producer that does not read its responses is paused
 * too.
 */
const RESULT_BYTES = 128;
const INDEX_BYTES = 8;

/** A batch that waits for replication. This is the only object that is allocated for it. */
interface PendingProduce extends ProduceWait {
  readonly correlation: number;
  readonly bytes: number;
  readonly startedMs: number;
  readonly jobIds: JobIdCheck | undefined;
  readonly verdicts: Verdicts | undefined;
}

export function produceHandler(services: Services): RpcHandler {
  return streamHandler(ApiService.produce, (stream, call) => new ProduceStream(services, stream, call));
}

/** Returns the memory of what a result says about single records. */
function reportBytes({ jobIds, verdicts }: AdmissionReport): number {
  const indexCount = verdicts === undefined ? 0 : verdicts.conflicts.length + verdicts.unknown.length;
  return RESULT_BYTES * (jobIds?.duplicates.length ?? 0) + indexCount * INDEX_BYTES;
}

/** The stream of one producer. All responses of a turn leave in one message. */
class ProduceStream implements RpcStreamEvents<ProduceRequest>, TurnTask {
  queued = false;
  readonly #context: RequestContext;
  readonly #access: Access;
  readonly #stream: RpcStream<ProduceResponse>;
  readonly #client: QuotaClient;
  readonly #inFlight: ConnectionBytes;
  readonly #throttle: ClientThrottle;
  readonly #durations: Durations;
  readonly #earlier = new WorkQueues<Partition>();
  /** Whether too many bytes are in flight. */
  #isHeld = false;
  #isPaused = false;
  /** Whether the producer must still be told of a pause. It would take the silence for a failure. */
  #isPauseDue = false;
  #results: ProduceResult[] = [];
  #resultBytes = 0;
  #closed = false;

  constructor(
    { requests, inFlight, quotas, authorizer, produceDurations }: Services,
    stream: RpcStream<ProduceResponse>,
    call: RpcContext,
  ) {
    this.#access = authorizer.admitStream(call);
    this.#context = requests;
    this.#stream = stream;
    this.#client = call;
    this.#durations = produceDurations;
    this.#inFlight = inFlight.open({ pause: () => this.#hold(true), resume: () => this.#hold(false) });
    this.#throttle = quotas.open((isPaused) => {
      this.#isPauseDue = isPaused;
      if (isPaused) requests.turn.send(this);
      this.#applyBackPressure();
    });
    // A producer opens a new stream when the old one was paused for longer than its timeout.
    this.#throttle.inherit('producer_byte_rate', call);
  }

  onMessage(request: ProduceRequest, memory: Uint8Array): void {
    if (request.items.length > ITEMS_PER_MESSAGE_MAX) {
      this.#stream.close({ code: 'failed', message: `send at most ${ITEMS_PER_MESSAGE_MAX} batches at once` });
      return;
    }
    this.#throttle.charge('producer_byte_rate', this.#client, memory.length);
    const startedMs = this.#context.clock.nowMs();
    const { clientId } = this.#client;
    // Each log gets its own copy, which it can release. Otherwise the batches of several logs would keep the whole
    // message in memory. slice() is not enough: for a Buffer it returns a view, and the memory of the message is
    // released below.
    this.#throttle.timed(this.#client, () => {
      for (const item of request.items)
        this.#produce(
          { ...item, records: new Uint8Array(item.records), earlier: this.#earlier, clientId, takesVerdicts: true },
          startedMs,
        );
    });
    release(memory);
  }

  onReady(): void {
    this.#context.turn.send(this);
  }

  onClose(): void {
    this.#closed = true;
    this.#throttle.close();
    this.#inFlight.close();
    this.#inFlight.remove(this.#resultBytes);
    this.#resultBytes = 0;
    this.#results = [];
  }

  /** Sends the waiting answers in order. The bytes in flight limit their number. */
  runTurn(): void {
    if (this.#closed || (this.#results.length === 0 && !this.#isPauseDue) || !this.#stream.ready()) return;
    this.#isPauseDue = false;
    const results = this.#results;
    this.#results = [];
    const bytes = this.#resultBytes;
    this.#resultBytes = 0;
    this.#inFlight.remove(bytes);
    this.#stream.send({ results, throttleTimeMs: this.#throttle.leftMs });
  }

  produced(wait: ProduceWait, partition: Partition, error: ErrorCode | undefined): void {
    const { correlation, bytes, baseOffset, startedMs, jobIds, verdicts } = wait as PendingProduce;
    this.#durations.observe(this.#context.clock.nowMs() - startedMs);
    this.#inFlight.remove(bytes);
    const { topicId, partition: number } = partition;
    if (error !== undefined) {
      partition.counters.failedProduceRequests++;
      const item = { correlation, topicId, partition: number, acks: ACKS_ALL };
      // The offset of an old duplicate is forgotten. Any offset but -1 says that the records were appended.
      this.#reject(item, afterAppend(error), Math.max(baseOffset, 0));
      return;
    }
    const logStartOffset = partition.history.startOffset ?? -1;
    const acknowledged = partition.replicatedAs(wait.requiredOffset);
    this.#answer(ProduceResult.create({ correlation, baseOffset, logStartOffset, acknowledged, jobIds, verdicts }));
  }

  #hold(isHeld: boolean): void {
    this.#isHeld = isHeld;
    this.#applyBackPressure();
  }

  #applyBackPressure(): void {
    const isPaused = this.#isHeld || this.#throttle.isPaused;
    if (isPaused === this.#isPaused || this.#closed) return;
    this.#isPaused = isPaused;
    if (isPaused) this.#stream.pause();
    else this.#stream.resume();
  }

  #produce(item: ProduceItem & ProduceAsk, startedMs: number): void {
    const outcome = produce(this.#context, this.#access, item);
    if (outcome instanceof Promise) this.#takeLater(item, outcome, startedMs).catch(this.#context.stopProcess);
    else this.#take(item, outcome, startedMs);
  }

  async #takeLater(item: ProduceItem, outcome: Promise<ProduceOutcome>, startedMs: number): Promise<void> {
    const bytes = item.records.length + BATCH_OVERHEAD_BYTES;
    this.#inFlight.add(bytes);
    const settled = await outcome;
    this.#inFlight.remove(bytes);
    this.#take(item, settled, startedMs);
  }

  #take(item: ProduceItem, outcome: ProduceOutcome, startedMs: number): void {
    const { correlation } = item;
    if (outcome.kind !== 'waits') this.#durations.observe(this.#context.clock.nowMs() - startedMs);
    if (outcome.kind === 'rejected') {
      this.#reject(item, outcome);
      return;
    }
    const { partition, baseOffset, jobIds, verdicts } = outcome;
    if (outcome.kind === 'done') {
      const { acknowledged } = outcome;
      if (acknowledged === undefined) return;
      const logStartOffset = partition.history.startOffset ?? -1;
      this.#answer(ProduceResult.create({ correlation, baseOffset, logStartOffset, acknowledged, jobIds, verdicts }));
      return;
    }
    const bytes = item.records.length + BATCH_OVERHEAD_BYTES + reportBytes(outcome);
    const { requiredOffset, deadlineMs } = outcome;
    const pending: PendingProduce = {
      requiredOffset,
      deadlineMs,
      baseOffset,
      answerTo: this,
      correlation,
      bytes,
      startedMs,
      jobIds,
      verdicts,
    };
    this.#inFlight.add(bytes);
    partition.awaitReplication(pending);
  }

  #reject(
    item: Pick<ProduceItem, 'correlation' | 'topicId' | 'partition' | 'acks'>,
    rejection: Omit<ProduceRejection, 'kind'>,
    baseOffset: Offset = -1,
  ): void {
    if (item.acks === ACKS_NONE) return;
    this.#answer(
      ProduceResult.create({
        correlation: item.correlation,
        errorCode: errorNumber(rejection.code),
        message: rejection.message,
        baseOffset,
        currentLeader: leaderInstead(this.#context, rejection.code, item),
        recordErrors: rejection.recordErrors ?? [],
        queueFull: rejection.isQueueFull ?? false,
      }),
    );
  }

  #answer(result: ProduceResult): void {
    if (this.#closed) return;
    this.#results.push(result);
    let bytes = RESULT_BYTES + reportBytes(result);
    for (const { message } of result.recordErrors) bytes += RESULT_BYTES + message.length;
    this.#resultBytes += bytes;
    this.#inFlight.add(bytes);
    this.#context.turn.send(this);
  }
}
