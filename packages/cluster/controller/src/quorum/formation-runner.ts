import type { ClusterId, Ports, Timer } from '@moldau/base';
import type { DirectoryMeta } from './directory-meta.ts';
import { type FormationStep, type Introduction, nextFormationStep, type VoterAddress } from './formation.ts';
import { fetchIntroduction } from './introduce.ts';

/** Time between two rounds of the formation. A new cluster should be ready a second or two after its start. */
const ASK_EVERY_MS = 100;
/** Rounds between two warnings that say what the node waits for: about ten seconds. */
const ROUNDS_PER_WARNING = 100;

/** Asks the configured voters for their state until this node can found or join the quorum. See formation.ts. */
export class FormationRunner {
  readonly #ports: Pick<Ports, 'timers' | 'rpc' | 'logger'>;
  readonly #meta: DirectoryMeta;
  readonly #self: Pick<Introduction, 'features' | 'rack'>;
  readonly startedMs: number;
  #configuredVoters: string | undefined;
  #pause: { readonly timer: Timer; readonly end: () => void } | undefined;
  #closed = false;

  constructor(
    ports: Pick<Ports, 'clock' | 'timers' | 'rpc' | 'logger'>,
    meta: DirectoryMeta,
    { features, rack }: Pick<Introduction, 'features' | 'rack'>,
  ) {
    this.#ports = ports;
    this.#meta = meta;
    this.#self = { features, rack };
    this.startedMs = Math.floor(ports.clock.wallMs());
  }

  configure(configuredVoters: string): void {
    this.#configuredVoters = configuredVoters;
  }

  introduce(clusterId: ClusterId | undefined, recoveryId?: string): Introduction | undefined {
    const { nodeId, directoryId } = this.#meta;
    const configuredVoters = this.#configuredVoters;
    if (configuredVoters === undefined) return undefined;
    return {
      nodeId,
      directoryId,
      clusterId,
      recoveryId,
      configuredVoters,
      ...this.#self,
      startedMs: this.startedMs,
    };
  }

  /** Returns undefined when it was closed first. @throws RequestError when the voters belong to different clusters */
  async run(voters: readonly VoterAddress[]): Promise<Exclude<FormationStep, { kind: 'wait' }> | undefined> {
    const others = voters.filter(({ nodeId }) => nodeId !== this.#meta.nodeId);
    for (let round = 1; !this.#closed; round++) {
      const self = this.introduce(undefined);
      if (self === undefined) return undefined;
      const responses = await Promise.all(others.map((voter) => fetchIntroduction(this.#ports, this.#meta, voter)));
      const step = nextFormationStep(
        self,
        voters,
        responses.filter((response) => response !== undefined),
      );
      if (step.kind !== 'wait') return this.#closed ? undefined : step;
      if (round % ROUNDS_PER_WARNING === 0)
        this.#ports.logger.warn('quorum is not formed yet', { reason: step.reason });
      await this.#sleep();
    }
    return undefined;
  }

  close(): void {
    this.#closed = true;
    this.#pause?.timer.cancel();
    this.#pause?.end();
  }

  #sleep(): Promise<void> {
    return new Promise((resolve) => {
      this.#pause = { timer: this.#ports.timers.after(ASK_EVERY_MS, resolve), end: resolve };
    });
  }
}
