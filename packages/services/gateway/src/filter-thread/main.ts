/** The thread that runs the filters of one scan at a time. `scan/filter-thread.ts` is its other side. */

import { parentPort, workerData } from 'node:worker_threads';
import { present, unreachable } from '@moldau/base';
import { stopForBug } from '@moldau/host/stop-for-bug';
import type { FoundSource } from '../decode/schema-finder.ts';
import { PackFilter } from '../scan/filter/pack-filter.ts';
import type { FromThread, ToThread } from '../scan/filter/thread-messages.ts';
import { buffersOf } from '../scan/record-pack.ts';

const port = present(parentPort, 'the port of a thread');
const place: Int32Array = workerData;
let filter: PackFilter | undefined;
let source: PromiseWithResolvers<FoundSource> | undefined;

function send(message: FromThread, moved: ArrayBuffer[] = []): void {
  port.postMessage(message, moved);
}

async function handle(message: ToThread): Promise<void> {
  switch (message.kind) {
    case 'begin':
      filter = new PackFilter(message.settings, place, (name) => {
        source = Promise.withResolvers();
        send({ kind: 'needs-schema', name });
        return source.promise;
      });
      return;
    case 'schema':
      present(source, 'the request for a schema').resolve(message.source);
      return;
    case 'judge': {
      const { pack, partition } = message;
      send({ kind: 'judged', pack, ...(await present(filter, 'the filter').judge(pack, partition)) }, buffersOf(pack));
      return;
    }
    default:
      unreachable(message);
  }
}

// A failure is a bug. It ends the thread, and with it the scan.
port.on('message', (message: ToThread) => void handle(message).catch(stopForBug));
