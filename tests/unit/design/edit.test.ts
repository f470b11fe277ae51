import { getElementOrThrow, requireDefined } from '@quorum/util';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { applyDesignEdit, applyDesignFix, type DesignEdit } from '../../../src/design/edit/index.ts';
import { loadDesignLibrary } from '../../../src/design/examples/library.ts';
import type { Design } from '../../../src/design/model/design.ts';
import { type ComponentKindId, componentKinds } from '../../../src/design/model/kinds/index.ts';
import { formatDesign } from '../../../src/design/text/format.ts';
import { parseDesign } from '../../../src/design/text/parse.ts';
import { sampleSweep } from '../../support/sweep.ts';

const parse = (text: string): Design => requireDefined(parseDesign(text).design, text);

const TEXT = `Shop
# Black Friday figures
users: client, 2k rps

  shop: service, 4 instances, 10ms # measured
shop db: Postgres; redis: 80% hit rate
users --> shop --> redis
shop --> shop db: cache miss, timeout 200ms // too tight?
p99 for users < 200 ms
four nines`;

it.each<[DesignEdit, string, string]>([
  [{ type: 'set-component', name: 'shop', setting: 'instances', value: '8' }, '4 instances', '8 instances'],
  [{ type: 'set-component', name: 'shop', setting: 'processingTime', value: '' }, ', 10ms', ''],
  [{ type: 'set-component', name: 'users', setting: 'requestRate', value: '500' }, '2k rps', '500/s'],
  [
    { type: 'set-component', name: 'shop db', setting: 'replicas', value: '2' },
    'Postgres',
    'Postgres, 2 replicas',
  ],
  [{ type: 'add-component', kind: 'queue' }, 'hit rate', 'hit rate\nqueue: queue'],
  [{ type: 'set-call', index: 2, setting: 'timeout', value: '1 s' }, 'timeout 200ms', 'timeout 1 s'],
  [
    { type: 'set-call', index: 0, setting: 'retries', value: '2' },
    'users --> shop --> redis',
    'users -> shop: 2 retries\nshop -> redis',
  ],
  [{ type: 'remove-call', index: 2 }, 'shop --> shop db: cache miss, timeout 200ms ', ''],
  [{ type: 'add-call', from: 'users', to: 'redis' }, 'tight?', 'tight?\nusers -> redis'],
  [{ type: 'set-target', index: 1, value: 'availability 99%' }, 'four nines', 'availability 99%'],
  [{ type: 'set-target', index: 2, value: 'no data loss' }, 'four nines', 'four nines\nno data loss'],
])('changes only what %j is about', (edit, before, after) => {
  expect(applyDesignEdit(TEXT, edit)).toEqual({ text: TEXT.replace(before, after) });
});

it('renames a component everywhere, but not the longer names that contain its name', () => {
  const edit = { type: 'rename-component', name: 'shop', newName: 'api' } as const;
  const text = `${TEXT}\nshop gets 10x slower at 20 s`;
  expect(applyDesignEdit(text, edit)).toEqual({ text: text.replace(/shop(?! db)/g, 'api') });
});

it('keeps a type that was inferred from a name, and a component that only a deleted call mentioned', () => {
  const renamed = applyDesignEdit('redis: 2 instances', {
    type: 'rename-component',
    name: 'redis',
    newName: 'hot items',
  });
  expect(renamed).toEqual({ text: 'hot items: cache, 2 instances' });
  const edited = applyDesignEdit('api: service\napi -> mysql', { type: 'remove-call', index: 0 });
  expect(edited).toEqual({ text: 'api: service\nmysql: database' });
});

it('puts a call to a cache before the call to the data store, which then happens only on a miss', () => {
  const text = 'u: client\napi: 2 instances\nu -> api -> mysql\nredis: cache';
  expect(applyDesignEdit(text, { type: 'add-call', from: 'api', to: 'redis' })).toEqual({
    text: text.replace('-> mysql', '-> redis\napi -> mysql: on a miss'),
  });
  const writer = text.replace('-> mysql', '\napi -> mysql: on writes');
  expect(applyDesignEdit(writer, { type: 'add-call', from: 'api', to: 'redis' }).text).not.toContain('miss');
});

it('says so when an edit changes anything else', () => {
  expect(applyDesignEdit(TEXT, { type: 'remove-component', name: 'users' }).notice).toContain(
    'SLOs for `users`',
  );
  const converted = applyDesignEdit('flowchart LR\nusers --> api --> db[(orders)]', {
    type: 'add-component',
    kind: 'cache',
  });
  expect(converted.notice).toContain('rewritten in the standard notation');
  expect(parse(converted.text).components).toHaveLength(4);
});

