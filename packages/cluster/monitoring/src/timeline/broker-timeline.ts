import { type KeyValueStore, type Logger, type Ports, type RpcHandler, unaryHandler } from '@moldau/base';
import { LoadMeter, Timeline } from '@moldau/metadata';
import { ApiService, type ClusterProblem, TimelineService } from '@moldau/proto';
import type { Authorizer, BrokerView } from '../broker-view.ts';
import { BrokerEvents } from './broker-events.ts';
import { NodeQueries } from './node-queries.ts';
import { checkEventFilter, selectEvents } from './select-events.ts';
import { Subject } from './subject.ts';
import { TimelineStore } from './timeline-store.ts';
import { TimelineSync } from './timeline-sync.ts';

interface TimelineParts extends Pick<BrokerView, 'nodeId' | 'link' | 'image' | 'ownProblems'> {
  /**
   * Where the broker saves its copy of the timeline. If it is undefined, the broker neither saves events nor exchanges
   * them in the background.
   */
  readonly store: KeyValueStore | undefined;
}

/** A broker's part in the timeline: it records its own decisions, keeps a copy of all events, and answers clients. */
export class BrokerTimeline {
  readonly events: BrokerEvents;
  readonly load: LoadMeter;
  readonly sync: TimelineSync | undefined;
  readonly #parts: TimelineParts;
  readonly copy: Timeline;
  readonly queries: NodeQueries;

  constructor(ports: Ports, logger: Logger, parts: TimelineParts) {
    const { nodeId, link, image, store } = parts;
    const timeline = new Timeline(ports.clock, `b${nodeId}`, () => image().offset);
    this.#parts = parts;
    this.copy = timeline;
    this.events = new BrokerEvents(ports.clock, nodeId, timeline);
    const load = new LoadMeter({ clock: ports.clock, logger }, { role: 'broker', nodeId, timeline });
    this.load = load;
    this.queries = new NodeQueries(ports, nodeId, { timeline, link, image, load });
    this.sync =
      store &&
      new TimelineSync(ports, logger, { link, timeline, load, store: new TimelineStore(store, logger, timeline) });
  }

  /**
   * Asks the other brokers and the active controller for their latest events. Returns the problems that they report
   * about themselves, and those of this broker.
   */
  async reportedProblems(): Promise<ClusterProblem[]> {
    await this.queries.fetchEvents();
    return [...this.#parts.ownProblems(), ...this.queries.problems];
  }

  ownProblems(): ClusterProblem[] {
    return this.#parts.ownProblems();
  }

  handlers(authorizer: Authorizer): RpcHandler[] {
    const { image, ownProblems } = this.#parts;
    const timeline = this.copy;
    return [
      unaryHandler(ApiService.describeEvents, async (request, call) => {
        const subject = new Subject(image(), authorizer.admit(call), request.subject);
        checkEventFilter(request);
        const unanswered = await this.queries.fetchEvents();
        this.events.flush();
        return { ...selectEvents(timeline, subject, request), unanswered };
      }),
      unaryHandler(TimelineService.readEvents, async ({ after, ownOnly }) => {
        this.events.flush();
        return { ...timeline.read(after, (source) => !ownOnly || source === timeline.run), problems: ownProblems() };
      }),
    ];
  }

  close(): void {
    this.events.flush();
    this.queries.close();
  }
}
