import type { Problem, ProblemList } from '@moldau/gateway';
import type { Load } from '../api/use-load.ts';
import { ErrorNote } from '../parts/states.tsx';
import { formatCount, formatRate, pluralize } from '../text/format.ts';
import { visible } from '../text/visible.ts';
import { byCause, statusOf, toneOf } from './problem-words.ts';
import { Problems } from './problems.tsx';
import { useProblems } from './use-problems.ts';

const PROBLEMS_SHOWN = 5;
/**
 * The kinds of errors that do not count as a stop of the data flow, because other brokers take over. If a partition
 * does stop, it is reported as a separate problem.
 */
const BYPASSED: readonly string[] = ['broker-fenced', 'disk-offline', 'disk-filling', 'no-active-controller'];

/**
 * The summary that says whether data flows through the cluster, and where it stops.
 * @param recordsPerSecond written to the cluster; undefined if that is unknown
 */
export function Verdict({ recordsPerSecond }: { readonly recordsPerSecond: number | undefined }) {
  const load = useProblems();
  const { data } = load;
  return (
    <>
      <section class={`card verdict ${statusOf(load).tone}`}>
        <div>
          <h2>{headlineOf(load, recordsPerSecond)}</h2>
          {recordsPerSecond !== undefined && (
            <p class="muted">
              {recordsPerSecond > 0
                ? `${formatRate(recordsPerSecond)} records are written each second.`
                : 'Nothing is being written.'}
            </p>
          )}
        </div>
        {data !== undefined && load.oldAtMs === undefined && <Readers list={data} />}
        {data !== undefined && data.gaps.length > 0 && (
          <ul class="unchecked muted small">
            {data.gaps.map(({ part, message }) => (
              <li key={part}>
                <strong>Not checked:</strong> {visible(`${part}: ${message}.`)}
              </li>
            ))}
          </ul>
        )}
      </section>
      {data === undefined ? (
        <ErrorNote error={load.error} />
      ) : (
        <Problems problems={data.data} nowMs={data.time_ms} shown={PROBLEMS_SHOWN} />
      )}
    </>
  );
}

function headlineOf(load: Load<ProblemList>, recordsPerSecond = 0): string {
  const { data, oldAtMs } = load;
  if (data === undefined || oldAtMs !== undefined) return statusOf(load).text;
  const problems = byCause(data.data);
  const stops = problems.filter(({ kind, severity }) => severity === 'ERROR' && !BYPASSED.includes(kind));
  if (stops.length > 0) return `Data stops in ${pluralize(stops.length, 'place')}`;
  const attention = `${pluralize(problems.length, 'problem needs', 'problems need')} attention`;
  if (data.gaps.length > 0) return problems.length > 0 ? attention : 'Not everything could be checked';
  if (recordsPerSecond > 0) return problems.length > 0 ? `Data flows, but ${attention}` : 'Data flows';
  return problems.length > 0 ? attention : 'No problem found';
}

/** How many readers of each kind there are, and how many of them are in trouble. */
function Readers({ list }: { readonly list: ProblemList }) {
  return (
    <div class="row">
      {list.checked.map(({ kind, count }) => {
        const namesOf = ({ subject, affected }: Problem): string[] =>
          [subject, ...affected].flatMap((each) => (each?.kind === kind ? each.name : []));
        const worst = list.data.find((each) => namesOf(each).length > 0);
        const troubled = new Set(list.data.flatMap(namesOf)).size;
        const calm = list.gaps.length > 0 ? 'plain' : 'good';
        return (
          count > 0 && (
            <a
              key={kind}
              class={`health ${worst ? toneOf(worst) : calm}`}
              href={kind === 'application' ? '#/streams' : `#/${kind}s`}
            >
              {worst && `${formatCount(troubled)} of `}
              {pluralize(count, kind)}
            </a>
          )
        );
      })}
    </div>
  );
}
