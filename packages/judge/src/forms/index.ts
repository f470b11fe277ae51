/**
 * The menus with which an editor changes a design. They have no model of their own, and only edit the text. They ask
 * the parser what may follow each word, so a new clause appears in them automatically. If the parser finds a clause by
 * looking ahead, it must call `offer`.
 */

export {
  type Draft,
  draftCaches,
  draftComponents,
  draftPatterns,
  draftSteps,
  draftTables,
  draftTriggers,
  type PatternDraft,
  updateDefaultName,
} from './drafts.ts';
export {
  addDeclaration,
  addMissingConsumers,
  addSteps,
  findLineForStep,
  moveEntry,
  moveToFlow,
  removeEntry,
  replaceEntry,
  wrapInTransaction,
} from './edit.ts';
export { type Entry, flattenEntries, isOwnLine, listEntries } from './entries.ts';
export { type FormContext, type FormField, type FormPart, LineForm } from './form.ts';
export { formatPhrases, isComplete, type Phrase, splitIntoPhrases } from './phrases.ts';
