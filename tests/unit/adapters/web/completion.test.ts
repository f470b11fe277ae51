import { describe, expect, it } from 'vitest';
import type { CommandOptionSpec, CommandSpec } from '../../../../src/chat/adapter.ts';
import { getCommandCompletions } from '../../../../web/chat/completions.ts';

const createOption = (name: string, overrides: Partial<CommandOptionSpec> = {}): CommandOptionSpec => ({
  name,
  summary: name,
  type: 'string',
  required: false,
  hasAutocomplete: false,
  ...overrides,
});
const commands: readonly CommandSpec[] = [
  {
    name: 'simulate',
    summary: 'Run a protocol',
    options: [
      createOption('scenario', { required: true, choices: ['raft', 'cap', 'saga'] }),
      createOption('preset', { hasAutocomplete: true }),
      createOption('seed', { type: 'integer', min: 0 }),
      createOption('animate', { type: 'boolean' }),
    ],
  },
  { name: 'settings', summary: 'Yours', options: [] },
  {
    name: 'daily',
    summary: 'Every day',
    options: [],
    subcommands: [
      { name: 'post', summary: 'Post', options: [createOption('channel', { type: 'channel' })] },
      { name: 'stop', summary: 'Stop', options: [] },
    ],
  },
];

/** In the input, `|` marks the caret. In the output, `!` marks suggestions that Enter would accept. */
const listSuggestionLabels = (line: string) =>
  getCommandCompletions(line.replace('|', ''), line.indexOf('|'), commands).suggestions.map(
    (s) => `${s.label}${s.isPreselected ? '!' : ''}`,
  );

describe('command autocomplete', () => {
  it.each([
    ['hello |', []],
    ['/|', ['/simulate', '/settings', '/daily']],
    ['/s|', ['/simulate!', '/settings!']],
    ['/ily|', ['/daily']],
    ['/daily|', []],
    ['/daily |', ['post', 'stop']],
    ['/daily p|', ['post!', 'stop']],
    ['/daily dance |', []],
    ['/simulate |', ['raft', 'cap', 'saga', 'preset=', 'seed=', 'animate=']],
    ['/simulate ra|', ['raft!']],
    ['/simulate raft|', []],
    ['/simulate raft s|', ['preset=', 'seed=']],
    ['/simulate seed=7 |', ['raft', 'cap', 'saga', 'preset=', 'animate=']],
    ['/simulate scenario=c|', ['cap!']],
    ['/simulate raft animate=|', ['on', 'off']],
    ['/simulate raft animate |', ['preset=', 'seed=']],
    ['/simulate ra| seed=7', ['raft!']],
    ['/nothing |', []],
    ['/simulate raft\n|', []],
  ])('offers the expected suggestions for %j', (line, expected) => {
    expect(listSuggestionLabels(line).sort()).toEqual([...expected].sort());
  });

  it('replaces only the word under the caret', () => {
    const line = '/simulate scenario=c seed=7';
    const caret = '/simulate scenario=c'.length;
    const { replaceFromIndex, suggestions } = getCommandCompletions(line, caret, commands);
    expect(line.slice(0, replaceFromIndex) + suggestions[0]!.insertText + line.slice(caret)).toBe(
      '/simulate scenario=cap  seed=7',
    );
  });

  it('requests server-side suggestions with the options typed so far', () => {
    expect(getCommandCompletions('/simulate raft preset="leader', 29, commands).query).toEqual({
      name: 'simulate',
      option: 'preset',
      partialValue: 'leader',
      enteredOptions: { scenario: 'raft' },
    });
  });

  it('shows which options are filled in and what the current one accepts', () => {
    const { usage } = getCommandCompletions('/simulate raft preset=x seed=', 29, commands);
    expect(usage?.options.map((o) => `${o.option.name} ${o.state}`)).toEqual([
      'scenario given',
      'preset given',
      'seed current',
      'animate open',
    ]);
    expect(usage?.help).toBe('seed: whole number, 0 or more, optional. seed');
  });
});
