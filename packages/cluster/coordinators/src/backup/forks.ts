/** Makes a topic from the history of a living topic, of a deleted one, or of one in a restore point. */
import { quoted, RequestError } from '@moldau/base';
import {
  type ClusterImage,
  isCordoned,
  isInternalTopic,
  type TopicImage,
  topicByName,
  topicConfig,
} from '@moldau/metadata';
import { ForkTopicRequest, type MadeTopicResponse, type TopicTemplate, type UndeleteTopicRequest } from '@moldau/proto';
import { type Head, pointsOf, withCut } from '@moldau/tier';
import type { BrokerChannels } from '../runtime/broker-channels.ts';
import { headName } from '../tier/keeper-records.ts';
import type { ActiveKeeper, KeeperTask } from '../tier/keeper-task.ts';
import { Deletions } from './deletions.ts';
import { compactionReach, type Finding, survey } from './fork-survey.ts';
import { LAST_UPLOAD_MS_MAX, LastUploads } from './last-uploads.ts';
import { findPoint, holdPoint, openPoint } from './point-access.ts';
import { TopicMaker } from './topic-maker.ts';
import { checkGivenConfigs, configsFrom, retentionAfterReturn, templateOf } from './topic-template.ts';

interface Source {
  readonly template: TopicTemplate;
  /** The time of the state that returns; undefined for the present. */
  readonly asOfMs: number | undefined;
  /** Whether the ends of the heads were chosen so that no key is lacking, or nothing later exists. */
  readonly isWhole: boolean;
  /** Returns heads that the sweep spares in this tick. @throws RequestError */
  readonly heads: () => readonly Head[];
  readonly warnings: readonly string[];
}

/** Methods throw RequestError, and errors of the storage. */
export class Forks implements KeeperTask {
  readonly deletions: Deletions;
  readonly #keeper: ActiveKeeper;
  readonly #uploads: LastUploads;
  readonly #maker: TopicMaker;

  constructor(keeper: ActiveKeeper, channels: BrokerChannels) {
    this.#keeper = keeper;
    this.#uploads = new LastUploads(keeper, channels);
    this.#maker = new TopicMaker(keeper, 'fork');
    this.deletions = new Deletions(keeper, this.#uploads);
  }

  get #image(): ClusterImage {
    return this.#keeper.context.metadata.image();
  }

  runDue(): void {
    this.#maker.runDue();
    this.deletions.runDue();
  }

