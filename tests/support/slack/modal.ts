import type { TestUpload } from '../platforms/test-chat.ts';
import type { SlackJson } from './blockkit.ts';

/**
 * Builds the state that Slack's client submits for a form, and throws for input that the client would not
 * allow.
 */
export function buildModalState(
  blocks: readonly SlackJson[],
  fields: Readonly<Record<string, string>>,
  files: Readonly<Record<string, TestUpload>>,
  uploadFile: (file: TestUpload) => SlackJson,
  /** Returns the id of the user with the given name. */
  getUserId: (name: string) => string,
): Record<string, Record<string, SlackJson>> {
  const inputs = blocks.filter((b) => b.type === 'input');
  const unknown = Object.keys({ ...fields, ...files }).filter(
    (name) => !inputs.some((b) => b.block_id === name),
  );
  if (unknown.length > 0) throw new Error(`the form has no field ${unknown.join(', ')}`);
  return Object.fromEntries(
    inputs.map((block) => {
      const name = String(block.block_id);
      const element = block.element as SlackJson;
      const [value, file] = [fields[name] ?? getInitialValue(element), files[name]];
      if (value === undefined && !file && block.optional !== true) throw new Error(`${name} is required`);
      return [
        name,
        {
          [String(element.action_id)]: {
            type: element.type,
            ...buildInputState(element, value, file && uploadFile(file), getUserId),
          },
        },
      ];
    }),
  );
}

/** Returns the default value of an input, which applies if the user does not change it. */
const getInitialValue = (element: SlackJson): string | undefined => {
  const chosen = (element.initial_options ??
    (element.initial_option ? [element.initial_option] : undefined)) as SlackJson[] | undefined;
  const initial = element.initial_value ?? element.initial_conversation;
  return typeof initial === 'string' ? initial : chosen?.map((o) => o.value).join();
};

function buildInputState(
  element: SlackJson,
  value: string | undefined,
  file: SlackJson | undefined,
  getUserId: (name: string) => string,
): SlackJson {
  const groups = (element.option_groups ?? [element]) as { options?: SlackJson[] }[];
  const options = groups.flatMap((group) => group.options ?? []);
  const getOption = (chosen: string) => {
    const option = options.find((o) => o.value === chosen);
    if (!option) throw new Error(`the form has no option ${chosen}`);
    return option;
  };
  switch (element.type) {
    case 'plain_text_input':
      return { value: value ?? null };
    case 'static_select':
      return { selected_option: value ? getOption(value) : null };
    case 'multi_users_select':
      return { selected_users: value ? value.split(',').map(getUserId) : [] };
    case 'conversations_select':
      return { selected_conversation: value ?? null };
    case 'file_input':
      return { files: file ? [file] : [] };
    default:
      return { selected_options: value ? value.split(',').map(getOption) : [] };
  }
}
