/** Makes the record in the source follow the one in the target. */
import { present, type RpcChannel } from '@moldau/base';
import { type Client, MoldauError } from '@moldau/client';
import { askLeaders, partitionKey, partsOf } from '@moldau/client/parts';
import {
  AlterMirrorRequest,
  type MirrorFence,
  type MirrorSourceRequest,
  type MirrorSourceResponse,
} from '@moldau/proto';
import { type Call, type Clusters, failureOf, hasCode } from '../cluster/call.ts';
import { askSource } from '../cluster/source-questions.ts';
import { partitionsOf } from '../cluster/topics.ts';
import type { Runner, SourceFence } from '../link/move.ts';

/** The record of a mirror in its source. */
export class SourceRecord {
  /** That of the source's fence when it last answered. */
  generation = 0;
  /** That of the last takeover in the source, if a failback has lifted its fence; otherwise 0. */
  takeoverGeneration = 0;
  readonly #source: Client;
  readonly #clusterId: string;
  readonly #key: Pick<AlterMirrorRequest, 'name' | 'peerClusterId'>;

  private constructor(source: Client, of: Readonly<Record<'name' | 'sourceClusterId' | 'peerClusterId', string>>) {
    this.#source = source;
    this.#clusterId = of.sourceClusterId;
    this.#key = { name: of.name, peerClusterId: of.peerClusterId };
  }

  /** Returns undefined for Apache Kafka, and for a Moldau cluster that is too old. @throws MoldauError */
  static async open(
    { source, target }: Clusters,
    link: Readonly<Record<'name' | 'sourceClusterId', string>>,
    call: Call,
  ): Promise<SourceRecord | undefined> {
    const { clusterId: peerClusterId } = await target.admin().describeCluster(call);
    const record = new SourceRecord(source, { ...link, peerClusterId });
    try {
      await record.alter({}, call);
      return record;
    } catch (error) {
      if (hasCode(error, 'UNSUPPORTED_VERSION')) return undefined;
      throw error;
    }
  }

  /** @throws MoldauError */
  async alter(fields: Partial<AlterMirrorRequest>, call: Call): Promise<void> {
    const value = AlterMirrorRequest.create({ ...this.#key, ...fields });
    const { altered } = await this.#askAny({ kind: 'alter', value }, call);
    if (value.validateOnly) return;
    const { fence, target } = altered?.record ?? {};
    this.generation = fence?.generation ?? 0;
    this.takeoverGeneration = fence?.state === 'open' ? (target?.takeoverGeneration ?? 0) : 0;
  }

  /** @throws MoldauError */
  async follow(value: MirrorFence, call: Call): Promise<void> {
    if (this.generation !== value.generation) await this.alter({ change: { kind: 'fence', value } }, call);
  }

  /** Resolves when every leader has the fence. Returns the ends, or why they may still grow. @throws MoldauError */
  async confirm({ generation }: MirrorFence, call: Call): Promise<ReadonlyMap<string, number> | string> {
    const asked = { ...this.#key, generation };
    const { topics } = await this.#askAny({ kind: 'ends', value: { ...asked, partitions: [] } }, call);
    const results = await askLeaders(partsOf(this.#source), topics.flatMap(partitionsOf), {
      ...call,
      what: 'confirmation of the fence',
      call: async (channel, partitions, timeoutMs) =>
        (await this.#ask(channel, { kind: 'ends', value: { ...asked, partitions } }, { timeoutMs })).ends,
    });
    const [open] = [...results].find(([, { openTransactions }]) => openTransactions > 0) ?? [];
    if (open !== undefined) return `${partitionKey(open)} has an open transaction`;
    return new Map([...results].map(([at, { endOffset }]) => [partitionKey(at), endOffset]));
  }

  #askAny(question: MirrorSourceRequest['question'], call: Call): Promise<MirrorSourceResponse> {
    return partsOf(this.#source).calls.any((channel, limits) => this.#ask(channel, question, limits), call);
  }

  #ask(
    channel: RpcChannel,
    question: MirrorSourceRequest['question'],
    limits: Parameters<RpcChannel['call']>[2],
  ): Promise<MirrorSourceResponse> {
    return askSource(channel, { clusterId: this.#clusterId, question }, limits);
  }
}

export function recordFence(runner: Runner, record: SourceRecord): SourceFence {
  const { control, name, note } = runner;
  return {
    async finalEnds(call) {
      const fence = present(control.state.wantedFence, 'the fence of a handover');
      await record.follow(fence, call);
      return await record.confirm(fence, call);
    },
    async abort(failure, call) {
      try {
        // First, or another runner could commit while the source is open.
        await control.proceed('abort', call, { failure });
        // An interrupted transition of this process may have begun another turn, which only that response has shown.
        if (control.state.phase === 'handing-over') await control.proceed('abort', call, { failure });
        await informSource(runner, call);
      } catch (error) {
        const { message } = failureOf(error, undefined);
        note(
          `the source may still be read-only (${message}). A copier ends the failover when both clusters answer. If this cluster is gone for good, run this on the source: moldau mirror open ${name}`,
        );
      }
    },
  };
}

/**
 * Brings the target's last decision to the source. Returns its record; undefined if it can have none.
 *
 * @param isPromised whether an operator was told that a copier would fence the source
 * @throws MoldauError
 */
export async function informSource(runner: Runner, call: Call, isPromised = false): Promise<SourceRecord | undefined> {
  const { source, target, control, store, name } = runner;
  const { wantedFence, isFenceDue } = control.state;
  if (wantedFence === undefined) return undefined;
  if (source === undefined) throw new MoldauError('INVALID_ARGUMENT', 'this command has no login at the source');
  const record = await SourceRecord.open({ source, target }, store.link(name), call);
  if (record === undefined) {
    // After an upgrade of the source, this old decision must not close it.
    await control.tryTo('leave-source', { failure: isPromised ? 'the source can have no fence' : '' }, call);
    return undefined;
  }
  if (isFenceDue || record.generation < wantedFence.generation) await record.follow(wantedFence, call);
  if (isFenceDue && record.generation > control.state.generation)
    throw new MoldauError('POLICY_VIOLATION', `the source has a later fence of mirror ${name} than this cluster knows`);
  if (isFenceDue) await control.tryTo('followed', { generation: wantedFence.generation }, call);
  return record;
}
