/** Decides which topics of the agenda are still open, and which of them comes next. They can be taken in any order. */

import { MINUTE_MS } from '@quorum/util';
import type { Problem } from '../../../content/problems/index.ts';
import type { ChecklistItem } from '../api.ts';
import {
  getSectionMs,
  getTopic,
  getTopicTitle,
  listAllTopicIds,
  listTopicIds,
  OPENING_TOPIC_IDS,
} from './agenda.ts';
import { getTimeLeft } from './clock.ts';
import {
  getPosition,
  type InterviewState,
  isInterviewOver,
  isLedByQuorum,
  isTeamInterview,
  wasDiscussed,
} from './design.ts';

/** This many deep dives are asked however long they take. */
const MIN_DEEP_DIVES = 2;
/** Any further one has to fit before the last section. The design review has no pushback, and the debrief offers it too. */
const estimateDeepDiveMs = (id: string): number => (id === 'design-review' ? 3 : 5) * MINUTE_MS;

/** A topic is open until somebody finishes or skips it. One that is interrupted stays open. */
export const isTopicOpen = ({ discussions, bookmarks }: InterviewState, id: string): boolean =>
  bookmarks?.[id]?.isOpen ?? !discussions[id];

/**
 * Returns the first open topic from this section on, or else an earlier one that is still worth asking. Returns undefined
 * if there is none, which is never the case before the central question has been asked.
 */
export function findNextTopicId(interview: InterviewState, now: number): string | undefined {
  const { topic, deepDives, discussions, clock } = interview;
  const { totalMs } = getTimeLeft(clock, now);
  const [central] = deepDives;
  const diveCount = deepDives.filter((id) => discussions[id]).length;
  const hasTimeFor = (id: string) =>
    diveCount < MIN_DEEP_DIVES || totalMs >= estimateDeepDiveMs(id) + getSectionMs('failure', clock.minutes);
  const isDue = (id: string): boolean => {
    if (id === topic || !isTopicOpen(interview, id)) return false;
    if (id === 'hardest') return diveCount === 0;
    return !deepDives.includes(id) || id in discussions || id === central || hasTimeFor(id);
  };
  const ids = listTopicIds(interview);
  return (
    ids.slice(ids.indexOf(deepDives.includes(topic) ? 'hardest' : topic)).find(isDue) ??
    // Whoever jumped over the opening topics has no use for them at the end.
    ids.filter(isDue).find((id) => (totalMs > 0 ? !OPENING_TOPIC_IDS.includes(id) : id === central))
  );
}

/** Checks whether leaving the current topic would end the interview, as of its latest move or tick. */
export const isLastTopic = (interview: InterviewState): boolean =>
  findNextTopicId(interview, interview.clock.lastSeenAt) === undefined;

/**
 * Lists the topics to choose from, in their usual order. The deep dives' questions would give away what is hardest, so
 * they are only numbered until the candidate has said that.
 *
 * @param options.isForInterviewer Shows the questions from the start.
 */
export function listChecklist(
  interview: InterviewState,
  problem: Problem,
  { isForInterviewer = false } = {},
): ChecklistItem[] {
  const { topic, deepDives, discussions } = interview;
  const isAnsweringHardest = isLedByQuorum(interview) && getPosition(interview) === 'hardest';
  const showsQuestions =
    isForInterviewer ||
    getPosition(interview) === 'hardest.topic-choice' ||
    (wasDiscussed(interview, 'hardest') && !isAnsweringHardest) ||
    deepDives.some((id) => discussions[id]);
  const planned = listTopicIds(interview);
  const plannedDives = planned.filter((id) => deepDives.includes(id));
  const shown = listAllTopicIds(interview).filter(
    (id) => showsQuestions || !deepDives.includes(id) || planned.includes(id),
  );
  return shown.map((id) => {
    // People may have talked on a call without ticking anything.
    const isDone = !isTopicOpen(interview, id) && (isTeamInterview(interview) || wasDiscussed(interview, id));
    const isHidden = deepDives.includes(id) && !showsQuestions;
    return {
      id,
      title: isHidden ? `Deep dive ${plannedDives.indexOf(id) + 1}` : getTopicTitle(getTopic(problem, id)),
      status: id === topic && !isInterviewOver(interview) ? 'current' : isDone ? 'done' : 'open',
    };
  });
}
