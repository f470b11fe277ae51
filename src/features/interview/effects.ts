/**
 * What the state machine asks its caller to do. The caller acts on an effect's type and never on its words, so any
 * sentence can be reworded, and nothing that a language model writes can trigger an action.
 */
import type { InterviewStageId } from '../../content/problems/index.ts';
import { formatStageHeading } from './stages.ts';

/** Effects are stored with the transcript, so changing one requires an upgrade in `store/legacy-interviews.ts`. */
export type InterviewEffect =
  /** `text` is one or more paragraphs of Markdown. */
  | { readonly type: 'say'; readonly text: string }
  /** Announces a stage by its title and length. */
  | { readonly type: 'start-stage'; readonly stage: InterviewStageId }
  | { readonly type: 'show-design-brief' }
  /** Shows the translation that awaits the candidate's confirmation. */
  | { readonly type: 'show-readback' }
  | { readonly type: 'show-notation-help' }
  /** Shows the buttons that lead to the menus and to an example. */
  | { readonly type: 'offer-design-help' }
  /** Shows a protocol's run up to the fault, or the whole run once the candidate has predicted the rest. */
  | { readonly type: 'show-fault-run'; readonly stopAtFault: boolean }
  /** Submits the design whose verdict was held. The judge keeps nothing before this. */
  | { readonly type: 'judge-design' };

/** Returns an effect for each text that is not empty. */
export const say = (...texts: readonly string[]): InterviewEffect[] =>
  texts.filter((text) => text !== '').map((text) => ({ type: 'say', text }));

/** The transcript has only words, so the help comes with a sentence. */
export const NOTATION_HELP_EFFECTS: readonly InterviewEffect[] = [
  ...say('Here is how to write a design down. Standard SQL works too.'),
  { type: 'show-notation-help' },
];

export const shouldJudgeDesign = (effects: readonly InterviewEffect[]): boolean =>
  effects.some(({ type }) => type === 'judge-design');

/** Returns the interviewer's words in Markdown, as the transcript has them. They are empty if it says nothing. */
export const formatReplyText = (effects: readonly InterviewEffect[]): string =>
  effects
    .map((effect) => {
      if (effect.type === 'start-stage') return `${formatStageHeading(effect.stage)}\n`;
      return effect.type === 'say' ? `${effect.text}\n\n` : '';
    })
    .join('')
    .trimEnd();
