/** Labels and limits that chat shares with the web app, so this file imports nothing. */

export const REPORT_REASONS = [
  { value: 'wrong', label: 'The answer is wrong' },
  { value: 'unclear', label: 'It’s unclear or has more than one answer' },
  { value: 'outdated', label: 'It’s out of date' },
  { value: 'useless', label: 'It isn’t useful to me' },
];

export const MAX_REPORT_NOTE_LENGTH = 1000;

export const DEEP_DIVE_POINTS_PROMPT =
  'Which points did you make? A different approach counts if it solves the same problem.';

export const describeDeepDiveOutcome = (isRecalled: boolean): string =>
  isRecalled ? 'Recalled, by your own assessment' : 'Not recalled yet';
