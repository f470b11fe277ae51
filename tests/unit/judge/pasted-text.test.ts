/** Designs arrive from editors, documents and chat apps, which wrap them and change their characters. */
import { createBrief, extractDesign, readFlowDesign } from '@quorum/judge/notation';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { RIGHT_DESIGN } from '../../support/judge/judged-designs.ts';

const brief = createBrief((await loadJudgedProblem('payments'))!.specification);
const listErrors = (text: string) => readFlowDesign(brief, text).errors;
const fence = (text: string, language = '', marks = '```') => `${marks}${language}\n${text}\n${marks}`;

describe('a design in Markdown', () => {
  it.each([
    ['a fence', fence(RIGHT_DESIGN, 'sql')],
    ['tildes', fence(RIGHT_DESIGN, 'sql title="Payments"', '~~~')],
    ['a fence that opens and closes within a line', `Mine: \`\`\`sql\n${RIGHT_DESIGN}\`\`\` Is it right?`],
    ['a fence that shares its line with the design', `\`\`\`${RIGHT_DESIGN}\`\`\``],
    ['a fence that is never closed', `\`\`\`\n${RIGHT_DESIGN}`],
    ['a list item', `1. Mine:\n${fence(RIGHT_DESIGN).replace(/^/gm, '   ')}`],
    ['a document with other blocks', `# Notes\n${fence('npm start', 'sh')}\n${fence(RIGHT_DESIGN)}\nDone.`],
    ['text from Windows', `\ufeff${fence(RIGHT_DESIGN, 'sql').replaceAll('\n', '\r\n')}`],
  ])('is taken out of %s', (_name, source) => {
    expect(extractDesign(source).trimEnd()).toBe(RIGHT_DESIGN);
  });

  it('is left alone if only a comment has a fence', () => {
    const design = RIGHT_DESIGN.replace('on buy:', '# Paste it between ``` marks.\non buy:');
    expect(extractDesign(design)).toBe(design);
    expect(extractDesign(fence(design, '', '````')).trimEnd()).toBe(design);
  });

  it('may span several blocks, and keeps the line numbers of its file', () => {
    const [tables = '', flows = ''] = RIGHT_DESIGN.split(/\n(?=on buy)/);
    const file = `# Payments\n\n${fence(tables)}\n\nThe flows: ${fence(flows, 'sql')}\n`;
    expect(listErrors(extractDesign(file))).toEqual([]);
    const broken = file.replace('call unlock', 'cal unlock');
    expect(listErrors(extractDesign(broken, { keepsLineNumbers: true }))).toMatchObject([
      { line: broken.split('\n').indexOf('  cal unlock') + 1 },
    ]);
  });
});

describe('a character that cannot be seen or told apart', () => {
  it.each([
    ['send', 'se\u200bnd', 5, 'Column 5 has an invisible zero-width space (U+200B).'],
    ['on buy:', 'on buy:\u202e', 3, 'Column 8 has an invisible character (U+202E).'],
    ['on buy:', '\ufeffon buy:', 3, 'invisible byte order mark (U+FEFF)'],
    ["'pending'", "'pend\u00ading'", 4, 'invisible soft hyphen (U+00AD)'],
    ['send', 's\u0435nd', 5, '(U+0435), a Cyrillic letter'],
    ['on buy:', 'on buy\uff1a', 3, '(U+FF1A), a character that looks like `:`'],
    ['return ok', 'return ok \u2014 done', 6, '(U+2014), a typographic dash. Type `-`, or `--`'],
  ])('is named in place of %j (%#)', (original, replacement, line, message) => {
    expect(listErrors(RIGHT_DESIGN.replace(original, replacement))).toContainEqual({
      line,
      message: expect.stringContaining(message),
    });
  });

  it('is not blamed where it does no harm', () => {
    const design = RIGHT_DESIGN.replace(
      'send to charges',
      'send\u00a0to charges /* \u2014 */ # \u200b\u0435',
    );
    expect(listErrors(design)).toEqual([]);
    expect(listErrors(design.replace('send', 'sennd'))[0]?.message).toContain('Did you mean `send`?');
  });
});

describe('one mistake', () => {
  it.each([
    [/\n/g, ' ', 1, 'line breaks were lost'],
    [/\n/g, '\\n', 1, 'line breaks were lost'],
    [/^|\n/g, ' # Note ', 1, 'line breaks were lost'],
    [/^ +/gm, '', 4, 'indentation was lost'],
    ['  send', '    send', 5, 'indented more than line 4'],
    [/on message.*(\n .*)+/, '  on message in charges:\n    call charge', 7, 'Remove the spaces before `on`'],
    ['  send', '  every 5 s:\n    send', 5, 'starts a new flow, so it can’t be indented'],
    ['  send', '  emails: queue\n  send', 5, 'is a declaration, so it can’t be indented'],
    ['  send', '  table notes in db, key (id)\n  send', 5, 'Remove the spaces before `table`'],
    ['on buy:', 'on buy', 3, 'Write `on buy:`.'],
    ['table payments', 'table paymnts', 4, 'The same goes for lines 9 and 12.'],
    ['to charges', 'to chargs', 5, 'Did you mean `charges`?'],
    [/count\(\*\)(.*):count/s, 'staus$1:status', 12, 'no column `staus`'],
    ['send to', 'if urgent: send to', 5, 'not a condition'],
  ])('is reported once if %s becomes %j', (from, to, line, message) => {
    expect(listErrors(RIGHT_DESIGN.replace(from, to))).toEqual([
      { line, message: expect.stringContaining(message) },
    ]);
  });
});

describe('a first draft', () => {
  const draft = `table purchases in dynamodb, key (purchase_id)

on buy:
  insert into purchases (purchase_id, reader, book, status) values (:purchase_id, :reader, :book, 'pending') on conflict do nothing
  call charge(:purchase_id) idempotency key :purchase_id
  if declined: return declined
  update purchases set status = 'paid' where purchase_id = :purchase_id
  call unlock(:purchase_id, :reader, :book)
  return ok

on receipts:
  return select count(*) from purchases where reader = :reader and status = 'paid'
`;
  const edit = (to: string) => draft.replace('return select', 'select').replace('if declined:', to);

  it('is read, except for a line that is corrected', () => {
    expect(listErrors(draft)).toEqual([
      { line: 12, message: expect.stringContaining('and then `RETURN :count`') },
    ]);
    expect(listErrors(edit('if declined:'))).toEqual([]);
  });

  it.each([
    'if failed:',
    'if charge fails:',
    'if declined',
    'if not ok:\n   ',
    "if :result = 'declined':",
    'if :declined:',
  ])('gets the corrected line for %j', (test) => {
    expect(listErrors(edit(test))).toEqual([
      {
        line: 6,
        message: expect.stringContaining(
          '`call charge(:purchase_id) idempotency key :purchase_id else return declined`',
        ),
      },
    ]);
  });

  it.each(['if not failed:', 'if declined: cal unlock;', 'if :book = failed:'])(
    'gets no `else` for %j',
    (test) => {
      expect(listErrors(edit(test))[0]?.message).not.toContain('Remove this');
    },
  );
});

it.each([
  ['on buy:\n  put t { reader }', 'Write `PutItem TABLE'],
  ['on receipts:\n  Query t', 'Write `GetItem COLUMNS'],
])('translates the AWS term in %j', (text, advice) => {
  expect(listErrors(text).map(({ message }) => message)).toEqual([expect.stringContaining(advice)]);
});
