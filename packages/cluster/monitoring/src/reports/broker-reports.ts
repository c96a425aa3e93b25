/**
 * Receives the reports of connectors, streams applications and mirrors. Each of their processes (an instance) reports
 * to any one broker, which forwards the report to the others. A broker may miss some. So it compares its table with
 * another broker's after it starts, and before it declares an instance silent.
 */
import {
  type NodeId,
  type Ports,
  RequestError,
  type RpcChannel,
  RpcError,
  type RpcHandler,
  unaryHandler,
} from '@moldau/base';
import { BrokerChannels } from '@moldau/coordinators';
import { ApiService, type MergedReport, type ReportCopy, ReportsService } from '@moldau/proto';
import type { Authorizer, BrokerView } from '../broker-view.ts';
import { admitReports, visibleReports } from './report-access.ts';
import { type Entry, ReportTable } from './report-table.ts';

const CALL = { timeoutMs: 2_000 };
/** Time within which every running Connect worker, streams application and mirror sends a report. */
const HEARD_ALL_MS = 7_000;
/**
 * Maximum number of forwarded reports in flight to one broker. Further ones are dropped, and that broker asks for them
 * later.
 */
const COPIES_MAX = 64;

/** Access to the reports of connectors, applications and mirrors, for finding their problems. */
export interface ReportsView {
  /** Returns all reports, sorted by kind and name. ACLs are not applied. */
  all(): readonly MergedReport[];
  /** Why reports may be missing; empty if none is. */
  readonly gap: string;
}

interface ReportParts extends Pick<BrokerView, 'nodeId' | 'image' | 'isInTouch'> {
  /** Whether the broker asks the others for their reports after it starts. */
  readonly catchesUp: boolean;
}

export class BrokerReports implements ReportsView {
  readonly #ports: Ports;
  readonly #parts: ReportParts;
  readonly #table = new ReportTable();
  readonly #channels: BrokerChannels;
  readonly #copyCounts = new Map<NodeId, number>();
  /**
   * The time from which this broker has the reports of all running processes. Undefined while the broker is fenced or
   * out of touch with the controller, because other brokers forward no reports to it then.
   */
  #completeMs: number | undefined;
  #isComparing = false;
  #isClosed = false;

  constructor(ports: Ports, parts: ReportParts) {
    this.#ports = ports;
    this.#parts = parts;
    this.#channels = new BrokerChannels(ports, { purpose: 'reports', clientId: `broker-${parts.nodeId}` }, (id) => {
      const broker = parts.image().brokers.get(id);
      return this.#isClosed || id === parts.nodeId || broker?.fenced !== false ? undefined : broker.grpcAddress;
    });
  }

  all(): readonly MergedReport[] {
    const { clock } = this.#ports;
    return this.#table.merged(clock.wallMs() - clock.nowMs());
  }

  get gap(): string {
    const { nodeId } = this.#parts;
    if (!this.#isComplete) {
      if (!this.#parts.isInTouch())
        return `broker ${nodeId} is out of touch with the controllers, and may lack reports`;
      return `broker ${nodeId} has just started or was out of touch, and may lack reports; ask again in ${HEARD_ALL_MS / 1000} s`;
    }
    return this.#table.isFull(this.#ports.clock.nowMs()) ? `broker ${nodeId} has no room for further reports` : '';
  }

  /** The latest reports of each running Connect worker, streams application and mirror. */
  get running(): ReadonlyMap<string, Entry> {
    return this.#table.running;
  }

  handlers(authorizer: Authorizer): RpcHandler[] {
    const { clock, stopProcess } = this.#ports;
    return [
      unaryHandler(ApiService.sendReports, async (request, call) => {
        const access = authorizer.admit(call);
        const copy = { principal: call.principal, sent: admitReports(access, request), ageMs: 0 };
        if (!this.#table.put(copy, clock.nowMs(), access.isRestricted))
          throw new RequestError('POLICY_VIOLATION', 'the broker has no room for further reports');
        for (const id of this.#parts.image().brokers.keys()) this.#passOn(id, copy).catch(stopProcess);
        if (this.#parts.isInTouch()) return {};
        throw new RequestError('REQUEST_TIMED_OUT', 'this broker may not reach the others: use another broker');
      }),
      unaryHandler(ApiService.describeReports, async (_, call) => {
        return { reports: visibleReports(authorizer.admit(call), this.all()), gap: this.gap };
      }),
      unaryHandler(ReportsService.copyReports, async (copy) => {
        this.#table.put(copy, clock.nowMs());
        return {};
      }),
      unaryHandler(ReportsService.readReports, async () => {
        return { copies: this.#table.copies(clock.nowMs()), isComplete: this.#isComplete };
      }),
    ];
  }

  /**
   * Forgets old reports. If this broker may have missed reports, it fetches them from another broker. Must be called
   * about once a second.
   */
  tick(): void {
    const nowMs = this.#ports.clock.nowMs();
    this.#table.forgetEnded(nowMs);
    if (!this.#parts.isInTouch()) this.#completeMs = undefined;
    else if (!this.#isComparing) {
      const isBack = this.#completeMs === undefined;
      this.#completeMs ??= nowMs + HEARD_ALL_MS;
      if (isBack ? this.#parts.catchesUp : this.#isComplete && this.#table.hasOverdue(nowMs))
        this.#compare(nowMs).catch(this.#ports.stopProcess);
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#channels.close();
  }

  get #isComplete(): boolean {
    return this.#ports.clock.nowMs() >= (this.#completeMs ?? Number.POSITIVE_INFINITY);
  }

  async #passOn(brokerId: NodeId, copy: ReportCopy): Promise<void> {
    const count = (): number => this.#copyCounts.get(brokerId) ?? 0;
    if (count() >= COPIES_MAX) return;
    this.#copyCounts.set(brokerId, count() + 1);
    await this.#ask(brokerId, (channel) => channel.call(ReportsService.copyReports, copy, CALL));
    this.#copyCounts.set(brokerId, count() - 1);
  }

  async #compare(startMs: number): Promise<void> {
    this.#isComparing = true;
    for (const id of [...this.#parts.image().brokers.keys()]) {
      const read = await this.#ask(id, (channel) => channel.call(ReportsService.readReports, {}, CALL));
      for (const copy of read?.copies ?? []) this.#table.put(copy, this.#ports.clock.nowMs());
      if (read?.isComplete !== true) continue;
      this.#completeMs &&= startMs;
      break;
    }
    if (this.#isComplete) this.#table.compared(startMs);
    this.#table.forgetEnded(this.#ports.clock.nowMs());
    this.#isComparing = false;
  }

  /**
   * Calls another broker. Returns undefined for this broker itself, and for one that is fenced or does not answer.
   */
  async #ask<T>(peerId: NodeId, call: (channel: RpcChannel) => Promise<T>): Promise<T | undefined> {
    const channel = this.#channels.to(peerId);
    try {
      return channel && (await call(channel));
    } catch (error) {
      if (!(error instanceof RpcError || error instanceof RequestError)) throw error;
      this.#ports.logger.debug('broker exchanges no reports', { peerId, err: error });
      return undefined;
    }
  }
}
