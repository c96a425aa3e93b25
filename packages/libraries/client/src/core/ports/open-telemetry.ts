import { utf8Encode } from '@moldau/base';
import type { RecordHeader } from '@moldau/records';
import { MoldauError } from '../base/errors.ts';
import type { Message } from '../records/record.ts';
import type { OpenTelemetryApi, Span, SpanAttributes, SpanOptions, TraceContext } from './open-telemetry-api.ts';
import type { CommitContext, ProcessContext, ReceiveContext, SendContext, TraceChannel, Tracing } from './tracing.ts';

// Makes spans by OpenTelemetry's conventions for messaging. It wraps the channels instead of subscribing to them: a
// subscriber could make a span the active one of a handler only through private fields of the SDK.

/** Maximum number of links of one span. The SDK keeps as many by default. */
const LINKS_MAX = 128;
/** Size of the longest header that is read. W3C's limit for `baggage` is the highest of its headers. */
const HEADER_BYTES_MAX = 8_192;

/** The operations by their names, with their types in the conventions. */
const OPERATION_TYPES = { send: 'send', receive: 'receive', process: 'process', commit: 'settle' } as const;

/** A span that has begun, and the context in which its operation runs. */
interface StartedSpan {
  readonly span: Span;
  /** Only handlers get one. The client's own work would pass it on to connections and timers that outlive the span. */
  readonly active?: TraceContext;
}

/** Returns channels that make a span of each operation, and report it to `channels` too. */
export function withOpenTelemetry(channels: Tracing, api: OpenTelemetryApi, clientId: string): Tracing {
  const spans = new Spans(api, clientId);
  return {
    send: spans.around(channels.send, (context) => spans.send(context), placeOf),
    receive: spans.around(channels.receive, (context) => spans.receive(context)),
    process: spans.around(channels.process, (context) => spans.process(context)),
    commit: spans.around(channels.commit, (context) => spans.commit(context)),
  };
}

/** @throws MoldauError INVALID_ARGUMENT */
export function checkOpenTelemetry(api: OpenTelemetryApi | null): void {
  if (typeof api?.trace?.getTracer === 'function') return;
  const message = 'openTelemetry must be the whole module @opentelemetry/api: load it with import * as openTelemetry';
  throw new MoldauError('INVALID_ARGUMENT', message);
}

class Spans {
  readonly #api: OpenTelemetryApi;
  readonly #tracer: ReturnType<OpenTelemetryApi['trace']['getTracer']>;
  readonly #clientId: string;

  constructor(api: OpenTelemetryApi, clientId: string) {
    this.#api = api;
    this.#tracer = api.trace.getTracer('moldau');
    this.#clientId = clientId;
  }

  around<Context, Result>(
    channel: TraceChannel<Context, Result>,
    begin: (context: Context) => StartedSpan,
    ofResult?: (result: Result) => SpanAttributes,
  ): TraceChannel<Context, Result> {
    const api = this.#api;
    return {
      hasSubscribers: true,
      async tracePromise<T extends Result>(run: () => Promise<T>, context: Context): Promise<T> {
        const { span, active } = begin(context);
        const traced = (): Promise<T> => (channel.hasSubscribers ? channel.tracePromise(run, context) : run());
        try {
          const result = await (active === undefined ? traced() : api.context.with(active, traced));
          if (ofResult !== undefined) span.setAttributes(ofResult(result));
          return result;
        } catch (error) {
          span.setAttributes({ 'error.type': errorType(error) });
          span.setStatus({ code: api.SpanStatusCode.ERROR, ...(error instanceof Error && { message: error.message }) });
          throw error;
        } finally {
          span.end();
        }
      },
    };
  }

