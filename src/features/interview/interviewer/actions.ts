/**
 * The interviewer API: what a language model may ask of the referee. The operator's model calls these as tools
 * (`model-turn.ts`), and an MCP assistant calls them through one tool (`commands/endpoints/assistant.ts`). The model is untrusted, so no
 * action takes a result from it: each looks something up, has code verify something, or asks the state machine to go on.
 */

import { formatVerdict } from '@quorum/judge/report';
import { InvalidInputError } from '@quorum/util';
import * as z from 'zod';
import type { Problem } from '../../../content/problems/index.ts';
import { getOpenCheck } from '../conversation/grade-answer.ts';
import { countWords } from '../conversation/intents.ts';
import { chooseNextQuestion } from '../conversation/next-question.ts';
import { cleanQuote } from '../conversation/record-message.ts';
import { askNextQuestion } from '../conversation/respond.ts';
import type { InterviewEffect } from '../effects.ts';
import {
  asksForDesign,
  getInterviewTimeLeft,
  type InterviewState,
  isPointChecked,
  isPractice,
} from '../interview.ts';
import { checkEstimateJob } from '../jobs.ts';
import type { InterviewContext } from '../services.ts';
import { findRubricPoint } from '../stages.ts';
import { applyInterviewMove } from '../state-machine.ts';
import type { TranscriptLine } from '../store/interviews.ts';
import { assertCanEnterDesign, describeSubmissions, hasDesignTask } from '../submissions.ts';
import type { InterviewTransition } from '../transitions.ts';
import { formatBrief, formatFacts, formatSectionGuide } from './brief.ts';

/** A working copy of an interview. Actions change it, and their caller saves it. */
export interface RefereeSession {
  interview: InterviewState;
  /** What Quorum itself has to tell the candidate, such as a check's question. */
  announcement?: readonly InterviewEffect[];
  /** Set once the operator's model has asked for a translation, which ends its turn. */
  needsTranslation?: true;
  readonly problem: Problem;
  readonly transcript: readonly TranscriptLine[];
}

export interface InterviewerAction<Input = unknown> {
  readonly description: string;
  readonly input: z.ZodObject & z.ZodType<Input>;
  /**
   * @returns Text for the model.
   * @throws InvalidInputError if the action is not possible, in words that tell the model what to do instead.
   */
  run(input: Input, session: RefereeSession, context: InterviewContext): string | Promise<string>;
}

const MAX_FACTS_PER_CALL = 8;
const MIN_QUOTE_WORDS = 4;
/** A model that cites the same words for more points than this is not judging them. */
const MAX_POINTS_PER_QUOTE = 3;

const noInput = z.object({});
const idSchema = z.string().max(100);
const quoteSchema = z.string().trim().min(1).max(500).describe('The candidate’s words, copied exactly');

const getBrief = {
  description: 'Get the problem, its facts and the current section’s topics.',
  input: noInput,
  run: (_input, { interview, problem }) => formatBrief(interview, problem),
} satisfies InterviewerAction;

const factInput = z.object({
  facts: z.array(idSchema).min(1).max(MAX_FACTS_PER_CALL).describe('Fact ids from the brief'),
});

export const lookUpFact = {
  description: 'Get the requirements that answer the candidate’s questions.',
  input: factInput,
  run({ facts: ids }, session) {
    const { interview, problem } = session;
    const { facts } = problem.factSheet;
    const answers = ids.map((id) => {
      const fact = facts.find((one) => one.id === id);
      if (fact) return `${id}: ${fact.answer}`;
      throw createUnknownIdError(
        'fact',
        facts.map((one) => one.id),
      );
    });
    // Quorum lists the facts that were not stated when the estimates begin.
    session.interview = {
      ...interview,
      statedFacts: [...new Set([...(interview.statedFacts ?? []), ...ids])],
    };
    return answers.join('\n');
  },
} satisfies InterviewerAction<z.infer<typeof factInput>>;

const estimateInput = z.object({
  estimate: idSchema.describe('The name of an estimate in the brief'),
  quote: quoteSchema,
});

const ESTIMATE_OUTCOMES = { right: 'right', wrong: 'wrong', undetermined: 'neither close nor far off' };

