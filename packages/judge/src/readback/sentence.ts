/** What a design says on one line, in English. */
export interface ReadbackSentence {
  /** One complete sentence, or a few short ones. The only markup is `code`, around the design's own names. */
  readonly text: string;
  /** The line of the design that it comes from, starting at 1. For a named step, that is where it is written. */
  readonly line: number;
  /** The number by which other sentences refer to a step of a flow, such as `2`, or `2.1` for a part of step 2. */
  readonly step?: string;
}

export interface ReadbackSection {
  /** A `flow` makes sense alone, where space is short. `notes` has what holds for every flow that it concerns. */
  readonly kind: 'data' | 'flow' | 'notes';
  /** It has no final period, and can contain `code`. */
  readonly title: string;
  /** The line of a flow's trigger. */
  readonly line?: number;
  readonly sentences: readonly ReadbackSentence[];
}

/** Records a guarantee or a caveat that a line relies on. However many lines do, the readback states it once. */
export type AddNote = (text: string, line: number) => void;

/** A part that a sentence doesn't have is false, empty or undefined. */
export type Part = string | false | undefined;

export const joinParts = (separator: string, ...parts: Part[]): string =>
  parts.filter(Boolean).join(separator);

export const quote = (name: string): string => `\`${name}\``;
