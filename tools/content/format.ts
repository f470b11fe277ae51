/**
 * Checks what the parser does not: that every question cites sources and fits within every platform's limits.
 */
import { DISCORD_LIMITS } from '../../adapters/discord/limits.ts';
import { toPlainText } from '../../src/chat/index.ts';
import type { QuestionBank } from '../../src/content/questions/bank.ts';
import { getShuffledOptionOrder } from '../../src/content/questions/option-keys.ts';
import type { Question } from '../../src/content/questions/question.ts';
import { buildAnswerForm, buildAnswerGradingForm } from '../../src/features/practice/forms.ts';
import type { QuizItem } from '../../src/features/practice/learning.ts';
import { buildQuestionBlocks } from '../../src/features/practice/present.ts';

/** Returns one message per problem so that authors can fix them all at once. */
export const findQuestionFormatProblems = (question: Question, bank: QuestionBank): string[] =>
  [...checkSources(question), ...checkMarkup(question), ...checkSizes(question, bank)].flatMap((problem) =>
    problem ? [`${question.file}: ${problem}`] : [],
  );

const checkSources = (question: Question) =>
  question.sources.map(
    (s) =>
      (s.trim().length < 8 || !/\d|https?:/.test(s)) &&
      `the source "${s}" is too vague; add a year, section number, or URL`,
  );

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
  availablePoints: 50,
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
