import type { NodeId, Ports } from '@moldau/base';
import type { Admin, Client, ClientErrorCode } from '@moldau/client';
import { topicConfigValue, unelectedOf } from '@moldau/metadata';
import { newestImage, partitionsOf } from '../checkers/partition-state.ts';
import type { Machine } from '../world/machine.ts';
import { controllerAddress } from '../world/names.ts';
import type { World } from '../world/world.ts';
import { clientMachine, expectMoldauError, sleep } from './client-machine.ts';
import { electUncleanly } from './unclean-elections.ts';

/** Expected when the client repeats a change whose response was lost. */
const CODES: readonly ClientErrorCode[] = ['VOTER_NOT_FOUND', 'DUPLICATE_VOTER'];
const LOOK_MS = 300;
const TIMEOUT_MS = 5_000;
/** Probability that the operator acts on a broker without one of its directories: the broker may recover by itself. */
const ACT_SHARE = 0.1;
/** An unanswered request may still take effect within this time. */
const SETTLING_MS = 10_000;

/**
 * Keeps the quorum's voters equal to the intended controllers, and replaces those that lost their disks. Restarts
 * brokers that lack a data directory once their disk works again.
 */
export function operatorMachine(world: World): Machine<Client> {
  return clientMachine(world, 'operator', (client, ports) => {
    operate(world, client.admin(), ports).catch((error: unknown) => world.fail(error));
  });
}

async function operate(world: World, admin: Admin, ports: Ports): Promise<void> {
  const restarted = new Set<NodeId>();
  for (;;) {
    await sleep(ports, LOOK_MS);
    await repairBrokers(world, admin, restarted);
    if (world.bucket) await reviveHeirs(world, admin);
    // In a mixed seed the cluster must restore its voters by itself.
    const [repair] = world.options.mix ? [] : voterRepairs(world);
    if (repair === undefined) continue;
    const { kind, nodeId, directoryId } = repair;
    const voter = { nodeId, directoryId };
    world.votersSettledMs = Infinity;
    try {
      if (kind === 'remove') await admin.removeVoter(voter, { timeoutMs: TIMEOUT_MS });
      else await admin.addVoter({ ...voter, address: controllerAddress(nodeId) }, { timeoutMs: TIMEOUT_MS });
    } catch (error) {
      expectMoldauError(world, error, CODES);
    }
    world.votersSettledMs = world.nowMs + SETTLING_MS;
  }
}

/**
 * A partition that is made from a manifest has one eligible replica until a follower joins. The bucket has all its
 * records. A topic that a point has left out is empty. Without flushes it has no eligible replica after a power loss of
 * all.
 */
async function reviveHeirs(world: World, admin: Admin): Promise<void> {
  const { everKnown, backup } = world.ghost;
  const image = newestImage(world.watch.observation);
  if (image === undefined) return;
  for (const { key, topicId, partition, state } of partitionsOf(image)) {
    // After a recovery of the quorum both lists are empty, until the controller has compared the logs.
    if (state.isr.length + state.elr.length > 0 || unelectedOf(image, state) !== undefined) continue;
    const topic = image.topics.get(topicId)?.name ?? '';
    const isUnflushedHeir = backup.origins.has(topic) && topicConfigValue(image, topic, 'durability') === 'replicated';
    if (everKnown.get(key)?.bornMs || isUnflushedHeir) await electUncleanly(world, admin, { key, topic, partition });
  }
}

/** Restarts brokers whose logs are offline. If a flipped bit keeps a directory unusable after that, gives it up. */
async function repairBrokers(world: World, admin: Admin, restarted: Set<NodeId>): Promise<void> {
  for (const [brokerId, machine] of world.brokers) {
    const missesLogs = machine.node?.health().some(({ name, ok }) => name === 'logs' && !ok);
    if (missesLogs === false) restarted.delete(brokerId);
    if (!missesLogs || machine.stopping || machine.held || machine.disk.isFailing) continue;
    if (!world.random.chance(ACT_SHARE)) continue;
    if (restarted.has(brokerId) && machine.disk.isRotten) await giveUpDirectories(world, admin, brokerId);
    else {
      restarted.add(brokerId);
      machine.stop(() => world.startLater(machine, 0));
    }
  }
}

async function giveUpDirectories(world: World, admin: Admin, brokerId: NodeId): Promise<void> {
  try {
    for (const { path, problem } of await admin.describeLogDirs(brokerId, { timeoutMs: TIMEOUT_MS }))
      if (problem !== '') await admin.replaceLogDir(brokerId, path, { timeoutMs: TIMEOUT_MS });
  } catch (error) {
    // The directory works again.
    expectMoldauError(world, error, ['INVALID_REQUEST']);
  }
}

/** Returns the changes that bring the voter set to its target: controllers to add and to remove. */
function voterRepairs(
  world: World,
): { readonly kind: 'add' | 'remove'; readonly nodeId: NodeId; readonly directoryId: string }[] {
  const { quorum } = world.watch.observation;
  const leader = quorum.find(({ role }) => role === 'leader');
  if (leader === undefined) return [];
  const repairs: ReturnType<typeof voterRepairs> = [];
  for (const { nodeId, directoryId } of leader.voters) {
    const own = quorum.find((view) => view.nodeId === nodeId);
    // The node now runs with another directory, so the voter's directory is gone for good.
    const isGone = own !== undefined && own.directoryId !== directoryId;
    if (isGone || world.dismissed.has(nodeId)) repairs.push({ kind: 'remove', nodeId, directoryId });
  }
  for (const { nodeId, directoryId } of quorum) {
    const isVoter = leader.voters.some((voter) => voter.nodeId === nodeId);
    if (!isVoter && !world.dismissed.has(nodeId)) repairs.push({ kind: 'add', nodeId, directoryId });
  }
  return repairs;
}
