import type { SequenceEvent, Verdict } from '@quorum/judge/verdict';
import { expect, it } from 'vitest';
import { buildSequenceView } from '../../../../src/infra/render/judge/sequence.ts';
import { layoutSequence } from '../../../../src/infra/render/judge/sequence-layout.ts';
import { measureTextWidth } from '../../../../src/infra/render/text-metrics.ts';

const buildView = (events: readonly (SequenceEvent | undefined)[]) =>
  buildSequenceView({
    headline: 'Two fans hold the `seat`.',
    counterexample: events.map((event) => ({ text: 'A step.', event })),
  } as unknown as Verdict);

it('draws nothing for a counterexample that is only arithmetic', () => {
  expect(buildView([undefined, undefined])).toBeUndefined();
});

it('puts clients first and third parties last, and numbers the rows as the verdict does', () => {
  const view = buildView([
    { kind: 'request', from: 'client B', to: 'api', label: 'hold', client: 'B' },
    undefined,
    { kind: 'call', from: 'api', to: 'processor', label: 'charge', client: 'B' },
    { kind: 'write', from: 'api', to: 'db', label: 'update seats', client: 'A' },
    { kind: 'reply', from: 'api', to: 'client A', label: 'ok', client: 'A' },
  ]);
  expect(view?.participants).toEqual(['client A', 'client B', 'api', 'db', 'processor']);
  expect(view?.rows.map(({ number, label }) => `${number} ${label}`)).toEqual([
    '1 hold',
    '3 B: charge',
    '4 A: update seats',
    '5 ok',
  ]);
});

it('gives six clients one lifeline, and tells them apart by name and by color', () => {
  const clients = [...'ABCDEF'];
  const view = buildView(
    clients.map((client) => ({ kind: 'request', from: `client ${client}`, to: 'api', label: 'bid', client })),
  )!;
  expect(view.participants).toEqual(['clients', 'api']);
  expect(view.rows.map(({ label }) => label)).toEqual(clients.map((client) => `${client}: bid`));
  expect(new Set(layoutSequence(view).links.map(({ stroke }) => stroke)).size).toBe(6);
});

it('keeps the end of a long counterexample with long names inside an image that chat can show', () => {
  const events = Array.from(
    { length: 60 },
    (_, i): SequenceEvent => ({
      kind: 'write',
      from: 'api',
      to: `${'store'.repeat(9)}${i % 9}`,
      label: 'w'.repeat(300),
    }),
  );
  const view = buildView(events)!;
  expect(view.alt).toMatch(/^Sequence diagram of steps 55 to 60/);
  const { width, height, texts } = layoutSequence(view);
  expect(height).toBeLessThanOrEqual(2000);
  for (const { x, text, size, weight } of texts.filter(({ align }) => align === 'center'))
    expect(Math.abs(x - width / 2) + measureTextWidth(text, size, weight) / 2).toBeLessThan(width / 2);
});

it('wraps a long headline and a long label instead of cutting them', () => {
  const words = (word: string) => Array.from({ length: 60 }, (_, i) => `${word}${i}`).join(' ');
  const view = buildView([{ kind: 'reply', from: 'api', to: 'client A', label: words('row') }])!;
  const lines = layoutSequence({ ...view, headline: words('word') }).texts.map(({ text }) => text);
  for (const word of ['row', 'word']) expect(lines.join(' ')).toContain(words(word));
});

it('always draws the step at which things went wrong, even an early one that is no arrow', () => {
  const event: SequenceEvent = { kind: 'write', from: 'api', to: 'db', label: 'insert seats' };
  const counterexample = [
    { text: '`if found` is true.', cause: 'The run takes this exit.' },
    ...Array.from({ length: 40 }, () => ({ text: 'A step.', event })),
  ];
  const view = buildSequenceView({ headline: 'It fails.', counterexample } as unknown as Verdict)!;
  expect(view.rows[0]).toMatchObject({ number: 1, label: 'if found is true.' });
  expect(view.isPartial).toBe(true);
  expect(layoutSequence(view).texts.map(({ text }) => text)).toContain(
    'This is where it goes wrong. The run takes this exit.',
  );
});

it('keeps an early decisive step, and shows its values', () => {
  const step = { text: 'A step.', event: { kind: 'read', from: 'api', to: 'db', label: 'select doors' } };
  const counterexample = [{ ...step, isDecisive: true, values: 'door = 1' }, ...Array(40).fill(step)];
  const view = buildSequenceView({ headline: 'It fails.', counterexample } as unknown as Verdict)!;
  expect(view.rows[0]).toMatchObject({ number: 1, label: 'select doors (door = 1)' });
});

it('doesn’t call an unconfirmed translation rejected', () => {
  const event = { kind: 'request', from: 'client A', to: 'api', label: 'hold', client: 'A' };
  const verdict = {
    headline: 'It fails.',
    counterexample: [{ text: 'A step.', event }],
  } as unknown as Verdict;
  const readBadge = (isUnconfirmed: boolean) =>
    layoutSequence(buildSequenceView(verdict, { isUnconfirmed })!).texts.find(({ text }) =>
      text.startsWith('✗'),
    )?.text;
  expect([readBadge(false), readBadge(true)]).toEqual(['✗ Rejected', '✗ Failing run']);
});
