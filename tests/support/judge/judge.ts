/** Loads the judged problems, and makes random designs for them. */

import { judgeDesign } from '@quorum/judge';
import type { Flow } from '@quorum/judge/notation';
import {
  createBrief,
  findKnownNames,
  listColumns,
  listStatements,
  readFlowDesign,
} from '@quorum/judge/notation';
import type { Specification } from '@quorum/judge/problem';
import {
  compileProgram,
  createSearchBudget,
  SearchLimitError,
  searchForViolation,
  ValueKindError,
} from '@quorum/judge/races';
import { pickRandom } from '@quorum/sim';
import { uniq } from 'es-toolkit';
import {
  type JudgedProblem,
  listJudgedProblemIds,
  listTutorialIds,
  loadJudgedProblem,
} from '../../../src/content/problems/judged.ts';
import { chooseSweepSize } from '../runner/sweep.ts';

/** Judges a design with a sample of the random runs, or with all of them in `npm run test:full`. */
export const judgeSampled = (specification: Specification, text: string) =>
  judgeDesign(specification, text, {
    effort: chooseSweepSize({ quick: 0.02, full: 1 }),
    alwaysFinishesRaces: true,
  });

export const loadAllJudgedProblems = (): Promise<JudgedProblem[]> =>
  Promise.all(
    [...listTutorialIds(), ...listJudgedProblemIds()].map(async (id) => (await loadJudgedProblem(id))!),
  );

/** A replacement in a design's text, in which `$&` stands for what is replaced. */
export type Edit = readonly [from: string, to: string];

/** Loads a listed design with some of its text replaced. */
export async function loadEdited(problem: string, name: string, ...edits: Edit[]) {
  const { specification, designs } = (await loadJudgedProblem(problem))!;
  let { text } = designs.find((design) => design.name === name)!;
  for (const [from, to] of edits) {
    if (!text.includes(from)) throw new Error(`${problem}/${name} does not contain: ${from}`);
    text = text.replace(from, to);
  }
  return { specification, text };
}

/** Judges an edited design as `judgeSampled` does. */
export async function judgeEdited(problem: string, name: string, ...edits: Edit[]) {
  const { specification, text } = await loadEdited(problem, name, ...edits);
  return judgeSampled(specification, text);
}

/** Judges an edited design with the whole search, for a mistake that a smaller one can miss. */
export async function judgeEditedInFull(problem: string, name: string, ...edits: Edit[]) {
  const { specification, text } = await loadEdited(problem, name, ...edits);
  return judgeDesign(specification, text, { alwaysFinishesRaces: true });
}

/** Lists copies of a design in which one flow does nothing but give one of these replies. */
export const listEmptiedDesigns = (text: string, replies: readonly string[] = ['ok']): string[] =>
  [...text.matchAll(/^((?:on|every) .*:\n)(?: .*\n?)+/gm)].flatMap(([flow, header]) =>
    replies.map((reply) => text.replace(flow, `${header}  return ${reply}\n`)),
  );

/** Runs only the Races test. It returns undefined if the text has a mistake. */
export function searchRaces(
  specification: Specification,
  text: string,
  isReduced = true,
): { outcome: 'passes' | 'fails' | 'too large'; stateCount: number } | undefined {
  const { design, errors } = readFlowDesign(createBrief(specification), text);
  if (errors.length > 0) return undefined;
  try {
    const { violation, stateCount } = searchForViolation(
      compileProgram(specification, design),
      specification.scenarios,
      createSearchBudget(),
      { isReduced },
    );
    return { outcome: violation ? 'fails' : 'passes', stateCount };
  } catch (error) {
    if (error instanceof ValueKindError) return undefined;
    if (!(error instanceof SearchLimitError)) throw error;
    return { outcome: 'too large', stateCount: 0 };
  }
}

/**
 * Keeps the components, tables and triggers of a right design, and fills its flows by choosing at random from the
 * menus that an editor would offer. The menus are generous: a column is mostly given the name that matches it.
 */
