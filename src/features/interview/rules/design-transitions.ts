/** Moves an interview along its agenda, and words what is being asked. */

import { InvalidInputError } from '@quorum/util';
import type { Problem } from '../../../content/problems/index.ts';
import { listJudgedProblemIds } from '../../../content/problems/judged.ts';
import {
  getSectionId,
  getTopic,
  getTopicTitle,
  listAllTopicIds,
  listMisconceptions,
  OPENING_TOPIC_IDS,
  SECTIONS,
} from './agenda.ts';
import { findNextTopicId, isTopicOpen } from './checklist.ts';
import { CLOSING_TEXT, type EndReason, stopClock, switchSection } from './clock.ts';
import { sayQuestion } from './cues.ts';
import {
  getDiscussion,
  type InterviewState,
  isInterviewOver,
  isLedByQuorum,
  isTeamInterview,
  type Step,
  setAwaiting,
  updateDiscussion,
  wasDiscussed,
} from './design.ts';
import { type InterviewEffect, prependEffects, say, type Transition } from './effects.ts';
import { formatGivens, formatList } from './facts.ts';

const DESIGN_OFFER =
  '*Words are enough. If you write your design down, now or later, the judge (a program that simulates races, crashes and load) tests it against its brief.*';
const EARLIER_ANSWER_NOTE =
  'If you began answering this earlier, that counts. Add what is missing, and press **Done**.';

export const hasDesignTask = ({ id }: Problem): boolean => listJudgedProblemIds().includes(id);

/** The judge's brief lists our requirements and operations, so it waits until the candidate has proposed theirs. */
export const isBriefRevealed = ({ discussions }: InterviewState, problem: Problem): boolean =>
  hasDesignTask(problem) && Object.keys(discussions).some((id) => !OPENING_TOPIC_IDS.includes(id));

/** Returns what Quorum is asking, in Markdown. */
export function formatPrompt(interview: InterviewState, problem: Problem): string {
  const { topic: id, step, design, hasSeenWorkedFigures } = interview;
  if (design.awaiting.kind === 'prediction') return design.awaiting.question;
  if (id === 'estimate' && hasSeenWorkedFigures)
    return 'We’ve been through the figures. Add anything you like, or go on to the next topic.';
  const { question, pushback = question } = getTopic(problem, id);
  switch (step.kind) {
    case 'question':
      return id === 'design' && design.submissions.length > 0
        ? 'Talk me through it. Why this design and these keys, and what did you consider instead?'
        : question;
    case 'pushback':
      return pushback;
    case 'topic-choice':
      return 'Where would you like to go first? Choose a deep dive, or press **Next topic** and I’ll choose.';
    case 'self-assessment':
      return 'Tick the points that you made, or send their numbers, and we’ll go on.';
  }
}

export function ask(before: InterviewState, problem: Problem, step: Step): Transition {
  const interview = { ...before, step };
  return { interview, effects: say(formatPrompt(interview, problem)) };
}

export const endInterview = (interview: InterviewState, reason: EndReason, now: number): Transition => ({
  interview: {
    ...setAwaiting(interview, { kind: 'nothing' }),
    clock: stopClock(interview.clock, reason, now),
  },
  effects: say(CLOSING_TEXT),
});

/** Switches to a topic, at the step where it was left. `isOpen` says whether the current one has more to come. */
function switchTopic(
  before: InterviewState,
  problem: Problem,
  topic: string,
  isOpen: boolean,
  now: number,
): Transition {
  const bookmarks = { ...before.bookmarks, [before.topic]: { step: before.step, isOpen } };
  // Whoever has seen the strong answer can't go back and give it as their own.
  const hasCompared = getDiscussion(before, topic).assessment?.assessor === 'candidate';
  const step: Step = hasCompared
    ? { kind: 'self-assessment' }
    : (bookmarks[topic]?.step ?? { kind: 'question' });
  const interview = updateDiscussion({ ...before, topic, step, bookmarks }, {});
  const [from, to] = [getSectionId(before), getSectionId(interview)];
  if (from === to) return { interview, effects: [] };
  const isLast = to === 'failure' && !isTopicOpen(interview, interview.deepDives[0] ?? '');
  const needsGivens = Object.keys(before.discussions).length === 1;
  return {
    interview: { ...interview, clock: switchSection(interview.clock, { from, to, isLast }, now) },
    effects: say(`**${SECTIONS[to].title}**`, ...(needsGivens ? formatGivens(interview, problem) : [])),
  };
}

/**
 * Goes to any topic without asking its question. The effects introduce a new section.
 * @throws InvalidInputError if the agenda has no such topic, or if the judge's question is waiting for an answer.
 */
export function openTopic(
  before: InterviewState,
  problem: Problem,
  topicId: string,
  now: number,
): Transition {
  const { topic, step, design, bookmarks } = before;
  if (!listAllTopicIds(before).includes(topicId))
    throw new InvalidInputError('That topic isn’t on this interview’s agenda. Choose one that is listed.');
  if (topicId === topic) return { interview: before, effects: [] };
  if (design.awaiting.kind === 'prediction')
    throw new InvalidInputError(
      'Finish the judge’s question about the design before going to another topic.',
    );
  const isFinished =
    bookmarks?.[topic]?.isOpen === false ||
    // Choosing a deep dive follows the answer about the hardest part, which may have been given on a call.
    (topic === 'hardest' && before.deepDives.includes(topicId)) ||
    (isLedByQuorum(before) && topic !== 'clarify' && topic !== 'hardest'
      ? step.kind === 'self-assessment'
      : wasDiscussed(before, topic));
  return switchTopic(before, problem, topicId, !isFinished, now);
}

