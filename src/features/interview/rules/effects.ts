/**
 * What the state machine asks its caller to show. The caller acts on an effect's type and never on its words, so any
 * sentence can be reworded, and nothing that a language model writes can trigger an action.
 */

import type { InterviewState } from './design.ts';

/** Effects are stored with the transcript, so changing one requires a migration. */
export type InterviewEffect =
  /** `text` is one or more paragraphs of Markdown. */
  | { readonly type: 'say'; readonly text: string }
  /** Shows a topic's strong answer beside the candidate's. */
  | { readonly type: 'show-comparison'; readonly topic: string }
  | { readonly type: 'show-own-answer'; readonly topic: string }
  /** Offers facts by their subjects, because none was sure to answer the candidate's question. */
  | { readonly type: 'offer-facts'; readonly factIds: readonly string[] }
  | { readonly type: 'show-verdict'; readonly submissionId: number }
  /** Shows what the judge finds in the colleague's design. */
  | { readonly type: 'show-review-trace' }
  /** `text` lists the mistakes in a design's notation. */
  | { readonly type: 'show-mistakes'; readonly text: string }
  /** Shows the translation that awaits the candidate's confirmation. */
  | { readonly type: 'show-readback' };

export interface Transition {
  readonly interview: InterviewState;
  readonly effects: readonly InterviewEffect[];
}

/** Returns an effect for each text that is not empty. */
export const say = (...texts: readonly string[]): InterviewEffect[] =>
  texts.filter((text) => text !== '').map((text) => ({ type: 'say', text }));

/** Puts effects in front of a transition's own. */
export const prependEffects = (
  first: readonly InterviewEffect[],
  { interview, effects }: Transition,
): Transition => ({
  interview,
  effects: [...first, ...effects],
});

/** Returns the interviewer's words in Markdown, as the transcript has them. They are empty if it says nothing. */
export const formatReplyText = (effects: readonly InterviewEffect[]): string =>
  effects.flatMap((effect) => (effect.type === 'say' ? effect.text : [])).join('\n\n');
