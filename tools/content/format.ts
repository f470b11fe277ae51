/**
 * Checks what the parser does not: that every question cites sources and fits within every platform's limits.
 */
import { existsSync } from 'node:fs';
import { DISCORD_LIMITS } from '../../adapters/discord/limits.ts';
import { toPlainText } from '../../src/chat/index.ts';
import { getDesignFile } from '../../src/content/problems/judged.ts';
import type { QuestionBank } from '../../src/content/questions/bank.ts';
import { getShuffledOptionOrder } from '../../src/content/questions/option-keys.ts';
import { getQuestionKindHandler, type Question } from '../../src/content/questions/question.ts';
import type { QuizItem } from '../../src/features/practice/rules/sessions.ts';
import { buildAnswerForm, buildAnswerGradingForm } from '../../src/features/practice/views/forms.ts';
import { buildQuestionBlocks } from '../../src/features/practice/views/question.ts';

/** Returns one message per problem so that authors can fix them all at once. */
export const findQuestionFormatProblems = (question: Question, bank: QuestionBank): string[] =>
  [
    ...checkSources(question),
    ...checkMarkup(question),
    ...checkSizes(question, bank),
    ...checkStrongAnswer(question),
    ...checkTwin(question, bank),
    ...checkDesignReview(question, bank),
    ...checkPrediction(question, bank),
  ].flatMap((problem) => (problem ? [`${question.file}: ${problem}`] : []));

const checkSources = (question: Question) =>
  question.sources.map(
    (s) =>
      (s.trim().length < 8 || !/\d|https?:/.test(s)) &&
      `the source "${s}" is too vague; add a year, section number, or URL`,
  );

/** A decision, its reason and its cost take about 60 words to say. */
const STRONG_ANSWER_WORDS = { min: 35, max: 90 };

function checkStrongAnswer({ followUp, strongAnswer }: Question) {
  if (!strongAnswer) return [followUp && 'a `followUp` needs a `strongAnswer`'];
  const { min, max } = STRONG_ANSWER_WORDS;
  const { length } = strongAnswer.trim().split(/\s+/);
  return [
    !followUp && 'a `strongAnswer` needs a `followUp`',
    (length < min || length > max) && `the strong answer needs ${min} to ${max} words, but has ${length}`,
  ];
}

const listOptions = (question: Question): string =>
  getQuestionKindHandler(question).getParts(question).toSorted().join('\n');

function getKey(question: Question) {
  if (question.kind === 'number') return question.answer.value;
  return question.kind === 'choice' ? question.options.find(({ isCorrect }) => isCorrect)?.text : undefined;
}

function checkTwin(twin: Question, bank: QuestionBank) {
  if (!twin.twinOf) return [];
  const original = bank.get(twin.twinOf);
  if (!original || original.twinOf || original.fixFor)
    return ['`twinOf` must name a question that is neither a twin nor a fix'];
  return [
    bank.getTwin(original.id)?.id !== twin.id && `${original.id} already has a twin`,
    ...(['topic', 'level', 'kind'] as const).map(
      (field) => twin[field] !== original[field] && `a pair needs the same ${field}`,
    ),
    twin.retired !== original.retired && 'both questions of a pair must be retired together',
    listOptions(twin) !== listOptions(original) && 'a pair needs the same options',
    getKey(twin) === getKey(original) &&
      'a pair needs two different answers, each a single choice or a number',
    !(twin.followUp && original.followUp) && 'both questions of a pair need a `followUp`',
  ];
}

function checkPrediction({ id, run, outcomes, twinOf, retired }: Question, bank: QuestionBank) {
  if (!run || !outcomes || retired) return [];
  const first = bank.getPrediction({ scenarioId: run.scenario, preset: run.preset });
  return [
    first?.id !== (twinOf ?? id) && 'a story has one pair of predictions, and both must be about it',
    !(twinOf || bank.getTwin(id)?.outcomes) && 'a prediction needs a twin that is a prediction too',
  ];
}

