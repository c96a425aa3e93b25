/**
 * Finds what is wrong in the whole cluster, for `moldau why`, the console and the metrics. Each broker checks its own
 * groups, partitions and disks periodically (`series.step.ms`). A request or a scrape collects those results from all
 * nodes. It adds the problems that show in the metadata, and in the reports of connectors, applications and mirrors.
 */
import { counted, gauge, type MetricSample, quoted, RequestError, type RpcHandler, unaryHandler } from '@moldau/base';
import { OFFSETS_TOPIC, SHARE_STATE_TOPIC, TRANSACTIONS_TOPIC } from '@moldau/coordinators';
import { aboutBroker, CLUSTER_RESOURCE, problemOf, topicByName } from '@moldau/metadata';
import {
  ApiService,
  type BlockedPartition,
  type ClockReading,
  type ClusterProblem,
  DescribeProblemsResponse,
  type MergedReport,
  type ProblemSubject,
  TimelineService,
  type UncheckedPart,
} from '@moldau/proto';
import type { Authorizer } from '../broker-view.ts';
import type { Silence } from '../timeline/node-queries.ts';
import { Subject } from '../timeline/subject.ts';
import { clockProblems } from './clock-rules.ts';
import { demotedProblems } from './demotion-rules.ts';
import { closedSources, unfinishedFailovers } from './failover-rules.ts';
import { flappingBrokers, metadataProblems } from './metadata-rules.ts';
import { type MissingQuorum, missingQuorum, SURVEY_ADVICE } from './missing-quorum.ts';
import { isLoss, withoutEffects } from './one-cause.ts';
import { OwnFindings, type WatchedParts } from './own-findings.ts';
import { maySee, selectProblems } from './select-problems.ts';
import { type QueueFindings, queueFindings, WORK_KINDS, workFacts, workFindings } from './series-findings.ts';
import { transactionProblems } from './transaction-rules.ts';
import { voterFindings } from './voter-rules.ts';
import { pausesCommits, stoppedWorkProblems } from './work-rules.ts';

/** Maximum number of problems in one response. */
const PROBLEMS_MAX = 500;
const NOTES_MAX = 100;
const SUBJECT_KINDS = ['group', 'queue', 'transaction', ...WORK_KINDS, 'topic', 'broker'];
const EVERYTHING = { includesTopic: () => true, includesPartition: () => true };

interface Collected {
  readonly problems: ClusterProblem[];
  /** The demotions that the other brokers know, with repetitions. */
  readonly demotions: readonly ClusterProblem[];
  readonly notes: readonly ClusterProblem[];
  readonly unchecked: UncheckedPart[];
  readonly reports: readonly MergedReport[];
  readonly groupCount: number;
  readonly clocks: readonly ClockReading[];
}

type OfVoters = ReturnType<typeof voterFindings> & Pick<Collected, 'notes' | 'clocks'>;

export class BrokerProblems {
  readonly #parts: WatchedParts;
  readonly #own: OwnFindings;
  /**
   * The cached problems of queues, connectors, applications and mirrors. The first request after each new sample
   * computes them.
   */
  #ofSeries: { readonly queues: QueueFindings; readonly work: readonly ClusterProblem[] } | undefined;

  constructor(parts: WatchedParts) {
    this.#parts = parts;
    this.#own = new OwnFindings(parts);
    parts.series.onStep((measured) => {
      this.#ofSeries = undefined;
      this.#own.step(measured).catch(parts.ports.stopProcess);
    });
  }

