import { describe, expect, it } from 'vitest';
import { compileProgram } from '../src/interpreter/program.ts';
import { traceLineage } from '../src/notation/lineage.ts';
import { normalizeDesign } from '../src/notation/normalize.ts';
import { readFlowDesign } from '../src/notation/read.ts';
import { createBrief } from '../src/problem/brief.ts';
import { createSearchBudget } from '../src/problem/budget.ts';
import { START_TIME } from '../src/problem/specification.ts';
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

it('rounds a number down with `floor`', () => {
  const problem = (whole: number) => `field size: tested with 7
operation cut (size)
when nothing fails "It is about half."
  for each cut: floor(size / 2) = ${whole}`;
  expect(listRejections(problem(3), 'on cut:\n  return ok')).toEqual([]);
  expect(listRejections(problem(4), 'on cut:\n  return ok')).toContain('scenarios');
  expect(getError(problem(3).replace('size / 2', "'big'"))).toContain('must be a number');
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

describe('a schedule', () => {
  const problem = `field start: tested with now + 1 min
operation add (job, start): identified by job
call fire (job, due): to runner
schedule run (due): for each add, every 10 min from start
always "Only runs that are due fire."
  for each fire: exists (attempted run with the same job and due)
when nothing fails "A run fires within 30 seconds."
  for each acknowledged run, within 30 s: exists (fire with the same job and due)`;
  const design = `table jobs in db, key (job), index (due)
on add:
  insert into jobs (:job, due = :start) on conflict do nothing
  return ok
every 5 s, for each row in jobs where due <= now:
  call fire
  update jobs set due = due + 10 min where job = :job and due = :due`;

  it('is met by work that never finishes', () => {
    expect(listRejections(problem, design)).toEqual([]);
    expect(parse(problem).scenarios.map(({ withinSeconds }) => withinSeconds)).toEqual([90, 690]);
  });

  it.each([
    ['skips the second run', 'due + 10 min', 'due + 20 min'],
    ['adds a run', 'due + 10 min', 'due + 5 min'],
    ['fires early', 'due <= now', 'due <= now + 10 s'],
    ['fires late', 'due <= now', 'due <= now - 1 min'],
  ])('rejects a design that %s, in every part of the Races test', (_, from, to) => {
    expect(listRejections(problem, design.replace(from, to))).toEqual(ALL_PARTS);
  });

  it('counts a start from its request, so that it never lies in the past', () => {
    const late = `${problem}
scenario "A job is added after an hour, and again a little later."
  wait 1 h
  A sends add
  wait 10 s
  A sends add`;
    const keepsNewJobs = design.replace('  insert', '  if :start < now - 1 h: return ok\n  insert');
    expect(listRejections(late, keepsNewJobs)).toEqual([]);
    const { before, clients } = parse(late).scenarios.find(({ isWritten }) => isWritten)!;
    const fields = { start: START_TIME + 3660 };
    expect([before![0]![1], clients[0]![1]]).toMatchObject([{ fields }, { fields }]);
  });

  it('follows as many runs as it says', () => {
    const stopsAfterTwo = design
      .replace('due = :start', 'due = :start, last = :start + 10 min')
      .replace('  call fire', '  if :due > :last: return\n  call fire');
    const longer = problem.replace('from start', 'from start, followed for 3 runs');
    expect(listRejections(problem, stopsAfterTwo)).not.toContain('scenarios');
    expect(listRejections(longer, stopsAfterTwo)).toContain('scenarios');
  });

  it('lets slow work overlap the next tick only if it outlasts the period', () => {
    const once = `${problem.replace('to runner', 'to runner, p99 3 s')}
when nothing fails "A run fires once."
  for each fire: not exists (other fire with the same job and due)
scenario "Two jobs are due two seconds apart.": nothing fails
  A sends add
  B sends add (start = now + 62 s)`;
    expect(listRejections(once, design)).toEqual([]);
    expect(listRejections(once, design.replace('every 5 s', 'every 1 s'))).toContain('scenarios');
  });

  it.each([
    [', within 30 s', ', in the end', 'never finishes'],
    [', within 30 s', '', 'when it comes due'],
    [
      'acknowledged run, within 30 s: exists (fire with the same job and due)',
      'add: true',
      'No check says when a run is late',
    ],
    [': identified by job', '', 'must be `identified by`'],
    ['now + 1 min', 'now - 1 min', 'The first run needs times'],
    ['from start', 'from due', '`add` has no field `due`'],
    ['run (due)', 'run (start)', 'gets its values from the schedule'],
    ['every 10 min', 'every 10 ms', 'at least a second apart'],
    ['always', 'schedule other_run (due): for each add, every 1 h from start\nalways', 'only one schedule'],
  ])('reports a mistake when "%s" becomes "%s"', (from, to, message) => {
    expect(getError(problem.replace(from, to))).toContain(message);
  });
});

it('records no times in runs with a fault, unless a rule for those needs them', () => {
  const listTimedCalls = (holds: string) =>
    parse(`field start: tested with now
operation add (job, start): identified by job
call fire (job, due): to runner
schedule run (due): for each add, every 1 h from start, followed for 1 run
always "A run fires."
  for each acknowledged run, within 30 min: exists (fire with the same job and due)
${holds} "No run fires early."
  for each fire: time >= due`)
      .scenarios.filter(({ rules }) => rules.some((rule) => rule.holds === 'always'))
      .map(({ timedCalls }) => timedCalls);
  expect(listTimedCalls('when nothing fails')).toEqual([[]]);
  expect(listTimedCalls('always')).toEqual([['fire']]);
});
