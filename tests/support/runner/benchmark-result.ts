import { getElementOrThrow } from '@quorum/util';

/** One measurement in the output of a benchmark. */
export interface BenchmarkResult {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
  /** A readable description of the target. `ok` says whether the value meets it. */
  readonly target?: string;
  readonly ok?: boolean;
}

/** Returns the median. For an even number of values, it returns the higher of the two middle ones. */
export const computeUpperMedian = (values: readonly number[]): number =>
  getElementOrThrow(
    values.toSorted((a, b) => a - b),
    values.length >> 1,
  );
