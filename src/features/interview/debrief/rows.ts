/** Builds a debrief's row for each topic and each story. */

import { compact, union } from 'es-toolkit';
import type { Principle } from '../../../content/behavioral-questions.ts';
import { findTopic, type Problem, type Topic } from '../../../content/problems/index.ts';
import { findInterviewQuestion, type QuizItem } from '../../practice/index.ts';
import type { DebriefPoint, DebriefRow, Passage } from '../api.ts';
import { formatPoint, getTopicTitle, listAllTopicIds } from '../rules/agenda.ts';
import { type BehavioralStory, listExchanges, listToldStories } from '../rules/behavioral.ts';
import { EXPECTED_SCOPE, findQuestion } from '../rules/behavioral-questions.ts';
import { getDiscussion, type InterviewState, isTeamInterview } from '../rules/design.ts';
import { canSelfAssess } from '../rules/design-machine.ts';
import { formatList } from '../rules/facts.ts';
import { listPointResults, type PointResult } from '../rules/point-results.ts';
import { listCriteria } from '../rules/story-assessment.ts';
import { formatFeedback } from '../rules/story-feedback.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import { findLateQuestion } from './late-answers.ts';

const NOT_ASKED_TEXT = 'This topic wasn’t asked, or came up only on a call, so it isn’t assessed.';

export function nameAssessor({ interviewer }: InterviewState, assessor: PointResult['assessor']): string {
  if (assessor === 'quorum') return 'Quorum';
  if (assessor === 'candidate') return 'you';
  if (assessor === 'peer') return interviewer.kind === 'panel' ? 'your panel' : 'your interviewer';
  return interviewer.kind === 'model' ? `a language model (${interviewer.name})` : 'your assistant';
}

/**
 * Lists the topics that were asked or ticked, and the colleague's design, which can still be reviewed afterward. Any
 * other topic that has a strong answer can be answered as practice, or only read. It takes no ticks here, because one
 * would make its other points misses.
 */
export function listTopicRows(
  state: InterviewState,
  problem: Problem,
  lateQuestions: readonly QuizItem[],
): DebriefRow[] {
  const results = listPointResults(state, problem);
  return union(listAllTopicIds(state), ['design-review']).flatMap((id) => {
    const topic = findTopic(problem, id);
    const own = results.filter((one) => one.topic.id === id);
    const strongAnswer = problem.general ? undefined : findInterviewQuestion(problem, id)?.answer;
    const isReadOnly = !(id in state.discussions || own.length > 0 || id === 'design-review');
    if (!topic || (isReadOnly && !strongAnswer)) return [];
    const exchanges = listTopicExchanges(state, topic);
    const late = findLateQuestion(lateQuestions, problem.id, id);
    const lateAnswer = late?.sessionItem.draft;
    const hasSeenTrace = state.hasSeenReviewTrace || state.lateReview;
    return {
      id,
      title: getTopicTitle(topic),
      wasAsked: id in state.discussions,
      exchanges: [
        ...(isReadOnly ? exchanges.map(({ question }) => ({ question })) : exchanges),
        ...(lateAnswer ? [{ question: 'You answered afterward:', answer: lateAnswer }] : []),
      ],
      references: strongAnswer ? [{ label: 'A strong answer', text: strongAnswer }] : [],
      points: listTopicPoints(state, topic, own),
      ...(isReadOnly && { tickHint: NOT_ASKED_TEXT }),
      ...(isReadOnly && !late?.review && { canAnswer: true }),
      ...(id === 'design-review' && { trace: hasSeenTrace ? 'seen' : 'unseen' }),
    };
  });
}

function listTopicExchanges(state: InterviewState, { id, question, pushback }: Topic) {
  const { answer, afterthought, wasLedByModel } = getDiscussion(state, id);
  // The strong answer covers the pushback, which a person or a model may never have asked.
  const label = wasLedByModel || isTeamInterview(state) ? 'A common follow-up' : 'Follow-up';
  return [
    { question: pushback ? `${question}\n\n*${label}:* ${pushback}` : question, answer },
    ...(afterthought ? [{ question: 'You added afterward:', answer: afterthought }] : []),
  ];
}

const listTopicPoints = (state: InterviewState, topic: Topic, results: readonly PointResult[]) =>
  topic.points.map((listed): DebriefPoint => {
    const result = results.find((one) => one.point.id === listed.id);
    const { point = listed, outcome = 'unassessed', assessor, quote } = result ?? {};
    return {
      id: point.id,
      term: point.term,
      text: formatPoint(point, state.level),
      outcome,
      assessor: assessor && nameAssessor(state, assessor),
      quote,
      canTick: canSelfAssess(state, topic.id) && (assessor ?? 'candidate') === 'candidate',
    };
  });

export const formatStoryTitle = ({ questionId }: BehavioralStory, index: number): string =>
  compact([`Story ${index + 1}`, findQuestion(questionId)?.principle.name]).join(': ');

/** No topic's id has a period in it. */
export const formatStoryRowId = (index: number): string => `story.${index}`;

export const listStoryRows = ({ id: roundId, state }: BehavioralRound): DebriefRow[] =>
  listToldStories(state).map((story, index) => {
    const principle = findQuestion(story.questionId)?.principle;
    return {
      id: formatStoryRowId(index),
      title: formatStoryTitle(story, index),
      story: { roundId, index, isPractice: state.savedStoryId !== undefined },
      wasAsked: true,
      exchanges: listExchanges(story, state.level),
      feedback: story.feedback && formatFeedback(story.feedback),
      references: principle ? listStoryReferences(principle) : [],
      points: (principle ? listCriteria(principle) : []).map(({ id, text }) => ({
        id,
        term: text,
        text,
        canTick: true,
        outcome: 'unassessed',
        ...(story.gaps && { outcome: story.gaps.includes(id) ? 'missed' : 'made', assessor: 'you' }),
      })),
      tickHint: `Tick one only if you can point to your own words for it, and they are as specific as the example’s. There is no score. ${EXPECTED_SCOPE[state.level]}`,
    };
  });

const listStoryReferences = ({ example, pitfalls }: Principle): Passage[] => [
  {
    label: 'A strong example (fictional)',
    text: `${formatList([
      `**Situation and task:** ${example.situation}`,
      `**Action:** ${example.action}`,
      `**Result:** ${example.result}`,
      `**Reflection:** ${example.reflection}`,
    ])}\n\nAim for this level of detail, and tell only your own true stories.`,
  },
  { label: 'Common pitfalls', text: formatList(pitfalls) },
];
