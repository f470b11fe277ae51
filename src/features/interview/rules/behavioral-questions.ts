/** Finds the behavioral questions, and chooses their follow-ups. */

import { findClosestMatch } from '@quorum/util';
import { getPrinciples, type Principle, type Prompt } from '../../../content/behavioral-questions.ts';
import { type InterviewLevel, LEADERSHIP_PRINCIPLES } from '../../../content/problems/index.ts';

export interface BehavioralQuestion extends Prompt {
  readonly id: string;
  readonly principle: Principle;
}

/** Returns the question with which a saved story is practiced, because those in the bank each fit only some stories. */
export const createPracticeQuestion = ({ name }: Principle) => ({
  id: `any-${toPrincipleSlug(name)}`,
  text: `Tell me about a time when you put this principle into practice: ${name}.`,
  rephrased:
    'Tell me the story that you saved. What was the situation, what did you do, and what came of it?',
});

let cachedQuestions: ReadonlyMap<string, BehavioralQuestion> | undefined;

export function findQuestion(id: string): BehavioralQuestion | undefined {
  cachedQuestions ??= new Map(
    getPrinciples().flatMap((principle) =>
      [...principle.questions, createPracticeQuestion(principle)].map((one) => [
        one.id,
        { ...one, principle },
      ]),
    ),
  );
  return cachedQuestions.get(id);
}

/** Converts a principle's name to the form that is typed in a command, such as `dive-deep`. */
export const toPrincipleSlug = (name: string): string =>
  (
    name
      .toLowerCase()
      .replace(/['’]/g, '')
      .replaceAll('&', ' and ')
      .match(/[\p{L}\d]+/gu) ?? []
  ).join('-');

/** Lists the principles whose names contain the query, or else the one that it is a likely typo of. */
export function searchPrinciples(query: string): readonly Principle[] {
  const slug = toPrincipleSlug(query);
  const matches = getPrinciples().filter(({ name }) => toPrincipleSlug(name).includes(slug));
  if (matches.length > 0) return matches;
  const closest = findClosestMatch(slug, LEADERSHIP_PRINCIPLES.map(toPrincipleSlug));
  return getPrinciples().filter(({ name }) => toPrincipleSlug(name) === closest);
}

type StoryPart = 'situation' | 'action' | 'result' | 'scope' | 'reflection';
/** A part of the story, the index of one of the principle's probes, or the position of a language model's question. */
export type FollowUpId = StoryPart | `probe-${number}` | `model-${number}`;

/** Within these limits, a language model decides how many follow-ups a story gets. */
export const MODEL_FOLLOW_UPS = { min: 3, max: 7 };

/**
 * Code cannot tell what a story has covered, so each standard follow-up asks for more depth than a first telling has, and
 * none claims that something was missing.
 */
const PART_PROMPTS: Readonly<Record<StoryPart, Prompt>> = {
  situation: {
    text: 'Take me back to the start. What exactly was the situation, and what would have happened if you had done nothing?',
    rephrased: 'Think of the day when this began. Who was affected, and how much was at stake?',
  },
  action: {
    text: 'Walk me through the hardest step. What did you personally do, and what evidence led you to do it that way?',
    rephrased:
      'Leave the team aside for a moment. Which decision of yours mattered most, and how did you make it?',
  },
  result: {
    text: 'What exactly changed in the end, from what to what, and how did you measure it?',
    rephrased: 'Compare before and after. How do you know that the difference came from your work?',
  },
  scope: {
    text: 'Who outside your own team was the hardest to bring along, and how did you go about it?',
    rephrased: 'Which other teams or leaders had a stake in this, and how did you work with them?',
  },
  reflection: {
    text: 'Looking back, what would you do differently, and where have you applied that lesson since?',
    rephrased: 'If the same thing happened tomorrow, what would you change, and why?',
  },
};

/** The size of story that each level calls for. */
export const EXPECTED_SCOPE: Readonly<Record<InterviewLevel, string>> = {
  3: 'At the SDE II level, choose a feature or service that you owned within your team.',
  4: 'At the Senior level, choose an ambiguous problem where you led your team and influenced others.',
  5: 'At the Principal level, choose work where you set the direction for several teams or an organization.',
};

const PRINCIPAL_SCOPE_PROMPT: Prompt = {
  text: 'How did this change the direction of the wider organization, and which leaders did you have to align?',
  rephrased: 'What do other teams do differently because of this, and whose agreement did that take?',
};

/** Returns undefined for a language model's question, and for the unknown id of an old or forged button. */
export function findFollowUpPrompt(
  id: string,
  { principle }: BehavioralQuestion,
  level: InterviewLevel,
): Prompt | undefined {
  if (id === 'scope' && level === 5) return PRINCIPAL_SCOPE_PROMPT;
  return Object.hasOwn(PART_PROMPTS, id)
    ? PART_PROMPTS[id as StoryPart]
    : principle.probes.find((_, index) => id === `probe-${index}`);
}

/** Lists the follow-ups that suit any story, for a partner who doesn't know the question yet. */
export const listStandardFollowUps = (): string[] =>
  (['situation', 'action', 'result', 'reflection'] as const).map((part) => PART_PROMPTS[part].text);

/** Lists the follow-ups that are left, in order. Any other that was asked takes the place of one of them. */
export function listOpenFollowUps(
  asked: readonly FollowUpId[],
  { id, principle: { questions, probes } }: BehavioralQuestion,
  level: InterviewLevel,
): FollowUpId[] {
  // A practice question isn't in the bank, and gets the first probe.
  const probeIndex =
    Math.max(
      0,
      questions.findIndex((question) => question.id === id),
    ) % probes.length;
  const planned: FollowUpId[] = [
    'situation',
    'action',
    `probe-${probeIndex}`,
    'result',
    ...(level > 3 ? (['scope'] as const) : []),
    'reflection',
  ];
  // A partner can ask the planned ones in any order.
  const replacedCount = asked.every((followUp) => planned.includes(followUp)) ? 0 : asked.length;
  return planned.slice(replacedCount).filter((followUp) => !asked.includes(followUp));
}
