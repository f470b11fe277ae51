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

/** This much text fits above a form's fields on every platform, beside the notice. */
const MAX_PROMPT_LENGTH = 1600;

export const formatAnswerPrompt = (test: DesignTest): string =>
  truncateAtWord(
    test.challenge ? breakLinks(test.challenge) : formatInlineCode(getAnswerPrompt(test)),
    MAX_PROMPT_LENGTH,
  );

interface WordsFormOptions {
  readonly action: string;
  /** Says where the words are sent. It is absent if there is no model. */
  readonly notice: string | undefined;
}

const buildWordsField = (label: string, value?: string): FormField => ({
  kind: 'paragraph',
  name: 'words',
  label,
  required: true,
  maxLength: MAX_WORDS_LENGTH,
  value: value || undefined,
});

export const buildDescriptionForm = ({ action, notice }: WordsFormOptions, description: string): Form => ({
  action,
  title: TEST_DESIGN_LABEL,
  about: [DESCRIPTION_PROMPT, notice].filter(Boolean).join('\n\n'),
  submit: 'Test it',
  fields: [buildWordsField('In your own words', description)],
});

export const buildAnswerForm = ({ action, notice }: WordsFormOptions, prompt: string): Form => ({
  action,
  title: TEST_DESIGN_LABEL,
  about: [prompt, notice].filter(Boolean).join('\n\n'),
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
