// A closed connection does not prove that a member has ended: behind a proxy that restarts, it still handles records.
// Only its operating system knows. So each member leaves its id as a note on its machine, and the members there, such
// as its next run, leave the group in its name when its process is gone.
import { type AbortSignalLike, type ErrorCode, isRetriable, NO_ERROR, sleep } from '@moldau/base';
import { ApiService, ConsumerGroupHeartbeatRequest } from '@moldau/proto';
import { MoldauError } from '../../base/errors.ts';
import type { ClientParts } from '../../cluster/client-parts.ts';
import { Coordinator } from '../../cluster/coordinator/coordinator.ts';
import { LEAVE_EPOCH } from './consumer-protocol.ts';
import type { ClientGroupSettings } from './group-settings.ts';
import { codeOf, errorOf, LEAVE_TIMEOUT_MS } from './member-protocol.ts';

/** The first look follows the own join. A group that became empty before it would delay its next rebalance. */
const FIRST_LOOK_MS = 200;
const LOOK_MS = 1000;

/** Removes the members of a group whose processes on this machine have ended. */
export class EndedMembers {
  readonly #source: ClientParts;
  readonly #settings: ClientGroupSettings;
  readonly #signal: AbortSignalLike;
  #noted: { readonly memberId: string; readonly takeBack: (() => void) | undefined } | undefined;

  constructor(source: ClientParts, settings: ClientGroupSettings, signal: AbortSignalLike) {
    this.#source = source;
    this.#settings = settings;
    this.#signal = signal;
    signal.addEventListener('abort', () => this.takeNoteBack(), { once: true });
  }

  takeNoteBack(): void {
    this.#noted?.takeBack?.();
    this.#noted = undefined;
  }

  /** Notes the current id of this member. A static member keeps its partitions for its next run, and leaves no note. */
  note(memberId: string): void {
    if (memberId === '' || memberId === this.#noted?.memberId) return;
    if (this.#settings.instanceId !== '' || this.#signal.aborted) return;
    this.#noted?.takeBack?.();
    this.#noted = { memberId, takeBack: this.#source.ports.processNotes?.leave(this.#subject, memberId) };
  }

  /** Runs until `stop` aborts, or until this member has failed. */
  async watch(stop: AbortSignalLike, hasFailed: () => boolean): Promise<void> {
    const { processNotes, timers, logger } = this.#source.ports;
    if (processNotes === undefined) return;
    const { groupId: group } = this.#settings;
    const coordinator = new Coordinator(this.#source, group);
    for (let waitMs = FIRST_LOOK_MS; !stop.aborted; waitMs = LOOK_MS) {
      await sleep(timers, waitMs, stop);
      if (stop.aborted || hasFailed()) return;
      try {
        for (const note of await processNotes.ofEnded(this.#subject)) {
          const code = await this.#remove(coordinator, note.text);
          if (code !== undefined && isRetriable(code)) break;
          note.discard();
          logger.info('consumer.ended_member_reported', { group, memberId: note.text, code });
        }
      } catch (error) {
        if (!(error instanceof MoldauError)) throw error;
        logger.debug('consumer.leave_unanswered', { group, code: error.code });
      }
    }
  }

  get #subject(): string {
    return `${this.#source.metadata.clusterId} ${this.#settings.groupId}`;
  }

  async #remove(coordinator: Coordinator, memberId: string): Promise<ErrorCode | undefined> {
    const { groupId, groupProtocol } = this.#settings;
    const limits = { timeoutMs: LEAVE_TIMEOUT_MS, signal: this.#signal };
    const members = [{ memberId, instanceId: '', hasEnded: true }];
    const left = await coordinator.ask(ApiService.leaveGroup, { groupId, members }, codeOf, limits);
    const code = errorOf(left.errorCode) ?? errorOf(left.memberErrorCodes[0] ?? NO_ERROR);
    if (code !== 'UNKNOWN_MEMBER_ID' || groupProtocol !== 'consumer' || this.#source.calls.protocol !== 'kafka')
      return code;
    // Apache Kafka may take that request only for classic members. This one cannot tell it the reason.
    const request = ConsumerGroupHeartbeatRequest.create({ groupId, memberId, memberEpoch: LEAVE_EPOCH });
    return errorOf(codeOf(await coordinator.ask(ApiService.consumerGroupHeartbeat, request, codeOf, limits)));
  }
}
