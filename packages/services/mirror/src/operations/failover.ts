import { type Client, MoldauError } from '@moldau/client';
import { partsOf } from '@moldau/client/parts';
import { isUnderWay } from '@moldau/metadata';
import { MirrorMove, type MirrorTarget } from '@moldau/proto';
import { type Call, type Clusters, failureOf } from '../cluster/call.ts';
import { isWorking } from '../cluster/link-scope.ts';
import type { RecoveryPoint } from '../compare/recovery-points.ts';
import { advance } from '../failover/advance.ts';
import { reportEnded } from '../failover/ended-failover.ts';
import { Handover, handoverError, problemText } from '../failover/handover.ts';
import { isDecided, noteOutcome } from '../failover/outcome.ts';
import { controlOf } from '../link/adoption.ts';
import { LinkStore } from '../link/link-store.ts';
import type { Runner } from '../link/move.ts';
import { SCHEMAS_TOPIC } from '../sync/schemas/schema-ids.ts';
import { importsSchemas } from '../sync/schemas/schema-sync.ts';
import { statusOf } from './status.ts';
import { resolveStep, type Step } from './step.ts';

/** Each further attempt means that another process has made a transition. */
const ATTEMPTS_MAX = 8;

export type FailoverOptions = Omit<Clusters, 'source'> & {
  readonly name: string;
  /** Without it, the whole link moves. */
  readonly step?: Step | undefined;
  /** True: also closes Apache Kafka, by an ACL. False: leaves the source alone. Default: closes a Moldau source. */
  readonly fences?: boolean | undefined;
  /** Goes on if offsets, jobs or schemas are not copied. */
  readonly acceptsLoss?: boolean | undefined;
  /** That of the link when the operator decided. After a failover and a failback since, the command is refused. */
  readonly generation?: number | undefined;
  readonly note: (text: string) => void;
} & (
    | { readonly isForced: false; readonly source: Client }
    | { readonly isForced: true; readonly source: Client | undefined }
  );

/**
 * Makes the copies of a link writable, or those of one step. If that failover is under way, it watches it, or goes on
 * with it. If it has ended, it only reports it.
 *
 * @param call its time is also the limit of a planned failover's wait
 * @throws MoldauError
 */
export async function failOver(options: FailoverOptions, call: Call): Promise<RecoveryPoint[]> {
  const { name, target, isForced, fences, acceptsLoss = false } = options;
  await using store = await LinkStore.open(target, call);
  const { generation = store.link(name).generation } = options;
  const step = options.step && (await resolveStep(target, store.link(name), options.step, call));
  const move = MirrorMove.create({ ...step, isForced, fences, acceptsLoss, timeoutMs: Math.ceil(call.timeoutMs) });
  const noted = new Set<string>();
  const note = (text: string): void => {
    if (!noted.has(text)) options.note(text);
    noted.add(text);
  };
  for (let attempts = 1; ; attempts++) {
    const control = await controlOf({ target, store, name }, call);
    const link = store.link(name);
    if (attempts > ATTEMPTS_MAX || (isWorking(link) && link.generation > generation)) throw control.overtaken();
    const runner = { ...options, store, control, note };
    const points = await attempt(runner, move, call).catch(async (error: unknown) => {
      await noteOutcome(runner, move, call);
      throw error;
    });
    if (points !== undefined) return points;
  }
}

/** Returns undefined if the state has changed, and must be looked at again. */
async function attempt(runner: Runner, move: MirrorMove, call: Call): Promise<RecoveryPoint[] | undefined> {
  const { control, name } = runner;
  const { state } = control;
  if (state.phase === 'failing-back') {
    if (state.isRunning && !control.hasLapsed) return await control.awaitRunner(call).then(() => undefined);
    const message = `the failback of mirror ${name} has not ended: run moldau mirror failback ${name} again`;
    throw new MoldauError('POLICY_VIOLATION', message);
  }
  if (isDecided(state, move)) return await (state.phase === 'opening' ? join : reportEnded)(runner, move, call);
  if (move.isForced) {
    warnOfLosses(runner);
    return (await control.tryToFailOver('force', { move }, call)) ? await advance(runner, call) : undefined;
  }
  return await (isUnderWay(state) ? join : begin)(runner, move, call);
}

async function begin(runner: Runner, move: MirrorMove, call: Call): Promise<RecoveryPoint[] | undefined> {
  const { control, target, store, name } = runner;
  if (store.link(name).state === 'paused') throw handoverError(`mirror ${name} is paused: resume it`);
  if (!statusOf(store, name, partsOf(target).ports.clock.wallMs()).isCopierRunning)
    throw handoverError(`no copier is running: start moldau mirror run ${name}`);
  const handover = await Handover.open(runner, move, call);
  const { turn } = control.state;
  try {
    if (!(await handover.begin(call))) return undefined;
  } catch (error) {
    const failure = failureOf(error, call.signal);
    // What the checks have found may be the work of another failover.
    if (failure.code === 'POLICY_VIOLATION' && (await controlOf(runner, call)).state.turn > turn) return undefined;
    throw failure;
  }
  return await advance(runner, call, handover);
}

/** Waits for the failover that is under way, or takes it over from a runner that is gone. */
async function join(runner: Runner, move: MirrorMove, call: Call): Promise<RecoveryPoint[] | undefined> {
  const { control } = runner;
  const isSame = ({ move: other }: MirrorTarget): boolean =>
    JSON.stringify([other?.topics, other?.groups]) === JSON.stringify([move.topics, move.groups]);
  const { turn } = control.state;
  await control.awaitRunner(call);
  const { state } = control;
  if (state.turn !== turn || state.move === undefined) return undefined;
  const isUnwanted = state.phase === 'handing-over' && !(isSame(state) && state.move.fences === move.fences);
  // The operator's flags apply only to the topics that they were given for.
  if (!(await control.tryTo('claim', isSame(state) ? { move } : {}, call))) return undefined;
  if (isUnwanted) {
    await (await Handover.open(runner, state.move, call)).abort('another failover was asked for', call);
    return undefined;
  }
  const points = await advance(runner, call);
  return isSame(state) && state.move.isForced === move.isForced ? points : undefined;
}

/** Names what a forced failover may lose besides the records in its table. */
function warnOfLosses({ control, store, name, note }: Runner): void {
  const { problems = [], topics = [] } = store.progress(name) ?? {};
  for (const problem of problems) note(`the copier has last reported: ${problemText(problem)}`);
  if (control.state.phase === 'handing-over' && control.state.isComparing)
    note(
      'a planned failover was copying the positions of groups and queues in place of the copier. If it was stuck, their latest changes are missing: check them with moldau group describe',
    );
  if (importsSchemas(store.link(name)) || topics.some(({ topic }) => topic === SCHEMAS_TOPIC))
    note(
      'the newest schemas of the source may be missing. Records that name them cannot be decoded here, until you import them',
    );
}
