import { counted, getOrCreate } from '@moldau/base';
import type { GroupDescription, Report } from '@moldau/client';
import { CLIENT_ID_DEFAULT } from '@moldau/client/parts';
import type { Flow, FlowEdge, FlowNode } from '../api-types.ts';
import type { ApplicationFacts, ClusterFacts } from './flow-facts.ts';

type Graph = Omit<Flow, 'gaps'>;
type Figures = Omit<FlowEdge, 'from' | 'to'>;

const UNKNOWN: Figures = { rate: null, lag: null, lag_seconds: null };

/**
 * Returns the graph of the users' topics with their writers and readers. A program is one node, also if it both writes
 * and reads.
 */
export function clusterGraph(facts: ClusterFacts): Graph {
  const { reports, groups, queues, produced, received } = facts;
  const hidden = new Set([...facts.plumbing, ...reports.flatMap(({ internalTopics }) => internalTopics)]);
  const graph = new Builder();
  for (const topic of facts.topics) if (!hidden.has(topic)) graph.add(nodeOf('topic', topic));
  const writers = new Writers(facts);
  const byGroup = new Map<string, FlowNode>();

  for (const report of reports) {
    const { kind, name, groupId } = report;
    const node = graph.add({ ...nodeOf(kind, name, noteOf(report)), ...(groupId && { alias: `group:${groupId}` }) });
    if (groupId !== '') byGroup.set(groupId, node);
    for (const topic of report.reads) graph.reads(node, topic, UNKNOWN);
    for (const topic of report.writes) {
      // Only the mirror writes to a mirrored topic, so the topic's rate is the mirror's.
      const rate = kind === 'mirror' ? (received.get(topic)?.get('') ?? null) : writers.rate(report, topic);
      graph.writes(node, topic, { rate });
    }
    for (const topic of report.deadLetterTopics)
      graph.writes(node, topic, { is_dead_letters: true, rate: writers.rate(report, topic) });
  }
  for (const group of groups) {
    const { groupId, members } = group;
    const node = getOrCreate(byGroup, groupId, () =>
      // Recognize a streams application by its internal topic, because one that does not run, or that runs on Kafka,
      // sends no report.
      hidden.has(`${groupId}-topology`)
        ? { ...nodeOf('application', groupId, counted(members.length, 'instance')), alias: `group:${groupId}` }
        : nodeOf('group', groupId, counted(members.length, 'member')),
    );
    for (const [topic, figures] of readingOf(group, facts)) graph.reads(node, topic, figures);
  }
  for (const { groupId, counts, partitions, deadLetterTopic } of queues) {
    const node = nodeOf('queue', groupId, counts ? counted(counts.workers, 'worker') : '');
    byGroup.set(groupId, node);
    for (const [topic, own] of byTopic(partitions)) {
      const lags = own.map((each) => ({ lag: each.counts?.waiting, lagSeconds: each.counts?.oldestSeconds }));
      const unread = own.reduce((sum, each) => sum + (each.counts?.unread ?? 0), 0);
      const rate = facts.done.get(groupId)?.get(topic) ?? null;
      graph.reads(node, topic, { rate, ...lagOf(lags), ...(unread > 0 && { unread }) });
    }
    if (deadLetterTopic) graph.writes(node, deadLetterTopic, { is_dead_letters: true });
  }
  for (const [clientId, rates] of produced) {
    // A producer is not merged with a group member just because their client ids are equal: many programs keep the
    // default id of their library.
    const note = clientId === CLIENT_ID_DEFAULT ? 'no clientId' : '';
    const node = byGroup.get(clientId) ?? nodeOf('producer', clientId, note);
    for (const [topic, rate] of rates) if (writers.count(clientId, topic) === 0) graph.writes(node, topic, { rate });
  }
  return graph.done();
}

/**
 * Returns the graph of a streams application's steps and topics. A step that only reads or writes a topic is drawn as
 * that topic.
 */
export function topologyGraph(id: string, facts: ApplicationFacts): Graph {
  const graph = new Builder();
  const report = facts.reports.find(({ kind, name }) => kind === 'application' && name === id);
  if (report === undefined) return graph.done();
  const reading = new Map(facts.groups.flatMap((group) => [...readingOf(group, facts)]));
  const writers = new Writers(facts);
  const internal = new Set(report.internalTopics);
  const topicOf = (name: string): FlowNode => graph.add(nodeOf('topic', name, internal.has(name) ? 'internal' : ''));
  const drawn: FlowNode[] = [];
  for (const [index, { kind, inputs, source, sink, stores }] of report.steps.entries()) {
    const note = stores.length === 0 ? '' : `store ${stores.join(', ')}`;
    const topic = stores.length === 0 && (source || sink);
    const node = topic ? topicOf(topic) : graph.add({ id: `step:${index}`, kind: 'step', name: kind, note });
    drawn.push(node);
    for (const from of source && !topic ? [topicOf(source)] : inputs.flatMap((input) => drawn[input] ?? [])) {
      const written = sink === '' ? {} : { rate: writers.rate(report, sink) };
      graph.link(from, node, from.kind === 'topic' ? (reading.get(from.name) ?? UNKNOWN) : written);
    }
  }
  return graph.done();
}

