/** A menu with more options than a platform allows in one. */

import { truncateAtWord } from '@quorum/util';
import { chunk, compact } from 'es-toolkit';
import { buttons, type MessageBlock, type SelectOption } from '../chat/index.ts';

/** These are Discord's limit on a menu's options, and Slack's on the length of a label. */
export const SELECT_MENU_LIMITS = { options: 25, label: 75 };

interface PagedMenu {
  readonly action: string;
  readonly placeholder: string;
  readonly options: readonly SelectOption[];
  getPageAction(page: number): string;
}

/**
 * Builds one page of a menu, with a button for the next, and with each label cut to one line. Without options, there are no blocks.
 *
 * @param page Counts from 0. The first page follows the last.
 */
export function buildPagedMenu({ options, getPageAction, ...menu }: PagedMenu, page: number): MessageBlock[] {
  const pages = chunk(options, SELECT_MENU_LIMITS.options);
  const index = pages[page] ? page : 0;
  const shown = pages[index]?.map((one) => ({
    ...one,
    label: truncateAtWord(one.label.replace(/\s+/g, ' '), SELECT_MENU_LIMITS.label),
  }));
  const label = `${pages[index + 1] ? 'Next' : 'First'} page (${index + 1} of ${pages.length})`;
  return compact<MessageBlock | false | undefined>([
    shown && { kind: 'select', role: 'compact-menu', ...menu, options: shown },
    pages.length > 1 && buttons({ action: getPageAction(index + 1), label }),
  ]);
}
