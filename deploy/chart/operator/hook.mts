/**
 * The hook before an upgrade or a rollback. Only a change that ends nodes, or lets Kubernetes replace them, needs the
 * operator and the cluster. So a repair can always get through.
 */
import { ApiError, type Kubernetes } from './kubernetes.mts';
import {
  asksLess,
  growingClaims,
  growthOf,
  judgeChart,
  judgeHeld,
  judgeLevel,
  judgePlace,
  needsConsent,
  successorOf,
  type Wanted,
} from './preparation.mts';
import { declaredIn, type StatefulSet } from './resources.mts';
import { type Answer, ROLES, type Role, refused, type Verdict, type Wish, waiting } from './view.mts';

const PAUSE_MS = 1000;
/** A wish outlasts its hook by at least half of this, in which the tool applies the rendering. */
const WISH_MS = 240_000;
/** Failed calls in a row. New rights take a moment, and a tool that gives up takes them away. */
const FAILURES_MAX = 20;
/** A single control plane is away for minutes when it is upgraded. For this long, an outage is no failure. */
const OUTAGE_MS_MAX = 900_000;
const EXIT_FAILED = 1;
const EXIT_REFUSED = 2;
const AFTER_ROLLBACK =
  'If this was a rollback, helm leaves it pending and blocks upgrades: roll back to the revision that `helm history` shows as deployed.';

interface HookOptions {
  /** The rendering that is about to be applied. */
  readonly roles: Readonly<Record<Role, Wanted>>;
  /** The highest level of metadata.version that the nodes' next image supports. */
  readonly levelOfImage: number;
  print(line: string): void;
  pause(ms: number): Promise<void>;
}

/** Returns undefined if it has no objection. */
type Attempt = () => Promise<Verdict | undefined>;

export class Hook {
  readonly #api: Kubernetes;
  readonly #options: HookOptions;
  readonly #roles: HookOptions['roles'];
  readonly #statusName: string;
  readonly #startedMs = Date.now();
  /** When an attempt last ran to its end. Before the first one, silence is more likely a closed network than an outage. */
  #servedAtMs = Number.NEGATIVE_INFINITY;
  #said = '';
  #replaces: string | undefined;

  constructor(api: Kubernetes, options: HookOptions) {
    this.#api = api;
    this.#options = options;
    this.#roles = options.roles;
    this.#statusName = `${api.name}-status`;
  }

