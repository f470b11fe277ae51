/**
 * Validates blocks and views as Slack does, with Slack's error messages. It is written from the reference,
 * independently of the adapter's limits, so that a mistake in one is not mirrored in the other.
 * https://docs.slack.dev/reference/block-kit
 */

export type SlackJson = Record<string, unknown>;
export type SlackSurface = 'message' | 'ephemeral' | 'modal' | 'home';
/** The processing state of an uploaded image. */
export type SlackFileState = 'ready' | 'processing' | 'unknown';

/** Returns Slack's error messages for the blocks, or an empty array if they are valid. */
export function findBlockErrors(
  blocks: unknown,
  surface: SlackSurface,
  fileState: (id: string) => SlackFileState,
): string[] {
  return new BlockKitValidator(surface, fileState).checkBlocks(blocks, '/blocks');
}

export function findViewErrors(view: SlackJson, fileState: (id: string) => SlackFileState): string[] {
  const surface: SlackSurface = view.type === 'home' ? 'home' : 'modal';
  const validator = new BlockKitValidator(surface, fileState);
  if (view.type !== 'modal' && view.type !== 'home') return ['unsupported type [json-pointer:/type]'];
  validator.checkKeys(view, '', [
    'type',
    'title',
    'submit',
    'close',
    'blocks',
    'private_metadata',
    'callback_id',
  ]);
  if (surface === 'modal') {
    validator.checkPlainText(view.title, '/title', 24);
    if (view.submit !== undefined) validator.checkPlainText(view.submit, '/submit', 24);
    if (view.close !== undefined) validator.checkPlainText(view.close, '/close', 24);
  }
  validator.checkString(view.private_metadata ?? '', '/private_metadata', 3000, 0);
  validator.checkString(view.callback_id ?? '', '/callback_id', 255, 0);
  validator.checkBlocks(view.blocks, '/blocks');
  const hasInputs = Array.isArray(view.blocks) && view.blocks.some((b: SlackJson) => b.type === 'input');
  if (surface === 'modal' && hasInputs && view.submit === undefined)
    validator.addError('submit is required with inputs', '/submit');
  return validator.errors;
}

/**
 * Counts the characters of text in a message's blocks, the way that `msg_blocks_too_long` appears to count
 * them.
 */
export function countBlockCharacters(value: unknown): number {
  if (Array.isArray(value)) return value.reduce((sum: number, v) => sum + countBlockCharacters(v), 0);
  if (typeof value !== 'object' || value === null) return 0;
  return Object.entries(value).reduce(
    (sum, [key, v]) =>
      sum +
      (key === 'text' || key === 'alt_text'
        ? typeof v === 'string'
          ? v.length
          : countBlockCharacters(v)
        : countBlockCharacters(v)),
    0,
  );
}

class BlockKitValidator {
  readonly errors: string[] = [];
  private readonly surface: SlackSurface;
  private readonly fileState: (id: string) => SlackFileState;
  private readonly blockIds = new Set<string>();
  private readonly actionIds = new Set<string>();
  private tableCount = 0;

  constructor(surface: SlackSurface, fileState: (id: string) => SlackFileState) {
    this.surface = surface;
    this.fileState = fileState;
  }

  addError(message: string, pointer: string): void {
    this.errors.push(`${message} [json-pointer:${pointer}]`);
  }

  checkBlocks(blocks: unknown, pointer: string): string[] {
    const max = this.surface === 'message' || this.surface === 'ephemeral' ? 50 : 100;
    if (!Array.isArray(blocks)) this.addError('must be an array', pointer);
    else {
      if (blocks.length > max) this.addError(`no more than ${max} items allowed`, pointer);
      for (const [i, block] of blocks.entries()) this.checkBlock(block, `${pointer}/${i}`);
    }
    return this.errors;
  }