const checkEstimate = {
  description: 'Check a figure that the candidate has worked out. This doesn’t affect the score.',
  input: estimateInput,
  async run({ estimate: name, quote }, { interview, problem, transcript }, { workers }) {
    const estimates = problem.rubric.points.flatMap((point) =>
      point.estimates.map((estimate) => ({ point, estimate })),
    );
    const found = estimates.find(({ estimate }) => estimate.name === name);
    if (!found)
      throw createUnknownIdError(
        'estimate',
        estimates.map(({ estimate }) => estimate.name),
      );
    locateQuote(quote, transcript);
    const { estimate, point } = found;
    const answer = await workers.run(checkEstimateJob, {
      problemId: problem.id,
      quote,
      estimate,
      assumptions: interview.assumptions,
    });
    if (!answer) return 'Those words have no figure for this estimate. Ask for one number with its unit.';
    if (answer.needsConfirmation)
      return `Ask which figure is meant: ${answer.options.map(({ text }) => text).join(' or ')}.`;
    const verdict = answer.options
      .map(({ text, outcome }) => `${text} is ${ESTIMATE_OUTCOMES[outcome]}.`)
      .join(' ');
    // The calculation is the answer to a question that may still be asked and scored.
    const isSettled =
      isPractice(interview) || (point.estimates.length === 1 && isPointChecked(interview, point.id));
    return isSettled ? `${verdict} ${estimate.calculation}` : verdict;
  },
} satisfies InterviewerAction<z.infer<typeof estimateInput>>;

const judgeDesign = {
  description:
    'Get the judge’s verdict on the design that the candidate submitted last, with the steps that break it.',
  input: noInput,
  async run(_input, { interview, problem }, { store, learner, unsaved }) {
    if (!hasDesignTask(problem))
      return 'The judge doesn’t have this problem, so discuss the design in words.';
    if (interview.isVerdictHeld)
      return 'The candidate has submitted a design. The verdict comes after their last prediction.';
    const latest = interview.submissions.at(-1);
    const verdict =
      unsaved?.verdict ?? (latest && (await store.designSubmissions.get(learner.id, latest.id))?.verdict);
    return verdict
      ? `${formatVerdict(verdict)}\n\n${describeSubmissions(interview)}`
      : 'The candidate hasn’t submitted a design. They can from the high-level design section on.';
  },
} satisfies InterviewerAction;

const prepareForCheck = (interview: InterviewState): InterviewState => ({
  ...interview,
  openQuestion: undefined,
});

const hasCheckLeft = ({ interview, problem }: RefereeSession): boolean =>
  chooseNextQuestion(prepareForCheck(interview), problem) !== undefined;

const drawCheck = {
  description:
    'Have Quorum ask the section’s next graded question that the candidate hasn’t seen: an estimate, a prediction about their design, a multiple-choice check or a design task.',
  input: noInput,
  run(_input, session, { now }) {
    assertCanAnnounce(session);
    if (!hasCheckLeft(session)) return 'This section has no checks left. Keep probing, or use move_on.';
    return announce(session, askNextQuestion(prepareForCheck(session.interview), session.problem, now()));
  },
} satisfies InterviewerAction;

const moveOn = {
  description:
    'Start the next section. After the last one, this asks a behavioral question and then ends the interview.',
  input: noInput,
  run(_input, session, { now }) {
    assertCanAnnounce(session);
    const { interview: before, problem } = session;
    // A design or a check that is skipped earns nothing, so the model may not skip one while there is time for it.
    const mustFinish = !isPractice(before) && getInterviewTimeLeft(before, now()).stageMs > 0;
    if (mustFinish && asksForDesign(before.openQuestion))
      throw new InvalidInputError(
        'The candidate still has time to work on their design. They can leave it by pressing Next section.',
      );
    if (mustFinish && hasCheckLeft(session))
      throw new InvalidInputError(
        'This section still has a check that counts toward the score. Use draw_check. The candidate can skip it by pressing Next section.',
      );
    // Running out of questions is not the same as skipping the rest, and the score tells the two apart.
    const transition = hasCheckLeft(session)
      ? applyInterviewMove(before, problem, { type: 'next' }, now())
      : askNextQuestion(prepareForCheck(before), problem, now());
    const instruction = announce(session, transition);
    const { interview } = session;
    return [
      ...(before.stage === 'clarify' ? [formatFacts(interview, problem)] : []),
      ...(before.stage === interview.stage ? [] : [formatSectionGuide(interview, problem)]),
      instruction,
    ].join('\n\n');
  },
} satisfies InterviewerAction;