  /** Starts the span of a send. A record that already has a context keeps it, and the span links to that context. */
  send({ topic, headers, isTombstone }: SendContext): StartedSpan {
    const { context, propagation, trace, SpanKind } = this.#api;
    const links = this.#links([this.#extract(headers)]);
    const kind = links.length === 0 ? SpanKind.PRODUCER : SpanKind.CLIENT;
    const attributes = isTombstone ? { 'messaging.kafka.message.tombstone': true } : {};
    const span = this.#start('send', topic, { kind, attributes, links }, context.active());
    if (links.length > 0) return { span };
    const carrier: Record<string, string> = {};
    propagation.inject(trace.setSpan(context.active(), span), carrier);
    for (const [name, text] of Object.entries(carrier)) {
      if (!headers.some((header) => header.name === name)) headers.push({ name, value: utf8Encode(text) });
    }
    return { span };
  }

  receive({ group, messages }: ReceiveContext): StartedSpan {
    const { context, SpanKind } = this.#api;
    const [first] = messages;
    const attributes = {
      ...(first !== undefined && placeOf(first)),
      ...(messages.length > 1 && {
        'messaging.kafka.offset': undefined,
        'messaging.batch.message_count': messages.length,
      }),
      'messaging.consumer.group.name': group,
    };
    const links = this.#links(messages.slice(0, LINKS_MAX).map(({ headers }) => this.#extract(headers)));
    return {
      span: this.#start('receive', first?.topic, { kind: SpanKind.CLIENT, attributes, links }, context.active()),
    };
  }

  /** The span continues the trace of the record's producer, and has its baggage. */
  process({ group, message }: ProcessContext): StartedSpan {
    const { trace, SpanKind } = this.#api;
    const created = this.#extract(message.headers);
    const attributes = { ...placeOf(message), 'messaging.consumer.group.name': group };
    const options = { kind: SpanKind.CONSUMER, attributes, links: this.#links([created]) };
    const span = this.#start('process', message.topic, options, created);
    return { span, active: trace.setSpan(created, span) };
  }

  commit({ group, offsets }: CommitContext): StartedSpan {
    const { context, SpanKind } = this.#api;
    const topic = offsets[0]?.topic;
    const destination = offsets.every((each) => each.topic === topic) ? topic : undefined;
    const options = { kind: SpanKind.CLIENT, attributes: { 'messaging.consumer.group.name': group }, links: [] };
    return { span: this.#start('commit', destination, options, context.active()) };
  }

  #start(
    name: keyof typeof OPERATION_TYPES,
    topic: string | undefined,
    options: SpanOptions,
    parent: TraceContext,
  ): Span {
    const attributes = {
      'messaging.system': 'kafka',
      'messaging.operation.name': name,
      'messaging.operation.type': OPERATION_TYPES[name],
      'messaging.destination.name': topic,
      'messaging.client.id': this.#clientId,
      ...options.attributes,
    };
    return this.#tracer.startSpan(topic === undefined ? name : `${name} ${topic}`, { ...options, attributes }, parent);
  }

  /** Returns the context in which a record was created. Of headers with the same name the last one counts. */
  #extract(headers: readonly RecordHeader[]): TraceContext {
    const { propagation, ROOT_CONTEXT } = this.#api;
    const fields = propagation.fields();
    const carrier: Record<string, string> = {};
    for (const { name, value } of headers) {
      if (value === null || value.length > HEADER_BYTES_MAX || !fields.includes(name)) continue;
      // Valid values are ASCII. Other bytes must not fail the consumer: the propagator ignores such a value.
      carrier[name] = String.fromCharCode(...value);
    }
    return propagation.extract(ROOT_CONTEXT, carrier);
  }

  #links(contexts: readonly TraceContext[]): SpanOptions['links'] {
    return contexts.flatMap((each) => {
      const context = this.#api.trace.getSpanContext(each);
      return context === undefined ? [] : [{ context }];
    });
  }
}

function placeOf({ partition, offset }: Pick<Message, 'partition' | 'offset'>): SpanAttributes {
  return {
    'messaging.destination.partition.id': partition < 0 ? undefined : String(partition),
    'messaging.kafka.offset': offset < 0n ? undefined : Number(offset),
  };
}

function errorType(error: unknown): string {
  if (error instanceof MoldauError) return error.code;
  return error instanceof Error ? error.name : '_OTHER';
}
