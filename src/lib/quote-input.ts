import { stripMarkdown } from '@quorum/util';

/** Quotes the start of what someone typed as code, for a message that refuses it. */
export const quoteInput = (input: string): string =>
  `\`${stripMarkdown(input).replace(/\s+/g, ' ').trim().slice(0, 40) || ' '}\``;
