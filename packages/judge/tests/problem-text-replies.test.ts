import { describe, expect, it } from 'vitest';
import { compileProgram } from '../src/interpreter/program.ts';
import { judgeDesign } from '../src/judge.ts';
import { traceLineage } from '../src/notation/lineage.ts';
import { readFlowDesign } from '../src/notation/read.ts';
import { createBrief } from '../src/problem/brief.ts';
import { parseProblem } from '../src/problem/text/index.ts';
import { simulate } from '../src/simulation/index.ts';

/** Returns the search's verdict, and checks that simulation comes to the same one by itself. */
function judge(text: string, flows: string): string {
  const { problem, errors } = parseProblem(text);
  expect(errors).toEqual([]);
  const { specification } = problem!;
  const source = `db: postgres, standby\n${flows}`;
  const verdict = judgeDesign(specification, source);
  expect(verdict.errors).toEqual([]);
  if (verdict.test === 'Races') {
    const { design } = readFlowDesign(createBrief(specification), source);
    const program = compileProgram(specification, design);
    expect(simulate(program, traceLineage(specification, design)).violation).toBeDefined();
  }
  return verdict.verdict === 'accepted' ? verdict.verdict : verdict.headline;
}

it('pairs up the columns of a reply', () => {
  const problem = `field points: tested with 3 or 5
operation score (game, player, points): identified by game
operation board (): returns player and a number
when nothing fails "Each player has their own total."
  for each board, in the end: every (the reply: number = (select sum(points) from score with the same player))`;
  const design = `table totals in db, key (player)
on score:
  insert into totals (:player, total = :points) on conflict do update set total = total + :points
on board:
  select player, total from totals
  return :player, :total`;
  expect(judge(problem, design)).toBe('accepted');
  expect(judge(problem, design.replace('total + ', ''))).toMatchInlineSnapshot(
    `"A sends \`score\`. C's \`board\` returned player-A, but its \`number\` is 3, and should be 6."`,
  );
});

describe('a value that a client sends back', () => {
  it('can be a cursor', { tags: 'slow' }, () => {
    const problem = `field cursor: tested with 0
operation append (entry, log): identified by entry
operation follow (log, cursor): returns entry and a number, gives cursor
let seen = (select (select entry from the reply where number <= this cursor) from follow with the same log)
when nothing fails "A reader gets each entry once."
  for each follow, in the end: reply = (select entry from append with the same log where entry not in seen)
scenario "B follows a log to which both append."
  A sends append while B sends append then follow
  B sends follow`;
    const design = `table logs in db, key (log)
table entries in db, key (log, position)
on append:
  transaction:
    insert into logs (:log, last = 1) on conflict do update set last = last + 1 returning last
    insert into entries (:log, position = :last, :entry) on conflict do nothing
on follow:
  select entry, position from entries where log = :log and position > :cursor
  return :entry, :position`;
    expect(judge(problem, design)).toBe('accepted');
    expect(judge(problem, design.replace('> :cursor', '>= :cursor'))).toMatchInlineSnapshot(
      `"A sends \`append\`. C's \`follow\` for log-A returned entry-A and entry-C1, but it should be entry-C1."`,
    );
    expect(judge(problem, design.replace('  transaction:\n', ''))).toMatchInlineSnapshot(
      `"B follows a log to which both append. B's \`follow\` for log-1 returned no \`entry\`, but it should be entry-A."`,
    );
  });

  it('can be an ID that the design makes up', () => {
    const problem = `operation paste (body): returns a value, gives code of up to 11 characters
operation show (code): returns body, can refuse with missing
when nothing fails "A code leads to its text."
  for each show: reply = (select body from paste with the same code)
  for each refused show: not exists (paste with the same code)
load 10/s of show, after an earlier paste`;
    const design = `table pastes in db, key (code)
on paste:
  select snowflake() as code
  insert into pastes (:code, :body)
  return :code
on show:
  select body from pastes where code = :code else return missing
  return :body`;
    expect(judge(problem, design)).toBe('accepted');
    expect(judge(problem, design.replace('return :code', 'return :code + 1'))).toMatchInlineSnapshot(
      `"A sends \`paste\`. C's \`show\` for \`code\` 101.0001 was refused with \`missing\`, but A's \`paste\` returned 101.0001 for \`code\` 101.0001."`,
    );
    expect(judge(problem, design.replace('snowflake()', 'uuid()'))).toContain('at most 11 characters');
  });
});

it('sends a response only after its call, but perhaps before the caller has gone on', () => {
  const problem = `operation submit (task): identified by task
operation finish (task): identified by task, only after submit, in response to launch
call launch (task): idempotent
when nothing fails "A task that was launched can finish."
  for each finish: exists (launch with the same task)`;
  const steps = ["  update tasks set status = 'running' where task = :task", '  call launch'];
  const design = `table tasks in db, key (task)
on submit:
  insert into tasks (:task, status = 'new') on conflict do nothing
on finish:
  update tasks set status = 'done' where task = :task and status != 'new' else return early
on change in tasks where status = 'new':\n`;
  const refusable = problem.replace('in response to', 'can refuse with early, in response to');
  expect(judge(refusable, design + steps.join('\n'))).toBe('accepted');
  expect(judge(refusable, design + steps.toReversed().join('\n'))).toMatchInlineSnapshot(
    `"A sends \`submit\` and then \`finish\`. A's \`finish\` was refused with \`early\`, which no requirement allows."`,
  );
});

it('knows when calls and requests happen', () => {
  const problem = `operation remind (note): identified by note
call ring (note): idempotent
when nothing fails "A reminder waits for a minute."
  for each ring: time >= (select time from attempted remind with the same note) + 60`;
  const waitFor = (seconds: number) => `later: queue
on remind:
  send to later after ${seconds} s
on message in later:
  call ring`;
  expect(judge(problem, waitFor(60))).toBe('accepted');
  expect(judge(problem, waitFor(50))).toMatchInlineSnapshot(
    `"A sends \`remind\`. \`ring\` was called for note-A, but its \`time\` is 50 seconds after the start, and should be at least 1 minute after the start."`,
  );
});

it.each([
  ['operation a (x): gives x\nload 1/s of a', /`gives` needs/],
  ['operation a (x)\nalways "A."\n  for each a: exists (the reply)', /needs an enclosing row/],
  ['operation a (x): returns x\nalways "A."\n  for each a: exists (earlier the reply)', /all come at once/],
  ['operation a (x): in response to b\nload 1/s of a', /There is no call `b`/],
])('explains the mistake in %j', (text, expected) => {
  expect(parseProblem(text).errors[0]?.message).toMatch(expected);
});
