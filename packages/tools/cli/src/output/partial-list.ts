import type { ListOptions } from '@moldau/client';
import type { Context } from '../context.ts';
import type { JsonError } from './json.ts';

/** Returns the options of a list that shows what is known, and adds to `errors` what is not. */
export function partialList(context: Context, errors: JsonError[]): ListOptions {
  const hint = 'npx moldau why shows the cause';
  return {
    ...context.call,
    onPartial: ({ code, message }) => void errors.push({ code, message: `the list is incomplete: ${message}`, hint }),
    onUnverified: ({ message }) => context.warn(`the list may be incomplete: ${message}`),
  };
}
