/**
 * Derives MCP tools from the command definitions. Every schema is strict. Otherwise a misspelled `sed: 7`
 * would be dropped silently, and the assistant would report a different run as seed 7.
 */
import * as z from 'zod';
import type { CommandOptionSpec, CommandSpec } from '../../src/chat/adapter.ts';
import type { Form, FormField } from '../../src/chat/index.ts';
import { formatFieldHint } from '../../src/chat/platforms.ts';
import { MCP_LIMITS } from './limits.ts';

export const MCP_SERVER_INSTRUCTIONS = `Quorum helps one user prepare for distributed systems interviews. It runs real protocols, designs, and code in a deterministic simulator. Run them instead of guessing, and report check results, numbers, and seeds exactly as returned.
To have a design judged that the user described or drew, call design_brief and then design_translate. Never submit a design that you wrote or edited in any other way. Show Quorum's readback, and wait for the user to agree before you press Confirm.
When a result mentions a command such as /quiz, pass it to the command tool. Each result ends with the calls you can make next.
Questions, puzzles, interviews, and exams are for the user. Show them, pass along the user's own answer unchanged, and never answer on their behalf.`;

/**
 * Files are passed by content and never by path, so that an assistant cannot use this server to reach files
 * it could not read itself.
 */
const uploadSchema = z.strictObject({
  name: z.string().describe('The file name, including its extension'),
  content: z.string(),
  encoding: z.enum(['utf8', 'base64']).default('utf8'),
});
export type McpUpload = z.infer<typeof uploadSchema>;

export interface McpCommandTool {
  /** The tool's name, such as `check_history` or `design_submit`. */
  readonly tool: string;
  readonly command: { readonly name: string; readonly subcommand?: string };
  readonly description: string;
  readonly isReadOnly: boolean;
  readonly inputSchema: z.ZodObject;
}

/** Creates a tool for each command and subcommand that asks for one, the most useful first. */
export const createMcpCommandTools = (commands: readonly CommandSpec[]): McpCommandTool[] =>
  commands
    .flatMap((command) =>
      (command.subcommands ?? [undefined]).flatMap((subcommand) => {
        const { summary, options, assistantTool } = subcommand ?? command;
        if (!assistantTool) return [];
        return {
          rank: assistantTool.listOrder,
          tool: (subcommand ? `${command.name}_${subcommand.name}` : command.name).replaceAll('-', '_'),
          command: { name: command.name, subcommand: subcommand?.name },
          description: `${summary.replace(/\.$/, '')}. ${assistantTool.usageGuide}`,
          isReadOnly: command.readOnly === true && !assistantTool.writesData,
          inputSchema: createInputSchema(options),
        };
      }),
    )
    .sort((a, b) => a.rank - b.rank);

function createInputSchema(options: readonly CommandOptionSpec[]): z.ZodObject {
  const shape: Record<string, z.ZodType> = {};
  for (const option of options) {
    const { name, type, required, summary } = option;
    // An MCP session has only one channel and one user, so these options do not apply.
    if (!required && (type === 'channel' || type === 'member')) continue;
    const value = createOptionSchema(option).describe(summary);
    shape[name] = required ? value : value.optional();
  }
  return z.strictObject(shape);
}

function createOptionSchema({ type, choices, min, max }: CommandOptionSpec): z.ZodType {
  if (type === 'file') return uploadSchema;
  if (type === 'boolean') return z.boolean();
  if (type !== 'integer' && type !== 'number') return choices ? z.enum(choices) : z.string();
  const number = type === 'integer' ? z.int() : z.number();
  const withMinimum = min === undefined ? number : number.min(min);
  return max === undefined ? withMinimum : withMinimum.max(max);
}

/**
 * Builds a schema that enforces what a chat platform's form would. An omitted field keeps its prefilled
 * value.
 */
export function createFormSchema({ fields }: Form): z.ZodObject {
  const shape: Record<string, z.ZodType> = {};
  for (const field of fields) {
    const descriptionParts = [
      field.label,
      formatFieldHint(field),
      ...('options' in field ? field.options.map(({ value, label }) => `${value}: ${label}`) : []),
    ];
    const value = createFieldSchema(field).describe(descriptionParts.filter(Boolean).join(' · '));
    const defaultValue = field.kind === 'one' ? field.value?.[0] : field.value;
    shape[field.name] = defaultValue?.length
      ? value.default(defaultValue)
      : field.required
        ? value
        : value.optional();
  }
  return z.strictObject(shape);
}

function createFieldSchema(field: FormField): z.ZodType {
  const minLength = field.required ? 1 : 0;
  if (field.kind === 'file') return uploadSchema;
  if (field.kind === 'people')
    return z
      .array(z.string())
      .max(0, 'must be empty, because there are no other users in this conversation.');
  if (!('options' in field))
    return z
      .string()
      .min(minLength)
      .max(('maxLength' in field && field.maxLength) || MCP_LIMITS.textLength);
  const choice = z.enum(field.options.map(({ value }) => value));
  return field.kind === 'one' ? choice : z.array(choice).min(minLength);
}

const actionSchema = z.string().max(100).describe('The action, exactly as it appeared in a result');
const messageIdSchema = z
  .string()
  .max(40)
  .optional()
  .describe('The message ID that appeared with the action');
const valuesSchema = z.array(z.string().max(100)).max(25);
const fieldsSchema = z.record(z.string(), z.union([z.string(), z.array(z.string()), uploadSchema]));

/** The tools for everything else, such as clicking buttons and submitting forms. */
export const MCP_INTERACTION_TOOLS = {
  command: {
    description: `Run any other command, written as in chat. "/help" lists them all, and "/help design" explains one.
- Run a protocol under faults: "/simulate" lists the scenarios, and "/simulate raft preset=leader-crash seed=7" runs one.
- Study: "/learn raft", "/quiz CAP theorem", "/review" or "/progress".
- Take an interview in which Quorum asks the questions: /mock start, and then the say tool.
- Load-test the user’s design: /design stress payments 10x
- Code a protocol: /exercise show raft, and then /exercise submit raft with the user’s file.`,
    inputSchema: z.strictObject({
      line: z
        .string()
        .trim()
        .regex(/^\/?\w/, 'must be a command such as /help.')
        .max(MCP_LIMITS.textLength),
      file: uploadSchema.optional().describe('A file, for a command that takes one'),
    }),
  },
  press: {
    description:
      'Press a button, choose from a menu or submit a form. Copy the arguments from an earlier result’s Next list. Answers, moves and confirmations are the user’s to choose.',
    inputSchema: z.strictObject({
      action: actionSchema,
      message: messageIdSchema,
      values: valuesSchema
        .optional()
        .describe('For a menu, the values of the chosen options, not their labels'),
      fields: fieldsSchema
        .optional()
        .describe('For a form, its fields as a JSON object, such as {"note":"…"}'),
    }),
  },
  say: {
    description:
      'Send the user’s own words: a question for Quorum’s lessons, such as "What is a fencing token?", or their turn in an interview that /mock start began.',
    inputSchema: z.strictObject({ text: z.string().trim().min(1).max(MCP_LIMITS.textLength) }),
  },
  wait: {
    description: 'Get the result of a call that was still running, and any new messages from Quorum.',
    inputSchema: z.strictObject({}),
    annotations: { readOnlyHint: true, openWorldHint: false },
  },
};
