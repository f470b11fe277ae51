/**
 * A member's focus is one sentence of their own on what they want to do better. It is plain, untrusted text, which they
 * can share with one round at a time.
 */

/** In Unicode code points. It keeps the guide within a phone's screen. */
export const MAX_FOCUS_LENGTH = 150;

export const FOCUS_LABEL = 'What will you do differently?';
export const FOCUS_HINT = 'Write one sentence. It is private until you share it.';

/** How the candidate did on their focus. `absent` means that it didn't come up. */
export const FOCUS_RESULTS = ['better', 'same', 'absent'] as const;
export type FocusResult = (typeof FOCUS_RESULTS)[number];

export const FOCUS_RESULT_LABELS: Readonly<Record<FocusResult, string>> = {
  better: 'Better',
  same: 'The same',
  absent: 'Didn’t come up',
};

/** An interviewer's learner ID, or the language model or assistant that leads the round. */
export type FocusReader = number | 'model';

/**
 * A round's copy of its candidate's focus, which is erased with the round.
 *
 * The first press of Share fixes the text, because the interviewers' answers are about it. Changing or clearing the focus
 * affects only later rounds. The readers are those who led the round at a press: anyone in the channel can take a seat, so
 * someone who joins later needs another press. So does a reader whose ID ends in a merge of accounts. An erased reader's ID
 * stays here, and is never reused.
 */
export interface SharedFocus {
  readonly text: string;
  readonly readers: readonly FocusReader[];
}

interface HasFocus {
  readonly focus?: SharedFocus;
}

/** Returns the round's focus only if it was shared with this reader. */
export const findSharedFocus = ({ focus }: HasFocus, reader: FocusReader): string | undefined =>
  focus?.readers.includes(reader) ? focus.text : undefined;

export const addFocusReaders = <State extends HasFocus>(
  state: State,
  { text, readers }: SharedFocus,
): State => ({
  ...state,
  focus: {
    text: state.focus?.text ?? text,
    readers: [...new Set([...(state.focus?.readers ?? []), ...readers])],
  },
});

export const parseFocusResult = (value: string | undefined): FocusResult | undefined =>
  FOCUS_RESULTS.find((result) => result === value);