/** Closes the current topic and opens the next without asking its question, or ends the interview. */
export function openNextTopic(before: InterviewState, problem: Problem, now: number): Transition {
  const topic = findNextTopicId(before, now);
  return topic === undefined
    ? endInterview(before, 'done', now)
    : switchTopic(before, problem, topic, false, now);
}

/** Picks up a topic that was asked before, without asking again what has been answered. */
function resumeTopic(interview: InterviewState, problem: Problem): InterviewEffect[] {
  const { topic, step } = interview;
  const { answer } = getDiscussion(interview);
  const isChecked = topic === 'estimate' && interview.hasSeenWorkedFigures;
  if (isChecked || step.kind === 'topic-choice' || (step.kind === 'question' && answer === ''))
    return say(formatPrompt(interview, problem));
  const title = `Back to: *${getTopicTitle(getTopic(problem, topic))}*`;
  if (step.kind === 'self-assessment') return [...say(title), { type: 'show-comparison', topic }];
  const pushback = step.kind === 'pushback' ? ', and we had reached my follow-up question' : '';
  return say(title, `I kept what you said${pushback}. Go on from there.`);
}

/** Candidates often start with their design, and name the central question as its hardest part. */
const mayHaveBegunAnswer = (interview: InterviewState): boolean =>
  interview.topic === 'design'
    ? interview.messageCount > 0
    : interview.topic === interview.deepDives[0] && wasDiscussed(interview, 'hardest');

/** Adds the question of the topic that was just opened. A team’s card posts it. */
function addQuestion({ interview, effects }: Transition, problem: Problem): Transition {
  const isReturn = interview.bookmarks?.[interview.topic] !== undefined;
  if (isTeamInterview(interview))
    return isReturn
      ? { interview, effects: effects.length > 0 ? effects : say('Back to an earlier question.') }
      : prependEffects(effects, sayQuestion(interview, problem));
  if (isReturn || wasDiscussed(interview, interview.topic))
    return { interview, effects: [...effects, ...resumeTopic(interview, problem)] };
  const offer = interview.topic === 'design' && hasDesignTask(problem) ? DESIGN_OFFER : '';
  const note = isLedByQuorum(interview) && mayHaveBegunAnswer(interview) ? EARLIER_ANSWER_NOTE : '';
  return { interview, effects: [...effects, ...say(formatPrompt(interview, problem), note, offer)] };
}

/**
 * Goes to another topic and asks its question.
 * @throws InvalidInputError as `openTopic` does, and for the current topic.
 */
export function askTopic(before: InterviewState, problem: Problem, topicId: string, now: number): Transition {
  if (topicId === before.topic) throw new InvalidInputError('We’re already on that topic.');
  return addQuestion(openTopic(before, problem, topicId, now), problem);
}

/** Closes the current topic and asks the next, or ends the interview. */
export function askNextTopic(before: InterviewState, problem: Problem, now: number): Transition {
  const opened = openNextTopic(before, problem, now);
  if (!isInterviewOver(opened.interview)) return addQuestion(opened, problem);
  // Ticks cover only what was right, and nobody was there to object to the rest.
  const claims = formatList(listMisconceptions(problem).map((claim) => `“${claim}”`));
  const warning = `Last, these common claims are **false**. If you made one, take the quiz in your debrief.\n${claims}`;
  return isLedByQuorum(before) && claims !== '' ? prependEffects(say(warning), opened) : opened;
}

/** Follows the candidate's answer about the hardest part by letting them choose the first deep dive. */
export const offerDeepDives = (interview: InterviewState, problem: Problem, now: number): Transition =>
  interview.step.kind === 'topic-choice' || interview.deepDives.some((id) => interview.discussions[id])
    ? askNextTopic(interview, problem, now)
    : ask(interview, problem, { kind: 'topic-choice' });

export function startSelfAssessment(before: InterviewState): Transition {
  const { interview, effects } = revealReviewTrace(before);
  return {
    interview: { ...interview, step: { kind: 'self-assessment' } },
    effects: [
      ...effects,
      ...say('Let’s compare notes.'),
      { type: 'show-comparison', topic: interview.topic },
    ],
  };
}

/** Shows the trace that was held back for the candidate's prediction, if there is one. */
export function revealTrace(interview: InterviewState): Transition {
  const latest = interview.design.submissions.at(-1);
  if (!latest || interview.design.awaiting.kind !== 'prediction') return { interview, effects: [] };
  return {
    interview: setAwaiting(interview, { kind: 'nothing' }),
    effects: [...say('Here is what the judge found.'), { type: 'show-verdict', submissionId: latest.id }],
  };
}

/** Shows the trace of the colleague's design, if that is the topic and it hasn't been shown. */
export const revealReviewTrace = (interview: InterviewState): Transition =>
  interview.topic === 'design-review' && !interview.hasSeenReviewTrace
    ? { interview: { ...interview, hasSeenReviewTrace: true }, effects: [{ type: 'show-review-trace' }] }
    : { interview, effects: [] };

export function revealTraceAndResume(before: InterviewState, problem: Problem): Transition {
  const { interview, effects } = revealTrace(before);
  const resumption = isLedByQuorum(interview)
    ? say(
        'You can repair it and submit again at any time. Meanwhile, let’s go on.',
        formatPrompt(interview, problem),
      )
    : say('How would you repair it?');
  return { interview, effects: [...effects, ...resumption] };
}

/** Leaves what is being asked, and shows no strong answer. The judge's question only interrupted its topic. */
export const moveOn = (interview: InterviewState, problem: Problem, now: number): Transition =>
  interview.design.awaiting.kind === 'prediction'
    ? revealTraceAndResume(interview, problem)
    : askNextTopic(interview, problem, now);
