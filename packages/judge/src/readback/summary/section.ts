import type { ReadbackSection, ReadbackSentence } from '../sentence.ts';

export interface SummarySentence extends ReadbackSentence {
  /** Pairs it with its counterpart in another version of the design. It is a step's number, or a name in `code`. */
  readonly id: string;
  /** The same with nothing left out. It is shown if a change would otherwise be invisible. */
  readonly fullText?: string;
}

export interface SummarySection extends ReadbackSection {
  /** Pairs it with its counterpart in another version of the design. */
  readonly id: string;
  readonly sentences: readonly SummarySentence[];
}
