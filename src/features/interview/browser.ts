/** The pure parts of this feature that the web app runs itself. */

export { parseTypedControl } from './conversation/typed-controls.ts';
export { listDesignFigures } from './drawing/design-figures.ts';
export { findRoundKind, MAX_OWN_QUESTION_LENGTH, ROUND_KINDS, ROUNDS } from './lobby/rounds.ts';
export {
  DELETION_WARNING,
  FIRST_STORY_ADVICE,
  PRIVATE_READERS_NOTICE,
  STAR_PROMPT,
} from './stories/wording.ts';
