import type { Flow, FlowEdge, FlowNode } from '@moldau/console';
import type { ProblemList } from '@moldau/gateway';
import { useEffect, useRef } from 'preact/hooks';
import { useGet } from '../api/use-load.ts';
import { Gaps } from '../parts/gaps.tsx';
import { Name } from '../parts/name.tsx';
import { Page } from '../parts/page.tsx';
import { Empty, Loaded, Loading } from '../parts/states.tsx';
import { Table } from '../parts/table.tsx';
import { Problems } from '../problems/problems.tsx';
import { useProblems } from '../problems/use-problems.ts';
import { navigate, setQuery } from '../state/navigation.ts';
import type { PageProps } from '../state/page-props.ts';
import { formatRate, formatSeconds, formatWord } from '../text/format.ts';
import { edgeKey, excerptAround, type Fold, fitsOnePicture, type Side, wholeOf } from './excerpt.ts';
import { flowLink } from './flow-link.tsx';
import { FlowPicture, lagText, wordsOf } from './flow-picture.tsx';
import { byInterest, StartPicker } from './start-picker.tsx';
import { type Troubles, troublesOf } from './troubles.ts';

/** The page that shows who writes and reads which topics: the whole of a small cluster, or the part around one node. */
export function FlowPage({ query }: PageProps) {
  const load = useGet<Flow>('/flow');
  const { data, error } = useProblems();
  // Wait for the list of problems before the first picture, because the problems decide which nodes it shows.
  const isReady = data !== undefined || error !== undefined;
  return (
    <Page title="Flow">
      <Loaded load={load}>
        {(flow) => (isReady ? <FlowView flow={flow} problems={data} from={query.get('from')} /> : <Loading />)}
      </Loaded>
    </Page>
  );
}

interface FlowViewProps {
  readonly flow: Flow;
  readonly problems: ProblemList | undefined;
  readonly from: string | null;
}

function FlowView({ flow, problems, from }: FlowViewProps) {
  const nodes = new Map(flow.nodes.map((node) => [node.id, node]));
  const troubles = troublesOf(problems?.data ?? [], flow.nodes);
  const ranked = byInterest(flow, troubles);
  const whole = wholeOf(
    flow.edges,
    flow.nodes.filter(({ kind }) => kind !== 'topic').map(({ id }) => id),
  );
  const isSmall = fitsOnePicture(whole);
  const wanted = from ?? (isSmall ? undefined : ranked[0]?.id);
  useEffect(() => {
    if (from === null && wanted !== undefined) setQuery({ from: wanted });
  }, [from, wanted]);
  const start = wanted === undefined ? undefined : flow.nodes.find(({ id, alias }) => [id, alias].includes(wanted));
  const hasTrouble = (edge: FlowEdge, side: Side): boolean => troubles.has(edge[side]) || troubles.has(edgeKey(edge));
  const excerpt = start ? excerptAround(start.id, flow.edges, hasTrouble) : wanted === undefined ? whole : wholeOf([]);
  const shown = new Set(excerpt.nodeIds.map((id) => troubles.get(id)));
  const here = problems?.data.filter((problem) => shown.has(problem)) ?? [];
  const list = useRef<HTMLDivElement>(null);
  const unfold = ({ nodeId }: Fold): void => {
    if (nodeId !== start?.id) navigate(flowLink(nodeId));
    list.current?.focus({ preventScroll: nodeId !== start?.id });
  };
  return (
    <>
      <Gaps gaps={flow.gaps} />
      <div class="card">
        <StartPicker nodes={ranked} troubles={troubles} start={start} offersAll={isSmall && from !== null} />
        {excerpt.nodeIds.length > 0 ? (
          <FlowPicture
            label="Picture of the flow"
            {...{ excerpt, nodes, troubles }}
            start={start?.id}
            onUnfold={unfold}
          />
        ) : from === null ? (
          <Empty title="No writer or reader is known">They appear here some seconds after their first records.</Empty>
        ) : (
          <Empty title="This start is not in the flow">
            The flow leaves out internal topics, and connectors and mirrors that do not report. Choose another start.
          </Empty>
        )}
      </div>
      {problems && here.length > 0 && <Problems problems={here} nowMs={problems.time_ms} />}
      {start && (
        <div ref={list} tabIndex={-1} class="flow-list">
          <Connections key={start.id} {...{ start, nodes, troubles }} edges={flow.edges} />
        </div>
      )}
    </>
  );
}

interface ConnectionsProps {
  readonly start: FlowNode;
  readonly nodes: ReadonlyMap<string, FlowNode>;
  readonly edges: readonly FlowEdge[];
  readonly troubles: Troubles;
}

/**
 * A table of all neighbours of the picture's central node, also the hidden ones. Each links to the picture around it.
 */
function Connections({ start, nodes, edges, troubles }: ConnectionsProps) {
  const other = ({ from, to }: FlowEdge): string => (from === start.id ? to : from);
  const nameOf = (edge: FlowEdge): string => nodes.get(other(edge))?.name ?? '';
  return (
    <Table
      title="Connections"
      rows={edges.filter(({ from, to }) => from === start.id || to === start.id)}
      rowKey={edgeKey}
      sortBy="Name"
      empty={<Empty title="No connection is known" />}
      columns={[
        { title: 'Name', value: nameOf, cell: (edge) => <Name href={flowLink(other(edge))}>{nameOf(edge)}</Name> },
        { title: 'Kind', value: (edge) => formatWord(nodes.get(other(edge))?.kind ?? '') },
        {
          title: 'Direction',
          value: (edge) => (edge.to === start.id ? 'In' : edge.is_dead_letters ? 'Dead letters' : 'Out'),
        },
        {
          title: 'Problem',
          value: (edge) => wordsOf(troubles.get(edgeKey(edge)) ?? troubles.get(other(edge))),
        },
        { title: 'Per second', kind: 'number', value: ({ rate = null }) => rate, cell: ({ rate }) => formatRate(rate) },
        { title: 'Lag in records', kind: 'number', value: ({ lag = null }) => lag, cell: lagText },
        {
          title: 'Behind by',
          kind: 'number',
          value: ({ lag_seconds = null }) => lag_seconds,
          cell: ({ lag_seconds = null }) => formatSeconds(lag_seconds),
        },
      ]}
    />
  );
}
