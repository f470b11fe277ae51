/** The parts of the design lab that run in a browser: parsing, checking, editing and layout, but not simulation or judging. */

export { type DiagramPoint, type DiagramRect, placeDiagram } from './diagram/place/index.ts';
export {
  applyDesignEdit,
  applyDesignFix,
  type DesignEdit,
  type EditedDesign,
  isBlankDesign,
} from './edit/index.ts';
export { isImportedDiagram } from './edit/rewrite.ts';
export { COMPONENT_SIZES } from '../../packages/judge/src/catalog.ts';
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
} from '../../packages/judge/src/forms/drafts.ts';
export {
  addDeclaration,
  addMissingConsumers,
  addSteps,
  type Entry,
  findLineForStep,
  listEntries,
  moveEntry,
  moveToFlow,
  removeEntry,
  replaceEntry,
  wrapInTransaction,
} from '../../packages/judge/src/forms/edit.ts';
export { type FormContext, type FormField, type FormPart, LineForm } from '../../packages/judge/src/forms/form.ts';
export { describePart } from '../../packages/judge/src/forms/part-descriptions.ts';
export { formatPhrases, type Phrase } from '../../packages/judge/src/forms/phrases.ts';
export { listCompletions } from '../../packages/judge/src/notation/complete.ts';
export { NOTATION_HELP } from '../../packages/judge/src/notation/help.ts';
export { readFlowDesign } from '../../packages/judge/src/notation/read.ts';
export {
  COMPONENT_TYPES,
  type ComponentType,
  type Flow,
  type FlowDesign,
  flattenStatements,
  type NotationError,
} from '../../packages/judge/src/notation/syntax.ts';
export { type Brief, listBriefSections } from '../../packages/judge/src/problem/brief.ts';
export { formatHeadroom, formatVerdictTitle, shouldShowCost, summarizeVerdict } from '../../packages/judge/src/report.ts';
export { type RowChange, TEST_NAMES, type TestName, type Verdict } from '../../packages/judge/src/verdict.ts';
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