  async fork(request: ForkTopicRequest): Promise<MadeTopicResponse> {
    this.#check(request);
    const isLiving = request.pointId === '' && ['', this.#image.storeId].includes(request.storeId);
    return await this.#make(await (isLiving ? this.#living(request) : this.#inPoint(request)), request);
  }

  async undelete({ name, topicId, newName, configs }: UndeleteTopicRequest): Promise<MadeTopicResponse> {
    const request = ForkTopicRequest.create({ source: name, name: newName || name, configs });
    this.#check(request);
    const found = this.deletions.find({ name, topicId });
    const { template, deletedMs: asOfMs } = found;
    const heads = (): Head[] => this.#headsOf(this.deletions.find({ name, topicId: found.topicId }).tierId, template);
    const warnings =
      template.configs.get('remote.log.copy.disable') === 'true'
        ? ['It lacks the records since remote.log.copy.disable was set.']
        : [];
    const made = await this.#make({ template, asOfMs, isWhole: true, heads, warnings }, request);
    // A copy under another name needs only the right to read. That must not take the undelete from the owner.
    if (request.name === name) this.deletions.returned(found.topicId);
    return made;
  }

  /** Comes before any upload or pin. */
  #check({ source, name, configs }: ForkTopicRequest): void {
    checkGivenConfigs(configs);
    const internal = [source, name].find(isInternalTopic);
    if (internal !== undefined)
      throw new RequestError(
        'INVALID_TOPIC_EXCEPTION',
        `Brokers store their own state in ${internal}. Name another topic.`,
      );
    if (topicByName(this.#image, name) !== undefined)
      throw new RequestError(
        'TOPIC_ALREADY_EXISTS',
        `Topic '${name}' already exists. An earlier attempt may have made it; otherwise choose another name.`,
      );
  }

  async #living({ source, timeMs }: ForkTopicRequest): Promise<Source> {
    const { tierId } = this.#uploading(source);
    const { clock } = this.#keeper.context;
    const { whole, lacks } = await this.#uploads.reach(
      { tierIds: [tierId], awaitsMarkers: true },
      clock.nowMs() + LAST_UPLOAD_MS_MAX,
    );
    if (whole[0] === undefined) throw tryAgain(source, lacks.get(tierId) ?? 'it has been replaced');
    const template = templateOf(this.#image, whole[0]);
    const { recoveryId } = this.#keeper.state.summary;
    const heads = (): Head[] => {
      const isSame = this.#uploading(source).tierId === tierId && this.#keeper.state.summary.recoveryId === recoveryId;
      if (!isSame) throw tryAgain(source, 'its history has been replaced');
      return this.#headsOf(tierId, template);
    };
    const isAhead = timeMs !== undefined && timeMs > clock.wallMs();
    return {
      template,
      asOfMs: undefined,
      isWhole: false,
      heads,
      warnings: isAhead ? ['The time is in the future.'] : [],
    };
  }

  #uploading(name: string): TopicImage {
    const topic = topicByName(this.#image, name);
    if (topic === undefined)
      throw new RequestError(
        'UNKNOWN_TOPIC_OR_PARTITION',
        `There is no topic ${quoted(name)}. Check the name, undelete it, or name a restore point.`,
      );
    if (topic.tierId !== '' && !topicConfig(this.#image, name).isCopyDisabled) return topic;
    const config = topic.tierId === '' ? 'remote.storage.enable=true' : 'remote.log.copy.disable=false';
    throw new RequestError(
      'INVALID_REQUEST',
      `A fork needs the records of ${name} in the bucket. First set its ${config}.`,
    );
  }

  async #inPoint({ source, storeId, pointId, timeMs = 0 }: ForkTopicRequest): Promise<Source> {
    const { context } = this.#keeper;
    const found = await findPoint(context, { store: storeId, point: pointId });
    const { id, timeMs: asOfMs } = found.note;
    const point = await openPoint(context, found.note);
    const topic = topicByName(point.image, source);
    const stored = topic && point.heads.get(topic.tierId);
    if (topic === undefined || stored === undefined) {
      const reason = point.leftOut.find((each) => each.topic === source)?.reason ?? 'there was no such topic';
      throw new RequestError(
        'UNKNOWN_TOPIC_OR_PARTITION',
        `The restore point ${id} lacks ${quoted(source)}: ${reason}.`,
      );
    }
    const check = await holdPoint(this.#keeper, found);
    const heads = (): readonly Head[] => {
      check();
      return stored;
    };
    const warnings = timeMs > asOfMs ? [`It ends at the restore point ${id}, which is before the time.`] : [];
    return {
      template: templateOf(point.image, topic),
      asOfMs,
      isWhole: true,
      heads,
      warnings: [...found.warnings, ...warnings],
    };
  }

  #headsOf(tierId: string, { name, partitionCount }: TopicTemplate): Head[] {
    this.#keeper.checkReady();
    return Array.from({ length: partitionCount }, (_, partition) => {
      const head = this.#keeper.state.heads.get(headName({ tierId, partition }))?.head;
      if (head === undefined) throw tryAgain(name, `the keeper has no head of partition ${partition}`);
      return head;
    });
  }

  async #make(source: Source, request: ForkTopicRequest): Promise<MadeTopicResponse> {
    const { context } = this.#keeper;
    const { name, timeMs } = request;
    const { configs, retention } = configsFrom(this.#image, source.template, request.configs);
    const isChosen = [...source.template.cleanup.keys()].some((config) => request.configs.has(config));
    const cutHeads = (): Head[] => source.heads().map((head) => withCut(head, { timeMs }));
    const surveyed = cutHeads();
    const findings = await survey(context, surveyed, isChosen ? retention : { ...retention, retentionBytes: -1 });
    const heads = cutHeads();
    const warnings = [...source.warnings];
    if (timeMs !== undefined) warnings.push(...this.#checkTime({ ...request, timeMs }, heads, findings));
    const isPassed = (head: Head, partition: number): boolean =>
      compactionReach(head) > (timeMs === undefined ? head.stableEnd : compactionReach(surveyed[partition] ?? head));
    if (!source.isWhole && heads.some(isPassed)) throw tryAgain(request.source, 'its compaction is ahead of the fork');

    const asOfMs = Math.min(source.asOfMs ?? Infinity, timeMs ?? Infinity);
    if (findings.some(({ expires }) => expires)) {
      if (isChosen) warnings.push('With the given configs, retention deletes some of its records within an hour.');
      else if (asOfMs < Infinity) {
        const raisedMs = retentionAfterReturn({ ...retention, ageMs: context.clock.wallMs() - asOfMs });
        configs.set('retention.ms', String(raisedMs));
        warnings.push(
          `Its retention.ms is ${raisedMs} instead of ${retention.retentionMs}, which would delete records within an hour.`,
        );
      }
    }

    const brokers = [...this.#image.brokers.keys()].filter((id) => !isCordoned(this.#image, id)).length;
    const { replicationFactor = Math.min(source.template.replicationFactor, brokers) } = request;
    if (replicationFactor < (request.replicationFactor ?? source.template.replicationFactor))
      warnings.push(`Its replication factor is ${replicationFactor}, because this cluster has no more brokers.`);
    const [topicId = ''] = await this.#maker.make([{ name, configs, replicationFactor, heads }]);
    if (topicConfig(this.#image, name).schemaRules !== undefined && name !== request.source)
      warnings.push(
        'It validates schemas. Subjects that are named after the topic must be registered for the new name.',
      );
    return { metadataOffset: this.#image.offset, topicId, partitions: heads.length, warnings };
  }

  /** Returns warnings. @throws RequestError if the history no longer shows the topic as it was */
  #checkTime(
    { source, storeId, timeMs }: ForkTopicRequest & { timeMs: number },
    heads: readonly Head[],
    findings: readonly Finding[],
  ): string[] {
    const point = pointsOf(storeId === '' ? (this.#keeper.savedNotes ?? []) : []).findLast(
      (each) => each.timeMs <= timeMs,
    );
    const remedy = `Choose a later time, or a restore point${point === undefined ? '' : `: the last one before is ${point.id}`}.`;
    const compacted = findings.find(({ lacksKeys }) => lacksKeys);
    if (compacted !== undefined)
      throw new RequestError(
        'INVALID_REQUEST',
        `Compaction may have removed values that partition ${compacted.partition} of ${source} had at that time. ${remedy}`,
      );
    const inSome = (matches: (finding: Finding) => boolean, fact: string): string[] => {
      const { length } = findings.filter(matches);
      return length === 0 ? [] : [`In ${length} of ${heads.length} partitions, ${fact}.`];
    };
    const disorder = inSome(
      ({ dropsEarlier }) => dropsEarlier,
      'the fork lacks records from before that time, because they follow one with a later timestamp',
    );
    if (findings.every(({ isEmpty }) => isEmpty))
      throw new RequestError(
        'INVALID_REQUEST',
        `${disorder[0] ?? `Topic ${source} has no records from before that time.`} ${remedy}`,
      );
    const isLost = ({ isEmpty, dropsEarlier, partition }: Finding): boolean =>
      isEmpty && !dropsEarlier && heads[partition]?.start !== 0;
    return [...disorder, ...inSome(isLost, 'all records from before that time are already deleted')];
  }
}

function tryAgain(source: string, reason: string): RequestError {
  return new RequestError('COORDINATOR_NOT_AVAILABLE', `topic ${source} cannot be forked now: ${reason}; try again`);
}
