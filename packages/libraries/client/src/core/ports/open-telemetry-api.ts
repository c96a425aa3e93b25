// The parts of `@opentelemetry/api` 1.x that the client uses. They are declared here, so that neither its code nor its
// types need that package.

export type SpanAttributes = Record<string, string | number | boolean | undefined>;

/** OpenTelemetry's `Context`. */
export interface TraceContext {
  getValue(key: symbol): unknown;
  setValue(key: symbol, value: unknown): TraceContext;
  deleteValue(key: symbol): TraceContext;
}

interface SpanContext {
  readonly traceId: string;
  readonly spanId: string;
  readonly traceFlags: number;
}

export interface Span {
  setAttributes(attributes: SpanAttributes): unknown;
  setStatus(status: { readonly code: number; readonly message?: string }): unknown;
  end(): void;
}

export interface SpanOptions {
  readonly kind: number;
  readonly attributes: SpanAttributes;
  readonly links: { readonly context: SpanContext }[];
}

/** The whole module `@opentelemetry/api`, as `import * as` gives it. */
export interface OpenTelemetryApi {
  readonly ROOT_CONTEXT: TraceContext;
  readonly SpanKind: { readonly CLIENT: number; readonly PRODUCER: number; readonly CONSUMER: number };
  readonly SpanStatusCode: { readonly ERROR: number };
  readonly trace: {
    getTracer(name: string): { startSpan(name: string, options: SpanOptions, parent: TraceContext): Span };
    setSpan(context: TraceContext, span: Span): TraceContext;
    getSpanContext(context: TraceContext): SpanContext | undefined;
  };
  readonly context: {
    active(): TraceContext;
    with<T>(context: TraceContext, run: () => T): T;
  };
  readonly propagation: {
    inject(context: TraceContext, carrier: Record<string, string>): void;
    extract(context: TraceContext, carrier: Record<string, string>): TraceContext;
    fields(): string[];
  };
}
