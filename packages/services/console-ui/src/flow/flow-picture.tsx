import type { FlowEdge, FlowNode } from '@moldau/console';
import type { Problem } from '@moldau/gateway';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { knownAtMs } from '../api/last-known.ts';
import { topicLink } from '../api/topic-paths.ts';
import { Icon, type IconName } from '../parts/icon.tsx';
import { labelOf, toneOf } from '../problems/problem-words.ts';
import { link } from '../state/address.ts';
import {
  formatCount,
  formatJobCount,
  formatRate,
  formatRecordCount,
  formatSeconds,
  formatWord,
  pluralize,
} from '../text/format.ts';
import { visible } from '../text/visible.ts';
import { type Excerpt, edgeKey, type Fold } from './excerpt.ts';
import { flowLink } from './flow-link.tsx';
import { layOut, shapeOf } from './layout.ts';
import { type Troubles, troubleOn } from './troubles.ts';

export const KINDS: Readonly<Record<FlowNode['kind'], { icon: IconName; page?: (name: string) => string }>> = {
  producer: { icon: 'send', page: (name) => flowLink(`producer:${name}`) },
  connector: { icon: 'plug', page: (name) => link`/connectors/${name}` },
  mirror: { icon: 'copy', page: () => '#/mirrors' },
  topic: { icon: 'topics', page: topicLink },
  application: { icon: 'streams', page: (name) => link`/streams/${name}` },
  group: { icon: 'groups', page: (name) => link`/groups/${name}` },
  queue: { icon: 'inbox', page: (name) => link`/queues/${name}` },
  step: { icon: 'braces' },
};

/** The smallest lag that is shown in seconds. A reader that is less far behind is merely between two commits. */
const LAG_SECONDS_SHOWN_MIN = 10;
/** The smallest scale at which the text stays readable. A picture that still does not fit scrolls. */
const ZOOM_MIN = 0.82;

interface FlowPictureProps {
  readonly label: string;
  readonly excerpt: Excerpt;
  readonly nodes: ReadonlyMap<string, FlowNode>;
  readonly troubles: Troubles;
  /** The id of the node that is marked, and scrolled into view. */
  readonly start?: string | undefined;
  readonly onUnfold?: (fold: Fold) => void;
}

/** Draws a flow graph as boxes and arrows. For screen readers it is a list of links, with the arrows as text. */
export function FlowPicture({ label, excerpt, nodes, troubles, start, onUnfold }: FlowPictureProps) {
  const frame = useRef<HTMLElement>(null);
  const [roomPx, setRoomPx] = useState(0);
  useLayoutEffect(() => {
    // Measure the width only when the window is resized. Otherwise a scroll bar that one layout causes could trigger
    // another layout.
    const measure = (): void => setRoomPx(frame.current?.clientWidth ?? 0);
    measure();
    addEventListener('resize', measure);
    return () => removeEventListener('resize', measure);
  }, []);
  const shape = shapeOf(excerpt, roomPx);
  const layout = useMemo(() => (roomPx > 0 ? layOut(shape, roomPx) : undefined), [JSON.stringify(shape), roomPx]);
  const zoom = Math.max(Math.min(roomPx / (layout?.width ?? 1), 1), ZOOM_MIN);
  useLayoutEffect(() => {
    const middle = layout?.boxes.find(({ id }) => id === start)?.x ?? (layout?.width ?? 0) / 2;
    frame.current?.scrollTo({ left: middle * zoom - roomPx / 2 });
  }, [start, roomPx]);
  return (
    <section class="flow" aria-label={label} ref={frame}>
      {layout && (
        <div class="flow-sheet" style={{ width: `${layout.width}px`, height: `${layout.height}px`, zoom: `${zoom}` }}>
          <svg aria-hidden="true" width={layout.width} height={layout.height}>
            {excerpt.edges.map((edge, index) => (
              <g key={edgeKey(edge)} class={`${lookOf(edge)} ${toneOf(troubleOn(edge, troubles))}`}>
                <marker id={`arrow-${index}`} orient="auto" markerUnits="userSpaceOnUse">
                  <polygon points="1,0 -7,4 -7,-4" />
                </marker>
                <path d={layout.lines.get(edgeKey(edge))?.path} marker-end={`url(#arrow-${index})`} />
              </g>
            ))}
          </svg>
          <ul>
            {layout.boxes.map(({ id, x, y, width, height }) => {
              const [node, fold] = [nodes.get(id), excerpt.folds.find((each) => each.id === id)];
              const aside = excerpt.asides?.get(id) ?? 0;
              const leaving = excerpt.edges.filter(({ from, to }) => node && from === id && nodes.has(to));
              return (
                <li key={id}>
                  <div class="flow-place" style={{ ...placeAt({ x, y }), width: `${width}px`, height: `${height}px` }}>
                    {node && <Box node={node} problem={troubles.get(id)} isStart={id === start} />}
                    {aside > 0 && (
                      <a class="flow-aside" href={flowLink(id)} title="Its other connections">
                        +{formatCount(aside)}
                        <span class="unseen"> other connections</span>
                      </a>
                    )}
                    {fold && <Folded fold={fold} troubles={troubles} onClick={() => onUnfold?.(fold)} />}
                  </div>
                  {leaving.map((edge) => (
                    <p
                      key={edge.to}
                      class={`flow-place flow-figures ${toneOf(troubleOn(edge, troubles))}`}
                      style={placeAt(layout.lines.get(edgeKey(edge))?.label ?? { x, y })}
                    >
                      <span class="unseen">to {visible(nodes.get(edge.to)?.name ?? '')} </span>
                      <Figures edge={edge} />
                    </p>
                  ))}
                </li>
              );
            })}
          </ul>
        </div>
      )}
    </section>
  );
}

