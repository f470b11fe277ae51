/** Joins an interview's assessments with the agenda, and passes the deep dives on to spaced repetition. */

import { difference, orderBy } from 'es-toolkit';
import { getProblemCatalog, type Problem } from '../../../content/problems/index.ts';
import { isDeepDiveRecalled, recordDeepDiveResult } from '../../practice/index.ts';
import { findTopic, listTopicIds, type Topic } from '../agenda.ts';
import { getDiscussion, type InterviewState, isInterviewOver } from '../interview.ts';
import type { InterviewServices } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';

export const listAskedTopics = (interview: InterviewState, problem: Problem): Topic[] =>
  listTopicIds(interview).flatMap((id) => (interview.discussions[id] && findTopic(problem, id)) ?? []);

export const listAssessedTopics = (interview: InterviewState, problem: Problem) =>
  listAskedTopics(interview, problem).flatMap((topic) => {
    const { assessment } = getDiscussion(interview, topic.id);
    const listPoints = (ids: readonly string[]) => topic.points.filter(({ id }) => ids.includes(id));
    if (!assessment) return [];
    const made = listPoints(assessment.made);
    const prompted = listPoints(assessment.assessor === 'model' ? assessment.prompted : []);
    return {
      topic,
      assessment,
      made,
      prompted,
      unaided: difference(made, prompted),
      missed: listPoints(assessment.missed),
    };
  });

/** Lists the missed points, the most important first. */
export function listGaps(interview: InterviewState, problem: Problem) {
  const gaps = listAssessedTopics(interview, problem).flatMap(({ topic, assessment, missed }) =>
    missed.map((point) => ({ topic, point, assessor: assessment.assessor, missedCount: missed.length })),
  );
  return orderBy(
    gaps,
    [
      ({ topic }) => topic.id !== 'clarify',
      ({ point }) => point.weight === 'must',
      ({ topic }) => topic.id === interview.deepDives[0],
      'missedCount',
    ],
    ['desc'],
  );
}

/** A point that wasn't rated counts neither way, and nor does a deep dive with no rated point for the level. */
export const listDeepDiveResults = (interview: InterviewState, problem: Problem) =>
  listAssessedTopics(interview, problem)
    .filter(({ topic }) => topic.section === 'dive')
    .filter(({ made, missed }) => [...made, ...missed].some(({ level }) => level <= interview.level))
    .map(({ topic, assessment, made, unaided, missed }) => ({
      deepDiveId: topic.id,
      assessor: assessment.assessor,
      isRecalled: isDeepDiveRecalled(
        { points: [...made, ...missed] },
        interview.level,
        unaided.map(({ id }) => id),
      ),
    }));

/** Ticks can change until the interview is over, so this does nothing before then. It is safe to repeat. */
export async function recordDeepDiveResults(
  { id, at, learner, state }: InterviewRecord,
  services: InterviewServices,
): Promise<void> {
  const problem = isInterviewOver(state) && getProblemCatalog().find(state.problem);
  if (!problem) return;
  for (const result of listDeepDiveResults(state, problem))
    await recordDeepDiveResult(
      // Ticks that change afterward are recorded too, even if they change back.
      {
        ...result,
        problemId: problem.id,
        level: state.level,
        key: `${id}:${at}:${getDiscussion(state, result.deepDiveId).revisionCount ?? 0}`,
      },
      learner,
      services,
    );
}
