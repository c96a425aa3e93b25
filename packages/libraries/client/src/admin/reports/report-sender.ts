import { randomUuid, shortened, type Timer, type Timers } from '@moldau/base';
import { ApiService, WorkReport } from '@moldau/proto';
import { errorFromCall, MoldauError } from '../../core/base/errors.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import type { OwnReport, Reporter, ReportSource } from './report-types.ts';

/** Time within which a new state of a task is reported. */
const LOOK_EVERY_MS = 1_000;
const SEND_EVERY_MS = 5_000;
/** Pause after the brokers have refused a report. They may get an ACL. */
const REFUSED_PAUSE_MS = 60_000;
const CALL_MS = 2_000;
/** Longest time that a closing application waits for its last report to be sent. */
const LAST_MS_MAX = 500;
/** Length of the reason of a task in a report. */
const REASON_LENGTH_MAX = 500;

interface SenderParts extends ClientParts {
  readonly timers: Pick<Timers, 'after'>;
  readonly clientId: string;
  readonly onClosed: () => void;
}

/**
 * Sends the reports of one running application to the brokers. Its failures are only logged, and do not change which
 * broker other calls use.
 */
export class ReportSender implements Reporter {
  readonly #parts: SenderParts;
  readonly #source: ReportSource;
  readonly #instance: string;
  /** Since when each task has its state, by name, task and state. */
  #sinceMs = new Map<string, number>();
  #sent = { states: '', atMs: Number.NEGATIVE_INFINITY };
  #sequence = 0;
  /** The broker that took the last report. */
  #address: string | undefined;
  #refusal: string | undefined;
  #timer: Timer;
  #ending: Promise<void> | undefined;

  constructor(parts: SenderParts, source: ReportSource) {
    this.#parts = parts;
    this.#source = source;
    this.#instance = randomUuid(parts.ports.random);
    this.#timer = this.#lookAfter(0);
  }

  end(last: readonly OwnReport[] = []): Promise<void> {
    this.#ending ??= this.#end(last).catch(this.#refused).finally(this.#parts.onClosed);
    return this.#ending;
  }

  close(): Promise<void> {
    return this.end();
  }

  async #end(last: readonly OwnReport[]): Promise<void> {
    this.#timer.cancel();
    if (this.#refusal === undefined) await this.#send(this.#complete(last), { isLast: true });
  }

  #lookAfter(delayMs: number): Timer {
    const next = (): void => {
      if (this.#ending === undefined) this.#timer = this.#lookAfter(this.#refusal ? REFUSED_PAUSE_MS : LOOK_EVERY_MS);
    };
    const failed = (error: unknown): void => {
      this.#refused(error);
      next();
    };
    return this.#parts.timers.after(delayMs, () => void this.#look().then(next, failed));
  }

  async #look(): Promise<void> {
    const reports = this.#complete(this.#source.reports());
    const now = { states: [...this.#sinceMs.keys()].join(), atMs: this.#parts.ports.clock.nowMs() };
    if (now.states === this.#sent.states && now.atMs - this.#sent.atMs < SEND_EVERY_MS) return;
    this.#sent = now;
    await this.#send(reports, { isLast: false });
    this.#refusal = undefined;
  }

  #complete(reports: readonly OwnReport[]): WorkReport[] {
    const earlier = this.#sinceMs;
    this.#sinceMs = new Map();
    return reports.map((report) => {
      const tasks = report.tasks.map(({ id, state, reason }) => {
        const key = JSON.stringify([report.name, id, state]);
        const sinceMs = earlier.get(key) ?? Math.round(this.#parts.ports.clock.wallMs());
        this.#sinceMs.set(key, sinceMs);
        return { id, state, sinceMs, reason: shortened(reason, REASON_LENGTH_MAX) };
      });
      return WorkReport.create({ ...report, tasks });
    });
  }

  /** Tries each broker once. @throws MoldauError if one refuses the reports, or if no address is a broker's */
  async #send(reports: readonly WorkReport[], { isLast }: { readonly isLast: boolean }): Promise<void> {
    const { calls, clientId, connections, ports } = this.#parts;
    const { kind, owner } = this.#source;
    const request = { kind, owner, instance: this.#instance, sequence: this.#sequence++, isLast, clientId, reports };
    const deadlineMs = isLast ? ports.clock.nowMs() + LAST_MS_MAX : Number.POSITIVE_INFINITY;
    // The last broker may belong to the cluster that the client has left.
    if (this.#parts.standby !== undefined)
      this.#address = calls.addressesInTurn().find((each) => each === this.#address);
    const addresses = new Set([this.#address ?? [], calls.addressesInTurn()].flat());
    let strangerCount = 0;
    for (const address of addresses) {
      const timeoutMs = Math.min(CALL_MS, Math.floor(deadlineMs - ports.clock.nowMs()));
      if (timeoutMs <= 0 || (!isLast && this.#ending !== undefined)) return;
      try {
        await connections.channel(address).call(ApiService.sendReports, request, { timeoutMs });
        this.#address = address;
        return;
      } catch (thrown) {
        const error = errorFromCall(thrown);
        if (!(error instanceof MoldauError)) throw error;
        if (error.code === 'UNSUPPORTED_VERSION' ? ++strangerCount === addresses.size : !error.retriable) throw error;
        ports.logger.debug('client.report_unsent', { address, reason: error.message });
      }
    }
  }

  readonly #refused = (error: unknown): void => {
    const reason = String(error);
    const isNews = reason !== this.#refusal && this.#ending === undefined;
    this.#parts.ports.logger[isNews ? 'warn' : 'debug']('client.report_refused', { owner: this.#source.owner, reason });
    this.#refusal = reason;
  };
}
