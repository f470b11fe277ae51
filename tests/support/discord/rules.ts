import { ComponentType, MessageFlags } from 'discord.js';
import { flattenComponents, listDisplayedTexts, listMediaItems } from './components.ts';
import type { DiscordJson } from './entities.ts';
import { addFormError, type DiscordFormErrors } from './schema.ts';

/** The rules that Discord enforces beyond its published schema. */

/** An error response from the fake Discord REST API. */
export class DiscordRejectionError extends Error {
  readonly status: number;
  readonly code: number;
  readonly errors: DiscordFormErrors | undefined;
  constructor(status: number, code: number, message: string, errors?: DiscordFormErrors) {
    super(message);
    this.status = status;
    this.code = code;
    this.errors = errors;
  }
}

export const createNotFoundError = (code: number, resource: string) =>
  new DiscordRejectionError(404, code, `Unknown ${resource}`);
export const createInvalidFormError = (errors: DiscordFormErrors) =>
  new DiscordRejectionError(400, 50035, 'Invalid Form Body', errors);

interface Component extends DiscordJson {
  readonly type: ComponentType;
  readonly custom_id?: string;
  readonly components?: Component[];
  readonly component?: Component;
  readonly options?: { value: string; default?: boolean }[];
}

const MAX_CONTENT_LENGTH = 2000;
const MAX_ROWS = 5;
const MAX_ROW_WIDTH = 5;
const MAX_COMPONENTS = 40;
const MAX_COMPONENT_TEXT_LENGTH = 4000;

/**
 * Checks a message as it would be after a request.
 *
 * @param fileNames The names of its attachments.
 * @throws DiscordRejectionError if the content is too long or the components are invalid.
 */
export function checkDiscordMessage(body: DiscordJson, fileNames: readonly string[]): void {
  const errors: DiscordFormErrors = {};
  const content = body.content;
  if (typeof content === 'string' && [...content].length > MAX_CONTENT_LENGTH)
    addFormError(
      errors,
      ['content'],
      'BASE_TYPE_MAX_LENGTH',
      `Must be ${MAX_CONTENT_LENGTH} or fewer in length.`,
    );
  const components = (body.components ?? []) as Component[];
  const usesComponentsV2 = ((Number(body.flags ?? 0) as MessageFlags) & MessageFlags.IsComponentsV2) !== 0;
  if (usesComponentsV2) checkComponentsV2(errors, body, fileNames);
  else {
    if (components.length > MAX_ROWS)
      addFormError(
        errors,
        ['components'],
        'BASE_TYPE_BAD_LENGTH',
        `Must be between 1 and ${MAX_ROWS} in length.`,
      );
    for (const [i, row] of components.entries()) {
      if (row.type !== ComponentType.ActionRow)
        addFormError(
          errors,
          ['components', i, 'type'],
          'UNION_TYPE_CHOICES',
          'Only an action row may stand here.',
        );
    }
  }
  for (const [i, row] of components.entries()) {
    if (row.type === ComponentType.ActionRow) {
      const cells = row.components ?? [];
      const width = cells.reduce((sum, c) => sum + (c.type === ComponentType.Button ? 1 : MAX_ROW_WIDTH), 0);
      if (width > MAX_ROW_WIDTH || width === 0)
        addFormError(
          errors,
          ['components', i],
          'COMPONENT_LAYOUT_WIDTH_EXCEEDED',
          'The components take more or less than one row.',
        );
      for (const [j, c] of cells.entries()) checkCell(errors, ['components', i, 'components', j], c);
    }
  }
  checkIds(errors, components);
  if (Object.keys(errors).length > 0) throw createInvalidFormError(errors);
}

/** https://docs.discord.com/developers/components/reference */
function checkComponentsV2(errors: DiscordFormErrors, body: DiscordJson, fileNames: readonly string[]): void {
  const refuse = (code: string, message: string) => addFormError(errors, ['components'], code, message);
  for (const field of ['content', 'embeds', 'sticker_ids', 'poll'])
    if (Object.keys(body[field] ?? {}).length > 0)
      addFormError(
        errors,
        [field],
        'MESSAGE_CANNOT_USE_LEGACY_FIELDS_WITH_COMPONENTS_V2',
        `The '${field}' field cannot be used when using MessageFlags.IS_COMPONENTS_V2`,
      );
  if (flattenComponents(body).length > MAX_COMPONENTS)
    refuse(
      'COMPONENT_MAX_TOTAL_COMPONENTS_EXCEEDED',
      `Total number of components cannot exceed ${MAX_COMPONENTS}`,
    );
  if ([...listDisplayedTexts(body).join('')].length > MAX_COMPONENT_TEXT_LENGTH)
    refuse(
      'COMPONENT_DISPLAYABLE_TEXT_SIZE_EXCEEDED',
      `Components displayable text size exceeds maximum size of ${MAX_COMPONENT_TEXT_LENGTH}`,
    );
  const references = listMediaItems(body).flatMap(
    ({ media }) => /^attachment:\/\/(.*)/.exec(media.url)?.[1] ?? [],
  );
  if (references.some((name) => !fileNames.includes(name)))
    refuse('UNFURLED_MEDIA_ITEM_REFERENCED_ATTACHMENT_NOT_FOUND', 'The referenced attachment was not found.');
  // Discord hides such a file instead of refusing it, which a test could overlook.
  if (fileNames.some((name, i) => !references.includes(name) || fileNames.indexOf(name) !== i))
    refuse('ATTACHMENT_NOT_SHOWN', 'No component shows this attachment.');
}