function checkDesignReview(question: Question, bank: QuestionBank) {
  const { id, kind, fixFor, judged } = question;
  const designCount = fixFor && kind === 'choice' ? question.options.length : 1;
  return [
    ...(fixFor
      ? [
          kind !== 'choice' && 'a fix must be a choice question',
          !bank.allQuestions.some((review) => review.id === fixFor && !review.twinOf && !review.fixFor) &&
            '`fixFor` must name a design review',
          bank.getFix(fixFor)?.id !== id && `${fixFor} already has a fix`,
          bank.get(fixFor)?.judged?.problem !== judged?.problem &&
            'a fix needs the same `problem` as its review',
        ]
      : []),
    judged &&
      judged.paths.length !== designCount &&
      '`judged` needs one design for a review, or one for each option of a fix',
    ...(judged?.paths.map(
      (path) => !existsSync(getDesignFile(judged.problem, path)) && `${judged.problem} has no design ${path}`,
    ) ?? []),
  ];
}

const checkMarkup = (question: Question) =>
  [question.prompt, question.explanation].flatMap((markdown) => {
    const prose = markdown.replace(/```[\s\S]*?```/g, '').replace(/`[^`]*`/g, '');
    return [
      /^#/m.test(prose) && 'the prompt and explanation cannot contain headings',
      /^\s*\|.*\|\s*$/m.test(prose) && 'the prompt and explanation cannot contain tables',
      /<\/?[a-z][^>]*>/i.test(prose) && 'the prompt and explanation cannot contain HTML',
      /!\[/.test(prose) && 'the prompt and explanation cannot contain images',
    ];
  });

/** The largest session ID and position produce the longest action IDs. */
const MAX_SESSION_ID = 9_999_999_999;
const MAX_POSITION = 99;

const createWorstCaseItem = (question: Question): QuizItem => ({
  sessionItem: {
    session: { id: MAX_SESSION_ID, learner: 1, mode: 'review', questions: [], filter: {}, at: 0 },
    position: MAX_POSITION,
    question: question.id,
    at: 0,
    hinted: true,
  },
  question,
  displayOrder: getShuffledOptionOrder(question, `${MAX_SESSION_ID}.${MAX_POSITION}`),
});

function checkSizes(question: Question, bank: QuestionBank) {
  const item = createWorstCaseItem(question);
  const blocks = buildQuestionBlocks(item);
  const args = { sessionId: MAX_SESSION_ID, position: MAX_POSITION, questionId: question.id };
  const forms = [buildAnswerForm(args, bank), buildAnswerGradingForm(args, bank)].filter(
    (f) => f !== undefined,
  );
  const ids = [
    ...blocks.flatMap((b) => (b.kind === 'buttons' ? b.buttons.map((x) => x.action) : [])),
    ...forms.map((f) => f.action),
  ];
  const textLength = toPlainText(blocks.filter((b) => b.kind !== 'buttons')).length;
  return [
    textLength > 1800 && `the prompt and choices have ${textLength} characters, and the limit is 1800`,
    question.explanation.length > 1300 &&
      `the explanation has ${question.explanation.length} characters, and the limit is 1300`,
    ...ids.map((id) => id.length > DISCORD_LIMITS.customId && `the action ${id} is too long`),
    ...forms.flatMap((form) => [
      form.title.length > 24 && `the form's title "${form.title}" is too long`,
      ...form.fields.flatMap((field) => [
        field.label.length > DISCORD_LIMITS.fieldLabel && `the label "${field.label}" is too long`,
        (field.hint?.length ?? 0) > DISCORD_LIMITS.fieldHint && `the hint "${field.hint}" is too long`,
        ...('options' in field
          ? field.options.map(
              (o) => (o.label.length > 75 || (o.description?.length ?? 0) > 75) && `"${o.label}" is too long`,
            )
          : []),
      ]),
    ]),
  ];
}
