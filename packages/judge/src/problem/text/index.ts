/**
 * A problem as one text file. It holds no code: the rules are queries, and the scenarios are generated.
 *
 *   reader.ts, parse.ts, parse-queries.ts   Text to declarations (`syntax.ts`).
 *   model.ts, validate.ts                   What follows from the declarations, and what is wrong with them.
 *   outlines.ts, cast.ts                    Who sends what, and with which values.
 *   timings.ts, plan.ts                     When the clock stops, and which requests observe the result.
 *   times.ts                                Fields that follow the clock, and the runs of a schedule.
 *   replies.ts                              What the rules see of a reply, and what a client sends back.
 *   records.ts                              Which requests must have left a row behind.
 *   checker.ts, evaluate.ts, explain.ts     Whether a run satisfies the rules, and if not, why.
 *   scenarios.ts, compile.ts                The `Specification` that the judge takes.
 */
import { formatRoundedCount, listCodeBlocks, normalizeText } from '@quorum/util';
import { sortBy, takeWhile, uniq, uniqBy } from 'es-toolkit';
import { type Completion, CURSOR_MARK } from '../../notation/complete.ts';
import { collectError, NotationSyntaxError, type Slot } from '../../notation/token-reader.ts';
import { MAX_FOLLOW_UPS, type Specification } from '../specification.ts';
import { compileProblem } from './compile.ts';
import { ProblemModel } from './model.ts';
import { readDeclaration } from './parse.ts';
import { type ProblemReader, splitIntoDeclarations, splitIntoVersions } from './reader.ts';
import { type Declaration, type ProblemMessage, ProblemTextError, REPLY } from './syntax.ts';
import { listWarnings, validateDeclaration, validateStructure } from './validate.ts';

export { getModel } from './model.ts';
export { type Expression, isComparison, listOperands } from './syntax.ts';
export type { ProblemMessage, ProblemModel };

export const MAX_PROBLEM_CHARS = 20_000;
const MAX_MESSAGES = 20;

/** A problem with load and no rules, which checks a design's capacity and cost. */
export const PROBLEM_TEMPLATE = `problem "Bookmarks"
operation save (user, link)
operation list (user): returns up to 20 link
load 1,000/s of save
load 20,000/s of list, after an earlier save
`;

export interface ParsedProblem {
  /** This is present exactly if there are no errors. */
  readonly problem?: { readonly title: string; readonly specification: Specification };
  readonly errors: readonly ProblemMessage[];
  readonly warnings: readonly ProblemMessage[];
}

/** Returns the result in a list, or else adds the mistake to `errors`, so that one pass finds them all. */
function attempt<Result>(errors: ProblemMessage[], run: () => Result, reader?: ProblemReader): Result[] {
  try {
    return [run()];
  } catch (error) {
    if (error instanceof ProblemTextError) errors.push({ ...error.at, message: error.message });
    else if (error instanceof NotationSyntaxError && reader)
      errors.push({ ...reader.at, message: error.message });
    else throw error;
    return [];
  }
}

const readDeclarations = (readers: readonly ProblemReader[], errors: ProblemMessage[]): Declaration[] =>
  readers.flatMap((reader) => attempt(errors, () => readDeclaration(reader), reader));

