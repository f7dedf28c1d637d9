import type { Step } from './generator.js';
import type { LoadResult } from './measure-load.js';
import { WORKLOADS, type WorkloadName } from './workloads.js';

const PANEL = { width: 250, height: 220, left: 62, top: 78, gap: 32 };
const WIDTH = PANEL.left + WORKLOADS.length * (PANEL.width + PANEL.gap);
const HEIGHT = PANEL.top + PANEL.height + 52;
/** The latency axis is logarithmic, from 1 ms to 10 s. */
const DECADES = ['1 ms', '10 ms', '100 ms', '1 s', '10 s'];
/** Okabe and Ito's colours, which people with colour blindness can tell apart. */
const COLOURS = ['#0072b2', '#d55e00', '#009e73'];

/** The plot has its own background, because a page's theme need not be the one that the media query reports. */
const STYLE = `
text { font: 12px system-ui, sans-serif; fill: #1f2328 }
.title { font-size: 14px; font-weight: 600 }
.back { fill: #fff }
.grid { stroke: #d8dee4 }
.key { stroke: #1f2328 }
polyline { fill: none; stroke-width: 2; stroke-linejoin: round }
.p99 { stroke-dasharray: 5 4; stroke-width: 1.5 }
@media (prefers-color-scheme: dark) {
  text { fill: #e6edf3 } .back { fill: #0d1117 } .grid { stroke: #30363d } .key { stroke: #e6edf3 }
}`;

const text = (x: number, y: number, content: string, more = ''): string =>
  `<text x="${x.toFixed(0)}" y="${y.toFixed(0)}" ${more}>${content}</text>`;

const line = (points: readonly (readonly [number, number])[], attributes: string): string =>
  `<polyline points="${points.map((point) => point.map((value) => value.toFixed(1)).join(',')).join(' ')}" ${attributes}/>`;

const gridLine = (x: number, y: number, width: number, height: number): string =>
  `<path class="grid" d="M${x.toFixed(1)} ${y.toFixed(1)}l${String(width)} ${String(height)}"/>`;

const yOf = (ms: number): number => {
  const share = Math.min(1, Math.max(0, Math.log10(ms) / (DECADES.length - 1)));
  return PANEL.top + PANEL.height * (1 - share);
};

/** Draws p50 and p99 against offered load as SVG: one panel for each workload, one colour for each deployment. */
export function plotOf(results: readonly LoadResult[]): string {
  const panels = WORKLOADS.flatMap((workload, at) => {
    const curves = results
      .flatMap((result) => result.curves.filter((curve) => curve.workload === workload))
      .map(({ steps, overload }) => (overload === null ? steps : [...steps, overload]));
    return panelOf(workload, curves, PANEL.left + at * (PANEL.width + PANEL.gap));
  });
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${String(WIDTH)} ${String(HEIGHT)}" role="img">`,
    '<title>Latency against offered load, for enrolment, check-up and recovery</title>',
    `<style>${STYLE}\n</style>`,
    '<rect class="back" width="100%" height="100%"/>',
    ...legendOf(results),
    ...DECADES.map((label, power) => text(PANEL.left - 8, yOf(10 ** power) + 4, label, 'text-anchor="end"')),
    ...panels,
    '</svg>\n',
  ].join('\n');
}

function legendOf(results: readonly LoadResult[]): string[] {
  const entries = [
    ...results.map(({ deployment }, at) => [deployment, `stroke="${COLOURS[at]!}"`] as const),
    ['p50', 'class="key"'],
    ['p99', 'class="key p99"'],
  ] as const;
  let x = PANEL.left;
  return entries.flatMap(([label, attributes]) => {
    const from = x;
    x += 60 + 6.5 * label.length;
    const sample = [from, from + 24].map((end) => [end, 22] as const);
    return [line(sample, attributes), text(from + 30, 26, label)];
  });
}

function panelOf(workload: WorkloadName, curves: readonly (readonly Step[])[], left: number): string[] {
  const most = Math.max(...curves.flat().map(({ offered }) => offered));
  const power = 10 ** Math.floor(Math.log10(most / 5));
  const tick = [1, 2, 5, 10].map((each) => each * power).find((each) => most / each <= 5) ?? most;
  const ticks = Array.from({ length: Math.ceil(most / tick) + 1 }, (_, at) => at * tick);
  const xOf = (rate: number): number => left + (PANEL.width * rate) / ticks.at(-1)!;
  const [middle, bottom] = [left + PANEL.width / 2, PANEL.top + PANEL.height];
  const centred = 'text-anchor="middle"';
  return [
    text(
      middle,
      PANEL.top - 14,
      workload.replace(/^./, (first) => first.toUpperCase()),
      `class="title" ${centred}`,
    ),
    text(middle, bottom + 38, 'Offered operations a second', centred),
    ...DECADES.map((_, decade) => gridLine(left, yOf(10 ** decade), PANEL.width, 0)),
    ...ticks.flatMap((rate) => [
      gridLine(xOf(rate), PANEL.top, 0, PANEL.height),
      text(xOf(rate), bottom + 18, rate.toLocaleString('en'), centred),
    ]),
    ...curves.flatMap((steps, at) =>
      (['p50', 'p99'] as const).map((figure) => {
        const points = steps.map((step) => [xOf(step.offered), yOf(step[figure])] as const);
        return line(points, `class="${figure}" stroke="${COLOURS[at]!}"`);
      }),
    ),
  ];
}