class Builder {
  readonly #nodes = new Map<string, FlowNode>();
  readonly #edges = new Map<string, FlowEdge>();

  add(node: FlowNode): FlowNode {
    return getOrCreate(this.#nodes, node.id, () => node);
  }

  /**
   * Adds an edge from a topic to its reader. Like {@link writes}, it does nothing for a topic that is hidden or gone.
   */
  reads(node: FlowNode, topic: string, figures: Figures): void {
    this.link(this.#nodes.get(`topic:${topic}`), node, figures);
  }

  writes(node: FlowNode, topic: string, figures: Figures): void {
    this.link(node, this.#nodes.get(`topic:${topic}`), figures);
  }

  link(from: FlowNode | undefined, to: FlowNode | undefined, figures: Figures): void {
    if (from === undefined || to === undefined) return;
    const key = JSON.stringify([from.id, to.id]);
    this.#edges.set(key, { ...this.#edges.get(key), from: this.add(from).id, to: this.add(to).id, ...figures });
  }

  done(): Graph {
    return { nodes: [...this.#nodes.values()], edges: [...this.#edges.values()] };
  }
}

/**
 * Finds the connectors and applications behind client ids, because brokers count records only by client id and topic.
 */
class Writers {
  readonly #facts: ApplicationFacts;
  readonly #byTopic = new Map<string, ReadonlySet<string>[]>();

  constructor(facts: ApplicationFacts) {
    this.#facts = facts;
    for (const { clientIds, writes, deadLetterTopics } of facts.reports) {
      const ids = new Set(clientIds);
      for (const topic of new Set([...writes, ...deadLetterTopics]))
        getOrCreate(this.#byTopic, topic, () => []).push(ids);
    }
  }

  count(clientId: string, topic: string): number {
    return this.#byTopic.get(topic)?.filter((ids) => ids.has(clientId)).length ?? 0;
  }

  /**
   * Returns the records per second that a program writes to a topic. That is unknown if several write it under one
   * client id.
   */
  rate({ clientIds }: Report, topic: string): number | null {
    const { produced, received } = this.#facts;
    const whole = received.get(topic)?.get('') ?? null;
    if (!whole) return whole;
    if (clientIds.some((id) => this.count(id, topic) > 1)) return null;
    const rates = clientIds.map((id) => produced.get(id)?.get(topic)).filter((rate) => rate !== undefined);
    return rates.length === 0 ? null : rates.reduce((sum, rate) => (sum === null || rate === null ? null : sum + rate));
  }
}

/** Returns the rate and the lag of a group for each topic. A partition without a committed offset has no lag yet. */
function readingOf({ groupId, members, partitions }: GroupDescription, facts: ApplicationFacts): Map<string, Figures> {
  const reading = new Map(members.flatMap(({ topics }) => topics.map((topic) => [topic, UNKNOWN])));
  for (const [topic, own] of byTopic(partitions)) {
    const committed = own.filter(({ committedOffset }) => committedOffset !== undefined);
    reading.set(topic, { rate: facts.consumed.get(groupId)?.get(topic) ?? null, ...lagOf(committed) });
  }
  return reading;
}

function lagOf(
  parts: readonly { readonly lag: bigint | number | undefined; readonly lagSeconds?: number | undefined }[],
): Figures {
  const known = (value: number): number | null => (parts.length === 0 || Number.isNaN(value) ? null : value);
  return {
    lag: known(parts.reduce((sum, { lag }) => sum + Number(lag), 0)),
    lag_seconds: known(parts.reduce((most, { lagSeconds }) => Math.max(most, Number(lagSeconds)), 0)),
  };
}

function byTopic<Part extends { readonly topic: string }>(parts: readonly Part[]): Map<string, Part[]> {
  const topics = new Map<string, Part[]>();
  for (const part of parts) getOrCreate(topics, part.topic, () => []).push(part);
  return topics;
}

function nodeOf(kind: FlowNode['kind'], name: string, note = ''): FlowNode {
  return { id: `${kind}:${name}`, kind, name, note };
}

/**
 * Describes the state of a program in a few words. The tasks' error messages are left out, because they may quote
 * records.
 */
function noteOf({ isSilent, tasks, lag }: Report): string {
  if (isSilent) return 'silent';
  const state = ['failed', 'waiting', 'paused'].find((each) => tasks.some((task) => task.state === each));
  return state ?? (lag === undefined ? counted(tasks.length, 'task') : `${counted(lag, 'offset')} behind`);
}
