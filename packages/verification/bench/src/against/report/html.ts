import { html, Markup } from '@moldau/harness';
import { baselineOf, type Comparison, compare, type FigureResult, type Results } from '../results.ts';
import { numberText } from './numbers.ts';

/** Returns the results as one self-contained page, without scripts, fonts or images from elsewhere. */
export function htmlPage(results: Results): string {
  const { machine, versions, rounds, seconds, warmUpSeconds, figures } = results;
  const memory = (machine.memoryBytes / 1024 ** 3).toFixed(0);
  const measured = `${rounds === 1 ? 'One round' : `${rounds} rounds`} of ${seconds} s for each load after ${warmUpSeconds} s of warm-up, ${results.startedAt}.`;
  const programs = Object.entries({ ...versions, Node: machine.node }).map(([name, version]) => `${name} ${version}`);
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
<p>Three nodes that store records, replication factor 3, all on one machine: ${machine.cpu}, ${machine.cores} cores,
${memory} GiB. ${measured}</p>
<p>${programs.join(', ')}. Each bar is a median, each mark the value of one round.
<em>Flushed</em>: a record is on the disk of every in-sync replica before it is acknowledged. <em>Replicated</em>: in their memory.</p>
${figures.map(figureSection)}
</body>
</html>
`.text;
}

function figureSection(figure: FigureResult): Markup {
  const baseline = baselineOf(figure);
  const greatest = Math.max(...figure.entries.flatMap(({ values }) => values));
  return html`<section>
<h2>${figure.title}</h2>
<p>${figure.unit}, ${figure.better} is better${baseline ? `; multiples of ${baseline.contestant}` : ''}</p>
<table>
${compare(figure).map((entry) => entryRow(entry, greatest))}
</table>
</section>
`;
}

function entryRow(entry: Comparison, greatest: number): Markup {
  const { contestant, system, summary, ratio, goal, missing } = entry;
  const name = html`<th scope="row">${contestant}</th>`;
  if (!summary) return html`<tr class="${system}">${name}<td colspan="3">${missing ?? 'not measured'}</td></tr>`;
  const beside = [
    ratio === undefined ? '' : `${numberText(ratio)}x`,
    goal === undefined ? '' : `goal ${goal.replace('>=', '≥').replace('<=', '≤')}`,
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
  --moldau: #1f6fb2; --kafka: #b4552d; --nats: #5b7f37; }
@media (prefers-color-scheme: dark) { :root { --text: #e6e9ee; --quiet: #a2adbb; --ground: #14181e; --rule: #333b46;
  --moldau: #62aeea; --kafka: #e2895f; --nats: #9cc270; } }
body { margin: 2rem auto; max-width: 52rem; padding: 0 1rem; color: var(--text); background: var(--ground);
  font: 1rem/1.5 system-ui, sans-serif; }
h1 { font-size: 1.6rem; }
h2 { font-size: 1.05rem; margin: 2rem 0 0; }
section p { margin: 0 0 .4rem; color: var(--quiet); font-size: .9rem; }
table { width: 100%; border-collapse: collapse; }
th, td { padding: .2rem .6rem .2rem 0; border-top: 1px solid var(--rule); text-align: left; font-weight: normal;
  vertical-align: middle; overflow-wrap: anywhere; }
th { width: 10rem; }
svg { display: block; width: 100%; }
.number { width: 4rem; text-align: right; font-variant-numeric: tabular-nums; }
.ratio { width: 11rem; color: var(--quiet); }
.moldau rect { fill: var(--moldau); }
.kafka rect { fill: var(--kafka); }
.nats rect { fill: var(--nats); }
line { stroke: var(--text); stroke-width: 1.5; }
@media (max-width: 36rem) { th { width: 6rem; } .ratio { width: 5rem; } }
`);
