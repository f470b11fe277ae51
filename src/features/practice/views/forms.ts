/**
 * The forms for answering questions. A form must open before the database can be read, so each is built from
 * its button's arguments: the question's id, and the session and position that seed the order of options.
 */

import { getElementOrThrow, stripMarkdown, truncateAtWord } from '@quorum/util';
import type { ActionArgs } from '../../../bot/action-id.ts';
import type { Form, FormField, SelectOption } from '../../../chat/index.ts';
import {
  getOptionKeys,
  getQuestionKindHandler,
  getShuffledOptionOrder,
  isGeneratedQuestionId,
  OPTION_LETTERS,
  PLAIN_NUMBER_FIELD,
  type Question,
  type QuestionBank,
} from '../../../content/questions/index.ts';
import { type QuizFormArgs, quizActions } from '../actions.ts';
import { buildDeepDiveQuestion } from '../rules/deep-dives.ts';
import { MAX_REPORT_NOTE_LENGTH, REPORT_REASONS } from '../rules/labels.ts';
import { formatLetteredOptions } from './question.ts';

/** This is the strictest limit that any platform puts on a select option's label. */
const MAX_OPTION_LABEL_LENGTH = 75;
/** No platform truncates a form description of this length. */
const MAX_FORM_DESCRIPTION_LENGTH = 2800;

/** Returns `undefined` if the question no longer exists or is answered with buttons. */
export function buildAnswerForm(
  { sessionId, position, questionId }: QuizFormArgs,
  bank: QuestionBank,
): Form | undefined {
  const action = quizActions.written.id({ sessionId, position });
  return buildAnswerFormById(questionId, bank, `${sessionId}.${position}`, action);
}

/**
 * The only generated questions with a form are numeric. Their form cannot repeat the prompt, because that
 * requires the run's seed, which an exam's buttons must not reveal.
 */
export function buildAnswerFormById(
  id: string,
  bank: QuestionBank,
  shuffleSeed: string,
  action: string,
): Form | undefined {
  if (isGeneratedQuestionId(id))
    return {
      action,
      title: 'Your answer',
      about: 'Use the unit given in the question. Close this form to read the question again.',
      submit: 'Submit',
      fields: [PLAIN_NUMBER_FIELD],
    };
  const question = bank.get(id) ?? buildDeepDiveQuestion(id);
  return question && buildQuestionForm(question, getShuffledOptionOrder(question, shuffleSeed), action);
}

/** Returns `undefined` if the question is answered with buttons. */
function buildQuestionForm(
  question: Question,
  displayOrder: readonly number[],
  action: string,
): Form | undefined {
  const kind = getQuestionKindHandler(question);
  if (kind.selectionMode === 'one' || kind.selectionMode === 'each') return undefined;
  const field: FormField =
    kind.selectionMode === undefined
      ? kind.getFormField(question)
      : {
          kind: 'several',
          name: 'options',
          label: 'Select all that apply',
          options: buildAnswerSelectOptions(question, displayOrder),
          required: true,
        };
  return {
    action,
    title: 'Your answer',
    about: truncateAtWord(
      [question.prompt, formatLetteredOptions(question, displayOrder)].join('\n\n').trim(),
      MAX_FORM_DESCRIPTION_LENGTH,
    ),
    submit: kind.manualGrading ? 'Check answer' : 'Submit',
    fields: [field],
  };
}

/** Lists the question's options for a select menu. */
export const buildAnswerSelectOptions = (
  question: Question,
  displayOrder: readonly number[],
): SelectOption[] =>
  displayOrder.map((optionIndex, i) => ({
    value: getElementOrThrow(getOptionKeys(question), optionIndex),
    ...splitOptionLabel(
      `${OPTION_LETTERS[i]}  ${stripMarkdown(getElementOrThrow(getQuestionKindHandler(question).getParts(question), optionIndex))}`,
    ),
  }));

/** The text entered in this form is appended to the draft. */
export function buildFollowUpAnswerForm(
  { sessionId, position, questionId, followUpIndex }: ActionArgs<typeof quizActions.add>,
  bank: QuestionBank,
): Form | undefined {
  const question = bank.get(questionId);
  const followUp =
    question && getQuestionKindHandler(question).manualGrading?.getFollowUp(question, followUpIndex);
  const form = followUp && buildQuestionForm(question, [], quizActions.added.id({ sessionId, position }));
  if (!form) return undefined;
  const about = truncateAtWord(`${question.prompt}\n\n**${followUp}**`, MAX_FORM_DESCRIPTION_LENGTH);
  return { ...form, title: 'Follow-up question', about };
}

/** Lists the points of a free-text question for a select menu. Other kinds have none. */
export function buildPointSelectOptions(question: Question): SelectOption[] {
  const marks = getQuestionKindHandler(question).manualGrading;
  if (!marks) return [];
  return getOptionKeys(question).map((value, i) => ({
    value,
    ...splitOptionLabel(marks.formatLabel(question, i)),
  }));
}

export function buildAnswerGradingForm(
  { sessionId, position, questionId }: QuizFormArgs,
  bank: QuestionBank,
): Form | undefined {
  const question = bank.get(questionId);
  const options = question ? buildPointSelectOptions(question) : [];
  if (!question || options.length === 0) return undefined;
  return {
    action: quizActions.marked.id({ sessionId, position }),
    title: 'What did you cover?',
    about: truncateAtWord(question.prompt, MAX_FORM_DESCRIPTION_LENGTH),
    submit: 'Done',
    fields: [
      {
        kind: 'several',
        name: 'covered',
        label: 'Rubric points covered',
        hint: 'Leave this blank if none were covered',
        options,
        required: false,
      },
    ],
  };
}

/** Text that does not fit in the label continues in the description. */
function splitOptionLabel(value: string): Omit<SelectOption, 'value'> {
  if (value.length <= MAX_OPTION_LABEL_LENGTH) return { label: value };
  const head = value.slice(0, MAX_OPTION_LABEL_LENGTH - 1);
  const at = Math.max(head.lastIndexOf(' '), MAX_OPTION_LABEL_LENGTH / 2);
  return {
    label: `${value.slice(0, at)}…`,
    description: truncateAtWord(`…${value.slice(at)}`, MAX_OPTION_LABEL_LENGTH),
  };
}

const FOLLOW_UP_CHOICES = [
  { value: 'keep', label: 'Keep showing this question' },
  { value: 'aside', label: 'Hide this question' },
];

export const buildReportForm = (action: string): Form => ({
  action,
  title: 'Report this question',
  submit: 'Report',
  fields: [
    { kind: 'one', name: 'reason', label: 'What’s the problem?', options: REPORT_REASONS, required: true },
    {
      kind: 'paragraph',
      name: 'note',
      label: 'What should it say?',
      hint: 'Include a source if you have one',
      required: false,
      maxLength: MAX_REPORT_NOTE_LENGTH,
    },
    {
      kind: 'one',
      name: 'future',
      label: 'From now on',
      options: FOLLOW_UP_CHOICES,
      value: ['keep'],
      required: true,
    },
  ],
});
