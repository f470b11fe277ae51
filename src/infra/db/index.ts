/**
 * The database: one SQLite file by default, or Postgres. This folder has the query layer and the repositories that the
 * bot framework and every feature share (learners, the inbox, threads, ratings, and the adapters' own data). Each
 * feature keeps its own in its `store/` folder, and `src/app/store` assembles them. One file holds a concept's types,
 * tables and queries, and a repository's type is derived from its factory.
 *
 * The current time is always an argument, in epoch milliseconds. A write is on disk when its promise resolves. A
 * callback that is passed to a repository must be pure, because it may run more than once.
 */

export type * from './repositories/deliveries.ts';
export type * from './repositories/learners.ts';
export type * from './repositories/model-usage.ts';
export type * from './repositories/outbox.ts';
export { ONLY_MESSAGE } from './repositories/outbox.ts';
export type * from './repositories/ratings.ts';
export type * from './repositories/saved-replies.ts';
export type * from './repositories/sharing-stops.ts';
export type * from './repositories/threads.ts';
export type * from './repositories/workspaces.ts';
export * from './scope.ts';
export type { TransactionalStore } from './sql/shared-transaction.ts';

/**
 * The database cannot be opened. The message is one line for the operator, worded to follow the name of the
 * setting.
 */
export class DatabaseOpenError extends Error {}

/** The database URL is malformed. The message says what it must be. */
export class DatabaseUrlError extends DatabaseOpenError {}

export const isPostgresUrl = (url: string): boolean => /^postgres(ql)?:/.test(url);

/**
 * Removes the user, password and options from a database URL, even a malformed one, so that it is safe to
 * display.
 */
export const redactDatabaseUrl = (url: string): string =>
  url.startsWith('file:')
    ? url
    : url
        .replace(/[?\s]?\w+=[^@]*$|password=.*/is, '')
        .replace(/^(\w+:\/\/)?.*@/s, '$1')
        .replace(/\?.*/s, '');
export type { DraftRepository } from './repositories/drafts.ts';
