import type { WebChatStore } from '../../../../chat/web-store.ts';
import type { Database } from '../../sql/index.ts';
import { createWebChatFileMethods } from './files.ts';
import { createWebChangeLogMethods } from './log.ts';
import { createWebChatMemberMethods } from './members.ts';
import { createWebChatPersonalDataMethods } from './personal.ts';
import { createWebChatReadMethods } from './reading.ts';
import { createWebChatWriteMethods } from './writing.ts';

/**
 * Stores the web app's chat. Read `log.ts` first: every visible change takes the log's lock and appends to it.
 *
 * @param isErased Says whether there is a record that the user with this id was erased.
 */
export const createWebChatRepository = (
  database: Database,
  isErased: (id: string) => Promise<boolean>,
): WebChatStore => ({
  ...createWebChangeLogMethods(database),
  ...createWebChatReadMethods(database),
  ...createWebChatWriteMethods(database),
  ...createWebChatFileMethods(database),
  ...createWebChatMemberMethods(database, isErased),
  ...createWebChatPersonalDataMethods(database),
});
