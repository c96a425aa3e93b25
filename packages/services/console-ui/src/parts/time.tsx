import { formatDuration, formatTime } from '../text/format.ts';

/** How long ago something was, with the exact time as its tooltip. `nowMs` is the server's time where it is known. */
export function Ago({ timeMs, nowMs = Date.now() }: { readonly timeMs: number; readonly nowMs?: number }) {
  return (
    <time class="nowrap" title={formatTime(timeMs, { exact: true })}>
      {nowMs - timeMs < 1000 ? 'just now' : `${formatDuration(nowMs - timeMs)} ago`}
    </time>
  );
}