function checkCell(errors: DiscordFormErrors, path: (string | number)[], c: Component): void {
  if (c.type === ComponentType.Button && !c.label && !c.emoji)
    addFormError(
      errors,
      [...path, 'label'],
      'BUTTON_COMPONENT_INVALID_LABEL',
      'A button needs a label or an emoji.',
    );
  if (c.type !== ComponentType.StringSelect) return;
  const options = c.options ?? [];
  if (new Set(options.map((o) => o.value)).size !== options.length)
    addFormError(
      errors,
      [...path, 'options'],
      'SELECT_COMPONENT_OPTION_VALUE_DUPLICATED',
      'Option values must be unique.',
    );
  const min = Number(c.min_values ?? 1);
  const max = Number(c.max_values ?? 1);
  if (min > max || max > options.length)
    addFormError(
      errors,
      [...path, 'max_values'],
      'SELECT_COMPONENT_INVALID_VALUES',
      'More values than options, or min above max.',
    );
  if (options.filter((o) => o.default).length > max)
    addFormError(
      errors,
      [...path, 'options'],
      'SELECT_COMPONENT_TOO_MANY_DEFAULTS',
      'More defaults than may be chosen.',
    );
}

function checkIds(errors: DiscordFormErrors, components: readonly Component[]): void {
  const seen = new Set<string>();
  const visit = (c: Component, path: (string | number)[]) => {
    if (c.custom_id !== undefined) {
      if (seen.has(c.custom_id))
        addFormError(
          errors,
          [...path, 'custom_id'],
          'COMPONENT_CUSTOM_ID_DUPLICATED',
          'Component custom id cannot be duplicated',
        );
      seen.add(c.custom_id);
    }
    for (const [i, child] of (c.components ?? []).entries()) visit(child, [...path, 'components', i]);
    if (c.component) visit(c.component, [...path, 'component']);
  };
  for (const [i, c] of components.entries()) visit(c, ['components', i]);
}

/** @throws DiscordRejectionError if the message has no content, attachments, components or embeds. */
export function checkMessageNotEmpty(message: {
  content?: unknown;
  attachments?: unknown;
  components?: unknown;
  embeds?: unknown;
}): void {
  const hasItems = (list: unknown) => Array.isArray(list) && list.length > 0;
  const hasText = typeof message.content === 'string' && message.content.trim() !== '';
  if (
    !hasText &&
    !hasItems(message.attachments) &&
    !hasItems(message.components) &&
    !hasItems(message.embeds)
  )
    throw new DiscordRejectionError(400, 50006, 'Cannot send an empty message');
}

/** https://docs.discord.com/developers/reference#uploading-files */
const MAX_FILE_BYTES = 20 * 1024 * 1024;

/** @throws DiscordRejectionError if a file is too large. */
export function checkFileSizes(files: readonly File[]): void {
  if (files.some((f) => f.size > MAX_FILE_BYTES))
    throw new DiscordRejectionError(413, 40005, 'Request entity too large');
}

/** https://docs.discord.com/developers/interactions/receiving-and-responding#interaction-response-object-modal */
const MAX_MODAL_COMPONENTS = 5;

/** @throws DiscordRejectionError if the modal's components are invalid. */
export function checkModal(modal: DiscordJson): void {
  const errors: DiscordFormErrors = {};
  const components = (modal.components ?? []) as Component[];
  if (components.length < 1 || components.length > MAX_MODAL_COMPONENTS)
    addFormError(
      errors,
      ['data', 'components'],
      'BASE_TYPE_BAD_LENGTH',
      `Must be between 1 and ${MAX_MODAL_COMPONENTS} in length.`,
    );
  for (const [i, c] of components.entries()) {
    const inner = c.component ?? c.components?.[0];
    if (!inner) continue;
    checkCell(errors, ['data', 'components', i], inner);
    if (c.type === ComponentType.ActionRow && !inner.label)
      addFormError(
        errors,
        ['data', 'components', i, 'components', 0, 'label'],
        'BASE_TYPE_REQUIRED',
        'This field is required',
      );
    checkFileTypes(errors, ['data', 'components', i], inner.file_types);
    const hasMinValues = inner.type === ComponentType.StringSelect || inner.type === ComponentType.FileUpload;
    if (hasMinValues && inner.required !== false && inner.min_values === 0)
      addFormError(
        errors,
        ['data', 'components', i, 'min_values'],
        'COMPONENT_REQUIRED_ZERO_MIN_VALUES',
        'What is required takes at least one value.',
      );
  }
  checkIds(errors, components);
  if (Object.keys(errors).length > 0) throw createInvalidFormError(errors);
}

