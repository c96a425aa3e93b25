import { assert, type LogFields, type Logger, type LogLevel } from '@moldau/base';
import type { Scheduler } from './scheduler.ts';

const EVENTS_DEFAULT = 2_000;

export interface LogEvent {
  readonly timeMs: number;
  readonly node: string;
  readonly level: LogLevel;
  readonly event: string;
  readonly fields: LogFields;
}

/** The last log events of all nodes in a world, for failure reports. */
export class LogRing {
  readonly #scheduler: Scheduler;
  readonly #eventsMax: number;
  readonly #events: LogEvent[] = [];
  readonly #listeners = new Map<string, (node: string) => void>();
  #next = 0;

  constructor(scheduler: Scheduler, eventsMax: number = EVENTS_DEFAULT) {
    assert(eventsMax > 0, 'the capacity must be above 0', { eventsMax });
    this.#scheduler = scheduler;
    this.#eventsMax = eventsMax;
  }

  add(node: string, level: LogLevel, event: string, fields: LogFields): void {
    this.#events[this.#next] = { timeMs: this.#scheduler.nowMs, node, level, event, fields };
    this.#next = (this.#next + 1) % this.#eventsMax;
    this.#scheduler.trace(event);
    this.#listeners.get(event)?.(node);
  }

  /** Calls the listener whenever a node logs this event. Use it only for state that is not visible otherwise. */
  onEvent(event: string, listener: (node: string) => void): void {
    this.#listeners.set(event, listener);
  }

  /** Returns the events, oldest first. */
  events(): LogEvent[] {
    return [...this.#events.slice(this.#next), ...this.#events.slice(0, this.#next)];
  }

  /** Returns one line for each event. */
  lines(): string[] {
    return this.events().map(({ timeMs, node, level, event, fields }) => {
      const shown = Object.entries(fields).map(([name, value]) => `${name}=${show(value)}`);
      return [timeMs.toFixed(3).padStart(12), node, level, event, ...shown].join(' ');
    });
  }
}

function show(value: unknown): string {
  if (value instanceof Error) return `${value.name}: ${value.message}`;
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
}

export interface SimLoggerOptions {
  /** Fields of every event. Default: none. */
  readonly fields?: LogFields;
  /** Called after each event, inside the call that logs it. */
  readonly onEvent?: () => void;
}

export class SimLogger implements Logger {
  readonly #ring: LogRing;
  readonly #node: string;
  readonly #options: SimLoggerOptions;

  constructor(ring: LogRing, node: string, options: SimLoggerOptions = {}) {
    this.#ring = ring;
    this.#node = node;
    this.#options = options;
  }

  debug(event: string, fields?: LogFields): void {
    this.#add('debug', event, fields);
  }

  info(event: string, fields?: LogFields): void {
    this.#add('info', event, fields);
  }

  warn(event: string, fields?: LogFields): void {
    this.#add('warn', event, fields);
  }

  error(event: string, fields?: LogFields): void {
    this.#add('error', event, fields);
  }

  child(fields: LogFields): Logger {
    return new SimLogger(this.#ring, this.#node, { ...this.#options, fields: { ...this.#options.fields, ...fields } });
  }

  #add(level: LogLevel, event: string, fields: LogFields | undefined): void {
    this.#ring.add(this.#node, level, event, { ...this.#options.fields, ...fields });
    this.#options.onEvent?.();
  }
}
