/** The wording and the rules that chat and the web app share for the judge. */

export * from './rules/design-test/wording.ts';
export {
  isOwnProblemId,
  MAX_SAVED_PROBLEM_LENGTH,
  OWN_PROBLEM_STATE_LABELS,
  removeSpoilers,
  UNPROVEN_EXPLANATION,
} from './rules/own-problems.ts';
export {
  findSolution,
  getRecheckState,
  getShownVerdict,
  isColleaguesDesign,
  isNoLongerPassing,
  isSolved,
} from './rules/submissions.ts';
export { formatFollowUp, formatTargetTitle, getTargetPath, getWorkspacePath } from './rules/targets.ts';
export { formatVerdictDoubt, isPartlyTested, PARTLY_TESTED_TITLE } from './rules/translated-words.ts';
export * from './rules/wording.ts';
