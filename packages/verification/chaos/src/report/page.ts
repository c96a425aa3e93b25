/** The report of a run: a single page without external resources. */
import { html, Markup } from '@moldau/harness';
import { latencyChart, leadersChart, throughputChart } from './charts.ts';
import { curveChart } from './curve-chart.ts';
import { type Curve, QUANTITIES, RULE } from './curves.ts';
import type { FaultFigures, Figures } from './figures.ts';
import { pausesOfFault } from './pauses.ts';
import type { Check, Verdict } from './verdict.ts';

/** More rows would make the page slow. The history has all faults. */
const FAULTS_SHOWN_MAX = 500;

/** With more checks, the figures without a goal are folded away. */
const CHECKS_SHOWN_MAX = 40;

const STYLE = new Markup(`
:root { color-scheme: light dark; --text: #1c2026; --soft: #5b6470; --ground: #fff; --line: #d9dde3; --first: #0b62c4;
  --second: #b4540a; --bad: #b3261e; --good: #1a7f37; --fault: #b3261e2e; --repair: #b3261e12; --ink: #10131a; }
@media (prefers-color-scheme: dark) { :root { --text: #e4e7ec; --soft: #a0a9b6; --ground: #15181d; --line: #343a44;
  --first: #6cb2ff; --second: #f0a35a; --bad: #ff8a80; --good: #6fd08c; --fault: #ff8a8038; --repair: #ff8a8018; } }
body { margin: 0 auto; max-width: 62rem; padding: 1rem; background: var(--ground); color: var(--text);
  font: 15px/1.5 system-ui, sans-serif; overflow-wrap: break-word; }
h1 { font-size: 1.5rem; margin: 0 0 .25rem; } h2 { font-size: 1.1rem; margin: 2rem 0 .5rem; } p { margin: .25rem 0; }
.soft { color: var(--soft); } .violated, .missed { color: var(--bad); font-weight: 600; } .kept { color: var(--good); font-weight: 600; }
.scroll, .chart { overflow-x: auto; } .chart { margin: .75rem 0; } .chart svg { display: block; width: 100%; min-width: 44rem; }
.curves { display: grid; grid-template-columns: repeat(auto-fill, minmax(18rem, 1fr)); gap: .5rem; } h3 { font-size: 1rem; }
summary { cursor: pointer; margin: .5rem 0; color: var(--soft); }
table { border-collapse: collapse; width: 100%; } th, td { border-bottom: 1px solid var(--line); padding: .35rem .75rem .35rem 0;
  text-align: left; vertical-align: top; } td.number, th.number { text-align: right; white-space: nowrap; width: 1%; }
th { color: var(--soft); font-weight: 500; } td.what { min-width: 14rem; }
svg text { font: 12px system-ui, sans-serif; fill: var(--soft); } svg .title { fill: var(--text); font-weight: 600; font-size: 13px; }
svg .grid { stroke: var(--line); } svg path { fill: none; stroke-width: 1.5; }
svg path.first { stroke: var(--first); } svg path.second { stroke: var(--second); }
svg text.first { fill: var(--first); } svg text.second { fill: var(--second); }
svg .fault { fill: var(--fault); } svg .repair { fill: var(--repair); } svg .fault-line { stroke: var(--bad); } svg .kill-line { stroke: var(--second); stroke-dasharray: 2 4; }
svg .fault-number { fill: var(--bad); } svg .inside { fill: var(--ink); } svg .nobody { fill: var(--bad); }
.broker0 { fill: #c9c9c9; } .broker1 { fill: #8ecbff; } .broker2 { fill: #ffc46b; } .broker3 { fill: #7fd6b0; } .broker4 { fill: #f3e36b; }
.broker5 { fill: #d5a6e8; } .broker6 { fill: #ffab91; } .broker7 { fill: #b7d67a; } .broker8 { fill: #a9b8ff; }
`);

