import { describe, expect, it } from 'vitest';
import { compileProgram } from '../src/interpreter/program.ts';
import { traceLineage } from '../src/notation/lineage.ts';
import { normalizeDesign } from '../src/notation/normalize.ts';
import { readFlowDesign } from '../src/notation/read.ts';
import { createBrief } from '../src/problem/brief.ts';
import { createSearchBudget } from '../src/problem/budget.ts';
import { parseProblem } from '../src/problem/text/index.ts';
import { searchForViolation } from '../src/search/index.ts';
import { searchSecondUses } from '../src/search/second-uses/index.ts';
import { simulate } from '../src/simulation/index.ts';

function parse(text: string) {
  const { problem, errors } = parseProblem(text);
  expect(errors).toEqual([]);
  return problem!.specification;
}

/** Lists the parts of the Races test that reject a design, each by itself. */
function listRejections(text: string, flows: string): string[] {
  const specification = parse(text);
  const brief = createBrief(specification);
  const { design, errors } = readFlowDesign(brief, `db: postgres, standby\n${flows}`);
  expect(errors).toEqual([]);
  const program = compileProgram(specification, normalizeDesign(brief, design));
  const results = {
    scenarios: searchForViolation(program, specification.scenarios, createSearchBudget()),
    'second uses': searchSecondUses(program, { effort: 0.3 }),
    'random runs': simulate(program, traceLineage(specification, program.design), { seeds: 60 }),
  };
  return Object.entries(results).flatMap(([part, { violation }]) => (violation ? part : []));
}

const ALL_PARTS = ['scenarios', 'second uses', 'random runs'];

const getError = (text: string) => parseProblem(text).errors[0]?.message;

describe('a field that follows the clock', () => {
  const problem = `field minute: is the current minute
operation ping (user, minute): can refuse with busy
when nothing fails "A user gets one ping in each minute."
  for each ping: not exists (other ping with the same user and minute)
  for each refused ping: exists (ping with the same user where minute >= this minute)`;
  const design = `table users in db, key (user)
on ping:
  insert into users (:user, latest = :minute) on conflict do update set latest = :minute where latest < :minute else return busy
  return ok`;

  it('has the same value for the design and for the rules', () => {
    expect(listRejections(problem, design)).toEqual([]);
  });

  it('moves on in every part of the Races test', () => {
    const neverResets = design.replace(/do update .* else/, 'do nothing else');
    expect(listRejections(problem, neverResets)).toEqual(ALL_PARTS);
  });

  it('keeps a value that a scenario states', () => {
    const latePing = `${problem}
scenario "A ping from the minute before arrives late."
  wait 1 s
  A sends ping
  B sends ping (minute = 1)
  A sends ping`;
    const goesBack = design.replace('latest < :minute', 'latest != :minute');
    expect(listRejections(latePing, goesBack)).toContain('scenarios');
    expect(listRejections(latePing.replace(' (minute = 1)', ''), goesBack)).not.toContain('scenarios');
  });

  it.each([
    ['current minute', 'current week', 'Expected'],
    ['current minute', 'current minute, tested with 1 or 2', 'gets its values from the clock'],
    ['can refuse', 'identified by user, can refuse', 'changes with the clock'],
  ])('reports a mistake when "%s" becomes "%s"', (from, to, message) => {
    expect(getError(problem.replace(from, to))).toContain(message);
  });
});

it('tells a rule when a request got its reply', () => {
  const problem = `operation knock (door)
when nothing fails "A reply takes two seconds."
  for each acknowledged knock: reply_time >= time + 1.9 and reply_time < time + 1000`;
  expect(listRejections(problem, 'on knock:\n  wait 2 s\n  return ok')).toEqual([]);
  expect(listRejections(problem, 'on knock:\n  wait 1 s\n  return ok')).toEqual(ALL_PARTS);
});

it('lets a scenario replace a row of the existing data', () => {
  const { scenarios } = parse(`field size: tested with 1
data rooms (room, size)
operation enter (room)
when nothing fails "Entries succeed."
  for each enter: true
scenario "A large room."
  with room = 'hall', with 1 rooms (room = 'hall', size = 9)
  A sends enter`);
  const rooms = scenarios.find(({ isWritten }) => isWritten)!.data!.rooms!;
  expect(rooms.filter(({ room }) => room === 'hall')).toEqual([{ room: 'hall', size: 9 }]);
});
