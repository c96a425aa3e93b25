import { MoldauError } from '@moldau/client';
import { DEFAULT_CONTEXT } from '@moldau/registry-client';
import { planVersion, proposalOf } from '../../../../packages/services/registry/src/core/registration.ts';
import { topicSpec } from '../../../../packages/services/registry/src/store/schemas-topic.ts';
import { TopicReader } from '../../../../packages/services/registry/src/store/topic-reader.ts';
import { TopicWriter } from '../../../../packages/services/registry/src/store/topic-writer.ts';
import { TOPICS } from '../history.ts';
import type { App } from './app.ts';

const PLAIN = { normalize: false, id: undefined, version: undefined, asLatest: false, keepsTags: false };
const NO_CONTRACT = { references: [], metadata: undefined, ruleSet: undefined };

/**
 * The schema registry of one side, which runs through all failovers. It has the real store and the real choice of ids.
 * HTTP and the thread that parses schemas cannot be simulated.
 */
export class Registry {
  readonly #app: App;
  readonly #reader: TopicReader;
  readonly #writer: TopicWriter;
  #isRegistering = true;
  #hasEnded = false;
  #count = 0;

  constructor(app: App) {
    const { client } = app;
    this.#app = app;
    this.#reader = readerOf(app);
    this.#writer = new TopicWriter(client, this.#reader, topicSpec(TOPICS.schemas, undefined));
    this.#reader.failed.then((failure) => this.#end(failure)).catch(app.stage.world.ports.stopProcess);
  }

  /** Once the topic has a copy, some schemas also go to the side that the programs do not use. */
  registerWhileUsedBy(programs: App): void {
    const { stage } = this.#app;
    this.#app.keep(async () => {
      if (!this.#isRegistering) return;
      const isUsed = programs.now.side === this.#app.now.side;
      await this.#reader.catchUp();
      if (isUsed || (this.#reader.hasTopic && stage.random.chance(0.5))) await this.#register();
    }, 2_500);
  }

  stopRegistering(): void {
    this.#isRegistering = false;
  }

  /** Sets the schema of each id that either side has given out, and this one knows. */
  async lookUp(schemas: Map<number, string>): Promise<void> {
    const reader = this.#hasEnded ? readerOf(this.#app) : this.#reader;
    await reader.catchUp();
    for (const { id } of this.#app.stage.history.registrations)
      for (const { schema } of reader.state.withId(DEFAULT_CONTEXT, id)) schemas.set(id, schema);
  }

  /** The last operator may delete a copy, and mirror it anew. Nothing else may end a registry. */
  #end(failure: unknown): void {
    if (!(failure instanceof MoldauError && failure.code === 'UNKNOWN_TOPIC_OR_PARTITION')) throw failure;
    this.#hasEnded = true;
    this.#app.stage.note('a registry ends, because its topic is deleted', this.#app.now.side);
  }

  async #register(): Promise<void> {
    const { now, stage, client } = this.#app;
    const { state } = this.#reader;
    const subject = `${now.side}${this.#count++}`;
    const schema = JSON.stringify({ title: subject });
    const submission = { ...PLAIN, subject, content: { ...NO_CONTRACT, schemaType: 'JSON', schema } } as const;
    const forms = { text: schema, former: schema, key: schema };
    const { id } = await this.#writer.write({
      decide: () => planVersion(state, proposalOf(state, submission), forms, client.ports.clock.wallMs()),
      authorize: () => Promise.resolve(),
      signal: new AbortController().signal,
    });
    stage.history.registrations.push({ ...now, id, schema });
  }
}

function readerOf({ client }: App): TopicReader {
  return new TopicReader(client, TOPICS.schemas, client.ports.logger, {}, undefined);
}
