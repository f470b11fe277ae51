/** The parts of the design lab that run in a browser: parsing, checking, editing and layout, but not simulation or judging. */

export { COMPONENT_SIZES } from '@quorum/judge/catalog';
export {
  addDeclaration,
  addMissingConsumers,
  addSteps,
  type Draft,
  describePart,
  draftCaches,
  draftComponents,
  draftPatterns,
  draftSteps,
  draftTables,
  draftTriggers,
  type Entry,
  type FormContext,
  type FormField,
  type FormPart,
  findLineForStep,
  formatPhrases,
  LineForm,
  listEntries,
  moveEntry,
  moveToFlow,
  type PatternDraft,
  type Phrase,
  removeEntry,
  replaceEntry,
  updateDefaultName,
  wrapInTransaction,
} from '@quorum/judge/forms';
export {
  type Brief,
  COMPONENT_TYPES,
  type ComponentType,
  type Flow,
  type FlowDesign,
  flattenStatements,
  listBriefSections,
  listCompletions,
  NOTATION_HELP,
  type NotationError,
  readFlowDesign,
} from '@quorum/judge/notation';
export { formatHeadroom, formatVerdictTitle, shouldShowCost, summarizeVerdict } from '@quorum/judge/report';
export { type RowChange, TEST_NAMES, type TestName, type Verdict } from '@quorum/judge/verdict';
export { type DiagramPoint, type DiagramRect, placeDiagram } from './diagram/place/index.ts';
export {
  applyDesignEdit,
  applyDesignFix,
  type DesignEdit,
  type EditedDesign,
  isBlankDesign,
} from './edit/index.ts';
export { isImportedDiagram } from './edit/rewrite.ts';
export type { Design, DesignCall, DesignComponent, DesignSettingValue } from './model/design.ts';
export { DESIGN_FAULT_OPTIONS } from './model/fault-description.ts';
export type { ComponentSetting, ComponentSettingDefinitions } from './model/kind.ts';
export { type ComponentKindId, componentKinds, listIneffectiveSettings } from './model/kinds/index.ts';
export { formatDesignSettingValue } from './model/values.ts';
export { DESIGN_CALL_SETTINGS, getCallSettingValues } from './text/call.ts';
export { formatComponentDefinition } from './text/component.ts';
export { applySuggestedCorrections } from './text/corrections.ts';
export { describeDefaultedSettings, formatCallPhrases } from './text/format.ts';
export { listDesignHelpTopics, STARTER_DESIGN_TEXT } from './text/help-topics.ts';
export { looksLikeDrawing } from './text/import/formats.ts';
export { formatInterpretedDesign } from './text/interpretation.ts';
export {
  findComponentKindByAlias,
  formatComponentKind,
  inferComponentKindFromName,
} from './text/kind-names.ts';
export { parseDesign } from './text/parse.ts';
export { listExampleSettingPhrases } from './text/phrases.ts';
export { EXAMPLE_DESIGN_TARGETS, formatDesignTarget } from './text/targets.ts';
export { runStaticDesignChecks } from './verdict/static-checks.ts';
