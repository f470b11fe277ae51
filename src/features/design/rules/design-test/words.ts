/** What a member said about their design, which is all that a test has to go on. */
import { splitSentences } from '../../../../content/questions/index.ts';

/** The words that a test starts from. */
export interface DesignNotes {
  /** A sketch's notes, a description, or each of a candidate's messages. */
  readonly texts: readonly string[];
  /** The whiteboard, as `describeDrawing` words it. */
  readonly drawing?: string;
  /** The member's own interview question, which the judge doesn't have. */
  readonly question?: string;
  /** For a follow-up, the member's solution to the original problem. */
  readonly baseDesign?: string;
}

export interface DesignWords extends DesignNotes {
  /** What the member added after each result. It has the `question` only if that was the translator's own. */
  readonly answers: readonly { readonly text: string; readonly question?: string }[];
}

export interface Sentence {
  readonly text: string;
  /** An answer is given by its index. */
  readonly source: 'notes' | 'drawing' | number;
}

/** A model knows each sentence by its place in this list, counting from 1. */
export const listSentences = ({ texts, drawing, answers }: DesignWords): Sentence[] => [
  ...(drawing?.split('\n') ?? []).map((text): Sentence => ({ text, source: 'drawing' })),
  ...texts.flatMap(splitSentences).map((text): Sentence => ({ text, source: 'notes' })),
  ...answers.flatMap((answer, source) => splitSentences(answer.text).map((text) => ({ text, source }))),
];

export const listTexts = ({ texts, drawing, answers }: DesignWords): string[] => [
  ...(drawing ? [drawing] : []),
  ...texts,
  ...answers.map(({ text }) => text),
];