/** Takes a problem out of its Markdown fence, and leaves it on the same lines. */
function removeFence(source: string): string {
  const text = normalizeText(source);
  const block = listCodeBlocks(text).find((one) => /^\s*operation /im.test(one.text));
  return block && /^[^"#\n]*(```|~~~)/m.test(text) ? '\n'.repeat(block.firstLine - 1) + block.text : text;
}

const isSame = (a: Declaration, b: Declaration) => a.kind === b.kind && a.name === b.name;
const isFollowUp = (one: Declaration) => one.kind === 'follow-up';
const isHint = (one: Declaration) => one.kind === 'setting' && one.values.hints !== undefined;

/** Each change replaces the declaration of the same name, or is added. Hints are replaced all together. */
function applyChanges(original: readonly Declaration[], changes: readonly Declaration[]): Declaration[] {
  let declarations = original.filter((one) => !isHint(one) || !changes.some(isHint));
  for (const change of changes) {
    const first = changes.find((one) => isSame(one, change)) ?? change;
    if (first !== change) {
      const advice = change.kind === 'load' ? ' Give each a name, as in `load "large orders": …`.' : '';
      throw new ProblemTextError(`Line ${first.at.line} has declared this already.${advice}`, change.at);
    }
    const index = declarations.findIndex((one) =>
      change.kind === 'drop' ? one.name === change.name : isSame(one, change),
    );
    if (change.kind !== 'drop')
      declarations = index === -1 ? [...declarations, change] : declarations.with(index, change);
    else if (index !== -1) declarations = declarations.toSpliced(index, 1);
    else throw new ProblemTextError('No rule, note, load or scenario above has this sentence.', change.at);
  }
  return declarations;
}

/** Returns the declarations of the original problem, and then for each follow-up, those of the original and its own. */
function readVersions(text: string, errors: ProblemMessage[]): Declaration[][] {
  const versions: Declaration[][] = [];
  for (const readers of splitIntoVersions(text)) {
    const declarations = readDeclarations(readers, errors);
    if (versions.push(declarations) <= MAX_FOLLOW_UPS + 1) continue;
    const at = declarations.find(isFollowUp)?.at;
    if (at) errors.push({ ...at, message: `A problem can have at most ${MAX_FOLLOW_UPS} follow-ups.` });
    break;
  }
  return versions;
}

function createModel(declarations: readonly Declaration[]): ProblemModel {
  const original = takeWhile(declarations, (one) => !isFollowUp(one));
  const model = new ProblemModel(
    applyChanges(applyChanges([], original), declarations.slice(original.length)),
  );
  validateStructure(model);
  return model;
}

/** A follow-up repeats the mistakes of its original. */
const tidy = (messages: readonly ProblemMessage[]) =>
  sortBy(
    uniqBy(messages, (one) => JSON.stringify(one)),
    ['line', 'column'],
  ).slice(0, MAX_MESSAGES);

/**
 * Reads a problem. It never throws, whatever the text. A hostile one can take about a second, so a server must call it in a worker.
 *
 * @param options.isTrusted Skips generating the scenarios to see whether there are too many, which is most of the time.
 * @example
 * const { problem, errors } = parseProblem(problemText);
 * if (problem) console.log(judgeDesign(problem.specification, designText).headline);
 */
export function parseProblem(text: string, { isTrusted = false } = {}): ParsedProblem {
  const errors: ProblemMessage[] = [];
  if (text.length > MAX_PROBLEM_CHARS) {
    const message = `A problem can have at most ${formatRoundedCount(MAX_PROBLEM_CHARS)} characters.`;
    return { errors: [{ line: 1, column: 1, message }], warnings: [] };
  }
  const versions = readVersions(removeFence(text), errors);
  const models = errors.length > 0 ? [] : attempt(errors, () => versions.map(createModel)).flat();
  for (const model of models) {
    for (const one of model.declarations) attempt(errors, () => validateDeclaration(model, one));
  }
  const [original] = models;
  if (!original || errors.length > 0) return { errors: tidy(errors), warnings: [] };

  // Copying a specification would generate its scenarios.
  const followUps = models.flatMap((model) =>
    model.list('follow-up').map(({ name, change }) => Object.assign(compileProblem(model), { name, change })),
  );
  const specification = Object.assign(compileProblem(original), followUps.length > 0 ? { followUps } : {});
  if (!isTrusted) attempt(errors, () => [specification, ...followUps].map(({ scenarios }) => scenarios));
  if (errors.length > 0) return { errors, warnings: [] };
  const title = original.list('problem')[0]?.title ?? 'Untitled problem';
  return {
    problem: { title, specification },
    errors,
    warnings: tidy(models.flatMap((one) => [...listWarnings(one)])),
  };
}

/**
 * Suggests what can be typed at a position. The grammar itself says what it expects there.
 *
 * @returns The options, each of which replaces the text from `from` to the cursor. They are not filtered by that text.
 */
export function listProblemCompletions(
  text: string,
  offset: number,
): { from: number; options: Completion[] } {
  const from = offset - (/(?:\B:)?\w*$/.exec(text.slice(Math.max(0, offset - 60), offset))?.[0].length ?? 0);
  const reader =
    text.length <= MAX_PROBLEM_CHARS && splitIntoDeclarations(text.slice(0, from) + CURSOR_MARK).at(-1);
  const errors: NotationSyntaxError[] = [];
  if (reader) attempt([], () => collectError(errors, () => readDeclaration(reader)));
  const expected = errors[0]?.unexpected;
  if (expected?.token?.value !== CURSOR_MARK) return { from, options: [] };

  const model = new ProblemModel(
    readDeclarations(splitIntoDeclarations(text.slice(0, from) + text.slice(offset)), []),
  );
  const { fieldNames, operations, calls } = model;
  const candidates: Partial<Record<Slot, [Completion['kind'], readonly string[]]>> = {
    'a field': ['column', [...fieldNames, ...(expected.slots.includes('a :name') ? [REPLY] : [])]],
    'a :name': ['name', fieldNames.map((name) => `:${name}`)],
    'a table': ['table', model.listTables().map(({ name }) => name)],
    'an operation': ['operation', [...operations.keys()]],
    'a call': ['call', [...calls.keys()]],
    'a reply': ['reply', model.list('operation').flatMap(({ refusals = [] }) => refusals)],
  };
  const groups = [
    ...uniq(expected.slots).map((slot) => candidates[slot] ?? (['keyword', []] as const)),
    ['keyword', expected.keywords.filter((keyword) => /^\w/.test(keyword))] as const,
  ];
  return {
    from,
    options: groups.flatMap(([kind, labels]) => uniq(labels).map((label) => ({ label, kind }))),
  };
}
