/** Cleans what a model wrote. It is apart from the client, which worker threads must not load. */

import { truncateAtWord } from '@quorum/util';

export const MAX_TURN_LENGTH = 3000;

/** Removes the links, mentions, headings and bold type from what a model wrote, and limits its length. */
export const sanitizeTurnText = (text: string): string =>
  truncateAtWord(text.trim(), MAX_TURN_LENGTH)
    .replace(/\*{2,}|_{2,}|^(?:-?#+ +)+/gm, '')
    .replace(/[<@]*(?:<(?=[@#!])|@(?=\w))/g, '')
    .replace(/\]\(/g, '] (')
    .replace(/(?:\b[a-z]{2,10}:\/\/|\bwww\.)\S+/gi, '(link removed)')
    .trim();
