import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { decide } from '../../../deploy/chart/operator/decide.mts';
import { NO_NOTES } from '../../../deploy/chart/operator/view.mts';
import {
  brokerOf,
  clusterOf,
  memberOf,
  NOW_MS,
  type PodText,
  ready,
  setOf,
  type ViewParts,
  viewOf,
  wishOf,
} from './views.ts';

const OLD: PodText[] = ['old ready', 'old ready', 'old ready'];
const brokers = (...pods: PodText[]) => ({ broker: setOf('broker', pods) });
const controllers = (...pods: PodText[]) => ({ controller: setOf('controller', pods) });
const BOTH_OLD = { ...brokers(...OLD), ...controllers(...OLD) };
const SILENT = { cluster: undefined };

type Case = [name: string, parts: ViewParts, expected: string];

function expectNext(_: string, parts: ViewParts, expected: string): void {
  const { phase, message, step } = decide(viewOf(parts)).outcome;
  const condition = step?.kind === 'replace' ? ` [asks for ${step.askFor ?? 'nobody'}]` : '';
  expect(`${phase}: ${message}${condition}`).toContain(expected);
}

test.each<Case>([
  ['nothing is outdated', {}, 'Settled'],
  ['controllers go first, and the active one last', BOTH_OLD, 'controller-1 [asks for 1001]'],
  ['brokers go first on the way back', { ...BOTH_OLD, isWayBack: true }, 'broker-2 [asks for 2]'],
  [
    'brokers wait for the last controller',
    { ...BOTH_OLD, ...controllers('ready', 'ready', 'unready') },
    'Waiting: controller-2',
  ],
  [
    'brokers wait for the template of the controllers',
    { broker: setOf('broker', OLD, { checksum: 'b' }) },
    'Waiting: only one',
  ],
  [
    'a template counts once it is observed',
    { broker: { ...setOf('broker', ['old failing', ...OLD]), isObserved: false } },
    'Waiting: Kubernetes',
  ],
  ['a lower pod that is down stops it', brokers('pending', 'old ready', 'old ready'), 'Waiting: broker-0'],
  ['a missing pod stops it', { broker: { ...setOf('broker', OLD), replicas: 4 } }, 'has 3 of 4 pods'],
  ['a new pod must stay ready', { broker: setOf('broker', [...OLD, 'ready'], {}, NOW_MS) }, 'Waiting: broker-3'],
  ['an unready node goes first', brokers('old unready', 'old ready', 'old ready'), 'broker-0 [asks for 0]'],
  ['a dead machine is left to may-stop', brokers('old ready', 'old ready', 'old lost'), 'broker-1 [asks for 1]'],
  ['a bad template takes no second pod', brokers('old failing', 'old ready', 'failing'), 'Waiting: broker-2 fails'],
  ['held pods stay', { broker: setOf('broker', [...OLD, 'ready'], { updatePartition: 3 }) }, 'Settled'],
  [
    'RollingUpdate is left to Kubernetes',
    { broker: { ...setOf('broker', OLD), isOnDelete: false } },
    'Waiting: Kubernetes has not replaced',
  ],
  [
    'a broken pod needs no quorum',
    { ...SILENT, ...brokers('old failing', ...OLD) },
    'broker-0, which fails [asks for nobody]',
  ],
  ['a ready pod needs one', { ...SILENT, ...BOTH_OLD }, 'Waiting: the cluster does not answer'],
  [
    'controllers that find no quorum are replaced',
    { ...SILENT, ...controllers('old unready', 'old unready', 'unready') },
    'replacing controller-1',
  ],
  [
    'an election is no reason for that',
    { ...SILENT, controller: setOf('controller', ['old unready'], {}, NOW_MS) },
    'Waiting',
  ],
  ['brokers run on without a quorum', { ...SILENT, ...controllers('unready'), ...brokers('old unready') }, 'Waiting'],
])('operator rollout: %s', expectNext);

const KEPT = 'so broker-1, which fails, keeps its template: delete that pod if the new one is its repair';
const besideCrash = (pod: PodText) => brokers('old ready', 'old failing', pod);

