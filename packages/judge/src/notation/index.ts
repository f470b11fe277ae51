/** Reads a design’s text against a problem’s brief, without judging it. */

export {
  type Brief,
  type BriefSection,
  countBriefWords,
  createBrief,
  createFollowUpStarter,
  createStarter,
  describeDeepDives,
  listBriefSections,
  summarizeBrief,
} from '../problem/brief.ts';
export { listCompletions } from './complete.ts';
export { extractDesign } from './extract.ts';
export { formatFlowDesign } from './format.ts';
export {
  type ArchitectureGraph,
  buildArchitectureGraph,
  CLIENTS_BOX,
  findStoreName,
  type GraphArrow,
  type GraphBox,
  listFlowArrows,
} from './graph.ts';
export { formatJudgeNotationHelp, NOTATION_HELP } from './help.ts';
export { hasLostLineBreaks } from './mistakes.ts';
export { findEnclosingFlow, findKnownNames, listColumns, listStatements } from './names.ts';
export { normalizeDesign } from './normalize.ts';
export { parseFlowDesign } from './parse.ts';
export { hasProse } from './prose.ts';
export { findLease, flattenStatements, isTableStatement, listAssignments, listConjuncts } from './queries.ts';
export { locateErrors, MAX_DESIGN_LENGTH, readFlowDesign } from './read.ts';
export {
  type Assignment,
  COMPONENT_TYPES,
  type ComponentType,
  type Condition,
  type Expression,
  type Flow,
  type FlowDesign,
  type NotationError,
  type Output,
  type Statement,
  type StatementOf,
  type Table,
  type TableStatement,
} from './syntax.ts';
