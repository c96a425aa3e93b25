import type { Tone } from './badge.tsx';

interface MeterProps {
  readonly label: string;
  /** From 0 to 1. */
  readonly share: number;
  readonly tone?: Tone | undefined;
}

/** A bar with its percentage. It shows 100% only for the whole. */
export function Meter({ label, share, tone }: MeterProps) {
  const percent = Math.floor(Math.min(1, Math.max(0, share)) * 100);
  return (
    <span class="meter">
      <progress class={tone} aria-label={label} max={100} value={percent} />
      <span class="number">{percent}%</span>
    </span>
  );
}
