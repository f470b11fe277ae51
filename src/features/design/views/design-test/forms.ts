/** The forms of Test my design: the description, the prediction and the answer. */
import { truncateAtWord } from '@quorum/util';
import type { Form, FormField } from '../../../../chat/index.ts';
import type { DesignTest } from '../../api.ts';
import {
  DESCRIPTION_PROMPT,
  getAnswerPrompt,
  MAX_WORDS_LENGTH,
  TEST_DESIGN_LABEL,
} from '../../rules/design-test/wording.ts';
import { breakLinks } from '../../rules/wording.ts';
import { formatInlineCode } from '../judging.ts';
import { getNoticeId, type NoticeActionFactory, type NoticeViewContext } from './result.ts';

/** This much text fits above a form's fields on every platform, beside the notice. */
const MAX_PROMPT_LENGTH = 1600;

export const formatAnswerPrompt = (test: DesignTest): string =>
  truncateAtWord(
    test.challenge ? breakLinks(test.challenge) : formatInlineCode(getAnswerPrompt(test)),
    MAX_PROMPT_LENGTH,
  );

/** A form whose words go to the model says so, and its action carries the ID of that notice. */
const addNotice = (prompt: string, createAction: NoticeActionFactory, context: NoticeViewContext) => ({
  action: createAction(getNoticeId(context)),
  title: TEST_DESIGN_LABEL,
  about: [prompt, context.translatorModel?.translationNotice].filter(Boolean).join('\n\n'),
});

const buildWordsField = (label: string, value?: string): FormField => ({
  kind: 'paragraph',
  name: 'words',
  label,
  required: true,
  maxLength: MAX_WORDS_LENGTH,
  value: value || undefined,
});

export const buildDescriptionForm = (
  createAction: NoticeActionFactory,
  context: NoticeViewContext,
  description?: string,
): Form => ({
  ...addNotice(DESCRIPTION_PROMPT, createAction, context),
  submit: 'Test it',
  fields: [buildWordsField('In your own words', description)],
});

export const buildAnswerForm = (
  createAction: NoticeActionFactory,
  context: NoticeViewContext,
  prompt: string,
): Form => ({
  ...addNotice(prompt, createAction, context),
  submit: 'Test it again',
  fields: [buildWordsField('In your own words')],
});

export const buildPredictionForm = (action: string, challenge: string | undefined): Form => ({
  action,
  title: 'Predict the run',
  about: challenge,
  submit: 'Show the result',
  fields: [buildWordsField('What happens?')],
});
