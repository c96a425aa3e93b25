/**
 * Lets a recovery replace the quorum of a running controller. The listener stays open meanwhile: a second recovery would
 * take a silent controller for a stopped one.
 */
import { assert, type Ports, present, RequestError, type RpcHandler, type RpcStream, unaryHandler } from '@moldau/base';
import { surveyOf } from '@moldau/metadata';
import { type InstallQuorumRequest, type NodeSurvey, RecoveryService, type SurveyNodeRequest } from '@moldau/proto';
import type { ControllerConfig } from '../config.ts';
import type { RaftQuorumNode } from '../quorum/raft-quorum-node.ts';
import type { QuorumController } from '../quorum-controller.ts';
import { loggedImage } from './logged-image.ts';
import { stageQuorum } from './quorum-folders.ts';

/** A controller with one quorum directory. */
export interface ControllerRun {
  readonly controller: QuorumController;
  readonly quorum: RaftQuorumNode;
  /** Every run has the same methods in the same order. */
  readonly handlers: readonly RpcHandler[];
}

type Addresses = Parameters<RaftQuorumNode['start']>[0];

export class ReplaceableRun {
  readonly #ports: Ports;
  readonly #config: ControllerConfig;
  readonly #open: () => Promise<ControllerRun>;
  readonly #streams = new Set<RpcStream<unknown>>();
  #run: ControllerRun;
  #addresses: Addresses | undefined;
  /** Resolves when the running installation has ended, however it ends. */
  #installing: Promise<unknown> | undefined;
  #isClosed = false;

  constructor(ports: Ports, config: ControllerConfig, first: ControllerRun, open: () => Promise<ControllerRun>) {
    this.#ports = ports;
    this.#config = config;
    this.#run = first;
    this.#open = open;
  }

  get controller(): QuorumController {
    return this.#run.controller;
  }

  get quorum(): RaftQuorumNode {
    return this.#run.quorum;
  }

  handlers(): RpcHandler[] {
    return [
      ...this.#run.handlers.map((handler, index) => this.#ofCurrentRun(handler, index)),
      unaryHandler(RecoveryService.surveyNode, async (request) => {
        while (this.#installing !== undefined) await this.#installing;
        return this.#survey(request);
      }),
      unaryHandler(RecoveryService.installQuorum, async (request) => {
        while (this.#installing !== undefined) await this.#installing;
        const installed = this.#install(request);
        this.#installing = Promise.allSettled([installed]).then(() => {
          this.#installing = undefined;
        });
        await installed;
        return {};
      }),
    ];
  }

  start(addresses: Addresses): void {
    this.#addresses = addresses;
    this.quorum.start(addresses).catch(this.#ports.stopProcess);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    if (this.#installing !== undefined) await this.#installing;
    await this.#closeRun();
  }

  async #closeRun(): Promise<void> {
    // Close the quorum first: batches in flight are still committed, and brokers learn of the next leader.
    await this.quorum.close();
    this.controller.close();
  }

  #survey(request: SurveyNodeRequest): NodeSurvey {
    const { nodeId } = this.#config;
    const { address, voters } = present(this.#addresses, 'the addresses of a controller that listens');
    const { directoryId, machine, recoveryId, state } = this.quorum;
    const image = loggedImage(this.controller.committed, (index) => machine?.entryAt(index));
    return surveyOf(image, request, {
      nodeId,
      isController: true,
      controllerAddresses: voters.map((voter) => voter.address),
      hasQuorum: this.controller.writer.leading,
      self: { nodeId, directoryId, address },
      voters: state.voters,
      recoveryId,
      term: state.term,
    });
  }

  async #install(request: InstallQuorumRequest): Promise<void> {
    const { nodeId, directory, clusterId = request.clusterId } = this.#config;
    if (this.#isClosed) throw new RequestError('INVALID_REQUEST', `controller ${nodeId} is stopping`);
    if (clusterId !== request.clusterId) {
      const message = `controller ${nodeId} has cluster.id=${clusterId}: set it to ${request.clusterId}, and restart it on an empty directory`;
      throw new RequestError('INCONSISTENT_CLUSTER_ID', message);
    }
    if (!(await stageQuorum(this.#ports, this.#config, this.quorum, request))) return;
    const fields = { recoveryId: request.recoveryId, keptIn: `${directory}/quorum-before` };
    this.#ports.logger.warn('a recovery replaces the quorum of this controller', fields);
    try {
      await this.#closeRun();
      this.#run = await this.#open();
    } catch (error) {
      this.#ports.stopProcess(error);
      throw error;
    }
    for (const stream of [...this.#streams]) stream.close();
    this.start(present(this.#addresses, 'the addresses of a controller that listens'));
  }

  #ofCurrentRun(first: RpcHandler, index: number): RpcHandler {
    const current = (): RpcHandler => present(this.#run.handlers[index], 'a handler of each run');
    if ('handle' in first) {
      return unaryHandler(first.method, (request, context) => {
        const handler = current();
        assert('handle' in handler, 'all runs have the same methods');
        return handler.handle(request, context);
      });
    }
    return {
      method: first.method,
      open: (stream, context) => {
        const handler = current();
        assert('open' in handler, 'all runs have the same methods');
        this.#streams.add(stream);
        const events = handler.open(stream, context);
        return {
          onMessage: events.onMessage.bind(events),
          onReady: events.onReady.bind(events),
          onClose: (reason) => {
            this.#streams.delete(stream);
            events.onClose(reason);
          },
        };
      },
    };
  }
}
