/** The pure parts of this feature that the web app runs itself. */

export { parseTypedControl } from './parsing/typed-controls.ts';
export { FOCUS_HINT, FOCUS_LABEL, MAX_FOCUS_LENGTH } from './rules/focus.ts';
export { findRoundKind, MAX_OWN_QUESTION_LENGTH, ROUND_KINDS, ROUNDS } from './rules/round-kinds.ts';
export {
  DELETION_WARNING,
  FIRST_STORY_ADVICE,
  PRIVATE_READERS_NOTICE,
  STAR_PROMPT,
} from './views/story-wording.ts';
export { listDesignFigures } from './whiteboard/model-figures.ts';
