/** How `on timeout` is read, written, completed, edited and read back. */
import { LineForm, listEntries, removeEntry } from '@quorum/judge/forms';
import { createBrief, formatFlowDesign, listCompletions, readFlowDesign } from '@quorum/judge/notation';
import { parseProblem } from '@quorum/judge/problem-text';
import { createReadback, formatReadback, summarizeDesign } from '@quorum/judge/readback';
import { describe, expect, it } from 'vitest';

const { specification } = parseProblem(`
problem "Donations"
operation give (gift): identified by gift, can refuse with declined
call charge (gift): to bank, accepts an idempotency key, can be refused
call note (gift): to bank, idempotent
always "A gift is charged at most once."
  for each charge: not exists (earlier charge with the same gift)
load 10/s of give`).problem!;
const given = createBrief(specification);
const brief = {
  ...given,
  calls: { ...given.calls, charge: { ...given.calls.charge!, returns: ['receipt'] } },
};

const toFlow = (steps: string) => `on give:\n${steps.replace(/^/gm, '  ')}`;
const listErrors = (steps: string) =>
  readFlowDesign(brief, toFlow(steps)).errors.map(({ message }) => message);

function read(steps: string) {
  const { design, errors } = readFlowDesign(brief, toFlow(steps));
  expect(errors).toEqual([]);
  return design;
}
const format = (steps: string) => formatFlowDesign(read(steps)).replace('api: service', '').trim();

const USUAL =
  'call charge\n  else return declined\n  on timeout:\n    call note\n    return retry\nreturn ok';

describe('reading', () => {
  it.each([
    USUAL,
    'call charge else return declined on timeout: call note; return retry\nreturn ok',
    'call charge on timeout: call note; return retry else return declined\nreturn ok',
    'call charge else return declined else on timeout call note; return retry\nreturn ok',
    'call charge else return declined\non time out: call note; return retry\nreturn ok',
    'call charge else return declined\n  on timeout\n    call note\n    return retry\nreturn ok',
    'call charge else\n  return declined\non timeout:\n  call note\n  return retry\nreturn ok',
    'call charge\n  else:\n    return declined\n  on timeout:\n    call note\n    return retry\nreturn ok',
    'call charge\n  on timeout:\n    call note\n    return retry\n  else:\n    return declined\nreturn ok',
    'call charge\n  on timeout:\n    call note\n    return retry\nelse return declined\nreturn ok',
    'call charge on timeout:\n  call note\n  return retry\nelse return declined\nreturn ok',
    'CALL charge ELSE RETURN declined;\nON TIMEOUT: CALL note; RETURN retry;\nRETURN ok;',
  ])('takes %j for the same call', (steps) => {
    expect(format(steps)).toBe(
      toFlow('call charge else return declined\n  on timeout: call note; return retry\nreturn ok'),
    );
  });

  it.each([
    'call charge else return ok\n  on timeout: return retry',
    'call charge else call note\n  on timeout: return retry',
    'call charge else\n  call note\n    on timeout: return retry\n  return declined\non timeout: return retry',
    'call charge\n  on timeout:\n    call charge else return declined\n      on timeout: return retry',
    'if :gift = 1:\n  call charge\n    on timeout: return retry\nelse:\n  call note',
  ])('keeps each branch with its own statement in %j', (steps) => {
    expect(format(steps)).toBe(toFlow(steps));
  });

  it('lets a bare `return` end the `else`', () => {
    expect(format('call charge else return on timeout: return retry')).toBe(
      toFlow('call charge else return ok\n  on timeout: return retry'),
    );
  });

  it('knows what a call returns only where it has answered', () => {
    expect(listErrors('call charge on timeout: return retry\nreturn :receipt')).toEqual([]);
    expect(listErrors('call charge on timeout: call charge\nreturn :receipt')).toEqual([]);
    for (const steps of ['on timeout: return :receipt', 'on timeout: call note\nreturn :receipt'])
      expect(listErrors(`call charge ${steps}`)).toEqual([
        expect.stringContaining("doesn't know `:receipt`"),
      ]);
  });

  it.each([
    ['call charge\nif timeout: return retry', 'put `on timeout:`'],
    ['call charge\nif timed out:\n  return retry', 'put `on timeout:`'],
    ['call charge\ncatch timeout:\n  return retry', 'put `on timeout:`'],
    ['call charge timeout 5 s', 'It takes no duration'],
    ['call charge on timeout 5 s: return retry', '`on timeout` takes no duration'],
    ['call charge\n  on timeout: 5 s', '`on timeout` takes no duration'],
    ['call charge\n  on timeout after 5 s: return retry', '`on timeout` takes no duration'],
    ['call charge else return declined; on timeout: return retry', 'Leave out the semicolon'],
    ['select 1 from gifts where gift = :gift on timeout: return retry', 'belongs right after a `call`'],
    ['call charge else if timeout return retry', 'put `on timeout:`'],
    ['on timeout:\n  return retry', 'belongs right after a `call`'],
    ['select 1 as n\n  on timeout: return retry', 'belongs right after a `call`'],
    ['select 1 as n on timeout: return retry', 'belongs right after a `call`'],
    ['if :gift = 1: call charge on timeout: return retry', 'belongs right after a `call`'],
    ['call charge on timeout: call charge else return declined', 'cannot branch'],
    ['call charge on timeout: return retry\non timeout: return ok', 'only one `on timeout`'],
    ['call charge on timeout: return lost', 'has no reply `lost`'],
    ['call charge\n  on timeout:\nreturn ok', 'needs at least one step'],
  ])('explains %j', (steps, message) => {
    expect(listErrors(steps)).toEqual([expect.stringContaining(message)]);
  });

  it.each([
    ['call charge else return on timout: return', 'Did you mean `timeout`?'],
    ['call charge\n  else return\n  on timout: return', 'Did you mean `timeout`?'],
    ['call charge\n  else return\n  on timout:\n    return', 'Did you mean `timeout`?'],
    ['call charge on timeout: retry', 'Write `return retry`'],
    ['call charge\n  on timeout:\n    retry', 'Write `return retry`'],
    ['call charge else retry', 'Write `return retry`'],
  ])('corrects %j', (steps, message) => {
    expect(listErrors(steps)).toEqual([expect.stringContaining(message)]);
  });

  it.each(['  if timeout: return', 'on timeout: return'])('reports %j once', (line) => {
    const { errors } = readFlowDesign(brief, `on give:\n  call charge\n${line}`);
    expect(errors).toEqual([{ line: 3, message: expect.not.stringContaining('The same goes') }]);
  });

  it('mentions `wait` only if the clause follows one', () => {
    expect(listErrors('select 1 as n on timeout: return')).toEqual([expect.not.stringContaining('wait')]);
    for (const gap of [' ', '\n'])
      expect(listErrors(`wait for paid up to 1 h${gap}on timeout: return`)).toEqual([
        expect.stringContaining('A `wait` that runs out'),
      ]);
  });

  it('asks for a clause at the margin to be indented', () => {
    const { errors } = readFlowDesign(brief, 'on give:\n  call charge\non timeout:\n  return retry');
    expect(errors[0]).toEqual({ line: 3, message: 'Indent `on timeout` below its `call`.' });
  });
});

