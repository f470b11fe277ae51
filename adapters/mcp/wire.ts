/** The names that the server shares with its view in `web/assistant`. */

/** The key in a result's `_meta` whose value the view plays. It is not in the content, where it would cost the model tokens. */
export const PLAYABLE_KEY = 'quorum/playable';

export const PUZZLE_MOVE_TOOL = 'puzzle_move';
