/** Decides from a survey what a recovery does. */
import { counted, type NodeId, RequestError } from '@moldau/base';
import { brokersText, compareHistories, recoveryOffsetOf } from '@moldau/metadata';
import type { QuorumPeer } from '@moldau/proto';
import { VOTERS_MAX } from '@moldau/raft';
import type { ClusterSurvey, SurveyedNode, SurveyStart } from './survey-cluster.ts';

export interface RecoveryPlan {
  /**
   * - `found`: a new quorum begins with the metadata of the source
   * - `resume`: an earlier run has installed its quorum on the source, and that quorum has not begun its work
   * - `join`: the source is in a recovered quorum that has its majority. The other controllers join it
   */
  readonly kind: 'found' | 'resume' | 'join';
  /** The node with the newest metadata. */
  readonly source: SurveyedNode;
  readonly nodes: readonly SurveyedNode[];
  /** The voters at the end, in the order of their ids. */
  readonly controllers: readonly SurveyedNode[];
  readonly silent: readonly SilentNode[];
}

interface SilentNode {
  readonly nodeId: NodeId;
  readonly isController: boolean;
  readonly address: string;
  readonly reason: string;
}

/**
 * @param options.from a node of the history to recover, if the nodes have several
 * @throws RequestError if no recovery is needed or possible
 */
export function planRecovery(
  survey: ClusterSurvey,
  options: Pick<SurveyStart, 'nodes'> & { readonly from?: NodeId | undefined },
): RecoveryPlan {
  const { nodes } = survey;
  const anchor = anchorOf(survey, options.from);
  const heirs = nodes.filter((node) => includes(node, anchor)).sort(newestFirst);
  const controllers = nodes.filter(({ isController, survivor }) => isController && survivor.install !== undefined);
  const newest = heirs[0] ?? anchor;
  const { recoveryId } = newest.history;
  const current = heirs.filter((node) => node.isController && node.history.recoveryId === recoveryId);
  const hasBegun = recoveryId === '' || newest.history.offset > recoveryOffsetOf(recoveryId);
  // Until a recovered quorum has begun, a voter counts that has still to be installed.
  const members = controllers.filter((node) => !hasBegun || node.recoveryId === recoveryId);
  const working =
    current.find(({ hasQuorum }) => hasQuorum) ?? current.slice(0, 1).find((node) => hasMajority(node, members));
  if (working !== undefined && recoveryId === '') throw notLost(working, nodes);
  const leased = nodes.find(
    (node) => node.hasQuorum && !node.isController && node.history.recoveryId === recoveryId && includes(newest, node),
  );
  if (working === undefined && leased !== undefined)
    throw refusal(
      `broker ${leased.nodeId} has heard from an active controller within its session. If that one has just stopped, try again in a few seconds`,
    );
  const served = nodes.find((node) => node.hasQuorum && node.topicCount > 0 && isEstranged(node, newest));
  if (served !== undefined)
    throw refusal(
      `${describe(served)}, and works with an active quorum that this would replace. If that is another cluster, correct controller.quorum.voters and --node. To give up its topics, stop its brokers first`,
    );
  checkControllers(controllers);
  const kind = working === undefined ? 'found' : hasBegun ? 'join' : 'resume';
  const source = working ?? newest;
  return { kind, source, nodes, controllers, silent: silentNodes(survey, source, options.nodes) };
}

/**
 * Returns a node that tells which history is the cluster's. Brokers come first: they have the records, and only committed
 * metadata. Emptied nodes found a history of their own, which has no topics.
 */
function anchorOf({ nodes, silences }: ClusterSurvey, from: NodeId | undefined): SurveyedNode {
  const copies = nodes.filter(({ history }) => history.clusterId !== '').sort(newestFirst);
  const named = copies.filter(({ nodeId }) => from === undefined || nodeId === from);
  const brokers = preferring(named, ({ isController }) => !isController);
  const tips = brokers.filter((node, index) => !brokers.slice(0, index).some((newer) => includes(newer, node)));
  const withTopics = (node: SurveyedNode) => node.topicCount > 0;
  const unrelated = named.filter((node) => withTopics(node) && !tips.some((tip) => includes(tip, node)));
  const [anchor, rival] = preferring(tips.some(withTopics) ? tips : [...tips, ...unrelated.slice(0, 1)], withTopics);
  if (anchor === undefined) {
    const reasons = [...silences].map(([address, reason]) => `; ${address}: ${reason}`).join('');
    const who = from === undefined ? 'no node' : `no node ${from}`;
    throw refusal(
      `${who} with metadata was found. Name a broker with --config or --node, or a folder with --folder${reasons}`,
    );
  }
  // The logs of two controllers of one history may differ in their uncommitted ends.
  const isOneQuorum =
    anchor.isController &&
    anchor.history.clusterId === rival?.history.clusterId &&
    anchor.history.marks[0]?.id === rival.history.marks[0]?.id;
  if (rival !== undefined && !isOneQuorum)
    throw refusal(
      `the nodes have different histories: ${describe(anchor)}, and ${describe(rival)}. Choose one with --from ID`,
    );
  return copies.find((node) => !node.isController && includes(node, anchor)) ?? anchor;
}