  checkBlock(block: SlackJson, pointer: string): void {
    const rules: Readonly<Record<string, readonly string[]>> = {
      section: ['text', 'fields', 'accessory', 'expand'],
      header: ['text'],
      context: ['elements'],
      divider: [],
      rich_text: ['elements'],
      table: ['rows', 'column_settings'],
      image: ['image_url', 'slack_file', 'alt_text', 'title'],
      actions: ['elements'],
      input: ['label', 'element', 'hint', 'optional', 'dispatch_action'],
    };
    const allowed = typeof block.type === 'string' ? rules[block.type] : undefined;
    if (!allowed) {
      this.addError('unsupported type', pointer);
      return;
    }
    this.checkKeys(block, pointer, ['type', 'block_id', ...allowed]);
    if (block.block_id !== undefined) {
      this.checkString(block.block_id, `${pointer}/block_id`, 255);
      this.checkUnique(this.blockIds, block.block_id, `${pointer}/block_id`);
    }
    switch (block.type) {
      case 'section':
        if (block.text === undefined) this.addError('missing required field: text', pointer);
        else this.checkText(block.text, `${pointer}/text`, 3000);
        if (typeof (block.expand ?? true) !== 'boolean')
          this.addError('must be a boolean', `${pointer}/expand`);
        break;
      case 'header':
        this.checkPlainText(block.text, `${pointer}/text`, 150);
        break;
      case 'context':
        for (const [i, e] of this.checkList(block.elements, `${pointer}/elements`, 10).entries())
          this.checkText(e, `${pointer}/elements/${i}`, 3000);
        break;
      case 'rich_text':
        this.checkRichText(block, pointer);
        break;
      case 'table':
        this.checkTable(block, pointer);
        break;
      case 'image':
        this.checkImage(block, pointer);
        break;
      case 'actions':
        for (const [i, e] of this.checkList(block.elements, `${pointer}/elements`, 25).entries())
          this.checkElement(e, `${pointer}/elements/${i}`, ['button', 'static_select']);
        break;
      case 'input':
        this.checkPlainText(block.label, `${pointer}/label`, 2000);
        if (block.hint !== undefined) this.checkPlainText(block.hint, `${pointer}/hint`, 2000);
        this.checkElement(block.element, `${pointer}/element`, [
          'plain_text_input',
          'static_select',
          'multi_static_select',
          'multi_users_select',
          'conversations_select',
          ...(this.surface === 'modal' ? ['file_input'] : []),
        ]);
        break;
    }
  }

  // https://docs.slack.dev/reference/block-kit/blocks/rich-text-block
  private checkRichText(block: SlackJson, pointer: string): void {
    const keysByType: Readonly<Record<string, readonly string[]>> = {
      text: ['text', 'style'],
      link: ['url', 'text', 'style'],
      date: ['timestamp', 'format', 'fallback'],
      channel: ['channel_id'],
    };
    for (const [i, container] of this.checkList(block.elements, `${pointer}/elements`, Infinity).entries()) {
      const place = `${pointer}/elements/${i}`;
      if (!/^rich_text_(section|quote|preformatted)$/.test(String(container.type)))
        this.addError('unsupported type', place);
      for (const element of this.checkList(container.elements, `${place}/elements`, Infinity)) {
        this.checkKeys(element, place, ['type', ...(keysByType[String(element.type)] ?? [])]);
        this.checkKeys((element.style ?? {}) as SlackJson, place, ['bold', 'italic', 'strike', 'code']);
        if (element.type === 'text') this.checkString(element.text, `${place}/text`, Infinity);
      }
    }
  }

  private checkTable(block: SlackJson, pointer: string): void {
    if (this.surface === 'modal') this.addError('unsupported type', pointer);
    if (++this.tableCount > 1 && this.surface !== 'home') this.addError('only_one_table_allowed', pointer);
    if (block.column_settings !== undefined)
      for (const [i, column] of this.checkList(
        block.column_settings,
        `${pointer}/column_settings`,
        20,
      ).entries())
        this.checkKeys(column as SlackJson, `${pointer}/column_settings/${i}`, ['align', 'is_wrapped']);
    for (const [i, row] of this.checkList(block.rows, `${pointer}/rows`, 100).entries())
      for (const [j, cell] of this.checkList(row, `${pointer}/rows/${i}`, 20).entries()) {
        const { type, text } = cell as SlackJson;
        if (type !== 'raw_text' || !text)
          this.addError('must be raw text of at least 1 character', `${pointer}/rows/${i}/${j}`);
      }
  }

