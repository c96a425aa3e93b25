import { html, Markup } from '@moldau/harness';
import { baselineOf, type Comparison, compare, type FigureResult, type Results, type WarmUp } from '../results.ts';
import { summarize } from '../statistics.ts';
import { numberText, ratioText } from './numbers.ts';
import { CURVE_LINES, cautionsOf, curveSummary, goalText, setupText } from './wording.ts';

/** Returns the results as one self-contained page, without scripts, fonts or images from elsewhere. */
export function htmlPage(results: Results): string {
  const { figures, warmUps } = results;
  const rows = new Set([...figures, ...warmUps].map(({ row }) => row));
  return html`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Moldau compared with other systems</title>
<style>${STYLE}</style>
</head>
<body>
<h1>Moldau compared with other systems</h1>
<p>${setupText(results)}</p>
${cautionsOf(results).map((caution) => html`<p class="caution">${caution}</p>`)}
<p>Each bar is a median, each mark the value of one round.
<em>Flushed</em>: a record is on the disk of every in-sync replica before it is acknowledged. <em>Replicated</em>: in their memory.
<em>Floor</em>: three Node processes that only receive, check, forward and sync bytes.</p>
${[...rows].map((row) => rowSections(row, results))}
</body>
</html>
`.text;
}

function rowSections(name: string, results: Results): Markup {
  const figures = results.figures.filter(({ row }) => row === name);
  const warmUps = results.warmUps.filter(({ row }) => row === name);
  const details = figures.filter(({ isDetail }) => isDetail).map(figureSection);
  return html`<h2>${name}</h2>
${figures.filter(({ isDetail }) => !isDetail).map(figureSection)}
${warmUps.length === 0 ? [] : warmUpSection(warmUps)}
${details.length === 0 ? [] : html`<details><summary>More figures of ${name}</summary>${details}</details>`}
`;
}

/** Draws the curves of a row's warm-ups. They share their axes, which begin at zero. */
function warmUpSection(warmUps: readonly WarmUp[]): Markup {
  const all = warmUps.flatMap(({ points }) => points);
  const seconds = Math.max(...all.map(({ atSeconds }) => atSeconds));
  const plots = CURVE_LINES.map(({ key, name }) => {
    const highest = Math.max(...all.map((point) => point[key]));
    // A cold Kafka costs twenty times as much as a warm one. An axis for all of that would flatten every curve.
    const usual = Math.max(...warmUps.map(({ points }) => summarize(points.map((point) => point[key]))?.median ?? 0));
    const greatest = key === 'secondsPerGigabyte' ? Math.min(highest, 3 * usual) : highest;
    const lines = warmUps.map(({ points, system }) => {
      const corners = points.map((point) => {
        const height = greatest > 0 ? point[key] / greatest : 0;
        return `${((100 * point.atSeconds) / seconds).toFixed(1)},${(100 - 98 * height).toFixed(1)}`;
      });
      return html`<polyline class="${system}" points="${corners.join(' ')}"/>`;
    });
    return html`<figure><figcaption>${name}, 0 to ${numberText(greatest)}</figcaption>
<svg role="img" aria-label="${name} during the warm-up" viewBox="0 0 100 100" preserveAspectRatio="none">${lines}</svg></figure>`;
  });
  return html`<section>
<h3>warm-up</h3>
<p>0 to ${seconds.toFixed(0)} s of load. A dashed line is a variant of Moldau.</p>
<div class="curves">${plots}</div>
<ul>${warmUps.map((one) => html`<li class="${one.system}">${one.contestant}: ${curveSummary(one)}</li>`)}</ul>
</section>
`;
}

function figureSection(figure: FigureResult): Markup {
  const baseline = baselineOf(figure);
  const greatest = Math.max(...figure.entries.flatMap(({ values }) => values));
  return html`<section>
<h3>${figure.title}</h3>
<p>${figure.unit}, ${figure.better} is better${baseline ? `; multiples of ${baseline.contestant}` : ''}</p>
<table>
${compare(figure).map((entry) => entryRow(entry, figure, greatest))}
</table>
</section>
`;
}

