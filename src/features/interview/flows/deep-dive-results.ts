/** Joins an interview's assessments with the agenda, and passes the results on to spaced repetition. */

import { getProblemCatalog, type Problem } from '../../../content/problems/index.ts';
import { isDeepDiveRecalled, recordDeepDiveResult } from '../../practice/index.ts';
import { type InterviewState, isInterviewOver } from '../rules/design.ts';
import { countRevisions, listPointResults } from '../rules/point-results.ts';
import type { InterviewServices } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';

/** A point that wasn't assessed counts neither way, so a question isn't recalled while an essential one is open. */
export function listQuestionResults(interview: InterviewState, problem: Problem) {
  const { level } = interview;
  const assessed = listPointResults(interview, problem).filter(
    ({ point, outcome }) => outcome !== 'unassessed' && point.level <= level,
  );
  return [...Map.groupBy(assessed, ({ topic }) => topic)].flatMap(([topic, results]) => {
    const points = results.map(({ point }) => point);
    const madeIds = results.flatMap(({ point, outcome }) => (outcome === 'made' ? point.id : []));
    // The debrief promises that whatever it lists as missed comes back.
    const miss = results.find(({ outcome }) => outcome === 'missed');
    const isRecalled = !miss && isDeepDiveRecalled({ points }, level, madeIds);
    const essential = topic.points.filter((point) => point.weight === 'must' && point.level <= level);
    if (isRecalled && essential.some(({ id }) => !madeIds.includes(id))) return [];
    const assessor = (miss ?? results[0])?.assessor;
    return { deepDiveId: topic.id, assessor: assessor === 'quorum' ? undefined : assessor, isRecalled };
  });
}

/** Ticks can change until the interview is over, so this does nothing before then. It is safe to repeat. */
export async function recordDeepDiveResults(
  { id, at, learner, state }: InterviewRecord,
  services: InterviewServices,
): Promise<void> {
  // A member’s own question isn’t in the catalog, and has no vetted answer to review.
  const problem = isInterviewOver(state) && getProblemCatalog().find(state.problem);
  if (!problem) return;
  for (const result of listQuestionResults(state, problem))
    await recordDeepDiveResult(
      // Ticks that change afterward are recorded too, even if they change back.
      {
        ...result,
        problemId: problem.id,
        level: state.level,
        key: `${id}:${at}`,
        revision: countRevisions(state, result.deepDiveId),
      },
      learner,
      services,
    );
}
