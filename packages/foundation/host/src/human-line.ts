import { printable, printableLines } from '@moldau/base';

const LEVEL_WIDTH = 5;
/** Other values are quoted, so that a client's text cannot pass for further fields. */
const ONE_WORD = /^[^\s"]+$/;

/**
 * Formats an event for people: `12:30:01.123 warn  disk is slow path=/data latencyMs=812`, followed by the stack of an
 * error.
 */
export function humanLine(json: string): string {
  const { time, level, event, err, ...fields } = JSON.parse(json) as Record<string, unknown>;
  const shown = Object.entries(fields).map(
    ([name, value]) => `${name}=${typeof value === 'string' && ONE_WORD.test(value) ? value : JSON.stringify(value)}`,
  );
  const head = [String(time).slice(11, 23), String(level).padEnd(LEVEL_WIDTH), String(event), ...shown].join(' ');
  return `${printable(head)}\n${stackOf(err)}`;
}

function stackOf(err: unknown): string {
  if (typeof err !== 'object' || err === null || !('stack' in err)) return '';
  return `${printableLines(String(err.stack)).replace(/^/gm, '  ')}\n`;
}