/** Only the operator's model has this action, because an assistant writes its own translations. */
export const translateDesign = {
  description:
    'Have the candidate’s words written down for the judge. Use this as soon as they have described their tables, their design or a change to it, answered Quorum’s questions about it, or corrected a readback, and before you challenge any of it. It ends your turn.',
  input: noInput,
  run(_input, session) {
    assertCanAnnounce(session);
    assertCanEnterDesign(session.interview, session.problem);
    session.needsTranslation = true;
    return 'Quorum will reply to the candidate.';
  },
} satisfies InterviewerAction;

function assertCanAnnounce({ interview, problem, announcement, needsTranslation }: RefereeSession): void {
  if (announcement !== undefined || needsTranslation || getOpenCheck(interview, problem))
    throw new InvalidInputError(
      'The candidate has to answer the last question first. They may say “not sure.”',
    );
}

/** In a scored interview, the model is not shown the question, so it can't give the answer away in the same turn. */
function announce(session: RefereeSession, { interview, effects }: InterviewTransition): string {
  session.interview = interview;
  session.announcement = effects;
  return isPractice(interview)
    ? 'Show the candidate the text below. Keep figures, briefs and checks unchanged, but you may tie a section’s opening question to what they said.'
    : 'Quorum will ask its question right after your message. Respond briefly to what the candidate said, and ask nothing yourself.';
}

const assessmentInput = z.object({
  topic: idSchema.describe('A topic id from the brief'),
  verdict: z.enum(['made', 'contradicted']).describe('A misconception is made if the candidate asserts it'),
  quote: quoteSchema,
});

export const recordAssessment = {
  description: `Record that the candidate made a topic’s point, or said something false about it. The quote needs at least ${MIN_QUOTE_WORDS} words, and can support at most ${MAX_POINTS_PER_QUOTE} topics. The scorecard shows this apart from the verified score.`,
  input: assessmentInput,
  run({ topic, verdict, quote }, session) {
    const { interview, problem, transcript } = session;
    const { modelReview } = interview;
    if (!modelReview) throw new InvalidInputError('No language model conducts this interview.');
    if (!findRubricPoint(problem, topic))
      throw new InvalidInputError('Unknown topic. Use an id from the brief.');
    if (countWords(quote) < MIN_QUOTE_WORDS)
      throw new InvalidInputError(`Quote at least ${MIN_QUOTE_WORDS} words.`);
    const judgment = {
      point: topic,
      verdict,
      messageNumber: locateQuote(quote, transcript),
      quote: cleanQuote(quote),
    };
    // A candidate may correct themselves, so the latest judgment of a point stands.
    const others = modelReview.judgments.filter(({ point }) => point !== topic);
    if (others.filter((other) => overlaps(other.quote, judgment.quote)).length >= MAX_POINTS_PER_QUOTE)
      throw new InvalidInputError(`The same words can support at most ${MAX_POINTS_PER_QUOTE} topics.`);
    session.interview = { ...interview, modelReview: { ...modelReview, judgments: [...others, judgment] } };
    return 'Recorded.';
  },
} satisfies InterviewerAction<z.infer<typeof assessmentInput>>;

export const INTERVIEWER_ACTIONS: Readonly<Record<string, InterviewerAction>> = {
  get_brief: getBrief,
  look_up_fact: lookUpFact,
  check_estimate: checkEstimate,
  judge_design: judgeDesign,
  draw_check: drawCheck,
  record_judgment: recordAssessment,
  move_on: moveOn,
};

const createUnknownIdError = (noun: string, accepted: readonly string[]) =>
  new InvalidInputError(`Unknown ${noun}. Use one of these: ${accepted.join(', ')}.`);

/** Models often change whitespace, case and the style of quotation marks when they copy text. */
const normalize = (text: string): string =>
  text.toLowerCase().replace(/[‘’]/g, "'").replace(/[“”]/g, '"').replace(/\s+/g, ' ').trim();

const overlaps = (a: string, b: string): boolean =>
  normalize(a).includes(normalize(b)) || normalize(b).includes(normalize(a));

/**
 * Returns the number of the candidate's latest message that contains a quote, starting at 1.
 * @throws InvalidInputError if none does.
 */
function locateQuote(quote: string, transcript: readonly TranscriptLine[]): number {
  const index = transcript
    .filter(({ speaker }) => speaker === 'candidate')
    .findLastIndex(({ text }) => normalize(text).includes(normalize(quote)));
  if (index < 0)
    throw new InvalidInputError('No recorded message of the candidate has those words. Copy them exactly.');
  return index + 1;
}
