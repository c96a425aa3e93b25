import { formatDuration, formatTime } from '../text/format.ts';

/** How long ago something was, with the exact time as its tooltip. `nowMs` is the server's time where it is known. */
export function Ago({ timeMs, nowMs = Date.now() }: { readonly timeMs: number; readonly nowMs?: number }) {
  return (
    <time class="nowrap" title={formatTime(timeMs, { exact: true })}>
      {nowMs - timeMs < 1000 ? 'just now' : `${formatDuration(nowMs - timeMs)} ago`}
    </time>
  );
}

/** Like {@link Ago}, for a time that may be in the future. */
export function Due({ timeMs }: { readonly timeMs: number }) {
  const leftMs = timeMs - Date.now();
  if (leftMs <= 0) return <Ago timeMs={timeMs} />;
  return (
    <time class="nowrap" title={formatTime(timeMs, { exact: true })}>
      in {formatDuration(leftMs)}
    </time>
  );
}
