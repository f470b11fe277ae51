/**
 * Keeps forms from losing text. Discord and Slack cut pasted text at a box's limit without telling anyone, so
 * their adapters make every box as large as the platform allows, and a field's own limit is checked here instead.
 */

import { formatThousands } from '@quorum/util';
import type { ChatEvent, Form, FormField, Platform } from '../chat/index.ts';
import { PLATFORM_TRAITS } from '../chat/platforms.ts';
import { UserError } from '../chat/user-error.ts';

/** The limit of a text field that declares none. */
const DEFAULT_MAX_LENGTH = 4000;

const acceptsFile = (form: Form | undefined): boolean =>
  form?.fields.some(({ kind }) => kind === 'file') ?? false;

/**
 * Lowers each text field's limit to the platform's, and adds a notice that states it. A prefilled value that the
 * platform cannot show is left out, because submitting a part of it would lose the rest.
 */
export function fitFormToPlatform(form: Form, platform: Platform): Form {
  const { maxFieldLength } = PLATFORM_TRAITS[platform];
  const alternative = acceptsFile(form) ? ' For anything longer, upload a file.' : '';
  const fitField = (field: FormField): FormField => {
    if (field.kind !== 'line' && field.kind !== 'paragraph') return field;
    const maxLength = Math.min(field.maxLength ?? DEFAULT_MAX_LENGTH, maxFieldLength);
    const { value = '', ...emptyField } = field;
    if (value.length > maxFieldLength)
      return {
        ...emptyField,
        maxLength,
        limitNotice: `The current text is too long to show here (over ${formatThousands(maxFieldLength)} characters).${acceptsFile(form) ? ' Upload a file instead.' : ''}`,
      };
    return {
      ...field,
      maxLength,
      ...(field.kind === 'paragraph' && {
        limitNotice: `Up to ${formatThousands(maxLength)} characters.${alternative}`,
      }),
    };
  };
  return { ...form, fields: form.fields.map(fitField) };
}

/**
 * Rejects text that is over its field's limit, or that the platform has probably cut off.
 *
 * @param form The form as it was opened, if that is still known.
 * @param fallbackLength The limit of a field that `form` does not describe.
 * @throws UserError that states the limit and what to do instead.
 */
export function assertFieldsAreComplete(
  { fields, channelRef }: Extract<ChatEvent, { readonly kind: 'submit' }>,
  form: Form | undefined,
  fallbackLength = DEFAULT_MAX_LENGTH,
): void {
  const { name: platformName, maxFieldLength, truncatesLongFields } = PLATFORM_TRAITS[channelRef.platform];
  const advice = acceptsFile(form)
    ? 'Clear the box and upload the text as a file, or shorten it.'
    : `Please shorten it${form ? '' : ', or upload it as a file if the form allows that'}.`;
  for (const [name, submitted] of Object.entries(fields)) {
    // A client can send a list for any field, and handlers read it as text.
    const value = [submitted].flat().join(' ');
    const field = form?.fields.find((candidate) => candidate.name === name);
    const subject = field ? `The text in “${field.label}”` : 'Your text';
    const maxLength =
      (field && 'maxLength' in field && field.maxLength) || Math.min(fallbackLength, maxFieldLength);
    if (truncatesLongFields && value.length >= maxFieldLength)
      throw new UserError(
        `${subject} reaches ${platformName}’s limit of ${formatThousands(maxFieldLength)} characters, so its end was probably cut off. Nothing was submitted. ${maxLength < maxFieldLength ? `This field takes up to ${formatThousands(maxLength)} characters. ` : ''}${advice}`,
      );
    if (value.length > maxLength)
      throw new UserError(
        `${subject} can have up to ${formatThousands(maxLength)} characters, but you entered ${formatThousands(value.length)}. ${advice}`,
      );
  }
}
