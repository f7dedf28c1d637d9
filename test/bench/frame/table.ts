import type { Row } from './row.js';

const HEAD = ['Figure', 'Value', 'Unit', 'Ratio', 'Goal', 'Met', 'Against'];

/**
 * Sets rows as Markdown, aligned for a terminal. Rows with a `cell` share lines in a table of their own, which comes first.
 *
 * @param rows - in the order in which they are shown
 * @returns lines, without a line feed at the end
 */
export function formatTable(rows: readonly Row[]): string {
  const single = rows.filter(({ cell }) => cell === undefined);
  const tables = [gridOf(rows), [HEAD, ...single.map(cellsOf)]];
  return tables
    .filter((table) => table.length > 1)
    .map(align)
    .join('\n\n');
}

/** Lines that begin alike stay together, and so do columns of the same unit. */
function gridOf(rows: readonly Row[]): string[][] {
  const cells = rows.flatMap((row) => (row.cell === undefined ? [] : { ...row.cell, row }));
  const byUnit = groupsOf(cells, ({ row }) => row.unit).flat();
  const columns = [...new Set(byUnit.map(({ column }) => column))];
  const sorted = groupsOf(cells, ({ line }) => Object.values(line)[0]).flat();
  const lines = groupsOf(sorted, ({ line }) => JSON.stringify(line)).map((own) => [
    ...Object.values(own[0]?.line ?? {}),
    ...columns.map((name) => own.flatMap(({ column, row }) => (column === name ? formatCell(row) : [])).join()),
  ]);
  return [[...Object.keys(cells[0]?.line ?? {}), ...columns], ...lines];
}

const groupsOf = <T>(items: readonly T[], keyOf: (item: T) => unknown): T[][] =>
  [...new Set(items.map(keyOf))].map((key) => items.filter((item) => keyOf(item) === key));

/** The ratio stands in brackets, and a missed goal in bold. */
function formatCell({ value, ratio, met }: Row): string {
  const text = formatNumber(value) + (ratio === null ? '' : ` (${ratio.toFixed(1)})`);
  return met === false ? `**${text}**` : text;
}

function cellsOf({ name, value, unit, ratio, goal, met, against }: Row): string[] {
  const verdict = met === null ? '' : met ? 'yes' : '**no**';
  return [name, formatNumber(value), unit, ratio === null ? '' : ratio.toFixed(2), goal ?? '', verdict, against ?? ''];
}

function align([head = [], ...lines]: readonly string[][]): string {
  const widths = head.map((_, column) => Math.max(3, ...[head, ...lines].map((line) => line[column]?.length ?? 0)));
  return [head, widths.map((width) => '-'.repeat(width)), ...lines]
    .map((line) => `| ${line.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join(' | ')} |`)
    .join('\n');
}

/** Three digits that mean something, never an exponent. Counts stay whole. */
function formatNumber(value: number): string {
  const magnitude = Math.abs(value);
  const digits = magnitude >= 100 || Number.isInteger(value) ? 0 : magnitude >= 10 ? 1 : magnitude >= 1 ? 2 : 3;
  return value.toFixed(digits);
}
