import { type NodeId, present, type UnaryMethod } from '@moldau/base';
import { type ClusterProblem, ControllerService, TimelineService } from '@moldau/proto';
import { AUTO_REPAIR, REPAIR_PAUSED_UNTIL } from '@moldau/settings';
import { describe, expect, test } from 'vitest';
import { ControllerNode, TestBroker, World } from '../world.ts';

/** Three controllers, or more. One of the followers is the subject. */
class Quorum {
  readonly world: World;
  readonly #caller: TestBroker;
  nodeId: NodeId = -1;

  private constructor(world: World) {
    this.world = world;
    this.#caller = new TestBroker(world, 1);
  }

  static async start({ configs = {}, ids = [11, 12, 13] } = {}): Promise<Quorum> {
    const quorum = new Quorum(new World(1, ids, { initialConfigs: new Map(Object.entries(configs)) }));
    const { world } = quorum;
    await world.startAll();
    await world.settle(quorum.#caller.boot());
    const active = await world.activeNode();
    await world.run(1_000);
    quorum.nodeId = active.nodeId === 12 ? 13 : 12;
    return quorum;
  }

  get node(): ControllerNode {
    return present(this.world.nodes.get(this.nodeId), 'the subject');
  }

  /** The directory with which a controller votes. */
  vote(nodeId = this.nodeId): string | undefined {
    const voters = this.world.active?.controller?.inspect().quorum.voters;
    return voters?.find((voter) => voter.nodeId === nodeId)?.directoryId;
  }

  /** Returns a node with an empty disk, which does not run yet. */
  spare({
    nodeId = this.nodeId,
    host = `controller-${nodeId}`,
    advertised = `${host}:9090`,
  }: {
    nodeId?: NodeId;
    host?: string;
    advertised?: string;
  } = {}): ControllerNode {
    const initialVoters = [...this.world.nodes.values()].map((each) => ({
      nodeId: each.nodeId,
      address: each.address,
    }));
    return new ControllerNode(this.world, nodeId, { initialVoters, advertisedAddress: advertised }, host);
  }

  /** Runs another disk in the place of its controller, and returns its directory. */
  async swap(node = this.spare()): Promise<string> {
    this.world.nodes.get(node.nodeId)?.kill();
    this.world.nodes.set(node.nodeId, node);
    await this.world.settle(node.start());
    return present(node.controller, 'a started node').inspect().directoryId;
  }

  awaitVote(directoryId: string, withinMs = 6_000): Promise<number> {
    const isClosed = (): boolean => this.world.active?.image.voterSeats.get(this.nodeId)?.openAddress === '';
    return this.world.until('the vote', () => this.vote() === directoryId && isClosed(), withinMs);
  }

  awaitRemoval(): Promise<number> {
    return this.world.until('the removal', () => this.vote() === undefined);
  }

  async elect(): Promise<void> {
    const active = await this.world.activeNode();
    active.kill();
    await this.world.settle(active.start());
    await this.world.activeNode();
  }

  async call<Request, Response>(method: UnaryMethod<Request, Response>, request: Request): Promise<Response> {
    const channel = this.#caller.channel(await this.world.activeNode());
    return await this.world.settle(channel.call(method, request, { timeoutMs: 5_000 }));
  }

  /** Lets enough time pass for any repair, and returns what the active controller then reports. */
  async report(): Promise<readonly ClusterProblem[]> {
    await this.world.run(17_000);
    return (await this.call(TimelineService.readFindings, { groupId: '' })).problems;
  }
}

const saying = (kind: string, cause: string): object[] => [{ kind, cause: expect.stringContaining(cause) }];

describe('voter repair', () => {
  test('a machine is replaced three times within seconds each, and the fourth time waits', async () => {
    const quorum = await Quorum.start();
    for (let count = 0; count < 3; count++) await quorum.awaitVote(await quorum.swap());
    expect(await quorum.report()).toEqual([]);
    const fourth = await quorum.swap();
    await quorum.elect();
    expect(await quorum.report()).toMatchObject(saying('voter-emptied', 'after 3 replacements'));
    await quorum.awaitVote(fourth, 600_000);
  });

  test('two of five emptied controllers both vote again', async () => {
    const quorum = await Quorum.start({ ids: [11, 12, 13, 14, 15] });
    const directoryIds = [await quorum.swap(), await quorum.swap(quorum.spare({ nodeId: 11 }))];
    expect([await quorum.report(), quorum.vote(), quorum.vote(11)]).toEqual([[], ...directoryIds]);
  });

  test.each(
    [1, 2, 3, 4].flatMap(
      (entries) =>
        [
          { entries, mark: 'logEnd' },
          { entries, mark: 'commitIndex' },
        ] as const,
    ),
  )(
    'the next leader completes it when the last one died with $entries entries up to its $mark',
    async ({ entries, mark }) => {
      const quorum = await Quorum.start();
      const index = (): number => quorum.world.active?.controller?.inspect().quorum[mark] ?? 0;
      const end = index() + entries;
      const directoryId = await quorum.swap();
      await quorum.world.until('the entry', () => index() >= end);
      await quorum.elect();
      await quorum.awaitVote(directoryId);
      expect(await quorum.report()).toEqual([]);
    },
  );

  test('a successor that dies between the steps is reported, and the next one gets the vote', async () => {
    const quorum = await Quorum.start();
    await quorum.swap();
    await quorum.awaitRemoval();
    quorum.node.kill();
    await loseLeaderAfterSending(quorum);
    expect(await quorum.report()).toMatchObject(saying('voter-emptied', 'fell silent'));
    await quorum.awaitVote(await quorum.swap());
  });

  test('no other controller may stop between the steps', async () => {
    const quorum = await Quorum.start();
    await quorum.swap();
    await quorum.awaitRemoval();
    quorum.node.kill();
    await loseLeaderAfterSending(quorum);
    await quorum.report();
    const mayStop = () => quorum.call(ControllerService.mayStop, { nodeId: 11, validateOnly: true });
    const reasons = [expect.stringContaining(`controller ${quorum.nodeId} is not in sync`)];
    expect(await mayStop()).toMatchObject({ allowed: false, reasons });
    await quorum.awaitVote(await quorum.swap());
    expect(await mayStop()).toMatchObject({ allowed: true, warnings: [] });
  });

  test.each(['completed', 'given up'])("no voter may stop until an operator's replacement is %s", async (end) => {
    const quorum = await Quorum.start();
    const old = { nodeId: quorum.nodeId, directoryId: quorum.vote() ?? '' };
    const mayStop = () => quorum.call(ControllerService.mayStop, { nodeId: 11, validateOnly: true });
    quorum.node.kill();
    await quorum.call(ControllerService.removeVoter, { ...old, isReplaced: true });
    expect(quorum.world.active?.image.voterSeats.size).toBe(1);
    const reasons = [expect.stringContaining(`controller ${quorum.nodeId} is not in sync`)];
    expect(await mayStop()).toMatchObject({ allowed: false, reasons });
    if (end === 'given up') await quorum.call(ControllerService.removeVoter, { ...old, isReplaced: false });
    const directoryId = await quorum.swap();
    expect(await quorum.report()).toEqual([]);
    expect(quorum.vote()).toBe(end === 'completed' ? directoryId : undefined);
    expect(await mayStop()).toMatchObject({ allowed: true });
  });

  test('an operator can give up a controller between the steps', async () => {
    const quorum = await Quorum.start();
    const old = { nodeId: quorum.nodeId, directoryId: quorum.vote() ?? '' };
    await quorum.swap();
    await quorum.awaitRemoval();
    quorum.node.kill();
    await loseLeaderAfterSending(quorum);
    await quorum.call(ControllerService.removeVoter, { ...old, isReplaced: false });
    await quorum.swap();
    expect([await quorum.report(), quorum.vote()]).toEqual([[], undefined]);
  });

  test('a removed controller and one with a new id stay observers, also with empty disks', async () => {
    const quorum = await Quorum.start();
    const directoryId = await quorum.swap();
    await quorum.awaitVote(directoryId);
    await quorum.call(ControllerService.removeVoter, { nodeId: quorum.nodeId, directoryId, isReplaced: false });
    await quorum.world.settle(quorum.world.addNode(14).start());
    expect([await quorum.report(), quorum.vote()]).toEqual([[], undefined]);
    await quorum.swap();
    await quorum.elect();
    expect([await quorum.report(), quorum.vote(), quorum.vote(14)]).toEqual([[], undefined, undefined]);
  });

  test('two disks that take turns do not pass the vote back, but an operator can', async () => {
    const quorum = await Quorum.start();
    const { node: first, nodeId } = quorum;
    const second = quorum.spare();
    const directoryId = await quorum.swap(second);
    await quorum.awaitVote(directoryId);
    for (const node of [first, second, first]) {
      await quorum.swap(node);
      await quorum.elect();
      expect(await quorum.report()).toMatchObject(node === first ? saying('voter-duplicated', 'replaced earlier') : []);
      expect(quorum.vote()).toBe(directoryId);
    }
    const old = first.controller?.inspect().directoryId ?? '';
    await quorum.call(ControllerService.removeVoter, { nodeId, directoryId, isReplaced: true });
    await quorum.call(ControllerService.addVoter, { nodeId, directoryId: old, address: first.address });
    await quorum.swap(second);
    expect(await quorum.report()).toMatchObject(saying('voter-duplicated', 'replaced earlier'));
    expect(quorum.vote()).toBe(old);
  });

  test.each(['its own', "the voter's"])('a twin that advertises %s address never gets the vote', async (whose) => {
    const quorum = await Quorum.start();
    const vote = quorum.vote();
    const twin = quorum.spare({ host: 'twin', ...(whose !== 'its own' && { advertised: quorum.node.address }) });
    await quorum.world.settle(twin.start());
    expect(await quorum.report()).toMatchObject(saying('voter-duplicated', 'two processes run'));
    quorum.node.kill();
    expect(await quorum.report()).toMatchObject(saying('voter-emptied', "does not answer at the voter's address"));
    await quorum.world.settle(quorum.node.start());
    const directoryId = await quorum.swap();
    expect(await quorum.report()).toMatchObject(saying('voter-duplicated', 'two processes run'));
    expect(quorum.vote()).toBe(vote);
    twin.kill();
    await quorum.awaitVote(directoryId);
  });

  test('a twin of the active controller is reported', async () => {
    const quorum = await Quorum.start();
    const { nodeId } = await quorum.world.activeNode();
    await quorum.world.settle(quorum.spare({ nodeId, host: 'twin' }).start());
    expect(await quorum.report()).toMatchObject(saying('voter-duplicated', 'two processes run'));
  });

  test.each([
    ['is off', { [AUTO_REPAIR]: 'false' }, []],
    ['is paused', { [REPAIR_PAUSED_UNTIL]: '9000000000000' }, saying('repair-paused', 'maintenance')],
  ])('it only reports while it %s', async (cause, configs, others) => {
    const quorum = await Quorum.start({ configs });
    const vote = quorum.vote();
    await quorum.swap();
    expect(await quorum.report()).toMatchObject([...saying('voter-emptied', cause), ...others]);
    expect(quorum.vote()).toBe(vote);
  });
});

/** The leader dies when a follower has stored its last entry, and before it has learned that. */
async function loseLeaderAfterSending(quorum: Quorum): Promise<void> {
  const { world } = quorum;
  const { active } = world;
  const end = active?.controller?.inspect().quorum.logEnd;
  const followers = [...world.nodes.values()].filter((node) => node !== active);
  await world.until('a copy', () =>
    followers.some(({ controller }) => controller?.inspect().machine?.status.persistedIndex === end),
  );
  await quorum.elect();
}