/** https://docs.discord.com/developers/reference#file-type-filtering */
function checkFileTypes(errors: DiscordFormErrors, path: readonly (string | number)[], types: unknown): void {
  if (types === undefined) return;
  const list = Array.isArray(types) ? types : [];
  if (list.length < 1 || list.length > 10)
    addFormError(
      errors,
      [...path, 'file_types'],
      'BASE_TYPE_BAD_LENGTH',
      'Must be between 1 and 10 in length.',
    );
  if (!list.every((type) => /^(?:image|video|audio|\.\w+)$/.test(String(type))))
    addFormError(errors, [...path, 'file_types'], 'BASE_TYPE_CHOICES', 'A group, or an ending with its dot.');
}

interface CommandOption extends DiscordJson {
  readonly name: string;
  readonly type: number;
  readonly required?: boolean;
  readonly autocomplete?: boolean;
  readonly choices?: { name: string; value: unknown }[];
  readonly options?: CommandOption[];
}

const NAME_PATTERN = /^[-_'\p{L}\p{N}\p{sc=Deva}\p{sc=Thai}]{1,32}$/u;

/** @throws DiscordRejectionError if a command definition is invalid. */
export function checkCommandDefinitions(commands: readonly DiscordJson[], installs: readonly number[]): void {
  const errors: DiscordFormErrors = {};
  const names = commands.map((c) => c.name);
  if (new Set(names).size !== names.length)
    addFormError(
      errors,
      ['name'],
      'APPLICATION_COMMANDS_DUPLICATE_NAME',
      'Application command names must be unique',
    );
  for (const [i, c] of commands.entries()) {
    checkNamed(errors, [i], c);
    // https://docs.discord.com/developers/interactions/application-commands#installation-context
    if (((c.integration_types ?? []) as number[]).some((type) => !installs.includes(type)))
      addFormError(
        errors,
        [i, 'integration_types'],
        'BASE_TYPE_CHOICES',
        'The application cannot be installed so.',
      );
    checkOptions(errors, [i, 'options'], (c.options ?? []) as CommandOption[]);
    if (countCommandCharacters(c) > 8000)
      addFormError(errors, [i], 'APPLICATION_COMMAND_TOO_LARGE', 'Command exceeds maximum size (8000)');
  }
  if (Object.keys(errors).length > 0) throw createInvalidFormError(errors);
}

function checkNamed(errors: DiscordFormErrors, path: (string | number)[], c: DiscordJson): void {
  const name = String(c.name);
  if (!NAME_PATTERN.test(name) || name !== name.toLowerCase())
    addFormError(errors, [...path, 'name'], 'APPLICATION_COMMAND_INVALID_NAME', 'Command name is invalid');
  const length = String(c.description ?? '').length;
  if (length < 1 || length > 100)
    addFormError(
      errors,
      [...path, 'description'],
      'BASE_TYPE_BAD_LENGTH',
      'Must be between 1 and 100 in length.',
    );
}

function checkOptions(
  errors: DiscordFormErrors,
  path: (string | number)[],
  options: readonly CommandOption[],
): void {
  if (new Set(options.map((o) => o.name)).size !== options.length)
    addFormError(errors, path, 'APPLICATION_COMMAND_OPTIONS_NAME_DUPLICATED', 'Option names must be unique');
  let optional = false;
  for (const [i, o] of options.entries()) {
    const optionPath = [...path, i];
    checkNamed(errors, optionPath, o);
    checkFileTypes(errors, optionPath, o.file_types);
    if (o.required && optional)
      addFormError(
        errors,
        optionPath,
        'APPLICATION_COMMAND_OPTIONS_REQUIRED_INVALID',
        'Required options must be placed before non-required options',
      );
    optional ||= !o.required && o.type > 2;
    if (o.autocomplete && o.choices?.length)
      addFormError(
        errors,
        optionPath,
        'APPLICATION_COMMAND_OPTIONS_AUTOCOMPLETE_CHOICES',
        'Autocomplete and choices exclude each other',
      );
    if (o.options) checkOptions(errors, [...optionPath, 'options'], o.options);
  }
}

function countCommandCharacters(c: DiscordJson): number {
  const own = String(c.name ?? '').length + String(c.description ?? '').length;
  const choices = ((c.choices ?? []) as { name: string; value: unknown }[]).reduce(
    (sum, x) => sum + x.name.length + String(x.value).length,
    0,
  );
  return (
    own +
    choices +
    ((c.options ?? []) as DiscordJson[]).reduce((sum, o) => sum + countCommandCharacters(o), 0)
  );
}
