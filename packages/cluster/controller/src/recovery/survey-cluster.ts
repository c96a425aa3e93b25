import { type NodeId, type Ports, present, RequestError, RpcError } from '@moldau/base';
import type { MetadataHistory, NodeSurvey } from '@moldau/proto';
import { runningNode, type Survivor } from './survivor.ts';

/** More than the brokers and controllers of the largest cluster. */
const ADDRESSES_MAX = 2_000;
const BRIEF = { withSnapshot: false };

/** Where a survey begins. The nodes name each other. */
export interface SurveyStart {
  /** `nodeId` is that of a configured controller. */
  readonly nodes: readonly { readonly address: string; readonly nodeId?: NodeId }[];
  /** Returns the folders of stopped nodes, given the nodes that have answered. */
  readonly folders?: (running: readonly NodeSurvey[]) => Promise<readonly Survivor[]>;
}

export interface SurveyedNode extends NodeSurvey {
  readonly history: MetadataHistory;
  readonly survivor: Survivor;
}

export interface ClusterSurvey {
  readonly nodes: readonly SurveyedNode[];
  /** Why each of the other addresses gave no answer. */
  readonly silences: ReadonlyMap<string, string>;
}

/** Asks every node that can be found. @throws RequestError if one runs, but cannot take part */
export async function surveyCluster(ports: Pick<Ports, 'rpc'>, start: SurveyStart): Promise<ClusterSurvey> {
  const nodes = new Map<string, SurveyedNode>();
  const silences = new Map<string, string>();
  const addresses = new Set(start.nodes.map(({ address }) => address));
  const asked = new Set<string>();

  async function add(survivor: Survivor): Promise<void> {
    const survey = await survivor.survey(BRIEF);
    // One process may have several addresses. A broker of another cluster may have the same id.
    const key = `${survivor.isRunning || survivor.place} ${survey.nodeId} ${survey.self?.directoryId ?? survey.history?.clusterId}`;
    nodes.set(key, { ...survey, history: present(survey.history, 'the history of a node'), survivor });
    for (const { address } of [...survey.brokers, ...survey.voters]) addresses.add(address);
    for (const address of survey.controllerAddresses) addresses.add(address);
  }

  async function ask(address: string): Promise<void> {
    asked.add(address);
    try {
      await add(runningNode(ports, address));
    } catch (cause) {
      if (!(cause instanceof RpcError)) throw cause;
      if (!['refused', 'broken', 'deadline'].includes(cause.code))
        throw new RequestError('INVALID_REQUEST', `${address} runs, but rejects the survey: ${cause.message}`, {
          cause,
        });
      silences.set(address, cause.message);
    }
  }

  async function askNew(): Promise<void> {
    while (asked.size < Math.min(addresses.size, ADDRESSES_MAX))
      await Promise.all([...addresses].filter((address) => !asked.has(address)).map(ask));
  }

  await askNew();
  for (const folder of (await start.folders?.([...nodes.values()])) ?? []) await add(folder);
  await askNew();
  // The controllers are asked last. Otherwise a working quorum could seem to be behind its brokers.
  const controllers = [...nodes.values()].filter(({ isController, survivor }) => isController && survivor.isRunning);
  await Promise.all(controllers.map(({ survivor }) => add(survivor)));
  return { nodes: [...nodes.values()].sort((left, right) => left.nodeId - right.nodeId), silences };
}