  /** Returns the exit code: 0 once the rendering can be applied, 2 if that is refused, and 1 if Kubernetes keeps failing. */
  async run(): Promise<number> {
    // What cannot be undone comes last.
    const attempts: Attempt[] = [
      () => this.#checkLevel(),
      () => this.#checkSets(),
      () => this.#checkSuccessors(),
      () => this.#growClaims({ isDryRun: true }),
      () => this.#askOperator(),
      () => this.#growClaims({ isDryRun: false }),
      () => this.#askOperator(),
      // Emptying brokers can take hours, in which somebody may have raised the level or added a policy.
      () => this.#checkLevel(),
      () => this.#checkSuccessors(),
      ...ROLES.flatMap((role) => [this.#replacement(role), () => this.#disown(role)]),
    ];
    for (const attempt of attempts) {
      const exitCode = await this.#until(attempt);
      if (exitCode !== undefined) return exitCode;
    }
    return 0;
  }

  /** Repeats an attempt until it has no objection, or returns the code with which the hook ends. The job's deadline is its limit. */
  async #until(attempt: Attempt): Promise<number | undefined> {
    for (let failures = 0, pauseMs = PAUSE_MS; ; await this.#options.pause(pauseMs)) {
      pauseMs = PAUSE_MS;
      try {
        const verdict = await attempt();
        this.#servedAtMs = Date.now();
        if (verdict === undefined) return undefined;
        failures = 0;
        this.#say(`${verdict.phase}: ${verdict.message}`);
        if (verdict.phase !== 'Refused') continue;
        await this.#withdraw();
        this.#say(AFTER_ROLLBACK);
        return EXIT_REFUSED;
      } catch (error) {
        if (!(error instanceof ApiError)) throw error;
        if (!error.isConflict) this.#say(error.message);
        pauseMs = Math.max(PAUSE_MS, error.retryAfterMs);
        if (error.isOutage && Date.now() - this.#servedAtMs < OUTAGE_MS_MAX) continue;
        if (++failures >= FAILURES_MAX) return EXIT_FAILED;
      }
    }
  }

  async #checkSets(): Promise<Verdict | undefined> {
    return (await this.#running())
      .map(
        ({ role, set }) => judgeChart(set) ?? judgePlace(set, this.#roles[role]) ?? judgeHeld(set, this.#roles[role]),
      )
      .find(Boolean);
  }

  /** Returns the StatefulSets that exist. Argo CD also runs the hook before the first install. */
  async #running(): Promise<{ role: Role; set: StatefulSet }[]> {
    const sets = await Promise.all(
      ROLES.map(async (role) => ({ role, set: await this.#api.get('statefulsets', `${this.#api.name}-${role}`) })),
    );
    return sets.flatMap(({ role, set }) => (set === undefined ? [] : { role, set }));
  }

  /** The hook has no login at the cluster, so it takes the level that the operator has last seen. */
  async #checkLevel(): Promise<Verdict | undefined> {
    const seen = (await this.#api.get('configmaps', this.#statusName))?.data?.['metadataVersion'];
    return seen === undefined ? undefined : judgeLevel({ inForce: Number(seen), ofImage: this.#options.levelOfImage });
  }

  /** States the wish, which also withdraws an earlier one. */
  async #askOperator(): Promise<Verdict | undefined> {
    const sets = await this.#running();
    const isAsking = sets.some(({ role, set }) => needsConsent(set, this.#roles[role]));
    const status = await this.#api.get('configmaps', this.#statusName);
    if (status === undefined)
      return isAsking ? refused(`${this.#statusName} is missing: upgrade with the present numbers first`) : undefined;
    const { wish: wishText, answer: answerText, message } = status.data ?? {};
    const stated: Wish | null = JSON.parse(wishText ?? 'null');
    const answer: Answer | null = JSON.parse(answerText ?? 'null');
    const applied = sets.map(({ set }) => declaredIn(set)?.checksum).at(-1) ?? '';
    // A tool that does not order hooks has applied the rendering already.
    if (this.#replaces === undefined || applied === this.#roles.broker.checksum) this.#replaces = applied;
    if (isAsking && ((stated?.startedMs ?? 0) > this.#startedMs || applied !== this.#replaces))
      return refused('a later change has replaced this one');
    if (
      stated?.startedMs !== this.#startedMs ||
      stated.replaces !== this.#replaces ||
      stated.untilMs - Date.now() < WISH_MS / 2
    ) {
      const wish: Wish = {
        startedMs: this.#startedMs,
        untilMs: isAsking ? Date.now() + WISH_MS : 0,
        replaces: this.#replaces,
        roles: this.#roles,
      };
      const { resourceVersion } = status.metadata;
      await this.#api.patch('configmaps', this.#statusName, {
        metadata: { resourceVersion },
        data: { wish: JSON.stringify(wish) },
      });
    }
    if (!isAsking) return undefined;
    if (answer?.startedMs !== this.#startedMs) return waiting(`${this.#api.name}-operator has not answered yet`);
    if (answer.phase === 'Settled') return undefined;
    // The status also says if the step has failed.
    return answer.phase === 'Working' ? { ...answer, message: message ?? answer.message } : answer;
  }

  async #withdraw(): Promise<void> {
    const status = await this.#api.get('configmaps', this.#statusName);
    const stated: Wish | null = JSON.parse(status?.data?.['wish'] ?? 'null');
    if (status === undefined || stated?.startedMs !== this.#startedMs) return;
    const { resourceVersion } = status.metadata;
    await this.#api.patch('configmaps', this.#statusName, {
      metadata: { resourceVersion },
      data: { wish: JSON.stringify({ ...stated, untilMs: 0 }) },
    });
  }

  async #growClaims({ isDryRun }: { readonly isDryRun: boolean }): Promise<Verdict | undefined> {
    const claims = await this.#api.list('persistentvolumeclaims');
    const growing = (await this.#running()).flatMap(({ role, set }) => growingClaims(set, this.#roles[role], claims));
    for (const { claim, size } of growing.filter((each) => asksLess(each.claim, each.size))) {
      const { name } = claim.metadata;
      try {
        await this.#api.patch(
          'persistentvolumeclaims',
          name,
          { spec: { resources: { requests: { storage: size } } } },
          isDryRun,
        );
      } catch (error) {
        if (!(error instanceof ApiError) || !error.isRefusal) throw error;
        return refused(`${name} cannot grow to ${size}: ${error.message}`);
      }
      if (!isDryRun) this.#say(`${name} now asks for ${size}`);
    }
    return isDryRun ? undefined : growing.map(({ claim, size }) => growthOf(claim, size)).find(Boolean);
  }

  /** A policy may allow a StatefulSet that exists, and refuse the same one as a new one. Its pods would then have none. */
  async #checkSuccessors(): Promise<Verdict | undefined> {
    for (const { role, set } of await this.#running()) {
      const successor = successorOf(set, this.#roles[role]);
      if (successor === undefined) continue;
      try {
        await this.#api.delete('statefulsets', set.metadata, true);
        await this.#api.create('statefulsets', successor, true).catch((error: unknown) => {
          // The server finds that the name is taken only after admission has agreed.
          if (!(error instanceof ApiError && error.isConflict)) throw error;
        });
      } catch (error) {
        if (!(error instanceof ApiError) || !error.isRefusal) throw error;
        return refused(
          `this change needs the StatefulSet ${set.metadata.name} to be deleted and created again: ${error.message}`,
        );
      }
    }
    return undefined;
  }

  /** If the hook dies between the deletion and the creation, the pods run on, and the tool creates the StatefulSet. */
  #replacement(role: Role): Attempt {
    const api = this.#api;
    const name = `${api.name}-${role}`;
    let first: StatefulSet | undefined;
    return async () => {
      const set = await api.get('statefulsets', name);
      first ??= set;
      const successor = first && successorOf(first, this.#roles[role]);
      if (first === undefined || successor === undefined) return undefined;
      if (set === undefined) await api.create('statefulsets', successor);
      else if (set.metadata.uid === first.metadata.uid) await api.delete('statefulsets', set.metadata);
      else if (set.status.currentRevision) {
        // The tool must own its fields again, or it could neither change nor remove them.
        await api.patch('statefulsets', name, { metadata: { managedFields: first.metadata.managedFields } });
        return undefined;
      }
      return {
        phase: 'Working',
        message: `creating the StatefulSet ${name} again; its pods run on, and no claim shrinks`,
      };
    };
  }

  async #disown(role: Role): Promise<undefined> {
    const set = await this.#api.get('statefulsets', `${this.#api.name}-${role}`);
    if (set !== undefined) await this.#api.disown('statefulsets', set);
  }

  #say(line: string): void {
    if (line !== this.#said) this.#options.print(line);
    this.#said = line;
  }
}