test.each<Case>([
  ['stays beside a new one that crashes', besideCrash('failing'), `Waiting: broker-2 fails, ${KEPT}`],
  ['stays beside one that fits no machine', besideCrash('pending'), `Waiting: broker-2 has not started, ${KEPT}`],
  ['stays beside one that does not become ready', besideCrash('unready'), `Waiting: broker-2 is not ready, ${KEPT}`],
  ['stays beside one that is about to get the template', besideCrash('old terminating'), KEPT],
  [
    'stays beside one that Kubernetes refuses to create',
    { broker: { ...setOf('broker', ['old ready', 'old failing']), replicas: 3 } },
    `broker has 2 of 3 pods (kubectl describe statefulset broker says why), ${KEPT}`,
  ],
  ['stays if only some new pods find room', brokers('pending', 'old failing', 'ready'), KEPT],
  ['stays without a quorum too', { ...SILENT, ...controllers('old ready', 'old failing', 'pending') }, 'Waiting'],
  ['goes once the new one is ready', besideCrash('ready'), 'replacing broker-1'],
  ['goes beside a dead machine', besideCrash('old lost'), 'replacing broker-1'],
  [
    'goes if the new one needs its vote',
    { ...SILENT, ...controllers('old failing', 'old failing', 'unready') },
    'replacing controller-1',
  ],
  [
    'goes if the new one needs its records',
    { ...besideCrash('unready'), cluster: clusterOf({ leaderId: -1, isr: [] }) },
    'replacing broker-1',
  ],
  [
    'goes whatever the other role waits for',
    { ...controllers('old ready', 'old failing', 'pending'), ...besideCrash('ready') },
    'replacing broker-1',
  ],
])('operator rollout: an old pod that has crashed %s', expectNext);

test('operator rollout: a ready pod stops only after may-stop, and while no other of its role is on its way', async () => {
  const pod = fc.constantFrom<PodText>(
    'ready',
    'old ready',
    'old ready',
    'pending',
    'old failing',
    'unready',
    'old terminating',
  );
  const pods = fc.array(pod, { minLength: 3, maxLength: 4 });
  await fc.assert(
    fc.property(pods, fc.boolean(), (texts, isSilent) => {
      const { step } = decide(viewOf({ ...brokers(...texts), ...(isSilent ? SILENT : {}) })).outcome;
      const mayGoOn =
        !isSilent && texts.includes('old ready') && texts.every((text) => ['ready', 'old ready'].includes(text));
      const stopped = step?.kind === 'replace' && step.pod.state === 'ready' ? [step.askFor] : [];
      expect(stopped).toEqual(mayGoOn ? [texts.lastIndexOf('old ready')] : []);
    }),
    { numRuns: 1000 },
  );
});

test.each<[string, number, PodText[], number[], string]>([
  ['passes in a whole cluster', 2, ready(3), [0, 1, 2], 'Settled'],
  ['waits for a held pod', 2, ['pending', 'ready', 'ready'], [1, 2], 'Waiting'],
  ['waits for the copies of a ready pod', 2, ready(3), [1, 2], 'Waiting'],
  ['waits for a pod that Kubernetes would take second', 1, ['ready', 'failing', 'ready'], [0, 2], 'Waiting'],
  ['repairs the last pod', 1, ['ready', 'ready', 'failing'], [0, 1], 'Settled'],
  ['waits if that repair is not enough', 1, ['pending', 'ready', 'failing'], [1], 'Waiting'],
  ['passes if it stops no ready pod', 2, ['pending', 'ready', 'failing'], [1], 'Settled'],
])('operator rollout: a change that holds back some pods %s', (_, updatePartition, pods, isr, phase) => {
  const wish = wishOf({ broker: { updatePartition } });
  expect(decide(viewOf({ ...brokers(...pods), cluster: clusterOf({ isr }), wish })).answer?.phase).toBe(phase);
});

const FOUR = brokers(...ready(4));
const TO_THREE = { ...FOUR, wish: wishOf({}) };
const CORDONED = [brokerOf(3, { cordoned: true })];
const USED = { cluster: clusterOf({ moreBrokers: [brokerOf(3)], replicas: [0, 1, 3] }) };
const EMPTY = { cluster: clusterOf({ moreBrokers: CORDONED }) };
const MOVING = {
  cluster: clusterOf({
    moreBrokers: CORDONED,
    replicas: [0, 1, 2, 3],
    isr: [0, 1, 3],
    addingReplicas: [2],
    removingReplicas: [3],
  }),
};
const NOTED = { notes: { ...NO_NOTES, cordoned: [3] } };
const RAISED = { broker: setOf('broker', ready(4), { replicas: 3 }) };
const RESTORED = { ...RAISED, notes: { ...NO_NOTES, isRestored: { controller: false, broker: true } } };

