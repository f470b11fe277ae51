import {
  type APILabelComponent,
  type APIModalInteractionResponseCallbackData,
  ChannelType,
  ComponentType,
  SelectMenuDefaultValueType,
  TextInputStyle,
} from 'discord.js';
import { type FileConstraints, listPickerEndings } from '../../src/chat/attachments.ts';
import { type Form, type FormField, text } from '../../src/chat/index.ts';
import { formatFieldHint } from '../../src/chat/platforms.ts';
import { encodeDiscordSelectOption } from './encode.ts';
import { createDiscordFormId } from './form-id.ts';
import { DISCORD_LIMITS } from './limits.ts';
import { renderBlocksAsDiscordTexts, truncateAtSentence } from './text.ts';

/** This suffix marks fields whose value is a list, as in an HTML form. */
export const MULTI_SELECT_SUFFIX = '[]';

const PICKER_CHANNEL_TYPES = [ChannelType.GuildText, ChannelType.GuildAnnouncement];

/** Clears a default that the picker excludes. A form defaults to where it is opened, which may be a voice channel's chat. */
export const dropExcludedChannel = (form: Form, channel?: { id: string; type: ChannelType }): Form => ({
  ...form,
  fields: form.fields.map((field) =>
    field.kind === 'channel' &&
    !field.isVoice &&
    channel &&
    field.value === channel.id &&
    !PICKER_CHANNEL_TYPES.includes(channel.type)
      ? { ...field, value: undefined }
      : field,
  ),
});

/** @throws Error if the fields and the description together exceed Discord's limit of five components. */
export function encodeDiscordForm(form: Form): APIModalInteractionResponseCallbackData {
  const about =
    form.about === undefined
      ? []
      : renderBlocksAsDiscordTexts([text(form.about)], DISCORD_LIMITS.formText).slice(0, 1);
  if (about.length + form.fields.length > DISCORD_LIMITS.formParts)
    throw new Error(`a form has at most ${DISCORD_LIMITS.formParts} parts on Discord: ${form.action}`);
  const contents = {
    title: truncateAtSentence(form.title, DISCORD_LIMITS.formTitle),
    components: [
      ...about.map((content) => ({ type: ComponentType.TextDisplay as const, content })),
      ...form.fields.map(encodeField),
    ],
  };
  return { custom_id: createDiscordFormId(form.action, contents), ...contents };
}

function encodeField(field: FormField): APILabelComponent {
  const fullHint = formatFieldHint(field);
  // The notice about the limit is also the placeholder, so it can give way to a long hint.
  const hint =
    'limitNotice' in field && (fullHint?.length ?? 0) > DISCORD_LIMITS.fieldHint ? field.hint : fullHint;
  return {
    type: ComponentType.Label,
    label: truncateAtSentence(field.label, DISCORD_LIMITS.fieldLabel),
    description: hint ? truncateAtSentence(hint, DISCORD_LIMITS.fieldHint) : undefined,
    component: encodeInput(field, field.required ?? false),
  };
}

function encodeInput(field: FormField, required: boolean): APILabelComponent['component'] {
  switch (field.kind) {
    case 'line':
    case 'paragraph':
      return {
        type: ComponentType.TextInput,
        custom_id: field.name,
        style: field.kind === 'line' ? TextInputStyle.Short : TextInputStyle.Paragraph,
        required,
        // A lower limit would cut pasted text. The bot checks the field's own limit.
        max_length: DISCORD_LIMITS.fieldValue,
        value: field.value || undefined,
        placeholder: field.limitNotice,
      };
    case 'one':
    case 'several':
      if (field.options.length > DISCORD_LIMITS.options)
        throw new Error(
          `a choice in a form has at most ${DISCORD_LIMITS.options} options on Discord: ${field.name}`,
        );
      return {
        type: ComponentType.StringSelect,
        custom_id: field.kind === 'several' ? field.name + MULTI_SELECT_SUFFIX : field.name,
        required,
        min_values: required ? 1 : 0,
        max_values: field.kind === 'several' ? field.options.length : 1,
        options: field.options.map((o) => ({
          ...encodeDiscordSelectOption(o),
          default: field.value?.includes(o.value) ?? false,
        })),
      };
    case 'people':
      return {
        type: ComponentType.UserSelect,
        custom_id: field.name + MULTI_SELECT_SUFFIX,
        required,
        min_values: required ? 1 : 0,
        max_values: Math.min(field.maxSelected, DISCORD_LIMITS.options),
      };
    case 'channel':
      return {
        type: ComponentType.ChannelSelect,
        custom_id: field.name,
        required,
        min_values: required ? 1 : 0,
        channel_types: field.isVoice ? [ChannelType.GuildVoice] : PICKER_CHANNEL_TYPES,
        default_values: field.value
          ? [{ id: field.value, type: SelectMenuDefaultValueType.Channel }]
          : undefined,
      };
    case 'role':
      return {
        type: ComponentType.RoleSelect,
        custom_id: field.name,
        required,
        min_values: required ? 1 : 0,
        default_values: field.value
          ? [{ id: field.value, type: SelectMenuDefaultValueType.Role }]
          : undefined,
      };
    case 'file':
      return {
        type: ComponentType.FileUpload,
        custom_id: field.name,
        required,
        min_values: required ? 1 : 0,
        max_values: 1,
        file_types: getAllowedFileExtensions(field.accepts),
      };
  }
}

/** Returns the extensions that Discord's file picker should offer. Discord checks only the file name. */
export const getAllowedFileExtensions = (accepts: FileConstraints): `.${string}`[] | undefined =>
  listPickerEndings(accepts)
    ?.slice(0, DISCORD_LIMITS.fileTypes)
    .map((ending): `.${string}` => `.${ending.slice(1)}`);
