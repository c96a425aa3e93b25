import { type NodeId, type Ports, present, RequestError, RpcError, sleep } from '@moldau/base';
import {
  ControllerService,
  ElectLeadersRequest,
  type NodeSurvey,
  RecoveryService,
  type UnelectedPartition,
} from '@moldau/proto';
import type { SurveyedNode } from './survey-cluster.ts';
import { callNode } from './survivor.ts';

const POLL_MS = 250;

type QuorumPorts = Pick<Ports, 'rpc' | 'clock' | 'timers'>;

interface Active {
  readonly address: string;
  readonly leader: NodeSurvey;
  readonly all: readonly NodeSurvey[];
}

/** The last steps of a recovery, which are requests to the new quorum. Each throws RequestError when its time is over. */
export class RecoveredQuorum {
  readonly #ports: QuorumPorts;
  readonly #controllers: readonly SurveyedNode[];
  readonly #waitMs: number;

  constructor(ports: QuorumPorts, controllers: readonly SurveyedNode[], waitMs: number) {
    this.#ports = ports;
    this.#controllers = controllers;
    this.#waitMs = waitMs;
  }

  /** Makes each of the controllers a voter. Returns the ids of all voters. */
  makeVoters(): Promise<NodeId[]> {
    return this.#withActive(async ({ address, leader: { voters }, all }) => {
      for (const self of all.flatMap((each) => each.self ?? [])) {
        const voter = voters.find(({ nodeId }) => nodeId === self.nodeId);
        if (voter?.directoryId === self.directoryId) continue;
        if (voter !== undefined)
          await callNode(this.#ports, address, ControllerService.removeVoter, { ...voter, isReplaced: true });
        await callNode(this.#ports, address, ControllerService.addVoter, self);
      }
      return [...new Set([...voters, ...all].map(({ nodeId }) => nodeId))].sort((left, right) => left - right);
    });
  }

  /** Returns the brokers that run, but have no lease from this quorum when the time is over. */
  async awaitBrokers(brokers: readonly SurveyedNode[], recoveryId: string): Promise<NodeId[]> {
    const { clock, timers } = this.#ports;
    let waiting = brokers;
    for (const endMs = clock.nowMs() + this.#waitMs; ; await sleep(timers, POLL_MS)) {
      const areApart = await Promise.all(waiting.map((broker) => runsApart(broker, recoveryId)));
      waiting = waiting.filter((_, index) => areApart[index]);
      if (waiting.length === 0 || clock.nowMs() >= endMs) return waiting.map(({ nodeId }) => nodeId);
    }
  }

  /** Returns the partitions that have no leader when the logs of these brokers have been compared. */
  async awaitElections(brokerIds: readonly NodeId[]): Promise<readonly UnelectedPartition[]> {
    const { clock, timers } = this.#ports;
    for (const endMs = clock.nowMs() + this.#waitMs; ; await sleep(timers, POLL_MS)) {
      const partitions = await this.#unelected();
      const isOpen = partitions.some(
        ({ reason, silentIds }) => reason === '' || silentIds.some((id) => brokerIds.includes(id)),
      );
      if (!isOpen || clock.nowMs() >= endMs) return partitions;
    }
  }

  /** Requests unclean elections. Returns the partitions that still have no leader. */
  async electBest(partitions: readonly UnelectedPartition[]): Promise<readonly UnelectedPartition[]> {
    const request = ElectLeadersRequest.create({ unclean: true, partitions });
    await this.#withActive(({ address }) => callNode(this.#ports, address, ControllerService.electLeaders, request));
    return await this.#unelected();
  }

  async #unelected(): Promise<readonly UnelectedPartition[]> {
    const list = ({ address }: Active) => callNode(this.#ports, address, RecoveryService.listUnelected, {});
    return (await this.#withActive(list)).partitions;
  }

  async #withActive<T>(work: (active: Active) => Promise<T>): Promise<T> {
    const { clock, timers } = this.#ports;
    for (const endMs = clock.nowMs() + this.#waitMs; ; await sleep(timers, POLL_MS)) {
      try {
        const all = await Promise.all(
          this.#controllers.map(({ survivor }) => survivor.survey({ withSnapshot: false })),
        );
        const leader = all.find(({ hasQuorum }) => hasQuorum);
        if (leader === undefined) throw new RequestError('NOT_CONTROLLER', 'no controller is active');
        const { survivor } = present(this.#controllers[all.indexOf(leader)], 'the active controller');
        return await work({ address: survivor.place, leader, all });
      } catch (cause) {
        if (!(cause instanceof RpcError || cause instanceof RequestError)) throw cause;
        if (clock.nowMs() < endMs) continue;
        const message = `the quorum is installed, but its last steps have failed: ${cause.message}. Check the logs of the controllers, and run the command again`;
        throw new RequestError('REQUEST_TIMED_OUT', message, { cause });
      }
    }
  }
}

async function runsApart({ survivor }: SurveyedNode, recoveryId: string): Promise<boolean> {
  try {
    const { hasQuorum, history } = await survivor.survey({ withSnapshot: false });
    return !hasQuorum || history?.recoveryId !== recoveryId;
  } catch (error) {
    if (!(error instanceof RpcError)) throw error;
    // A broker that does not answer in time may be busy with the new metadata.
    return error.code !== 'refused';
  }
}