  handlers(authorizer: Authorizer): RpcHandler[] {
    return [
      unaryHandler(ApiService.describeProblems, async (request, call) => {
        const subject = new Subject(this.#parts.broker.image(), authorizer.admit(call), request.subject);
        const { kind = 'group' } = request.about ?? {};
        if (!SUBJECT_KINDS.includes(kind))
          throw new RequestError(
            'INVALID_REQUEST',
            `no problem is about a ${quoted(kind)}: use ${SUBJECT_KINDS.join(', ')}`,
          );
        const { broker } = this.#parts;
        const problems = broker.isCurrent() ? [] : await this.#whyNotCurrent(subject);
        if (problems.length > 0) {
          const unchecked = [{ part: 'everything else', reason: `broker ${broker.nodeId} has no current metadata` }];
          // Clients of 0.3.0 take a response that has checked nothing for that of an older broker.
          return DescribeProblemsResponse.create({ problems, unchecked, checked: [{ kind: 'group', count: 0 }] });
        }
        broker.checkCurrent();
        return await this.#describe(subject, request.about);
      }),
      unaryHandler(TimelineService.readFindings, async ({ groupId }) => {
        const own = this.#own.read(groupId);
        return { ...own, problems: [...own.problems, ...demotedProblems(this.#parts.broker.image())] };
      }),
      unaryHandler(TimelineService.findTransactions, async ({ producerIds }) => this.#own.transactionsOf(producerIds)),
    ];
  }

  /**
   * Returns one metric for each problem. Every broker returns the problems of the whole cluster, so that alerts do not
   * depend on scraping the broker that found a problem.
   */
  async samples(): Promise<MetricSample[]> {
    const { broker, timeline } = this.#parts;
    const [{ problems, unchecked, reports }, controllers] = await this.#askNodes('');
    // Fenced brokers and partitions have metrics of their own. Offline partitions are used here only to drop the
    // problems that they cause.
    const causes = metadataProblems(
      { image: broker.image(), timeline: timeline.copy, starts: [], wallMs: this.#parts.ports.clock.wallMs() },
      EVERYTHING,
    );
    const samples = new Map<string, MetricSample>();
    const ofMetadata = causes.filter(({ kind }) => kind === 'offline' || kind === 'broker-demoted');
    const ofVoters = controllers.problems
      .filter(({ kind }) => kind.startsWith('voter-'))
      .map((each) => ({ ...each, subject: { kind: 'controller', name: each.nodeIds.join() } }));
    // The metrics of a refused quorum show an active controller.
    if (broker.link.refusal !== undefined)
      problems.push({ ...this.#noController({ cause: '' }), ...aboutBroker(broker.nodeId) });
    for (const { kind, subject, topics } of withoutEffects([...problems, ...ofMetadata, ...ofVoters], reports)) {
      if (subject === undefined) continue;
      const topic = subject.kind === 'broker' ? '' : (topics[0]?.topic ?? '');
      const labels = { kind, subject: subject.kind, name: subject.name, topic };
      samples.set(JSON.stringify(labels), gauge('moldau_problem', 'A problem that `moldau why` explains', 1, labels));
    }
    const help = 'Parts of the cluster that the rules for problems could not check';
    return [gauge('moldau_problems_unchecked', help, unchecked.length), ...samples.values()];
  }

  close(): void {
    this.#own.close();
  }

  async #describe(subject: Subject, about: ProblemSubject | undefined): Promise<DescribeProblemsResponse> {
    const { broker, timeline } = this.#parts;
    const { queries } = timeline;
    const { access, filter } = subject;
    const [
      { starts, silence },
      reported,
      missing,
      [{ problems, demotions, notes, unchecked, reports, groupCount }, controllers],
    ] = await Promise.all([
      queries.problemStarts(),
      timeline.reportedProblems(),
      this.#missingQuorum(subject),
      this.#askNodes(filter.groupId ?? (about?.kind === 'group' ? about.name : '')),
    ]);
    const replacedIds = controllers.notes.flatMap(({ kind, nodeIds }) => (kind === 'broker-replaced' ? nodeIds : []));
    const all = [
      ...metadataProblems(
        { image: broker.image(), timeline: timeline.copy, starts, wallMs: this.#parts.ports.clock.wallMs() },
        subject,
      ).filter(({ kind, nodeIds }) => kind !== 'broker-fenced' || !nodeIds.some((id) => replacedIds.includes(id))),
      ...reported,
      ...problems,
    ];
    // A broker that hears no controller learns only from the others that it is the sick one.
    for (const told of [...controllers.problems, ...(silence === undefined ? [] : demotions)])
      if (told.kind === 'repair-held' || !all.some(({ summary }) => summary === told.summary)) all.push(told);
    const selected = selectProblems({ problems: all, reports }, subject, about);
    if (silence !== undefined) {
      // Show this problem to every caller, whatever the ACLs say, because without a controller all other results may be
      // out of date.
      const cause = `controller ${silence.nodeId} was active, and ${silence.reason}`;
      selected.unshift(this.#noController(silence.nodeId < 0 ? missing : { cause }));
    }
    unchecked.push(...controllers.silences.map(uncheckedNode));
    const seesCluster = access.allows('describeCluster', CLUSTER_RESOURCE);
    if (!seesCluster && subject.includesNodes && about === undefined)
      unchecked.push({ part: 'brokers and disks', reason: 'you may not describe the cluster' });
    if (selected.length > PROBLEMS_MAX) {
      const part = counted(selected.length - PROBLEMS_MAX, 'further problem');
      unchecked.push({
        part,
        reason: 'they do not fit into one response; ask about one subject, as in `moldau why topic TOPIC`',
      });
    }
    const count = (kind: string, names: readonly string[]) => {
      return { kind, count: names.filter((name) => maySee(access, { kind, name })).length };
    };
    const checked = [
      { kind: 'group', count: seesCluster ? groupCount : 0 },
      count('queue', this.#seriesFindings().queues.names),
      ...WORK_KINDS.map((kind) =>
        count(
          kind,
          reports.flatMap((each) => (each.kind === kind && each.work?.name) || []),
        ),
      ),
    ];
    const closed = closedSources(broker.image(), (topic) => subject.includesTopic(topic));
    const allNotes = [...controllers.notes, ...closed, ...notes];
    const ownNotes = selectProblems({ problems: allNotes, reports: [] }, subject, about).slice(0, NOTES_MAX);
    return { problems: selected.slice(0, PROBLEMS_MAX), notes: ownNotes, unchecked, checked };
  }

  /** Returns nothing for a broker that is merely starting. */
  async #whyNotCurrent(subject: Subject): Promise<ClusterProblem[]> {
    const { broker, timeline } = this.#parts;
    if (broker.link.lacksQuorum) return [this.#noController(await this.#missingQuorum(subject))];
    return timeline.ownProblems().filter(({ kind }) => kind === 'broker-out-of-touch');
  }

  /** The controllers are named only to those who may describe the quorum. */
  async #missingQuorum({ access }: Subject): Promise<MissingQuorum> {
    const { broker, timeline } = this.#parts;
    const views = access.allows('describeCluster', CLUSTER_RESOURCE) ? await timeline.queries.quorumViews() : [];
    return missingQuorum(views, broker.image().clusterId);
  }

  #noController(why: MissingQuorum): ClusterProblem {
    const { nodeId, link } = this.#parts.broker;
    const summary = `broker ${nodeId} reaches no active controller, so its metadata may be old`;
    if (link.refusal === undefined) return problemOf('no-active-controller', { summary, ...why });
    return problemOf('no-active-controller', {
      summary: `broker ${nodeId} refuses the quorum`,
      cause: link.refusal,
      nextStep: SURVEY_ADVICE,
    });
  }

  async #askNodes(groupId: string): Promise<[Collected, OfVoters]> {
    const { broker, ports } = this.#parts;
    const startMs = ports.clock.nowMs();
    const [collected, ofVoters] = await Promise.all([this.#collect(groupId), this.#askVoters()]);
    const facts = { spanMs: ports.clock.nowMs() - startMs, image: broker.image() };
    collected.problems.push(...clockProblems([...collected.clocks, ...ofVoters.clocks], facts));
    return [collected, ofVoters];
  }

  async #askVoters(): Promise<OfVoters> {
    const { broker, ports, timeline } = this.#parts;
    const { notes, clocks, ...answers } = await timeline.queries.askVoters();
    return { notes, clocks, ...voterFindings(answers, { brokerId: broker.nodeId, wallMs: ports.clock.wallMs() }) };
  }

  async #collect(groupId: string): Promise<Collected> {
    const { broker, ports, timeline, workReports } = this.#parts;
    const { responses, silences } = await timeline.queries.askBrokers(TimelineService.readFindings, { groupId });
    const findings = [this.#own.read(groupId), ...responses];
    const hanging = await this.#explain(findings.flatMap(({ blocked }) => blocked));
    const [image, wallMs, reports] = [broker.image(), ports.clock.wallMs(), workReports.all()];
    const paused = new Set(reports.filter(pausesCommits).map((each) => each.work?.groupId));
    const { queues, work } = this.#seriesFindings();
    const found = findings.flatMap((each) => each.problems);
    const demotions = found.filter(({ kind }) => kind === 'broker-demoted');
    const problems = [
      ...found
        .filter(({ kind }) => kind !== 'broker-demoted')
        .filter((each) => each.subject?.kind !== 'group' || !paused.has(each.subject.name) || isLoss(each)),
      ...hanging,
      ...queues.problems,
      ...workFacts(reports, image, wallMs).flatMap(stoppedWorkProblems),
      ...work,
      ...unfinishedFailovers(image, wallMs),
      ...flappingBrokers({ image, timeline: timeline.copy }, wallMs),
    ];
    const unchecked = [
      ...silences.map(uncheckedNode),
      ...findings.flatMap((each) => each.unchecked),
      ...queues.unchecked,
    ];
    if (workReports.gap !== '')
      unchecked.push({ part: 'connectors, applications and mirrors', reason: workReports.gap });
    if (!this.#isLed(OFFSETS_TOPIC) || !this.#isLed(SHARE_STATE_TOPIC))
      unchecked.push({
        part: 'some groups and queues',
        reason: 'some of the internal partitions that store them have no leader',
      });
    const notes = findings.flatMap((each) => each.notes);
    const groupCount = findings.reduce((sum, each) => sum + each.groupCount, 0);
    const clocks = findings.flatMap(({ clock }) => clock ?? []);
    return { problems, demotions, notes, unchecked, reports, groupCount, clocks };
  }

  #seriesFindings(): { readonly queues: QueueFindings; readonly work: readonly ClusterProblem[] } {
    const { broker, ports, series, workReports } = this.#parts;
    this.#ofSeries ??= {
      queues: queueFindings(series, broker.image()),
      work: workFindings(series, workFacts(workReports.all(), broker.image(), ports.clock.wallMs())),
    };
    return this.#ofSeries;
  }

  /**
   * Asks the transaction coordinators about the transactions that block these partitions, and returns their problems.
   */
  async #explain(blocked: readonly BlockedPartition[]): Promise<ClusterProblem[]> {
    if (blocked.length === 0) return [];
    const { ports, timeline } = this.#parts;
    const producerIds = [...new Set(blocked.map(({ producerId }) => producerId))];
    const { responses, silences } = await timeline.queries.askBrokers(TimelineService.findTransactions, {
      producerIds,
    });
    const all = [this.#own.transactionsOf(producerIds), ...responses];
    const isComplete = silences.length === 0 && this.#isLed(TRANSACTIONS_TOPIC) && all.every((each) => each.isComplete);
    const transactions = all.flatMap((each) => each.transactions);
    return transactionProblems(blocked, { transactions, isComplete }, ports.clock.wallMs());
  }

  /** Whether all partitions of the topic have a leader. True if the topic does not exist. */
  #isLed(topic: string): boolean {
    return topicByName(this.#parts.broker.image(), topic)?.partitions.every(({ leader }) => leader >= 0) ?? true;
  }
}

function uncheckedNode({ nodeId, isController, reason }: Silence): UncheckedPart {
  const part = isController ? `the load of controller ${nodeId}` : `the groups and disks of broker ${nodeId}`;
  return { part, reason };
}
