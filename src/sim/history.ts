/** Histories of client operations and the checkers that judge them. */
export { type Causes, causal } from './histories/causal.ts';
export { linearizable } from './histories/linearizable.ts';
export { type Model, type ModelName, modelNames, models } from './histories/models.ts';
export { type Culprit, type Judgement, type Op, words } from './histories/operation.ts';
export { parseHistory } from './histories/parse.ts';
export { sequential } from './histories/sequential.ts';
export { guarantees, type SessionGuarantee, sessionGuarantee } from './histories/sessions.ts';
export { historyOf } from './reading.ts';
