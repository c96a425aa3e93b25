import { mkdtempSync } from 'node:fs';
import path from 'node:path';
import { DevError } from '@moldau/local-cluster';
import { NodeProcess } from '../../against/contestants/node-process.ts';
import type { ServiceName, Services } from '../../features-run/services.ts';
import type { Run } from '../../turns.ts';
import { until } from '../../until.ts';
import { MOLDAU_SERVICES } from './moldau.ts';
import { PEER_SERVICES } from './peers.ts';

export type Starters = { readonly [Name in ServiceName]: (site: Site) => Promise<Services[Name]> };

interface Program {
  readonly name: string;
  readonly argv: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** Resolves if the program serves. A rejection counts as not yet. */
  readonly probe: () => Promise<unknown>;
}

const STARTERS: Starters = { ...MOLDAU_SERVICES, ...PEER_SERVICES };

/** The services of one checkout, and of the peers beside it. They end with the run. */
export class Site implements Run {
  /** The folder of the checkout's build. */
  readonly build: string;
  readonly data: string;
  readonly signal: AbortSignal;
  readonly stops: Run['stops'];
  /** Each throws a DevError if a peer does not run with the stated settings. */
  readonly checks: (() => Promise<void>)[] = [];
  readonly #started = new Map<ServiceName, Promise<unknown>>();

  constructor(build: string, { data, signal, stops }: Run) {
    this.build = build;
    this.data = mkdtempSync(path.join(data, 'site-'));
    this.signal = signal;
    this.stops = stops;
  }

  /** Starts the service at its first use. @throws DevError */
  service<Name extends ServiceName>(name: Name): Promise<Services[Name]> {
    return this.#started.getOrInsertComputed(name, () => STARTERS[name](this)) as Promise<Services[Name]>;
  }

  /** @throws DevError */
  async checkPeers(): Promise<void> {
    for (const check of this.checks) await check();
  }

  /** Starts a server, and returns its process when it serves. @throws DevError */
  async start({ name, argv: [program = '', ...argv], env, probe }: Program): Promise<number[]> {
    const server = new NodeProcess({
      name,
      program,
      argv,
      ...(env && { env }),
      logFile: path.join(this.data, `${name}.log`),
    });
    server.start();
    this.stops.push(() => server.kill());
    await until(`${name} serves`, async () => {
      this.signal.throwIfAborted();
      if (!server.isRunning) throw new DevError(`${name} has ended: ${server.lastWords}`);
      const [{ status }] = await Promise.allSettled([probe()]);
      return status === 'fulfilled';
    });
    return [server.pid];
  }
}