it.each<[DesignEdit, RegExp]>([
  [{ type: 'rename-component', name: 'shop', newName: 'Redis' }, /already a component/],
  [{ type: 'rename-component', name: 'shop', newName: 'a -> b' }, /without arrows/],
  [{ type: 'rename-component', name: 'shop', newName: '' }, /up to 60 characters/],
  [{ type: 'set-component', name: 'shop', setting: 'instances', value: 'lots' }, /`lots`: /],
  [{ type: 'set-target', index: 0, value: 'be quick' }, /p99 < 300 ms/],
])('rejects %j', (edit, message) => {
  expect(() => applyDesignEdit(TEXT, edit)).toThrow(message);
});

it('adds a component of every type, starting from an empty text', () => {
  const kinds = Object.keys(componentKinds) as ComponentKindId[];
  const text = kinds.reduce(
    (current, kind) => applyDesignEdit(current, { type: 'add-component', kind }).text,
    '',
  );
  expect(parse(text).components.map(({ kind }) => kind)).toEqual(kinds);
});

it('applies a suggested fix in the author’s wording', () => {
  const fixed = formatDesign(parse(TEXT)).replace('4 instances', '9 instances');
  expect(applyDesignFix(TEXT, fixed)).toEqual({ text: TEXT.replace('4 instances', '9 instances') });
});

it('refuses a short text that multiplies into too many calls', () => {
  const { diagnostics } = parseDesign(`a: service\n${'a, '.repeat(300)}a -> ${'b, '.repeat(300)}b`);
  expect(diagnostics[0]?.message).toContain('at most 1,000 calls');
});

describe('on the reference designs', () => {
  const texts = sampleSweep(loadDesignLibrary().references, 4).flatMap(({ first, working }) => [
    first.text,
    working.text,
  ]);

  /** Returns an edit of each type, the names of the components that it is about, and a check of its effect. */
  function listCases(design: Design, pick: number): [DesignEdit, string[], (after: Design) => unknown][] {
    const { components, calls } = design;
    const { name } = getElementOrThrow(components, pick % components.length);
    const index = pick % calls.length;
    const { from, to } = getElementOrThrow(calls, index);
    const server =
      components.find(({ kind }, i) => kind !== 'client' && i >= pick % components.length)?.name ?? to;
    const find = (after: Design, wanted: string) => after.components.find((one) => one.name === wanted);
    return [
      [
        { type: 'add-component', kind: 'cache' },
        [],
        (after) => after.components.length === components.length + 1,
      ],
      [{ type: 'remove-component', name }, [name], (after) => !find(after, name)],
      [
        { type: 'rename-component', name, newName: 'renamed' },
        [name],
        (after) => find(after, 'renamed') && !find(after, name),
      ],
      [{ type: 'add-call', from, to: server }, [], (after) => after.calls.length === calls.length + 1],
      [{ type: 'remove-call', index }, [to], (after) => after.calls.length === calls.length - 1],
      [
        { type: 'set-call', index, setting: 'timeout', value: '123' },
        [to],
        (after) => after.calls[index]?.timeout === 123,
      ],
      [
        { type: 'set-component', name: server, setting: 'processingTime', value: 'exactly 7 ms' },
        [server],
        (after) => JSON.stringify(find(after, server)?.settings.processingTime).includes('fixed:7'),
      ],
    ];
  }

  it('every edit has its effect, keeps comments and unrelated lines, and reports any other change', () => {
    for (const [seed, original] of texts.entries()) {
      const text = original.replace(/\n.*/g, (line, at) => `${line} # note ${at}`);
      const design = parse(text);
      const checkEdits = (pick: number) => {
        for (const [edit, names, hasEffect] of listCases(design, pick)) {
          if (
            edit.type === 'set-component' &&
            !design.components.some((c) => c.name === edit.name && 'processingTime' in c.settings)
          )
            continue;
          const { text: edited, notice } = applyDesignEdit(text, edit);
          const after = parse(edited);
          const context = `${JSON.stringify(edit)}\n${edited}\n${notice}`;
          expect(hasEffect(after), context).toBeTruthy();
          expect(edited.match(/# note \d+/g), context).toEqual(text.match(/# note \d+/g));
          if (notice) continue;
          const isUnrelated = (part: string) => ![...names, 'renamed'].some((name) => part.includes(name));
          expect(edited.split('\n'), context).toEqual(
            expect.arrayContaining(text.split('\n').filter(isUnrelated)),
          );
          const describeParts = ({ components, calls, targets }: Design) =>
            [...components, ...calls, ...targets].map((part) =>
              JSON.stringify({ ...part, line: 0, defaultedSettings: 0 }),
            );
          expect(describeParts(after), context).toEqual(
            expect.arrayContaining(describeParts(design).filter(isUnrelated)),
          );
        }
      };
      fc.assert(fc.property(fc.nat(1000), checkEdits), { seed, numRuns: 1 });
    }
  });
});
