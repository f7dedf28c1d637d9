import type { Row } from './row.js';

/** What the command line asked for, and where a section says what it does. */
export interface BenchOptions {
  /** Fewer samples and smaller sizes: to see that everything can be measured. */
  readonly quick: boolean;
  /** Narrows a group that has many rows to those with these names. */
  readonly only?: readonly string[] | undefined;
  /** Shows progress; standard output is for the table. */
  readonly say: (line: string) => void;
}

/** A group of figures that are measured together. */
export interface Section {
  /** By which it is asked for. */
  readonly name: string;
  readonly measure: (options: BenchOptions, part: MeasurePart) => Promise<readonly Row[]>;
}

/** Records the rows of an independent part at once, or its failure. Whatever fails later, those rows are reported. */
export type MeasurePart = (name: string, measure: () => Promise<readonly Row[]>) => Promise<void>;