test.each<Case>([
  ['it cordons first', { ...TO_THREE, ...USED }, 'cordoning broker 3'],
  [
    'it then empties',
    { ...TO_THREE, cluster: clusterOf({ moreBrokers: CORDONED, replicas: [0, 1, 3] }) },
    'emptying broker 3',
  ],
  ['it waits for the moves', { ...TO_THREE, ...MOVING }, 'Waiting: replicas that are still moving'],
  [
    'it unregisters last',
    { cluster: clusterOf({ moreBrokers: [brokerOf(3, { cordoned: true, fenced: true })] }) },
    'unregistering broker 3',
  ],
  [
    'an old confirmation skips nothing',
    { ...FOUR, ...USED, wish: wishOf({ broker: { confirmScaleIn: 3 } }) },
    'cordoning',
  ],
  [
    'replicas need their brokers',
    { wish: wishOf({ broker: { replicas: 2 } }) },
    'Refused: broker 2 cannot be removed: the topic orders has 3',
  ],
  [
    'the values need their zones',
    { ...FOUR, ...USED, wish: wishOf({ broker: { zonesMin: 4 } }) },
    'zones.minimum is 4',
  ],
  [
    'a topic needs its zones',
    { ...TO_THREE, cluster: clusterOf({ moreBrokers: CORDONED, minInsyncZones: 4 }) },
    'min.insync.zones=4',
  ],
  ['an expired wish is undone', { ...TO_THREE, ...MOVING, ...NOTED, nowMs: NOW_MS + 1 }, 'keeping broker 3'],
  ['a wish ends with its rendering', { ...FOUR, ...USED, wish: { ...wishOf({}), replaces: 'b' } }, 'Settled'],
  ['the cordon of a person stays', { ...FOUR, ...EMPTY }, 'Settled'],
  ['a count that fell too early is restored', USED, 'scaling broker to 4'],
  [
    'also without a quorum',
    { ...SILENT, notes: { ...NO_NOTES, needed: { controller: 5, broker: 3 } } },
    'scaling controller to 5',
  ],
  ['it stays during the moves', { ...RESTORED, ...MOVING }, 'Waiting: replicas'],
  ['it falls after them', { ...RESTORED, ...EMPTY }, 'scaling broker to 3'],
  ['pods that a person has added stay', { ...RAISED, ...USED }, 'Settled'],
  [
    'pods that a person has stopped stay so',
    { broker: setOf('broker', [], { replicas: 3 }) },
    'Waiting: broker was scaled to 0',
  ],
  [
    'shards are emptied before their pod is replaced',
    { ...brokers(...OLD), cluster: clusterOf({ moreBrokers: [brokerOf(10_000)] }) },
    'cordoning broker 10000',
  ],
  [
    'a broker outside is left alone',
    { cluster: clusterOf({ moreBrokers: [brokerOf(7, { grpcAddress: 'vm:1' })], replicas: [7] }) },
    'Settled',
  ],
])('operator scale-in: %s', expectNext);

test('operator scale-in: the hook may go on only when the brokers are known to be empty', () => {
  const phases = [USED, MOVING, SILENT, EMPTY].map((parts) => decide(viewOf({ ...TO_THREE, ...parts })).answer?.phase);
  expect(phases).toEqual(['Working', 'Waiting', 'Waiting', 'Settled']);
});

test('operator scale-in: a cordon is noted from before it is set until it is seen to be gone', () => {
  const views = [{ ...TO_THREE, ...USED }, ...[SILENT, EMPTY, USED].map((parts) => ({ ...FOUR, ...NOTED, ...parts }))];
  expect(views.map((parts) => decide(viewOf(parts)).notes.cordoned)).toEqual([[3], [3], [3], []]);
});

const five = (silent?: number) => ({
  ...controllers(...ready(5)),
  cluster: clusterOf({
    voters: [0, 1, 2, 3, 4].map((each) => memberOf(each, { lastContactMs: each === silent ? 9000 : 0 })),
  }),
});
const CONFIRMED = { wish: wishOf({ controller: { confirmScaleIn: 3 } }) };
const OBSERVED = { ...controllers(...ready(5)), cluster: clusterOf({ observers: [memberOf(3)] }) };

test.each<Case>([
  ['a new controller gets a vote', OBSERVED, 'giving controller 1003 a vote'],
  ['one that leaves gets none again', { ...OBSERVED, ...CONFIRMED }, 'Settled'],
  ['none is removed unasked', { ...five(), wish: wishOf({}) }, 'Refused: the quorum would shrink'],
  ['a silent one goes first', { ...five(4), ...CONFIRMED }, 'taking the vote of controller 1004'],
  ['those that stay must vote', { ...five(0), ...CONFIRMED }, 'Waiting: no voter is removed'],
])('operator voters: %s', expectNext);

