import type { Tone } from './badge.tsx';

interface MeterProps {
  readonly label: string;
  /** How full the bar is, from 0 to 1. */
  readonly share: number;
  readonly tone?: Tone | undefined;
}

/** A bar with its percentage. A share below 1 is never rounded up to 100%. */
export function Meter({ label, share, tone }: MeterProps) {
  const percent = Math.floor(Math.min(1, Math.max(0, share)) * 100);
  return (
    <span class="meter">
      <progress class={tone} aria-label={label} max={100} value={percent} />
      <span class="number">{percent}%</span>
    </span>
  );
}
