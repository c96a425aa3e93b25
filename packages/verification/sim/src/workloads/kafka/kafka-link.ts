import {
  type ByteStream,
  type ByteStreamEvents,
  errorNumber,
  type Ports,
  type Random,
  type RpcCloseReason,
  randomInteger,
} from '@moldau/base';
import {
  type Api,
  type ApiVersionRange,
  apiVersions,
  decodeResponse,
  encodeRequest,
  FrameSplitter,
  parseVersions,
  type RequestInput,
  type ResponseOf,
  responseCorrelationId,
} from '@moldau/kafka-protocol';

/** Larger than any response of a simulated broker. */
const FRAME_BYTES_MAX = 32 * 1024 * 1024;
const NEGOTIATION_MS = 3_000;
const CORRELATION_NEAR_END = 2 ** 31 - 4;
const NO_VERSION_MAX = 1_000;
const UNSUPPORTED_VERSION = errorNumber('UNSUPPORTED_VERSION');

/** The connection is lost, and so are all outstanding responses. */
export class LinkLost extends Error {
  override readonly name = 'LinkLost';
}

export type KafkaClientPorts = Pick<Ports, 'byteStreams' | 'timers' | 'clock' | 'checksum'>;

/** State that all connections of one client share. */
export interface KafkaClientSide {
  readonly ports: KafkaClientPorts;
  readonly random: Random;
  readonly clientId: string;
  readonly versions: SpokenVersions;
  /** Whether the client uses the newest version that both sides know, like a current client. */
  readonly isNewest: boolean;
  /** If set, connections start just below the highest correlation id. Called for each response after the wrap. */
  readonly onCorrelationWrapped: (() => void) | undefined;
}

interface Waiting {
  readonly take: (frame: Uint8Array) => void;
  readonly fail: (error: LinkLost) => void;
}

interface AskOptions {
  readonly timeoutMs: number;
  /** First version whose request can carry what the client needs to send. */
  readonly versionMin?: number;
  /** Last version whose request does not need data that the client lacks. */
  readonly versionMax?: number;
}

/**
 * The version that one client uses for each API. The client picks it at random on first use, among the versions that
 * both sides know, as if it were an older or newer client. Over all seeds, every version is used.
 */
export type SpokenVersions = Map<number, number>;

/** One connection of a Kafka client. */
export class KafkaLink implements ByteStreamEvents {
  readonly #timers: Ports['timers'];
  readonly #random: Random;
  readonly #clientId: string;
  readonly #stream: ByteStream;
  readonly #splitter = new FrameSplitter(FRAME_BYTES_MAX);
  /** Requests by correlation id, in the order in which they were sent and will be answered. */
  readonly #waiting = new Map<number, Waiting>();
  readonly #versions: SpokenVersions;
  readonly #isNewest: boolean;
  readonly #ready: Promise<readonly ApiVersionRange[]>;
  readonly #onCorrelationWrapped: (() => void) | undefined;
  #correlation: number;
  #isLost = false;

  constructor(of: KafkaClientSide, address: string) {
    const { ports, random, clientId, versions, isNewest } = of;
    this.#timers = ports.timers;
    this.#random = random;
    this.#clientId = clientId;
    this.#versions = versions;
    this.#isNewest = isNewest;
    this.#onCorrelationWrapped = of.onCorrelationWrapped;
    this.#correlation = of.onCorrelationWrapped === undefined ? 0 : CORRELATION_NEAR_END;
    this.#stream = ports.byteStreams.connect(address, this);
    this.#ready = this.#negotiate();
    // Callers of `ask` get the error. There may be none yet.
    this.#ready.catch(() => undefined);
  }

  get isLost(): boolean {
    return this.#isLost;
  }

