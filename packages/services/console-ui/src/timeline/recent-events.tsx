import type { EventList } from '@moldau/gateway';
import { useGet } from '../api/use-load.ts';
import { Empty, Loaded } from '../parts/states.tsx';
import { Ago } from '../parts/time.tsx';
import { queryOf } from '../state/address.ts';
import { useSession } from '../state/session.ts';
import { type About, eventsPath } from './events-path.ts';
import { Finding } from './finding.tsx';

const EVENTS_SHOWN = 3;

/**
 * Shows the latest events of the cluster, or of one topic, group or node. Over the Kafka protocol there are no events.
 */
export function RecentEvents({ about = {} }: { readonly about?: About }) {
  const available = useSession().protocol === 'grpc';
  const load = useGet<EventList>(available ? eventsPath(about, { limit: EVENTS_SHOWN }) : undefined);
  if (!available) return null;
  return (
    <section class="card">
      <div class="card-head">
        <h2>Latest events</h2>
        <a href={`#/events${queryOf(about)}`}>All events</a>
      </div>
      <Loaded load={load}>
        {({ data }) =>
          data.length === 0 ? (
            <Empty title="No events" />
          ) : (
            <ul class="entries">
              {data.map((event) => (
                <li key={event.id} class="entry recent">
                  <Finding finding={event} />
                  <span class="muted small">
                    <Ago timeMs={event.last_time_ms} />
                  </span>
                </li>
              ))}
            </ul>
          )
        }
      </Loaded>
    </section>
  );
}