  private checkImage(block: SlackJson, pointer: string): void {
    this.checkString(block.alt_text, `${pointer}/alt_text`, 2000);
    if (block.title !== undefined) this.checkPlainText(block.title, `${pointer}/title`, 2000);
    if ((block.image_url === undefined) === (block.slack_file === undefined)) {
      this.addError('must define either `slack_file` or `image_url`', pointer);
      return;
    }
    if (block.image_url !== undefined) {
      this.addError('downloading image failed', `${pointer}/image_url`);
      return;
    }
    const { id } = (block.slack_file ?? {}) as SlackJson;
    if (typeof id !== 'string' || !/^F[A-Z0-9]{8,}$/.test(id)) {
      this.addError('input must match regex pattern: ^[F][A-Z0-9]{8,}$', `${pointer}/slack_file/id`);
      return;
    }
    // According to Slack's staff, an ephemeral message cannot show a file, so the adapter must not rely on
    // it.
    if (this.fileState(id) !== 'ready' || this.surface === 'ephemeral')
      this.addError('invalid slack file', `${pointer}/slack_file`);
  }

  private checkElement(element: unknown, pointer: string, types: readonly string[]): void {
    const e = (element ?? {}) as SlackJson;
    if (typeof e.type !== 'string' || !types.includes(e.type)) {
      this.addError(`unsupported type: ${String(e.type)}`, pointer);
      return;
    }
    this.checkString(e.action_id, `${pointer}/action_id`, 255);
    // An input's action id only has to be unique within its block.
    if (!pointer.endsWith('/element')) this.checkUnique(this.actionIds, e.action_id, `${pointer}/action_id`);
    if (e.placeholder !== undefined) this.checkPlainText(e.placeholder, `${pointer}/placeholder`, 150);
    switch (e.type) {
      case 'button':
        this.checkKeys(e, pointer, [
          'type',
          'action_id',
          'text',
          'value',
          'style',
          'url',
          'accessibility_label',
        ]);
        this.checkPlainText(e.text, `${pointer}/text`, 75);
        if (e.value !== undefined) this.checkString(e.value, `${pointer}/value`, 2000);
        if (e.style !== undefined && e.style !== 'primary' && e.style !== 'danger')
          this.addError('invalid style', `${pointer}/style`);
        break;
      case 'static_select':
        this.checkKeys(e, pointer, [
          'type',
          'action_id',
          'placeholder',
          'options',
          'option_groups',
          'initial_option',
        ]);
        this.checkOptions(e, pointer);
        break;
      case 'multi_static_select':
        this.checkKeys(e, pointer, [
          'type',
          'action_id',
          'placeholder',
          'options',
          'option_groups',
          'initial_options',
          'max_selected_items',
        ]);
        this.checkOptions(e, pointer);
        if (e.max_selected_items !== undefined && !(Number(e.max_selected_items) >= 1))
          this.addError('must be at least 1', `${pointer}/max_selected_items`);
        break;
      // https://docs.slack.dev/reference/block-kit/block-elements/select-menu-element#conversations_select
      case 'conversations_select':
        this.checkKeys(e, pointer, ['type', 'action_id', 'placeholder', 'initial_conversation', 'filter']);
        break;
      // https://docs.slack.dev/reference/block-kit/block-elements/multi-select-menu-element#users_multi_select
      case 'multi_users_select':
        this.checkKeys(e, pointer, [
          'type',
          'action_id',
          'placeholder',
          'initial_users',
          'max_selected_items',
        ]);
        if (e.max_selected_items !== undefined && !(Number(e.max_selected_items) >= 1))
          this.addError('must be at least 1', `${pointer}/max_selected_items`);
        break;
      // `filetypes` is not allowed, because it accepts only names from a Slack list that this fake does not
      // have.
      case 'file_input':
        this.checkKeys(e, pointer, ['type', 'action_id', 'max_files']);
        if (!(Number(e.max_files ?? 10) >= 1 && Number(e.max_files ?? 10) <= 10))
          this.addError('must be from 1 to 10', `${pointer}/max_files`);
        break;
      case 'plain_text_input': {
        this.checkKeys(e, pointer, [
          'type',
          'action_id',
          'placeholder',
          'initial_value',
          'multiline',
          'min_length',
          'max_length',
        ]);
        const max = Number(e.max_length ?? 3000);
        if (!(max >= 1 && max <= 3000)) this.addError('must be from 1 to 3000', `${pointer}/max_length`);
        if (e.initial_value !== undefined) this.checkString(e.initial_value, `${pointer}/initial_value`, max);
      }
    }
  }

