/** Chooses the follow-up questions for what a story has left out. */

import type { InterviewLevel } from '../../../content/problems/index.ts';
import type { BehavioralQuestion, Prompt } from './question-bank.ts';
import { findStoryEvidence, type StarStoryPart } from './star.ts';

/** The task has no follow-up of its own, because the question about the candidate's actions covers their role. */
type AskedPart = Exclude<StarStoryPart, 'task'>;
/** A part of the story, or the index of one of the principle's probes. */
export type FollowUpId = AskedPart | `probe-${number}`;

const PART_PROMPTS: Readonly<Record<AskedPart, Prompt>> = {
  situation: {
    text: 'Let’s focus on one specific occasion. When was it, and what was going on?',
    rephrased: 'Pick one time when this really happened. Where were you working, and what was the problem?',
  },
  action: {
    text: 'What was your own role, and what did you personally do?',
    rephrased: 'Leave the team aside for a moment. Which steps and decisions were yours?',
  },
  data: {
    text: 'What data or evidence did you base your approach on?',
    rephrased: 'What did you measure, read or observe that told you this was the right thing to do?',
  },
  result: {
    text: 'What was the final result, in numbers if you have them?',
    rephrased: 'What was different at the end, and by how much?',
  },
  metric: {
    text: 'Can you put a number on that result? An honest estimate is fine.',
    rephrased: 'Compare before and after in time, money, errors or people affected. How big was the change?',
  },
  scope: {
    text: 'Who outside your own team did this affect, and how did you bring them along?',
    rephrased: 'Which other teams or leaders had a stake in this, and how did you work with them?',
  },
  reflection: {
    text: 'Looking back, what would you do differently?',
    rephrased: 'If the same thing happened tomorrow, what would you change, and why?',
  },
};

/** The size of story that each level calls for. */
export const EXPECTED_SCOPE: Readonly<Record<InterviewLevel, string>> = {
  3: 'At level 3 (SDE II), choose a feature or service that you owned within your team.',
  4: 'At level 4 (Senior), choose an ambiguous problem where you led your team and influenced others.',
  5: 'At level 5 (Principal), choose work where you set the direction for several teams or an organization.',
};

const PRINCIPAL_SCOPE_PROMPT: Prompt = {
  text: 'How did this change the direction of the wider organization, and which leaders did you have to align?',
  rephrased: 'What do other teams do differently because of this, and whose agreement did that take?',
};

/** Returns undefined if the id is unknown, which can happen with an old or forged button. */
export function findFollowUpPrompt(
  id: string,
  { principle }: BehavioralQuestion,
  level: InterviewLevel,
): Prompt | undefined {
  if (id === 'scope' && level === 5) return PRINCIPAL_SCOPE_PROMPT;
  return Object.hasOwn(PART_PROMPTS, id)
    ? PART_PROMPTS[id as AskedPart]
    : principle.probes.find((_, index) => id === `probe-${index}`);
}

/**
 * Lists the follow-ups that are still worth asking, in order. Call it again after each answer, because one answer
 * often covers several of them.
 */
export function listOpenFollowUps(
  messages: readonly string[],
  asked: readonly FollowUpId[],
  { principle }: BehavioralQuestion,
  level: InterviewLevel,
): FollowUpId[] {
  const evidence = findStoryEvidence(messages);
  const parts: AskedPart[] = ['situation', 'action', 'data'];
  // The question about the result already asks for a number.
  if (!asked.includes('result')) parts.push(evidence.result ? 'metric' : 'result');
  if (level > 3) parts.push('scope');
  const isOpen = (part: AskedPart) => !evidence[part] && !asked.includes(part);

  const words = ` ${normalizeWords(messages.join(' '))}`;
  const probeIndex = principle.probes.findIndex(({ cues }) =>
    cues.every((cue) => !words.includes(` ${normalizeWords(cue)}`)),
  );
  const needsProbe = probeIndex >= 0 && !asked.some((id) => id.startsWith('probe-'));
  return [
    ...parts.filter(isOpen),
    ...(needsProbe ? [`probe-${probeIndex}` as const] : []),
    ...(['reflection'] as const).filter(isOpen),
  ];
}

const normalizeWords = (text: string): string => text.toLowerCase().replace(/\W+/g, ' ');
