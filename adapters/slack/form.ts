import { escapeMarkdown } from '@quorum/util';
import type { types } from '@slack/bolt';
import type { Form, FormField } from '../../src/chat/index.ts';
import { formatFieldHint } from '../../src/chat/platforms.ts';
import { formatMissingScopeError } from './api.ts';
import {
  createSlackSectionBlock,
  encodeSelectOptions,
  encodeSlackMarkdown,
  encodeSlackOption,
} from './encode.ts';
import { SLACK_LIMITS } from './limits.ts';
import { createSlackPlainText, escapeMrkdwn } from './mrkdwn.ts';

/**
 * Encodes a form as a modal. Slack returns `metadata` with the submission.
 *
 * @param missingScopes The scopes that the app lacks. Without files:read, Slack refuses to open a form with a
 *   file field.
 */
export function encodeSlackModal(
  form: Form,
  metadata: string,
  missingScopes: readonly string[] = [],
): types.ModalView {
  return {
    type: 'modal',
    callback_id: form.action,
    title: createSlackPlainText(form.title, SLACK_LIMITS.modalTitle),
    submit: createSlackPlainText(form.submit ?? 'Submit', SLACK_LIMITS.modalButton),
    close: createSlackPlainText('Cancel', SLACK_LIMITS.modalButton),
    private_metadata: metadata,
    blocks: [
      ...(form.title.length > SLACK_LIMITS.modalTitle
        ? encodeSlackMarkdown(`**${escapeMarkdown(form.title)}**`)
        : []),
      ...(form.about === undefined ? [] : encodeSlackMarkdown(form.about)),
      ...form.fields.map((field) =>
        field.kind === 'file' && missingScopes.includes(READ_FILES_SCOPE)
          ? createSlackSectionBlock(
              `*${escapeMrkdwn(field.label)}*\n${formatMissingScopeError(READ_FILES_SCOPE)}`,
            )
          : encodeField(field),
      ),
    ],
  };
}

const READ_FILES_SCOPE = 'files:read';

function encodeField(field: FormField): types.InputBlock {
  const hint = formatFieldHint(field);
  return {
    type: 'input',
    block_id: field.name,
    label: createSlackPlainText(field.label, SLACK_LIMITS.label),
    optional: !field.required,
    ...(hint && { hint: createSlackPlainText(hint, SLACK_LIMITS.hint) }),
    element: encodeInput(field),
  };
}

function encodeInput(field: FormField): types.InputBlock['element'] {
  switch (field.kind) {
    case 'line':
    case 'paragraph':
      return {
        type: 'plain_text_input',
        action_id: field.name,
        multiline: field.kind === 'paragraph',
        // A lower limit would cut pasted text. The bot checks the field's own limit.
        max_length: SLACK_LIMITS.input,
        ...(field.value && { initial_value: field.value }),
      };
    case 'one': {
      const chosen = field.options.find((o) => field.value?.includes(o.value));
      return {
        type: 'static_select',
        action_id: field.name,
        ...encodeSelectOptions(field.options),
        ...(chosen && { initial_option: encodeSlackOption(chosen) }),
      };
    }
    case 'several': {
      const chosen = field.options.filter((o) => field.value?.includes(o.value));
      return {
        type: 'multi_static_select',
        action_id: field.name,
        ...encodeSelectOptions(field.options),
        ...(chosen.length > 0 && { initial_options: chosen.map(encodeSlackOption) }),
      };
    }
    case 'people':
      return { type: 'multi_users_select', action_id: field.name, max_selected_items: field.maxSelected };
    case 'channel':
      return {
        type: 'conversations_select',
        action_id: field.name,
        filter: { include: ['public', 'private'] },
        ...(field.value && { initial_conversation: field.value }),
      };
    case 'role':
      throw new Error(`Slack has no picker for user groups: ${field.name}`);
    // `filetypes` is not set, because it supports only the types that Slack knows and not our custom
    // extensions.
    case 'file':
      return { type: 'file_input', action_id: field.name, max_files: 1 };
  }
}
