/** Features write a command as it is typed elsewhere, such as `/quiz raft count=3`. This module rewrites it for Discord. */
import type { Bot, CommandSpec } from '../../src/chat/adapter.ts';
import type { MessageBlock, Reply } from '../../src/chat/index.ts';
import type { MessengerTransformers } from '../../src/chat/wrap-messenger.ts';

/** Captures a command. It matches all code and escapes, so that no other backtick is taken for an opening one. */
const CODE_PATTERN = /\\.|```[\s\S]*?```|`(\/[a-z][^`\n]{0,300})`|`[^`\n]+`/g;

/** Returns the name of a command's entry in the picker, such as `mock start`, or undefined if it has none. */
function findPickerName({ name, subcommands }: CommandSpec, subcommand: string | undefined) {
  if (!subcommands) return name;
  const entries = subcommands.filter(({ isInPicker = true }) => isInPicker);
  if (!entries.some((entry) => entry.name === subcommand)) return undefined;
  return entries.length === 1 ? name : `${name} ${subcommand}`;
}

const formatOption = ([name, value]: [string, unknown]): string =>
  `${name}:${typeof value === 'boolean' ? (value ? 'True' : 'False') : value}`;

/**
 * Creates wrappers that rewrite every outgoing message. A command without options becomes a mention that can be pressed,
 * and one with options takes the form that Discord accepts when it is pasted. One that is not in the picker becomes a
 * message to the bot.
 *
 * @param commandIds Maps each command's name to its id. It is empty until the commands are registered.
 */
export function createCommandRewriter(bot: Bot, botName: string, commandIds: ReadonlyMap<string, string>) {
  function rewriteCommand(code: string, line: string | undefined): string {
    // In a usage line, the names of the options follow in brackets.
    const [command = '', ...placeholders] = line?.split(/ (?=\[)/) ?? [];
    const parsed = bot.parseCommandLine?.(command);
    const spec = bot.commands.find(({ name }) => name === parsed?.name);
    if (!parsed || !spec) return code;
    const name = findPickerName(spec, parsed.subcommand);
    if (name === undefined) return `\`@${botName} ${line}\``;
    const options = [...Object.entries(parsed.options).map(formatOption), ...placeholders];
    const id = commandIds.get(spec.name);
    return id && options.length === 0 ? `{command:${name}:${id}}` : `\`/${[name, ...options].join(' ')}\``;
  }
  const rewriteText = (markdown: string) => markdown.replace(CODE_PATTERN, rewriteCommand);
  const rewriteBlock = (block: MessageBlock): MessageBlock =>
    'markdown' in block ? { ...block, markdown: rewriteText(block.markdown) } : block;
  const rewriteReply = <T extends Reply>(reply: T): T => ({
    ...reply,
    blocks: reply.blocks.map(rewriteBlock),
    privateFollowUp: reply.privateFollowUp?.map(rewriteBlock),
    thread: reply.thread && {
      ...reply.thread,
      firstMessage: reply.thread.firstMessage.map(rewriteBlock),
      firstMessageWithoutThread: reply.thread.firstMessageWithoutThread?.map(rewriteBlock),
    },
  });
  return {
    bot: {
      ...bot,
      getAckMode(event) {
        const mode = bot.getAckMode(event);
        return mode.type === 'form' && mode.form.about
          ? { ...mode, form: { ...mode.form, about: rewriteText(mode.form.about) } }
          : mode;
      },
      async handle(event, onProgress) {
        const reply = await bot.handle(event, (notice) => onProgress?.(rewriteReply(notice)));
        return reply && rewriteReply(reply);
      },
    } satisfies Bot,
    transformers: {
      post: (next, channelRef, reply) => next(channelRef, rewriteReply(reply)),
      edit: (next, posted, reply) => next(posted, rewriteReply(reply)),
      sendDirect: (next, user, reply, isRetry) => next(user, rewriteReply(reply), isRetry),
    } satisfies MessengerTransformers,
  };
}
