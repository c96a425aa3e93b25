import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { placeOf, type SearchQuery, searchLink, searchOf } from '../api/search-query.ts';
import { Note } from '../parts/states.tsx';
import { navigate } from '../state/navigation.ts';
import type { PageProps } from '../state/page-props.ts';
import { useStore } from '../state/store.ts';
import { TopicFrame } from '../topics/topic-frame.tsx';
import { ColumnPicker } from './column-picker.tsx';
import { RecordDialog } from './record-dialog.tsx';
import { RecordList } from './record-list.tsx';
import { RecordSteps } from './record-steps.tsx';
import { Search } from './search.ts';
import { SearchForm } from './search-form.tsx';
import { SearchFaults, SearchStatus } from './search-status.tsx';

/** The page that searches the records of a topic. Its address holds the whole search, and the record that is open. */
export function MessagesPage({ name: topic, query }: PageProps) {
  const address = searchLink(topic, searchOf(query));
  const [repeats, setRepeats] = useState(0);
  // Keep the running search when a record is opened, although that changes the page's address.
  const [given, search] = useMemo(
    () => [searchOf(query), new Search(topic, searchOf(query))] as const,
    [address, repeats],
  );
  useLayoutEffect(() => {
    search.run();
    return () => search.stop();
  }, [search]);
  const state = useStore(search.shown);
  const submit = (next: SearchQuery): void => {
    if (searchLink(topic, next) === address) setRepeats(repeats + 1);
    else navigate(searchLink(topic, next));
  };
  const open = placeOf(query.get('record'));
  return (
    <TopicFrame topic={topic} tab="Messages">
      <SearchForm given={given} onSearch={submit} />
      {query.has('record') && open === undefined && (
        <Note tone="warn">
          The link names no record. It must end with a partition and an offset, such as record=0-42.
        </Note>
      )}
      <ColumnPicker columns={given.columns} rows={state.rows} onChange={(columns) => submit({ ...given, columns })} />
      <SearchFaults topic={topic} query={given} state={state} />
      {state.start === undefined && !state.isIndexed && state.phase === 'broken' ? null : (
        <section class="card" aria-label="Records">
          <SearchStatus search={search} state={state} isFiltered={given.filter !== ''} />
          <RecordList topic={topic} query={given} state={state} onContinue={() => search.run()} />
        </section>
      )}
      {open && (
        <RecordDialog
          topic={topic}
          place={open}
          steps={<RecordSteps topic={topic} query={given} state={state} place={open} onContinue={() => search.run()} />}
          onClose={() => navigate(address, { replace: true })}
        />
      )}
    </TopicFrame>
  );
}
