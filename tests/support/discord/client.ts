import { type APIMessage, ComponentType, MessageFlags } from 'discord.js';
import type { TestUpload, VisibleMessage } from '../platforms/test-chat.ts';
import { uploadAttachment } from './cdn.ts';
import { getDisplayedText, listDisplayedFiles } from './components.ts';
import type { DiscordJson } from './entities.ts';
import type { FakeDiscordState } from './state.ts';

/**
 * A component of a message or modal, with the fields that Discord's client uses to display it and validate
 * input.
 */

interface ClientComponent extends DiscordJson {
  readonly type: ComponentType;
  readonly custom_id?: string;
  readonly label?: string;
  readonly min_values?: number;
  readonly max_values?: number;
  readonly required?: boolean;
  readonly max_length?: number;
  readonly file_types?: readonly string[];
  readonly options?: { readonly value: string; readonly label: string; readonly default?: boolean }[];
  readonly component?: ClientComponent;
  readonly components?: ClientComponent[];
}

export const getMessageComponents = (message: APIMessage): ClientComponent[] =>
  ((message.components ?? []) as unknown as ClientComponent[]).flatMap((row) => row.components ?? []);
export const getModalInputs = (modal: DiscordJson): ClientComponent[] =>
  (modal.components as ClientComponent[]).flatMap((row) => row.component ?? row.components ?? []);
/** Strips the suffix that marks a field's kind from its `custom_id`. */
export const toFieldName = (id: string) => id.replace(/\[\]$/, '');

export function toVisibleDiscordMessage(world: FakeDiscordState, message: APIMessage): VisibleMessage {
  const channel = world.channels.get(message.channel_id);
  return {
    id: message.id,
    text: getDisplayedText(message),
    private: ((message.flags ?? 0) & MessageFlags.Ephemeral) !== 0 || channel?.person !== undefined,
    images: listDisplayedFiles(message)
      .filter(({ id }) => world.files.get(id)!.type.startsWith('image/'))
      .map(({ id, name, alt }) => ({ name, alt, bytes: world.files.get(id)!.bytes })),
    buttons: getMessageComponents(message).flatMap((c) =>
      c.type === ComponentType.Button ? [c.label ?? ''] : [],
    ),
    options: getMessageComponents(message).flatMap((c) => (c.options ?? []).map((o) => o.label)),
    ...(channel?.parent ? { thread: channel.id } : {}),
    edited: message.edited_timestamp !== null,
    notified: [...message.mentions.map(({ id }) => id), ...message.mention_roles],
  };
}

/**
 * Builds the data that the client submits for a modal: the entered values, the defaults and the uploaded
 * files.
 */
export function buildModalSubmission(
  world: FakeDiscordState,
  modal: DiscordJson,
  fields: Readonly<Record<string, string>>,
  files: Readonly<Record<string, TestUpload>> = {},
): DiscordJson {
  const attachments: Record<string, unknown> = {};
  const users: Record<string, unknown> = {};
  const fill = (c: ClientComponent): DiscordJson => {
    const input = fields[toFieldName(c.custom_id!)];
    const { type, custom_id, id } = c;
    if (c.type === ComponentType.TextInput) {
      const value = input ?? String(c.value ?? '');
      if (c.required !== false && value === '') throw new Error(`the field ${custom_id} must be filled in`);
      if (value.length > (c.max_length ?? 4000)) throw new Error(`the field ${custom_id} is too long`);
      return { type, custom_id, id, value };
    }
    if (c.type === ComponentType.FileUpload) {
      const upload = files[custom_id!];
      if (c.required !== false && !upload) throw new Error(`the field ${custom_id} wants a file`);
      const file = upload && uploadAttachment(world, upload, c.file_types);
      if (file) attachments[file.id] = file;
      return { type, custom_id, id, values: file ? [file.id] : [] };
    }
    if (c.type === ComponentType.UserSelect) {
      const people = (input ?? '')
        .split(',')
        .filter((name) => name !== '')
        .map((name) => world.user(name));
      if (people.length > (c.max_values ?? 1)) throw new Error(`the field ${custom_id} takes fewer people`);
      for (const user of people) users[user.id] = user;
      return { type, custom_id, id, values: people.map((user) => user.id) };
    }
    if (c.type === ComponentType.ChannelSelect || c.type === ComponentType.RoleSelect) {
      const chosen = input ?? (c.default_values as { id: string }[] | undefined)?.[0]?.id;
      if (c.required !== false && !chosen) throw new Error(`the field ${custom_id} must be filled in`);
      return { type, custom_id, id, values: chosen ? [chosen] : [] };
    }
    const preset = c.options?.filter((o) => o.default).map((o) => o.value) ?? [];
    const values = input === undefined ? preset : input.split(',').filter((v) => v !== '');
    const invalidValues = values.filter((v) => !c.options?.some((o) => o.value === v));
    if (invalidValues.length > 0)
      throw new Error(`the field ${custom_id} does not offer ${invalidValues.join(', ')}`);
    if (values.length > (c.max_values ?? 1)) throw new Error(`the field ${custom_id} takes fewer values`);
    return { type, custom_id, id, values };
  };
  const components = (modal.components as ClientComponent[]).map(({ type, id, component, components }) => ({
    ...{ type, id },
    ...(component && { component: fill(component) }),
    ...(components && { components: components.map(fill) }),
  }));
  const resolved = {
    ...(Object.keys(attachments).length > 0 && { attachments }),
    ...(Object.keys(users).length > 0 && { users }),
  };
  return { components, ...(Object.keys(resolved).length > 0 && { resolved }) };
}