it.each(['call charge ', 'call charge else return declined ', 'call charge\n  on '])(
  'suggests the clause after %j',
  (steps) => {
    const text = toFlow(steps);
    const labels = listCompletions(brief, text, text.length).options.map(({ label }) => label);
    expect(labels).toContain(steps.endsWith('on ') ? 'timeout' : 'on timeout');
  },
);

describe('menus', () => {
  const context = { brief, design: read(USUAL), line: 2 };

  it('show a call and its branches as one entry', () => {
    const [call, reply] = listEntries(toFlow(USUAL))[0]!.children;
    expect(call?.text).toBe('call charge else return declined on timeout: call note; return retry');
    expect(reply?.text).toBe('return ok');
    expect(new LineForm(context, call!.text).isValid).toBe(true);
    expect(removeEntry(toFlow(USUAL), call!)).toBe(toFlow('return ok'));
  });

  it('offer nothing in place of the clause after a bare `return`', () => {
    const fields = new LineForm(context, 'call charge else return on timeout: return retry').listFields();
    expect(fields.find(({ text }) => text.startsWith('on'))?.options).toEqual([{ text: 'on timeout' }]);
  });

  it('keep the clause apart from the reply before it', () => {
    const fields = new LineForm(context, 'call charge else return ok on timeout: return retry').listFields();
    const offering = fields.filter(({ options }) => options.some(({ text }) => text === 'on timeout'));
    expect(offering.map(({ text }) => text)).toEqual(['on timeout']);
  });

  it('add and remove the clause', () => {
    const line = 'call charge else return declined';
    const results = (parts: { title: string; result: string }[]) =>
      parts.filter(({ title }) => title === 'Timeout handling').map(({ result }) => result);
    const added = `${line} on timeout: return retry`;
    expect(results(new LineForm(context, line).listAdditions())).toContain(added);
    expect(results(new LineForm(context, added).listRemovals())).toEqual([line]);
  });
});

it('reads the clause back', () => {
  const readback = formatReadback(createReadback(brief, read(USUAL)));
  expect(readback).toContain('2. If the call in step 1 times out, it takes these steps instead of the rest:');
  expect(readback).toContain('may never arrive');
  expect(JSON.stringify(summarizeDesign(brief, read(USUAL)))).toContain(
    'If that call times out, call `note`',
  );
});
