import type { ComponentType } from 'preact';
import { useEffect, useErrorBoundary, useState } from 'preact/hooks';
import { Button } from '../parts/button.tsx';
import { OpenDialogs } from '../parts/open-dialogs.tsx';
import { Page } from '../parts/page.tsx';
import { Empty, ErrorNote, Loading } from '../parts/states.tsx';
import { matchPath } from '../state/address.ts';
import { useAddress } from '../state/navigation.ts';
import type { PageProps } from '../state/page-props.ts';
import { ROUTES } from './routes.ts';

const loaded = new Map<string, ComponentType<PageProps>>();

/** Shows the page of the current address. A page starts anew when the path changes, but not when only the query does. */
export function Router() {
  const { parts, query } = useAddress();
  for (const [pattern, load] of Object.entries(ROUTES)) {
    const names = matchPath(pattern, parts);
    if (names === undefined) continue;
    return <LazyPage key={JSON.stringify(parts)} pattern={pattern} load={load} name={names[0] ?? ''} query={query} />;
  }
  return (
    <Page title="No such page">
      <Empty title="The console has no page at this address">Check the link, or choose a page in the menu.</Empty>
    </Page>
  );
}

interface LazyPageProps extends PageProps {
  readonly pattern: string;
  readonly load: () => Promise<ComponentType<PageProps>>;
}

function LazyPage({ pattern, load, name, query }: LazyPageProps) {
  const [outcome, setOutcome] = useState<{ readonly error?: unknown }>({});
  const [thrown] = useErrorBoundary((error) => reportError(error));
  useEffect(() => {
    load().then(
      (page) => {
        loaded.set(pattern, page);
        setOutcome({});
      },
      (error: unknown) => setOutcome({ error }),
    );
  }, [pattern, load]);
  const error = thrown ?? outcome.error;
  if (error !== undefined) {
    return (
      <Page title="This page failed" actions={<Button onClick={() => location.reload()}>Reload</Button>}>
        <ErrorNote error={error} />
        <p>The console may have stopped, or it may have a new version. Reload the page.</p>
      </Page>
    );
  }
  const Loaded = loaded.get(pattern);
  if (Loaded === undefined) return <Loading />;
  return (
    <>
      <Loaded name={name} query={query} />
      <OpenDialogs />
    </>
  );
}
