/** Moves an interview along its agenda, and words what is being asked. */

import { isDeepStrictEqual } from 'node:util';
import { getElementOrThrow, MINUTE_MS } from '@quorum/util';
import type { Problem } from '../../content/problems/index.ts';
import { listJudgedProblemIds } from '../../content/problems/judged.ts';
import {
  getSectionId,
  getTopic,
  listEstimates,
  listMisconceptions,
  listTopicIds,
  SECTIONS,
} from './agenda.ts';
import { CLOSING_TEXT, type EndReason, getTimeLeft, startSection, stopClock } from './clock.ts';
import { formatGivens, formatList } from './conversation/facts.ts';
import { prependEffects, say, type Transition } from './effects.ts';
import {
  getDiscussion,
  type InterviewState,
  isInterviewOver,
  isLedByQuorum,
  isTeamInterview,
  type Step,
  setAwaiting,
  updateDiscussion,
} from './interview.ts';

/** The central question and one more deep dive are asked however long they take. */
const MIN_DEEP_DIVES = 2;
/** This is enough for one more deep dive and the last section. */
const MIN_TIME_FOR_MORE_MS = (5 + SECTIONS.failure.minutes) * MINUTE_MS;

const DESIGN_OFFER =
  '*Words are enough. To have the judge test your design against its brief, write it down, now or later.*';

export const hasDesignTask = ({ id }: Problem): boolean => listJudgedProblemIds().includes(id);

/** The judge's brief lists our requirements and operations, so it waits until the candidate has proposed theirs. */
export const isBriefRevealed = ({ topic }: InterviewState, problem: Problem): boolean =>
  hasDesignTask(problem) && !['clarify', 'estimate', 'api'].includes(topic);

/** Returns what Quorum is asking, in Markdown. */
export function formatPrompt({ topic: id, step, design }: InterviewState, problem: Problem): string {
  if (design.awaiting.kind === 'prediction') return design.awaiting.question;
  const { question, pushback = question } = getTopic(problem, id);
  switch (step.kind) {
    case 'question':
      return id === 'design' && design.submissions.length > 0
        ? 'Talk me through it. Why this design and these keys, and what did you consider instead?'
        : question;
    case 'pushback':
      return pushback;
    case 'self-assessment':
      return 'Tick the points that you made, or send their numbers, and we’ll go on.';
    case 'estimate':
      return getElementOrThrow(listEstimates(problem), step.index).question;
    case 'which-number':
      return step.options.length > 1
        ? `Which is your answer: ${step.options.join(' or ')}?`
        : `Is your answer ${step.options[0]}? If not, give me one number.`;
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

/** Returns undefined after the last topic. */
export function findNextTopicId(interview: InterviewState, now: number): string | undefined {
  const { topic, deepDives, clock } = interview;
  const { sectionMs, totalMs } = getTimeLeft(clock, now);
  if (deepDives.indexOf(topic) + 1 >= MIN_DEEP_DIVES && sectionMs <= 0 && totalMs < MIN_TIME_FOR_MORE_MS)
    return 'failure';
  const ids = listTopicIds(interview);
  return ids[ids.indexOf(topic) + 1];
}

/** Opens the next topic without asking its question, or ends the interview. The effects introduce a new section. */
export function openNextTopic(before: InterviewState, problem: Problem, now: number): Transition {
  const topic = findNextTopicId(before, now);
  if (topic === undefined) return endInterview(before, 'done', now);
  const interview = updateDiscussion({ ...before, topic, step: { kind: 'question' } }, {});
  const section = getSectionId(interview);
  if (section === getSectionId(before)) return { interview, effects: [] };
  return {
    interview: { ...interview, clock: startSection(interview.clock, section, now) },
    effects: say(
      `**${SECTIONS[section].title}**`,
      ...(section === 'estimate' ? formatGivens(interview, problem) : []),
    ),
  };
}

/** Opens the next topic, and asks its question unless people are there to ask it. */
export function askNextTopic(before: InterviewState, problem: Problem, now: number): Transition {
  const opened = openNextTopic(before, problem, now);
  const { interview, effects } = opened;
  if (isInterviewOver(interview)) {
    // Ticks cover only what was right, and nobody was there to object to the rest.
    const claims = formatList(listMisconceptions(problem).map((claim) => `“${claim}”`));
    const warning = `Last, these common claims are **false**. If you made one, take the quiz in your debrief.\n${claims}`;
    return isLedByQuorum(interview) ? prependEffects(say(warning), opened) : opened;
  }
  if (isTeamInterview(interview))
    return { interview, effects: effects.length > 0 ? effects : say('Next question.') };
  const offer = interview.topic === 'design' && hasDesignTask(problem) ? DESIGN_OFFER : '';
  return { interview, effects: [...effects, ...say(formatPrompt(interview, problem), offer)] };
}

export const startSelfAssessment = (interview: InterviewState): Transition => ({
  interview: { ...interview, step: { kind: 'self-assessment' } },
  effects: [...say('Let’s compare notes.'), { type: 'show-comparison', topic: interview.topic }],
});

/** Records which of a topic's points were made. The others are missed if the level expects them. */
export function recordTicks(
  interview: InterviewState,
  problem: Problem,
  topic: string,
  assessor: 'candidate' | 'peer',
  tickedIds: readonly string[],
): InterviewState {
  const { points } = getTopic(problem, topic);
  const made = points.flatMap(({ id }) => (tickedIds.includes(id) ? id : []));
  const missed = points.flatMap(({ id, level }) =>
    level <= interview.level && !made.includes(id) ? id : [],
  );
  const assessment = { assessor, made, missed };
  const { assessment: before, revisionCount = 0 } = getDiscussion(interview, topic);
  const isRevision = isInterviewOver(interview) && !isDeepStrictEqual(before, assessment);
  return updateDiscussion(
    interview,
    { assessment, ...(isRevision && { revisionCount: revisionCount + 1 }) },
    topic,
  );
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

/** Leaves what is being asked. A candidate who has answered Quorum still gets to see the strong answer. */
export function moveOn(interview: InterviewState, problem: Problem, now: number): Transition {
  const { step, design, topic } = interview;
  if (design.awaiting.kind === 'prediction') return revealTraceAndResume(interview, problem);
  const canCompare =
    isLedByQuorum(interview) && getTopic(problem, topic).answer && getDiscussion(interview).answer;
  return canCompare && step.kind !== 'self-assessment'
    ? startSelfAssessment(interview)
    : askNextTopic(interview, problem, now);
}

/** A candidate who has no answer at all gets the strong one, and has missed its points. */
export function concede(interview: InterviewState, problem: Problem, now: number): Transition {
  const { topic } = interview;
  if (getDiscussion(interview).answer !== '') return startSelfAssessment(interview);
  return prependEffects(
    say(`That’s fine. A strong answer would be:\n> ${getTopic(problem, topic).answer}`),
    askNextTopic(recordTicks(interview, problem, topic, 'candidate', []), problem, now),
  );
}
