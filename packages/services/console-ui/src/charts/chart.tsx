import type { EventData } from '@moldau/gateway';
import { pluralize } from '../text/format.ts';
import { visible } from '../text/visible.ts';
import { formatClock, formatValue, timeTicks, type Unit, valueTicks } from './axes.ts';
import { Curve, stretches, type Values } from './curve.tsx';

/** The most events of the cluster that a chart's tooltip lists. */
const EVENTS_SHOWN_MAX = 3;
/**
 * The tooltip lists the events within this share of the chart's width around the cursor, because one time step may be
 * narrower than a finger.
 */
const NEAR = 0.015;

/** The time axis, the events and the cursor, which all charts of one section share. */
export interface Frame {
  readonly startMs: number;
  readonly stepMs: number;
  readonly events: readonly EventData[];
  /**
   * The end of the time step that the viewer points at, and the label of that chart. The cursor stays at that time when
   * new steps arrive.
   */
  readonly cursor: { readonly timeMs: number; readonly label: string } | undefined;
  readonly setCursor: (cursor: Frame['cursor']) => void;
}

interface ChartProps {
  readonly label: string;
  readonly unit: Unit;
  readonly values: Values;
  /** A lower bound for each time step whose value is only partly known. */
  readonly parts: Values;
  readonly frame: Frame;
}

const percent = (share: number): string => `${(share * 100).toFixed(2)}%`;

/** A chart of one measure over time. For the keyboard and for screen readers it is a slider over the time steps. */
export function Chart({ label, unit, values, parts, frame }: ChartProps) {
  const { startMs, stepMs, events, cursor, setCursor } = frame;
  const steps = values.length;
  const within = (step: number): number => Math.max(0, Math.min(steps - 1, step));
  const endOf = (step: number): number => startMs + (step + 1) * stepMs;
  const shareOf = (timeMs: number): number => (timeMs - startMs) / (steps * stepMs);
  const at = cursor === undefined ? steps - 1 : within(Math.round((cursor.timeMs - startMs) / stepMs) - 1);
  const share = (at + 0.5) / steps;
  const ticks = valueTicks(Math.max(...[...values, ...parts].map((each) => each ?? 0)), unit);
  const top = ticks.at(-1)?.at ?? 1;
  const value = values[at] ?? parts[at] ?? null;
  const text = value === null ? 'Unknown' : `${values[at] === null ? 'At least ' : ''}${formatValue(value, unit)}`;
  const near = events.filter(({ time_ms }) => Math.abs(shareOf(time_ms) - share) <= Math.max(NEAR, 0.5 / steps));
  const told = near
    .slice(0, EVENTS_SHOWN_MAX)
    .map(({ time_ms, message }) => `${formatClock(time_ms)} ${visible(message)}`);
  if (near.length > told.length) told.push(`and ${pluralize(near.length - told.length, 'other event')}`);

  const moveTo = (step: number): void => setCursor({ timeMs: endOf(within(step)), label });
  const point = (event: PointerEvent & { readonly currentTarget: Element }): void => {
    const { left, width } = event.currentTarget.getBoundingClientRect();
    moveTo(Math.floor(((event.clientX - left) / width) * steps));
  };
  const leave = (): void => {
    if (cursor?.label === label) setCursor(undefined);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const page = Math.ceil(steps / 12);
    const moves: Record<string, number> = {
      ArrowLeft: -1,
      ArrowRight: 1,
      PageDown: -page,
      PageUp: page,
      Home: -steps,
      End: steps,
    };
    const move = moves[event.key];
    if (event.key === 'Escape') leave();
    if (move === undefined || event.altKey || event.metaKey) return;
    event.preventDefault();
    moveTo(at + move);
  };
  return (
    <figure class="chart">
      <figcaption>
        <span class="muted small">{label}</span>
        <span class={`stat-value ${values[at] === null ? 'muted' : ''}`}>{text}</span>
        <span class="muted small">at {formatClock(endOf(at))}</span>
      </figcaption>
      <div
        class="chart-plot"
        role="slider"
        tabIndex={0}
        aria-label={`${label} over time`}
        aria-valuemin={0}
        aria-valuemax={steps - 1}
        aria-valuenow={at}
        aria-valuetext={[`${formatClock(endOf(at))}: ${text}`, ...told].join('. ')}
        onPointerDown={point}
        onPointerMove={point}
        // On a touch screen the pointer leaves as soon as the finger lifts, but the value should stay visible.
        onPointerLeave={({ pointerType }) => pointerType !== 'touch' && leave()}
        onPointerCancel={leave}
        onBlur={leave}
        onKeyDown={onKeyDown}
      >
        {ticks.map((tick) => (
          <span key={tick.at} class="chart-level" style={{ bottom: percent(tick.at / top) }}>
            <span>{tick.text}</span>
          </span>
        ))}
        {timeTicks(startMs, endOf(steps - 1)).map((tick) => (
          <span key={tick.at} class="chart-time" style={{ left: percent(shareOf(tick.at)) }}>
            {tick.text}
          </span>
        ))}
        {stretches(values, (each) => each === null).map(([start, end]) => (
          <span
            key={start}
            class="chart-unknown"
            style={{ left: percent(start / steps), width: percent((end - start) / steps) }}
          />
        ))}
        <Curve values={values} top={top} />
        <Curve values={parts} top={top} class="partial" />
        {events.map(({ id, time_ms }) => (
          <span key={id} class="chart-event" style={{ left: percent(shareOf(time_ms)) }} />
        ))}
        {cursor !== undefined && (
          <span class="chart-cursor" style={{ left: percent(share) }}>
            {value !== null && <span style={{ bottom: percent(value / top) }} />}
          </span>
        )}
        {cursor?.label === label && (
          <div class="chart-box" style={{ left: percent(share), translate: percent(-share) }}>
            <p>
              <time class="muted">{formatClock(endOf(at))}</time> <strong>{text}</strong>
            </p>
            {told.map((line) => (
              <p key={line}>{line}</p>
            ))}
          </div>
        )}
      </div>
    </figure>
  );
}
