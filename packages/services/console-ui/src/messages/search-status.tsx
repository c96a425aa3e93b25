import { placeText, type SearchQuery, searchLink } from '../api/search-query.ts';
import { Badge, type Tone } from '../parts/badge.tsx';
import { Button } from '../parts/button.tsx';
import { Meter } from '../parts/meter.tsx';
import { ErrorNote, Note } from '../parts/states.tsx';
import { formatBytes, formatCount, formatDuration, formatRate, pluralize } from '../text/format.ts';
import { sentence } from '../text/visible.ts';
import type { Search } from './search.ts';
import { rateOf, type SearchState } from './search-state.ts';

const PHASES: Readonly<Record<SearchState['phase'], readonly [Tone, string]>> = {
  running: ['info', 'Searching'],
  done: ['good', 'Complete'],
  records: ['plain', 'More to read'],
  seconds: ['warn', 'Time limit reached'],
  bytes: ['warn', 'Size limit reached'],
  halted: ['warn', 'Stopped'],
  stopped: ['warn', 'The console has stopped'],
  failed: ['bad', 'Failed'],
  broken: ['bad', 'Failed'],
};

interface SearchStatusProps {
  readonly search: Search;
  readonly state: SearchState;
  readonly isFiltered: boolean;
}

/**
 * Shows the progress of a search, and its buttons. Screen readers announce only a change of its phase, such as its end.
 */
export function SearchStatus({ search, state, isFiltered }: SearchStatusProps) {
  const { phase, isLive, isIndexed, counts, held } = state;
  const isRunning = phase === 'running';
  const [tone, word] = isRunning && isLive && state.start ? liveWord(held !== undefined) : PHASES[phase];
  const found = pluralize(counts.matched_records, isFiltered ? 'match' : 'record', isFiltered ? 'matches' : 'records');
  const dropped = counts.dropped_records + state.unseen;
  const facts = [
    isFiltered ? `${pluralize(counts.scanned_records, 'record')} read` : undefined,
    formatBytes(counts.scanned_bytes),
    isLive ? undefined : formatDuration(counts.elapsed_ms),
    isRunning ? `${formatRate(rateOf(state))} records/s` : undefined,
    isLive ? `${formatCount(dropped)} dropped` : undefined,
    held && `${formatCount(held.length)} waiting`,
  ];
  return (
    <div class="card-head search-status">
      <div class="row">
        <span role="status">
          <Badge tone={tone}>{word}</Badge>
          {!isRunning && <span class="unseen">, {found}</span>}
        </span>
        <strong>{found}</strong>
        <span class="muted search-facts">
          {isIndexed ? 'from the index of the keys' : facts.filter(Boolean).join(' · ')}
        </span>
      </div>
      <div class="row">
        {!isLive && !isIndexed && <Meter label="Share of the search that is done" share={state.shareDone} />}
        {isLive && <Button onClick={() => search.pause(held === undefined)}>{held ? 'Resume' : 'Pause'}</Button>}
        <Button disabled={phase === 'done'} onClick={() => (isRunning ? search.stop() : search.run())}>
          {isRunning ? 'Stop' : 'Continue'}
        </Button>
      </div>
    </div>
  );
}

function liveWord(isPaused: boolean): readonly [Tone, string] {
  return isPaused ? ['warn', 'Paused'] : ['good', 'Live'];
}

interface SearchFaultsProps {
  readonly topic: string;
  readonly query: SearchQuery;
  readonly state: SearchState;
}

/** Shows why a search has failed, and which records it could not show. */
export function SearchFaults({ topic, query, state: { error, notices, errors, counts } }: SearchFaultsProps) {
  return (
    <>
      <ErrorNote error={error} />
      {notices.map((notice) => (
        <Note key={notice} tone="warn">
          {notice}
        </Note>
      ))}
      {errors[0] && (
        <Note tone="warn">
          <details>
            <summary>
              The filter failed for {pluralize(counts.filter_errors, 'record')}. First reason:{' '}
              {sentence(errors[0].message)}
            </summary>
            <ul class="filter-errors">
              {errors.map((each) => (
                <li key={placeText(each)}>
                  <a href={searchLink(topic, query, each)}>
                    Partition {each.partition_id}, offset {each.offset}
                  </a>
                  : {sentence(each.message)}
                </li>
              ))}
            </ul>
          </details>
        </Note>
      )}
    </>
  );
}