function entryRow(entry: Comparison, figure: FigureResult, greatest: number): Markup {
  const { contestant, system, summary, ratio, goal, floorRatio, missing } = entry;
  const name = html`<th scope="row">${contestant}</th>`;
  if (!summary) return html`<tr class="${system}">${name}<td colspan="3">${missing ?? 'not measured'}</td></tr>`;
  const beside = [
    ratioText(ratio),
    goal === undefined ? '' : `goal ${goalText(figure, figure.goal)}`,
    floorRatio === undefined ? '' : `${ratioText(floorRatio)} the floor`,
    missing ?? '',
  ];
  return html`<tr class="${system}">${name}<td class="plot">${plot(entry, { median: summary.median, greatest })}</td>
<td class="number">${numberText(summary.median)}</td>
<td class="ratio">${beside.filter((part) => part !== '').join(', ')}</td></tr>
`;
}

/**
 * Draws the values of a contestant. Lengths are relative to the highest value of the figure, so its bars can be
 * compared.
 */
function plot({ values }: Comparison, { median, greatest }: { median: number; greatest: number }): Markup {
  const share = (value: number): string => `${(greatest > 0 ? (value / greatest) * 98 : 0).toFixed(2)}%`;
  const marks = values.map((value) => html`<line x1="${share(value)}" x2="${share(value)}" y1="1" y2="17"/>`);
  return html`<svg aria-hidden="true" height="18"><rect width="${share(median)}" y="4" height="10"/>${marks}</svg>`;
}

const STYLE = new Markup(`
:root { color-scheme: light dark; --text: #1c2430; --quiet: #5a6676; --ground: #fdfdfc; --rule: #dcdfe4;
  --moldau: #1f6fb2; --kafka: #b4552d; --nats: #5b7f37; --floor: #7a8594; }
@media (prefers-color-scheme: dark) { :root { --text: #e6e9ee; --quiet: #a2adbb; --ground: #14181e; --rule: #333b46;
  --moldau: #62aeea; --kafka: #e2895f; --nats: #9cc270; } }
body { margin: 2rem auto; max-width: 52rem; padding: 0 1rem; color: var(--text); background: var(--ground);
  font: 1rem/1.5 system-ui, sans-serif; }
h1 { font-size: 1.6rem; }
h2 { font-size: 1.3rem; margin: 3rem 0 0; }
h3 { font-size: 1.05rem; margin: 1.4rem 0 0; }
.caution { border-left: 3px solid var(--kafka); padding-left: .6rem; }
section p { margin: 0 0 .4rem; color: var(--quiet); font-size: .9rem; }
table { width: 100%; border-collapse: collapse; }
th, td { padding: .2rem .6rem .2rem 0; border-top: 1px solid var(--rule); text-align: left; font-weight: normal;
  vertical-align: middle; overflow-wrap: anywhere; }
th { width: 10rem; }
svg { display: block; width: 100%; }
.number { width: 4rem; text-align: right; font-variant-numeric: tabular-nums; }
.ratio { width: 11rem; color: var(--quiet); }
.moldau { --system: var(--moldau); }
.kafka { --system: var(--kafka); }
.nats { --system: var(--nats); }
.floor { --system: var(--floor); }
rect { fill: var(--system); }
.curves { display: grid; grid-template-columns: repeat(auto-fit, minmax(14rem, 1fr)); gap: 1rem; }
figure { margin: 0; }
figcaption, li { font-size: .9rem; }
figure svg { height: 8rem; border: solid var(--rule); border-width: 0 0 1px 1px; }
polyline { fill: none; stroke: var(--system); stroke-width: 1.5; vector-effect: non-scaling-stroke; }
polyline.moldau:has(+ .moldau) { stroke-dasharray: 4 3; }
li::marker { color: var(--system); }
line { stroke: var(--text); stroke-width: 1.5; }
@media (max-width: 36rem) { th { width: 6rem; } .ratio { width: 5rem; } }
`);
