import type { InterviewLevel } from '../../../content/problems/index.ts';
import type { Learner } from '../../../infra/db/index.ts';

/** A learner who has neither set a goal nor chosen a level is assumed to be preparing for Senior SDE. */
export const DEFAULT_LEVEL = 4;

export const getTargetLevel = ({ preferences }: Pick<Learner, 'preferences'>): InterviewLevel =>
  preferences?.goal?.level ?? preferences?.interviewLevel ?? DEFAULT_LEVEL;
