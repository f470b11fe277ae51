/**
 * The query layer. Repositories are async functions that use drizzle's query builder, and each is written once for
 * SQLite and Postgres. Start with `database.ts`, then read `tables.ts` and `prepare.ts`.
 *
 * @example
 * export type NoteRepository = ReturnType<typeof createNoteRepository>;
 *
 * export function createNoteRepository(database: Database) {
 *   const { notes } = noteTables(database);
 *   const selectNote = prepareQuery((db) => db.select().from(notes).where(equalsPlaceholder(notes.id)));
 *   return {
 *     get: (id: number) => database.read((db) => fetchFirstRow(selectNote(db, { id }))),
 *     edit: (id: number, change: (text: string) => string) =>
 *       database.transaction(async (tx) => {
 *         await lockRows(tx, notes.id, [id]);
 *         const note = await fetchFirstRow(selectNote(tx, { id }));
 *         if (note) await tx.update(notes).set({ text: change(note.text) }).where(eq(notes.id, id));
 *       }),
 *   };
 * }
 */
export * from './batch.ts';
export type { DatabaseConnection, Transaction } from './connection.ts';
export type * from './database.ts';
export * from './dialect.ts';
export * from './expressions.ts';
export * from './group-commit.ts';
export * from './locks.ts';
export * from './prepare.ts';
export * from './results.ts';
export * from './tables.ts';
