import {
  enforce,
  errorNumber,
  present,
  RequestError,
  type RpcContext,
  type RpcHandler,
  type RpcStream,
  type RpcStreamEvents,
  streamHandler,
} from '@moldau/base';
import { type LedRead, READS_MAX } from '@moldau/keys';
import { KeyApiService, type KeyRead, KeyReadResult, type ReadKeysRequest, type ReadKeysResponse } from '@moldau/proto';
import type { Access } from '../access/authorization/access.ts';
import type { QuotaClient } from '../access/quotas/client-limit.ts';
import type { ClientThrottle } from '../access/quotas/client-throttle.ts';
import { epochFault, leaderInstead, ledPartition } from '../requests/leadership.ts';
import type { RequestContext } from '../requests/request-context.ts';
import type { Services } from '../requests/services.ts';

/** Requests of one stream that are answered at a time: as many as the calls of one connection. */
const RUNNING_MAX = 256;
/** What a read counts for the quota beyond the values that it returns. */
const READ_BYTES = 64;

export function readKeysHandler(services: Services): RpcHandler {
  return streamHandler(KeyApiService.readKeys, (stream, call) => new KeyStream(services, stream, call));
}

/** The reads by key of one client. It pauses while too many run, its responses wait, or its quota is used up. */
class KeyStream implements RpcStreamEvents<ReadKeysRequest> {
  readonly #context: RequestContext;
  readonly #access: Access;
  readonly #stream: RpcStream<ReadKeysResponse>;
  readonly #client: QuotaClient;
  readonly #throttle: ClientThrottle;
  #runningCount = 0;
  #isPaused = false;
  #isClosed = false;

  constructor({ requests, quotas, authorizer }: Services, stream: RpcStream<ReadKeysResponse>, call: RpcContext) {
    this.#access = authorizer.admitStream(call);
    this.#context = requests;
    this.#stream = stream;
    this.#client = call;
    this.#throttle = quotas.open(() => this.#applyBackPressure());
    this.#throttle.inherit('consumer_byte_rate', call);
  }

  onMessage(request: ReadKeysRequest): void {
    if (request.reads.length > READS_MAX) {
      this.#stream.close({ code: 'failed', message: `send at most ${READS_MAX} reads at once` });
      return;
    }
    this.#runningCount++;
    this.#applyBackPressure();
    this.#answer(request).catch(this.#context.stopProcess);
  }

  onReady(): void {
    this.#applyBackPressure();
  }

  onClose(): void {
    this.#isClosed = true;
    this.#throttle.close();
  }

  async #answer({ correlation, reads }: ReadKeysRequest): Promise<void> {
    const checked = reads.map((read) => this.#led(read));
    const led = checked.filter((each): each is LedRead => !(each instanceof RequestError));
    const answers = (await this.#context.keys().read(led)).values();
    let bytes = 0;
    const results = reads.map((read, at) => {
      const each = checked[at];
      const answer = each instanceof RequestError ? each : present(answers.next().value, 'an answer');
      if (answer instanceof RequestError) {
        const currentLeader = leaderInstead(this.#context, answer.code, read);
        return KeyReadResult.create({ errorCode: errorNumber(answer.code), message: answer.message, currentLeader });
      }
      bytes += answer.records.reduce((sum, { value }) => sum + value.length, READ_BYTES);
      return answer;
    });
    this.#runningCount--;
    this.#stream.send({ correlation, results });
    this.#throttle.charge('consumer_byte_rate', this.#client, bytes);
    this.#applyBackPressure();
  }

  #led(read: KeyRead): LedRead | RequestError {
    try {
      enforce(this.#access.topicIdRejection('consume', read.topicId));
      const partition = ledPartition(this.#context, read);
      enforce(epochFault(read.leaderEpoch, partition.leaderEpoch));
      return { ...read, partition };
    } catch (error) {
      if (error instanceof RequestError) return error;
      throw error;
    }
  }

  #applyBackPressure(): void {
    const isPaused = this.#runningCount >= RUNNING_MAX || this.#throttle.isPaused || !this.#stream.ready();
    if (isPaused === this.#isPaused || this.#isClosed) return;
    this.#isPaused = isPaused;
    if (isPaused) this.#stream.pause();
    else this.#stream.resume();
  }
}
