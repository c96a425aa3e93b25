import { type Timers, yieldToIo } from '@moldau/base';
import type { LogDirectoryConfig } from '../log-config.ts';

/** Visits the items, and returns to the event loop after every `sliceLogs` of them. It starts synchronously. */
export async function inSlices<T>(
  { ports, config }: { readonly ports: { readonly timers: Timers }; readonly config: LogDirectoryConfig },
  items: Iterable<T>,
  visit: (item: T) => void,
): Promise<void> {
  let count = 0;
  for (const item of items) {
    if (count > 0 && count % config.sliceLogs === 0) await yieldToIo(ports.timers);
    count++;
    visit(item);
  }
}