test.each<[string, ViewParts, string[]]>([
  ['a whole cluster', {}, []],
  ['a copy that a move adds', MOVING, []],
  ['a ready broker without its copy', { cluster: clusterOf({ isr: [0, 1] }) }, ['broker']],
  ['a silent voter', five(1), ['controller']],
  ['a ready controller without a vote', OBSERVED, ['controller']],
  ['no answer', SILENT, ['controller', 'broker']],
])('operator budgets: %s', (_, parts, held) => {
  expect(Object.entries(decide(viewOf(parts)).holds).flatMap(([role, why]) => (why ? role : []))).toEqual(held);
});

const CRASHED = brokers('ready', 'ready', 'failing');
const WITHOUT_2 = { cluster: clusterOf({ isr: [0, 1] }) };
const CRASHED_VOTER = controllers('failing', ...ready(4));

test.each<[string, ViewParts, string[]]>([
  ['a broker whose records the others have', { ...CRASHED, ...WITHOUT_2 }, ['broker-2']],
  ['not the last copy', { ...CRASHED, cluster: clusterOf({ replicas: [2], isr: [], leaderId: -1 }) }, []],
  ['not while it still leads', { ...CRASHED, cluster: clusterOf({ replicas: [10_002], leaderId: 10_002 }) }, []],
  ['not while a ready broker lacks its copy', { ...CRASHED, cluster: clusterOf({ isr: [0] }) }, []],
  ['not beside another that is down', { ...brokers('ready', 'unready', 'failing'), ...WITHOUT_2 }, []],
  ['not one that may turn ready at any moment', { ...brokers('ready', 'ready', 'unready'), ...WITHOUT_2 }, []],
  ['a controller while all others vote', { ...five(0), ...CRASHED_VOTER }, ['controller-0']],
  ['not while another vote is missing', { ...five(1), ...CRASHED_VOTER }, []],
  ['none in an outage', { ...CRASHED, ...CRASHED_VOTER, ...SILENT }, []],
])('operator budgets, the crashed pod that may go: %s', (_, parts, names) => {
  expect(Object.values(decide(viewOf(parts)).spare).flatMap((pod) => pod?.name ?? [])).toEqual(names);
});

test('operator budgets: the hold for an emptied controller names the command, which a provisioning would not reach', () => {
  const voters = [memberOf(0, { lastContactMs: 9000 }), memberOf(1), memberOf(2)];
  const holdWith = (...observers: typeof voters) => decide(viewOf({ cluster: clusterOf({ voters, observers }) })).holds;
  expect(holdWith(memberOf(0, { directoryId: 'new' })).controller).toContain('moldau cluster quorum replace --id 1000');
  expect(holdWith().controller).toBe('controller 1000 does not vote');
});

const REBUILT = { cluster: clusterOf({ moreBrokers: [brokerOf(3, { fenced: true })] }) };

test.each<[string, PodText[], ViewParts, string]>([
  ['is passed once its replicas are rebuilt', ['old pending', 'old terminating', 'pending'], REBUILT, '[asks for 2]'],
  ['also if it crashes', ['old failing', 'failing'], REBUILT, '[asks for 2]'],
  ['also if it runs between its crashes', ['old unready', 'failing'], REBUILT, '[asks for 2]'],
  ['is awaited while it has replicas', ['old pending', 'pending'], USED, 'Waiting: broker-3'],
  ['is awaited if the template broke it', ['old ready', 'old terminating', 'failing'], REBUILT, 'Waiting: broker-3'],
  ['is awaited if it has run since', ['old pending', 'ready', 'failing'], REBUILT, 'Waiting: broker-3'],
])('operator rollout: a broker that stays down %s', (name, history, parts, expected) => {
  const rounds = history.map((pod) => ({ ...parts, ...brokers(...OLD, pod) }));
  const notes = rounds.reduce((before, round) => decide(viewOf({ ...round, notes: before })).notes, NO_NOTES);
  expectNext(name, { ...rounds.at(-1), notes }, expected);
});

test.each([
  [true, 'Waiting: the cluster does not answer'],
  [false, 'replacing broker-0'],
])('operator rollout: beside emptied controllers, an unready broker stays if it has served (%s)', (hasServed, next) => {
  const set = setOf('broker', ['old unready']);
  expectNext('', { ...SILENT, broker: { ...set, pods: set.pods.map((pod) => ({ ...pod, hasServed })) } }, next);
});

test.each([
  [18, /level 17, and all nodes support 18: .* moldau cluster metadata-version raise$/],
  [17, /declare them$/],
  [0, /declare them$/],
])('operator status: settled at level 17 with nodes that support %i', (supported, message) => {
  const { outcome } = decide(viewOf({ cluster: { ...clusterOf(), levels: { inForce: 17, supported } } }));
  expect(outcome).toEqual({ phase: 'Settled', message: expect.stringMatching(message) });
});
