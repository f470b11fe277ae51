/** The menus with which an editor changes a design. They have no model of their own, and only edit the text. */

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
  type Entry,
  findLineForStep,
  flattenEntries,
  listEntries,
  moveEntry,
  moveToFlow,
  removeEntry,
  replaceEntry,
  wrapInTransaction,
} from './edit.ts';
export { type FormContext, type FormField, type FormPart, LineForm } from './form.ts';
export { formatPhrases, isComplete, type Phrase, splitIntoPhrases } from './phrases.ts';
