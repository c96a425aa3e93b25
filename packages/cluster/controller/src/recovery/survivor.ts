/** The nodes that a recovery reads and changes: running ones by their listeners, stopped ones by their folders. */
import { type NodeId, type Ports, randomUuid, type UnaryMethod } from '@moldau/base';
import { type ClusterImage, decodeSnapshot, EMPTY_IMAGE, surveyOf } from '@moldau/metadata';
import { type InstallQuorumRequest, type NodeSurvey, RecoveryService, type SurveyNodeRequest } from '@moldau/proto';
import { decodeVoters } from '@moldau/raft';
import { QuorumStorage } from '../quorum/quorum-storage.ts';
import { loggedImage } from './logged-image.ts';
import { adoptStagedQuorum, type ControllerFolder, type FolderPorts, namesIn, stageQuorum } from './quorum-folders.ts';

const ASK_TIMEOUT_MS = 10_000;
/** For the calls that carry all metadata. */
const TRANSFER_TIMEOUT_MS = 60_000;

export interface Survivor {
  /** Its address or its folder. */
  readonly place: string;
  readonly isRunning: boolean;
  /** Set for a folder that does not prove that its node is stopped. */
  readonly mayBeCopy?: boolean;
  survey(request: SurveyNodeRequest): Promise<NodeSurvey>;
  /** Absent for a folder that is only read. */
  readonly install?: (request: InstallQuorumRequest) => Promise<unknown>;
}

/** @throws RpcError, RequestError */
export async function callNode<Request, Response>(
  { rpc }: Pick<Ports, 'rpc'>,
  address: string,
  method: UnaryMethod<Request, Response>,
  request: Request,
  timeoutMs: number = ASK_TIMEOUT_MS,
): Promise<Response> {
  const channel = rpc.connect(address, { purpose: 'recovery', clientId: 'quorum-recovery' });
  try {
    return await channel.call(method, request, { timeoutMs });
  } finally {
    channel.close();
  }
}

export function runningNode(ports: Pick<Ports, 'rpc'>, address: string): Survivor {
  return {
    place: address,
    isRunning: true,
    survey: (request) =>
      callNode(
        ports,
        address,
        RecoveryService.surveyNode,
        request,
        request.withSnapshot ? TRANSFER_TIMEOUT_MS : undefined,
      ),
    install: (request) => callNode(ports, address, RecoveryService.installQuorum, request, TRANSFER_TIMEOUT_MS),
  };
}

/** @param nodeId -1 if it is unknown */
export function stoppedBroker(place: string, nodeId: NodeId, image: ClusterImage): Survivor {
  return { place, isRunning: false, survey: async (request) => surveyOf(image, request, { nodeId }) };
}

/**
 * Its methods throw QuorumDirectoryError, or DiskError with the code ELOCKED while the controller runs.
 *
 * @param address where it will listen; without it, the folder is only read
 */
export function stoppedController(ports: FolderPorts, folder: ControllerFolder, address?: string): Survivor {
  const { nodeId, directory } = folder;
  const idIfEmpty = randomUuid(ports.random);
  const open = (name: string) =>
    QuorumStorage.open(ports, {
      directory: `${directory}/${name}`,
      nodeId,
      clusterId: undefined,
      logFileBytes: undefined,
    });

  async function survey(request: SurveyNodeRequest): Promise<NodeSurvey> {
    const names = await namesIn(ports.disk, directory);
    const name = ['quorum-next', 'quorum'].find((each) => names.includes(each));
    const opened = name === undefined ? undefined : await open(name);
    await opened?.storage.close();
    const { directoryId = idIfEmpty, recoveryId = '' } = opened?.storage.meta ?? {};
    const entries = opened?.recovered.entries ?? [];
    const applied = opened?.snapshot === undefined ? EMPTY_IMAGE : decodeSnapshot(opened.snapshot.state);
    const image = loggedImage(applied, (index) => entries[index - (entries[0]?.index ?? 0)]);
    const change = entries.findLast(({ kind }) => kind === 'voters');
    return surveyOf(image, request, {
      nodeId,
      isController: true,
      self: { nodeId, directoryId, address: address ?? '' },
      voters: change === undefined ? (opened?.snapshot?.meta.voters ?? []) : decodeVoters(change.payload),
      recoveryId,
      term: opened?.recovered.hardState.term ?? 0,
    });
  }

  async function install(request: InstallQuorumRequest): Promise<void> {
    await adoptStagedQuorum(ports.disk, directory);
    const { storage } = await open('quorum');
    try {
      const { clusterId, directoryId, recoveryId = '' } = storage.meta;
      // An empty folder gets its id only now.
      const now = { directoryId: clusterId === undefined ? request.surveyedDirectoryId : directoryId, recoveryId };
      await stageQuorum(ports, folder, now, request);
    } finally {
      await storage.close();
    }
    await adoptStagedQuorum(ports.disk, directory);
  }

  return { place: directory, isRunning: false, survey, ...(address !== undefined && { install }) };
}
