/** What the web app's quiz shares with chat at run time. */

export {
  DEEP_DIVE_POINTS_PROMPT,
  describeDeepDiveOutcome,
  MAX_REPORT_NOTE_LENGTH,
  REPORT_REASONS,
} from './rules/labels.ts';