export function wordsOf(problem: Problem | undefined): string {
  return problem === undefined ? '' : labelOf(problem);
}

function placeAt({ x, y }: { readonly x: number; readonly y: number }) {
  return { left: `${Math.round(x)}px`, top: `${Math.round(y)}px` };
}

function lookOf(edge: FlowEdge): string {
  if (edge.is_dead_letters) return 'aside';
  return edge.rate && knownAtMs(edge, 'rate') === undefined ? 'moving' : '';
}

interface BoxProps {
  readonly node: FlowNode;
  readonly problem: Problem | undefined;
  readonly isStart: boolean;
}

function Box({ node, problem, isStart }: BoxProps) {
  const { icon, page } = KINDS[node.kind];
  const name = visible(node.name) || '""';
  const note = knownAtMs(node) === undefined ? visible(node.note) : 'last known';
  const below = problem ? labelOf(problem) : [formatWord(node.kind), note].filter(Boolean).join(' · ');
  return (
    <a
      class={`flow-node is-${node.kind} ${toneOf(problem)}`}
      {...(page ? { href: page(node.name) } : {})}
      title={`${name}\n${problem ? visible(problem.message) : below}`}
      aria-current={isStart || undefined}
    >
      <Icon name={icon} />
      <bdi>{name}</bdi> <small>{below}</small>
    </a>
  );
}

interface FoldedProps {
  readonly fold: Fold;
  readonly troubles: Troubles;
  readonly onClick: () => void;
}

function Folded({ fold: { nodeId, side, hidden, isRest }, troubles, onClick }: FoldedProps) {
  const noun = nodeId.startsWith('topic:') ? { from: 'writer', to: 'reader' }[side] : 'topic';
  const troubled = hidden.filter((id) => troubles.has(id)).length;
  return (
    <button type="button" class={`flow-fold ${troubled > 0 ? 'warn' : ''}`} onClick={onClick}>
      {isRest ? `and ${formatCount(hidden.length)} more` : pluralize(hidden.length, noun)}
      {troubled > 0 && <small> {formatCount(troubled)} with problems</small>}
    </button>
  );
}

/**
 * Returns the lag of an edge as text. For a queue it is a number of jobs, and for other readers a difference of
 * offsets.
 */
export function lagText(edge: FlowEdge): string {
  return isIntoQueue(edge) ? formatJobCount(edge.lag, edge) : formatRecordCount(edge.lag, { isExact: false });
}

function isIntoQueue({ to }: FlowEdge): boolean {
  return to.startsWith('queue:');
}

function Figures({ edge }: { readonly edge: FlowEdge }) {
  const { rate, lag, lag_seconds: seconds } = edge;
  const was = (field: keyof FlowEdge): string => (knownAtMs(edge, field) === undefined ? '' : 'was ');
  const age = seconds && seconds >= LAG_SECONDS_SHOWN_MIN ? formatSeconds(seconds).split(' ', 2).join(' ') : '';
  const behind = isIntoQueue(edge) ? 'waiting' : 'lag';
  return (
    <>
      {edge.is_dead_letters && <span>dead letters </span>}
      {rate !== undefined && (rate === null ? <span>rate ? </span> : <b>{`${was('rate')}${formatRate(rate)}/s `}</b>)}
      {lag !== undefined && <span>{`${behind} ${lag === null ? '?' : was('lag') + lagText(edge)} `}</span>}
      {typeof lag === 'number' && age !== '' && <span>{age} behind</span>}
    </>
  );
}
