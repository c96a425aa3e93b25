import { type Logger, Semaphore } from '@moldau/base';
import { MoldauError } from '../../core/base/errors.ts';
import type { Admin } from '../admin.ts';
import type { NewTopicSpec } from '../calls/admin-types.ts';
import { createTopicIfMissing } from './internal-topics.ts';

/** The budget of a topic without retention, in offsets: as many as the failed jobs that a queue keeps by default. */
const LETTERS_MAX = 100_000;
/** Letters that a writer adds between two counts. Each further writer can exceed the budget by these. */
const UNCOUNTED_MAX = 1_000;
const RETENTIONS = ['retention.ms', 'retention.bytes'];
const KEEPING = { 'retention.ms': ['-1'], 'retention.bytes': ['-1'], 'cleanup.policy': ['delete'] };

interface Owner {
  readonly ports: { readonly logger: Logger };
  admin(): Admin;
}

/**
 * The dead-letter topic of a consumer, a stream application or a connector. It keeps its letters until they are resent or
 * discarded, so its writers stop at a budget. A retention that is set on the topic itself replaces both.
 */
export class LetterTopic {
  readonly name: string;
  readonly #client: Owner;
  /** Callers take turns, so that one count serves all, and their letters stay in order. */
  readonly #turns = new Semaphore(1);
  /** Letters that may be written before the next count. */
  #room: number;

  /** Creates the topic, or ends the retention that it has from the cluster's defaults. @throws MoldauError */
  static async open(client: Owner, topic: NewTopicSpec): Promise<LetterTopic> {
    const isNew = await createTopicIfMissing(client, { ...topic, preferredConfigs: KEEPING });
    if (isNew) await checkRightToLook(client, topic.name);
    const expires = !isNew && (await adopt(client, topic.name));
    return new LetterTopic(client, topic.name, expires ? Number.POSITIVE_INFINITY : 0);
  }

  private constructor(client: Owner, name: string, room: number) {
    this.#client = client;
    this.name = name;
    this.#room = room;
  }

  /** Resolves if the topic has room for letters. Call it before they are sent. @throws MoldauError POLICY_VIOLATION */
  admit(count: number): Promise<void> {
    return this.#turns.run(async () => {
      if (this.#room <= 0) this.#room = Math.min(LETTERS_MAX - (await this.#length()), UNCOUNTED_MAX);
      if (this.#room <= 0) {
        const message = `the dead-letter topic ${this.name} is full, with ${LETTERS_MAX} offsets or more: see why with npx moldau dead-letter list ${this.name}, and resend or discard the oldest letters`;
        throw new MoldauError('POLICY_VIOLATION', message, { topic: this.name });
      }
      this.#room -= count;
    });
  }

  /** Offsets need only the right to write, and Apache Kafka has them too. Settled letters are deleted from the start. */
  async #length(): Promise<number> {
    const admin = this.#client.admin();
    const { name: topic } = this;
    const length = (await admin.countPartitions([topic])).get(topic) ?? 1;
    const sumAt = async (at: 'earliest' | 'latest'): Promise<number> => {
      const specs = Array.from({ length }, (_, partition) => ({ topic, partition, at }));
      const found = await admin.listOffsets(specs, { isolation: 'read-uncommitted' });
      return found.reduce((sum, { offset }) => sum + Number(offset), 0);
    };
    const [start, end] = await Promise.all([sumAt('earliest'), sumAt('latest')]);
    return end - start;
  }
}

/** The next start needs this right, so the first one shows that it is missing. @throws MoldauError */
async function checkRightToLook(client: Owner, name: string): Promise<void> {
  try {
    await client.admin().describeConfigs([{ type: 'topic', name }]);
  } catch (err) {
    if (!(err instanceof MoldauError)) throw err;
    // Any other answer passed the check of rights, or comes from a broker that does not know the new topic yet.
    if (err.code === 'TOPIC_AUTHORIZATION_FAILED') throw unseenRetention(name, err);
  }
}

function unseenRetention(topic: string, cause: MoldauError): MoldauError {
  const message = `this client lacks DescribeConfigs on the dead-letter topic ${topic}, and cannot tell whether its letters would expire: grant that right`;
  return new MoldauError(cause.code, message, { topic, cause });
}

/**
 * Ends the default retention of a topic that exists. Returns whether it is known to have a retention afterwards.
 *
 * @throws MoldauError that may pass, for a missing right, or for a topic that cannot take letters
 */
async function adopt(client: Owner, name: string): Promise<boolean> {
  let expires = false;
  let hasKeyIndex = false;
  try {
    const [found] = await client.admin().describeConfigs([{ type: 'topic', name }]);
    hasKeyIndex = found?.entries.some((entry) => entry.name === 'key.index' && entry.value !== 'none') === true;
    if (hasKeyIndex) {
      const message = `topic ${name} has key.index, and dead letters would change its keys: choose another dead-letter topic`;
      throw new MoldauError('INVALID_CONFIG', message, { topic: name });
    }
    const limits = found?.entries.filter((entry) => RETENTIONS.includes(entry.name) && entry.value !== '-1') ?? [];
    expires = limits.length > 0;
    if (!expires || limits.some(({ source }) => source === 'topic')) return expires;
    await client
      .admin()
      .alterConfigs(limits.map(({ name: setting }) => ({ type: 'topic', name, setting, value: '-1' })));
    return false;
  } catch (err) {
    if (!(err instanceof MoldauError) || err.retriable || hasKeyIndex) throw err;
    if (err.code === 'TOPIC_AUTHORIZATION_FAILED') {
      if (!expires) throw unseenRetention(name, err);
      const message = `the letters in ${name} would expire with the cluster's default retention, and this client lacks AlterConfigs on that topic to end it: grant that, or run npx moldau topic config set ${name} retention.ms=-1 retention.bytes=-1`;
      throw new MoldauError(err.code, message, { topic: name, cause: err });
    }
    // A service that limits retention, or hides it, leaves no remedy.
    const reason = 'its letters expire unless it has retention.ms=-1, which this client could not ensure';
    client.ports.logger.warn('client.dead_letters_may_expire', { topic: name, reason, err });
    return expires;
  }
}