function hasMajority({ voters }: SurveyedNode, members: readonly SurveyedNode[]): boolean {
  const found = voters.filter(({ directoryId }) => members.some(({ self }) => self?.directoryId === directoryId));
  return found.length * 2 > voters.length;
}

/** Whether the node is a broker whose history the other node does not continue. */
function isEstranged(node: SurveyedNode, other: SurveyedNode): boolean {
  return !node.isController && compareHistories(other.history, node.history) === 'differs';
}

function notLost(working: SurveyedNode, nodes: readonly SurveyedNode[]): RequestError {
  const { nodeId, hasQuorum } = working;
  const state = hasQuorum
    ? `controller ${nodeId} is active`
    : 'a majority of its voters has its data. Start them, and check the network between them';
  // An emptied broker joins an empty quorum, and neither knows the brokers that have the records.
  const asked = nodes.filter(({ isController }) => !isController).map((node) => node.nodeId);
  const hint = `. It has ${counted(working.topicCount, 'topic')}, and ${asked.length === 0 ? 'no broker' : brokersText(asked)} answered. If emptied controllers have founded it, name a broker that has its data with --node`;
  const ids = nodes.filter((node) => isEstranged(node, working)).map((node) => node.nodeId);
  const others = `. Another history is on ${brokersText(ids)}. Such a broker joins only on new directories: keep its old ones`;
  return refusal(`the quorum is not lost: ${state}${ids.length > 0 ? others : hint}`);
}

function checkControllers(controllers: readonly SurveyedNode[]): void {
  if (controllers.length === 0)
    throw refusal('no controller was found for the new quorum. Start at least one; its disk may be empty');
  if (controllers.length > VOTERS_MAX)
    throw refusal(`a quorum has at most ${VOTERS_MAX} voters: stop the other controllers`);
  const twin = controllers.find(({ nodeId }, index) => controllers[index + 1]?.nodeId === nodeId);
  if (twin !== undefined) throw refusal(`two controllers have the id ${twin.nodeId}: stop one`);
}

function silentNodes(
  { nodes, silences }: ClusterSurvey,
  source: SurveyedNode,
  named: SurveyStart['nodes'],
): SilentNode[] {
  const silent = (peers: readonly Pick<QuorumPeer, 'nodeId' | 'address'>[], isController: boolean): SilentNode[] =>
    [...new Map(peers.map(({ nodeId, address }) => [nodeId, address]))]
      .filter(
        ([id]) =>
          !nodes.some((node) => node.nodeId === id && node.isController === isController && !node.survivor.mayBeCopy),
      )
      .map(([nodeId, address]) => ({
        nodeId,
        isController,
        address,
        reason: silences.get(address) ?? 'another node answers there',
      }));
  const configured = named.flatMap(({ nodeId, address }) => (nodeId === undefined ? [] : [{ nodeId, address }]));
  return [...silent(source.brokers, false), ...silent([...nodes.flatMap(({ voters }) => voters), ...configured], true)];
}

function includes(node: SurveyedNode, other: SurveyedNode): boolean {
  return compareHistories(node.history, other.history) === 'includes';
}

/** Raft's order of logs. A recovery raises the term. */
function newestFirst({ history: left }: SurveyedNode, { history: right }: SurveyedNode): number {
  return right.epoch - left.epoch || right.offset - left.offset;
}

function preferring<T>(all: readonly T[], isPreferred: (each: T) => boolean): readonly T[] {
  return all.some(isPreferred) ? all.filter(isPreferred) : all;
}

function describe({ nodeId, history, topicCount }: SurveyedNode): string {
  return `node ${nodeId} has cluster ${history.clusterId} at offset ${history.offset} (topics: ${topicCount})`;
}

function refusal(message: string): RequestError {
  return new RequestError('INVALID_REQUEST', message);
}
