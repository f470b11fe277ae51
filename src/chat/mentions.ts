import type { Reply } from './index.ts';

/** Lists the IDs of the users and roles that a reply's `mention` blocks name. */
export const listMentions = ({ blocks }: Reply): string[] =>
  blocks.flatMap((block) =>
    block.kind === 'mention' ? block.users.map(({ id }) => id).concat(block.group ?? []) : [],
  );

/** Removes every mention of the bot from a message. Other whitespace is kept, because a design's indentation matters. */
export const removeMention = (message: string, mention: RegExp): string =>
  message
    .split(mention)
    .map((part) => part.trim())
    .filter((part) => part !== '')
    .join(' ');