export function createRandomDesign(
  specification: Specification,
  rightText: string,
  random: () => number,
): string {
  const brief = createBrief(specification);
  const { design } = readFlowDesign(brief, rightText);
  const choose = <Option>(options: readonly Option[]) => pickRandom(options, random)!;
  const maybe = (text: string) => choose([text, '']);
  const constants = uniq([
    '0',
    '1',
    'now',
    ...(rightText.replace(/#.*/g, '').match(/'\w+'|now \+ \d+ \w+/g) ?? []),
  ]);
  const queues = listStatements(design).flatMap((statement) =>
    statement.verb === 'send' ? statement.queue : [],
  );

  function createStatements(flow: Flow): string[] {
    const names = [
      ...(findKnownNames(brief, design).fromTrigger.get(flow) ?? []),
      ...listColumns(design, flow.forEachRow?.table ?? ''),
    ];
    const chooseName = () => `:${choose(names)}`;
    const chooseValue = (column: string) =>
      names.includes(column) && random() < 0.9 ? `:${column}` : choose(constants);
    const refusals =
      flow.trigger.kind === 'operation' ? (brief.operations[flow.trigger.operation]?.refusals ?? []) : [];
    const chooseExit = () => ` else return ${choose(['ok', ...refusals])}`;
    let lastRead: string | undefined;

    const statements = Array.from({ length: 1 + Math.floor(random() * (flow.statements.length + 1)) }, () => {
      const { name: table, key } = choose(design.tables);
      const others = listColumns(design, table).filter((column) => !key.includes(column));
      const column = choose(others.length > 0 ? others : key);
      const assign = (one: string) => `${one} = ${chooseValue(one)}`;
      const where = `where ${key
        .slice(0, choose([1, key.length]))
        .map(assign)
        .join(' and ')}${maybe(` and ${column} ${choose(['=', '!=', '<', '>'])} ${chooseValue(column)}`)}`;
      const call = choose(Object.keys(brief.calls));
      const verb = choose([
        'insert',
        'select',
        'delete',
        ...(others.length > 0 ? ['update'] : []),
        ...(call ? ['call'] : []),
        ...(queues.length > 0 ? ['send'] : []),
      ]);
      if (verb === 'insert')
        return `insert into ${table} (${[...key, ...others].map(assign).join(', ')})${choose([' on conflict do nothing', ' on conflict do update', chooseExit()])}`;
      if (verb === 'update')
        return `update ${table} set ${column} = ${choose([chooseValue(column), `${column} + 1`, `${column} - 1`])} ${where}${maybe(chooseExit())}`;
      if (verb === 'delete') return `delete from ${table} ${where}${maybe(chooseExit())}`;
      if (verb === 'call')
        return `call ${call}${maybe(` idempotency key ${chooseName()}`)}${maybe(chooseExit())}`;
      if (verb === 'send') return `send to ${choose(queues)}`;
      lastRead = choose([column, 'count']);
      return `select ${lastRead === 'count' ? 'count(*)' : column} from ${table} ${where}${maybe(chooseExit())}`;
    });
    // Every queue and column keeps a writer, so that most designs get past the check of their text.
    const sends = flow.statements
      .filter(({ verb, text }) => verb === 'send' && !statements.includes(text))
      .map(({ text }) => text);
    return [...statements, ...sends, `return ${lastRead ? choose([`:${lastRead}`, 'ok']) : 'ok'}`];
  }

  const lines = rightText.split('\n');
  const declarations = lines
    .slice(0, (design.flows[0]?.line ?? 1) - 1)
    .filter((line) => !line.startsWith('#'));
  return [
    ...declarations,
    ...design.flows.flatMap((flow) => [
      lines[flow.line - 1],
      ...createStatements(flow).map((statement) => `  ${statement}`),
    ]),
  ].join('\n');
}