  private checkOptions(e: SlackJson, pointer: string): void {
    if ((e.options === undefined) === (e.option_groups === undefined)) {
      this.addError('must define either `options` or `option_groups`', pointer);
      return;
    }
    const lists: unknown[][] = [];
    if (e.options !== undefined) lists.push(this.checkList(e.options, `${pointer}/options`, 100));
    else
      for (const [i, group] of this.checkList(e.option_groups, `${pointer}/option_groups`, 100).entries()) {
        this.checkPlainText(group.label, `${pointer}/option_groups/${i}/label`, 75);
        lists.push(this.checkList(group.options, `${pointer}/option_groups/${i}/options`, 100));
      }
    const values = new Set<string>();
    for (const option of lists.flat() as SlackJson[]) {
      this.checkKeys(option, pointer, ['text', 'value', 'description']);
      this.checkPlainText(option.text, `${pointer}/options/text`, 75);
      this.checkString(option.value, `${pointer}/options/value`, 150);
      this.checkUnique(values, option.value, `${pointer}/options/value`);
      if (option.description !== undefined)
        this.checkPlainText(option.description, `${pointer}/options/description`, 75);
    }
    const optionKeys = new Set((lists.flat() as SlackJson[]).map((o) => JSON.stringify(o)));
    for (const initial of [e.initial_option, ...((e.initial_options as unknown[] | undefined) ?? [])])
      if (initial !== undefined && !optionKeys.has(JSON.stringify(initial)))
        this.addError('invalid initial option', pointer);
  }

  checkText(value: unknown, pointer: string, max: number): void {
    const textObject = (value ?? {}) as SlackJson;
    if (textObject.type === 'plain_text') {
      this.checkPlainText(textObject, pointer, max);
      return;
    }
    if (textObject.type !== 'mrkdwn') {
      this.addError('unsupported type', pointer);
      return;
    }
    this.checkKeys(textObject, pointer, ['type', 'text', 'verbatim']);
    this.checkString(textObject.text, `${pointer}/text`, max);
  }

  checkPlainText(value: unknown, pointer: string, max: number): void {
    const textObject = (value ?? {}) as SlackJson;
    if (textObject.type !== 'plain_text') {
      this.addError('must be a plain_text object', pointer);
      return;
    }
    this.checkKeys(textObject, pointer, ['type', 'text', 'emoji']);
    this.checkString(textObject.text, `${pointer}/text`, max);
  }

  checkString(value: unknown, pointer: string, max: number, min = 1): void {
    if (typeof value !== 'string') this.addError('must be a string', pointer);
    else if (value.length > max) this.addError(`must be less than ${max + 1} characters`, pointer);
    else if (value.length < min) this.addError(`must be more than ${min - 1} characters`, pointer);
  }

  checkKeys(value: SlackJson, pointer: string, allowed: readonly string[]): void {
    for (const key of Object.keys(value))
      if (!allowed.includes(key)) this.addError(`invalid additional property: ${key}`, pointer);
  }

  private checkList(value: unknown, pointer: string, max: number): SlackJson[] {
    if (!Array.isArray(value) || value.length === 0) {
      this.addError('no fewer than 1 items allowed', pointer);
      return [];
    }
    if (value.length > max) this.addError(`no more than ${max} items allowed`, pointer);
    return value;
  }

  private checkUnique(seen: Set<string>, id: unknown, pointer: string): void {
    if (typeof id !== 'string') return;
    if (seen.has(id)) this.addError(`already exists: ${id}`, pointer);
    seen.add(id);
  }
}
