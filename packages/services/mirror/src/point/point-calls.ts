/** The calls about cuts and consistent points. All throw MoldauError. */
import { present } from '@moldau/base';
import type { Client } from '@moldau/client';
import { askMetadata, errorFromCall, MIRROR_GUARD, partsOf, unlessError } from '@moldau/client/parts';
import {
  AlterMirrorPointRequest,
  type AlterMirrorPointResponse,
  type Cut,
  type CutRequest,
  MirrorApiService,
  type MirrorLink,
} from '@moldau/proto';
import type { Call, Clusters } from '../cluster/call.ts';
import { askSource } from '../cluster/source-questions.ts';

type Named = Pick<MirrorLink, 'name' | 'sourceClusterId'>;

export type StoredPoint = Pick<AlterMirrorPointResponse, 'number' | 'timeMs' | 'marks' | 'positions' | 'leftOutTopics'>;

const NO_POINT: StoredPoint = { number: 0, timeMs: 0, marks: [], positions: [], leftOutTopics: [] };

/** A target below level 19 has no point. */
export async function readPoint(target: Client, link: Named, call: Call): Promise<StoredPoint> {
  return (await unlessError('UNSUPPORTED_VERSION', alterPoint(target, link, {}, call))) ?? NO_POINT;
}

export function alterPoint(
  target: Client,
  { name, sourceClusterId: peerClusterId }: Named,
  change: Partial<Pick<AlterMirrorPointRequest, 'firstMarks' | 'next'>>,
  call: Call,
): Promise<AlterMirrorPointResponse> {
  const request = AlterMirrorPointRequest.create({ name, peerClusterId, ...change, guard: call[MIRROR_GUARD] });
  return partsOf(target).calls.any(
    (channel, limits) => channel.call(MirrorApiService.alterMirrorPoint, request, limits),
    call,
  );
}

/** Whether both are Moldau clusters at level 19 or above. */
export async function allowPoints({ source, target }: Clusters, link: Named, call: Call): Promise<boolean> {
  if ((await unlessError('UNSUPPORTED_VERSION', alterPoint(target, link, {}, call))) === undefined) return false;
  const clusterId = link.sourceClusterId;
  const question = { kind: 'cut', value: { scope: undefined, topicIds: [], isCheck: true } } as const;
  const asked = partsOf(source).calls.any(
    (channel, limits) => askSource(channel, { clusterId, question }, limits),
    call,
  );
  // Release 0.3.0 takes a question that it does not know for none.
  return (await unlessError('INVALID_REQUEST', unlessError('UNSUPPORTED_VERSION', asked))) !== undefined;
}

/** Asks the one broker of the source that makes cuts. It is looked up again after each failure. */
export class CutSource {
  readonly #source: Client;
  readonly #clusterId: string;
  #address: string | undefined;

  constructor(source: Client, { sourceClusterId }: Named) {
    this.#source = source;
    this.#clusterId = sourceClusterId;
  }

  async ask(value: CutRequest, call: Call): Promise<Cut> {
    this.#address ??= await this.#lookUp(call);
    // A cut waits, like a member that joins its group, and must not hold up the calls behind it.
    const channel = partsOf(this.#source).connections.channel(this.#address, 'coordinator');
    const limits = { timeoutMs: call.timeoutMs, ...(call.signal && { signal: call.signal }) };
    try {
      const { cut } = await askSource(
        channel,
        { clusterId: this.#clusterId, question: { kind: 'cut', value } },
        limits,
      );
      return present(cut, 'the cut');
    } catch (error) {
      this.#address = undefined;
      throw errorFromCall(error);
    }
  }

  async #lookUp(call: Call): Promise<string> {
    const { brokers } = await askMetadata(partsOf(this.#source), { topics: [], brokersOnly: true }, call);
    const [first] = brokers.toSorted((left, right) => left.brokerId - right.brokerId);
    return present(first, 'a broker of the source').grpcAddress;
  }
}