  /**
   * Sends requests in the order of the calls, without waiting for earlier responses.
   *
   * @throws LinkLost if the connection is lost, or if the time is up, which also closes the connection
   */
  async ask<A extends Api>(
    api: A,
    request: (version: number) => RequestInput<A>,
    { timeoutMs, versionMin = 0, versionMax = NO_VERSION_MAX }: AskOptions,
  ): Promise<ResponseOf<A>> {
    const version = Math.min(Math.max(this.#versionOf(api, await this.#ready), versionMin), versionMax);
    return this.#exchange(api, version, request(version), timeoutMs);
  }

  /** Returns the version in which this client uses the API. */
  async versionOf(api: Api): Promise<number> {
    return this.#versionOf(api, await this.#ready);
  }

  onBytes(bytes: Uint8Array): void {
    this.#splitter.append(bytes);
    for (let frame = this.#splitter.next(); frame !== undefined; frame = this.#splitter.next()) {
      const correlationId = responseCorrelationId(frame);
      const [first] = this.#waiting.keys();
      if (first !== correlationId) throw new Error(`response ${correlationId} arrived, expected ${first}`);
      const waiting = this.#waiting.get(correlationId);
      this.#waiting.delete(correlationId);
      if (correlationId < 0) this.#onCorrelationWrapped?.();
      waiting?.take(frame);
    }
  }

  onReady(): void {
    // These clients send little, so they need no back-pressure.
  }

  onClose(reason: RpcCloseReason): void {
    this.#lose(reason.message);
  }

  close(): void {
    this.#stream.end();
    this.#lose('closed by the client');
  }

  /** Asks for the served API versions, in a random version of the request itself. */
  async #negotiate(): Promise<readonly ApiVersionRange[]> {
    const software = { clientSoftwareName: 'moldau-sim', clientSoftwareVersion: '1.0' };
    const { min, max } = parseVersions(apiVersions.versions);
    const version = randomInteger(this.#random, min, max + 1);
    const request = version >= 3 ? software : {};
    const response = await this.#exchange(apiVersions, version, request, NEGOTIATION_MS);
    if (response.errorCode !== 0)
      throw new Error(`ApiVersions version ${version} failed with error ${response.errorCode}`);
    return response.apiKeys;
  }

  #versionOf(api: Api, served: readonly ApiVersionRange[]): number {
    const known = this.#versions.get(api.key);
    if (known !== undefined) return known;
    const range = served.find(({ apiKey }) => apiKey === api.key);
    if (range === undefined) throw new Error(`${api.name} is not supported by the broker (${UNSUPPORTED_VERSION})`);
    const { min, max } = parseVersions(api.versions);
    const end = Math.min(max, range.maxVersion) + 1;
    const drawn = randomInteger(this.#random, Math.max(min, range.minVersion), end);
    const version = this.#isNewest ? end - 1 : drawn;
    this.#versions.set(api.key, version);
    return version;
  }

  #exchange<A extends Api>(
    api: A,
    apiVersion: number,
    request: RequestInput<A>,
    timeoutMs: number,
  ): Promise<ResponseOf<A>> {
    if (this.#isLost) return Promise.reject(new LinkLost('the connection is lost'));
    // After 2^31 - 1 the ids are negative, as in Kafka's Java client.
    this.#correlation = (this.#correlation + 1) | 0;
    const correlationId = this.#correlation;
    this.#stream.write(encodeRequest(api, { apiVersion, correlationId, clientId: this.#clientId }, request));
    return new Promise((resolve, reject) => {
      const timer = this.#timers.after(timeoutMs, () => {
        this.#stream.destroy();
        this.#lose(`${api.name} was not answered in ${timeoutMs} ms`);
      });
      this.#waiting.set(correlationId, {
        take: (frame) => {
          timer.cancel();
          resolve(decodeResponse(api, apiVersion, frame));
        },
        fail: (error) => {
          timer.cancel();
          reject(error);
        },
      });
    });
  }

  #lose(why: string): void {
    if (this.#isLost) return;
    this.#isLost = true;
    for (const { fail } of this.#waiting.values()) fail(new LinkLost(why));
    this.#waiting.clear();
  }
}