export function reportPage({ run, figures, curves, checks }: Verdict): string {
  const { name, about, cluster } = run.scenario;
  const isKept = checks.every(({ result }) => result !== 'violated');
  const missed = checks.filter(({ result }) => result === 'missed').map((check) => check.name);
  const p50 = figures.latency.percentile(0.5)?.toFixed(1) ?? '-';
  const p99 = figures.latency.percentile(0.99)?.toFixed(1) ?? '-';
  const rate = (figures.latency.count / Math.max(figures.durationMs, 1)) * 1000;
  return html`<!doctype html>
<html lang="en">
<head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>${name}: Moldau under faults</title><style>${STYLE}</style></head>
<body>
<h1>${name}: <span class="${isKept ? 'kept' : 'violated'}">${isKept ? 'all guarantees kept' : 'a guarantee was violated'}</span></h1>
${missed.length > 0 ? html`<p class="missed">${run.scenario.goals.required ? 'The run failed, because it missed' : 'Missed'}: ${missed.join('; ')}</p>` : ''}
<p>${about}</p>
<p class="soft">${new Date(run.startedAt).toISOString()}, ${(figures.durationMs / 1000).toFixed(0)} s, ${cluster.brokers} brokers,
${cluster.controllers} controllers. ${figures.latency.count.toLocaleString('en')} records acknowledged, ${rate.toFixed(0)} per second;
latency p50 ${p50} ms, p99 ${p99} ms.</p>
<h2>Verdict</h2>
${checkTables(checks)}
<h2>Timeline</h2>
<p class="soft">Red: a fault, until its repair. Lighter: until all replicas were in sync again. The numbers refer to the table below.</p>
${figures.killsMs.length > 0 ? html`<p class="soft">Dotted: a processor of a pipeline was killed.</p>` : ''}
${throughputChart(figures)}${latencyChart(figures)}${curveCharts(curves, figures)}
<h2>Leaders</h2>
${run.topics.map((topic, load) => leadersChart(figures, load, topic))}
<h2>Faults</h2>
<p class="soft">A gap is the longest time without an acknowledgement on any partition.</p>
<div class="scroll"><table><tr><th class="number">#</th><th class="number">At</th><th>Fault</th><th class="number">Gap</th>
<th class="number">Gap during repair</th><th>Longest pauses</th></tr>${figures.faults.slice(0, FAULTS_SHOWN_MAX).map((fault, index) => faultRow(fault, index, figures))}</table></div>
${figures.faults.length > FAULTS_SHOWN_MAX ? html`<p class="soft">${figures.faults.length - FAULTS_SHOWN_MAX} more faults are in the history.</p>` : ''}
</body>
</html>
`.text;
}

function checkTables(checks: readonly Check[]): Markup {
  const table = (rows: readonly Check[]): Markup =>
    html`<div class="scroll"><table><tr><th>Check</th><th>Result</th><th>Detail</th></tr>${rows.map(checkRow)}</table></div>`;
  if (checks.length <= CHECKS_SHOWN_MAX) return table(checks);
  const told = checks.filter(({ result }) => result === 'told');
  return html`${table(checks.filter(({ result }) => result !== 'told'))}<details><summary>${told.length} figures without a goal, such as gaps</summary>${table(told)}</details>`;
}

/** Latency has its own chart. */
function curveCharts(curves: readonly Curve[], figures: Figures): Markup {
  if (curves.length === 0) return html``;
  const sections = (['memory', 'heap', 'external', 'descriptors', 'disk'] as const).map((quantity) => {
    const charts = curves.filter((curve) => curve.quantity === quantity).map((curve) => curveChart(curve, figures));
    return html`<h3>${quantity} (${QUANTITIES[quantity].unit})</h3><div class="curves">${charts}</div>`;
  });
  return html`<h2>Resources</h2><p class="soft">${RULE} Red marks are faults, and a gap in a line is a restart.</p>${sections}`;
}

function checkRow({ name, result, detail, findings }: Check): Markup {
  const found = findings.map(({ kind, message }) => html`<br>${kind}: ${message}`);
  return html`<tr><td>${name}</td><td class="${result}">${result}</td><td class="what">${detail}${found}</td></tr>
`;
}

function faultRow(
  { detail, beginsMs, repairsMs, gapMs, repairGapMs }: FaultFigures,
  index: number,
  { pauses }: Figures,
): Markup {
  const afterwards = repairsMs === undefined ? '-' : `${repairGapMs.toFixed(0)} ms`;
  return html`<tr><td class="number">${index + 1}</td><td class="number">${(beginsMs / 1000).toFixed(1)} s</td><td class="what">${detail}</td>
<td class="number">${gapMs.toFixed(0)} ms</td><td class="number">${afterwards}</td><td class="what">${pausesOfFault(pauses, index)}</td></tr>
`;
}
