/** A member's focus is one sentence of their own on what they want to do better. It is plain, untrusted text. */

/** In Unicode code points. It keeps the guide within a phone's screen. */
export const MAX_FOCUS_LENGTH = 150;

export const FOCUS_LABEL = 'What will you do differently?';
export const FOCUS_HINT = 'Write one sentence. It is private until you share it.';
