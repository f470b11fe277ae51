/** Gives each reader of users' files the same text as Unix and as Windows save it. Certificates have their own tests. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import * as z from 'zod';
import { readTextAttachment } from '../../../src/chat/attachments.ts';
import { loadProblem, readDesignFile } from '../../../src/cli/design-input.ts';
import { describeIgnoredSettings } from '../../../src/cli/settings-file.ts';
import { readSolution } from '../../../src/cli/solution-files.ts';
import { loadQuestionBank } from '../../../src/content/questions/bank.ts';
import { readYamlFile } from '../../../src/content/yaml.ts';
import { parseHistoryFile } from '../../../src/history-files/index.ts';
import { projectRoot } from '../../../src/infra/content-loader.ts';
import { readTextFile } from '../../../src/lib/text-file.ts';
import { readCaseLines } from '../../../tools/eval/cases.ts';
import { LOCKER_PROBLEM, RIGHT_LOCKER_DESIGN } from '../../support/judge/own-problems.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorum-windows-'));
afterAll(() => rmSync(folder, { recursive: true }));

const toCrlf = (text: string) => text.replaceAll('\n', '\r\n');
const WINDOWS_ENCODERS = [
  (text: string) => Buffer.from(toCrlf(text)),
  (text: string) => Buffer.from(`\ufeff${toCrlf(text)}`),
  (text: string) => Buffer.from(`\ufeff${toCrlf(text)}`, 'utf16le'),
];

const QUESTION = 'questions/clocks/clock-drift-apart.md';
const readHistory = (file: string) => parseHistoryFile(readTextFile(file));
const readUpload = (file: string) =>
  readTextAttachment([{ name: 'notes.md', sizeBytes: 0, read: async () => readFileSync(file) }], {
    endings: ['.md'],
    largest: 1000,
  });
async function readQuestions(file: string) {
  const bank = await loadQuestionBank(dirname(dirname(file)));
  if (bank.loadErrors.length > 0) throw new Error(JSON.stringify(bank.loadErrors));
  return bank.filter({});
}

type Kind = [name: string, text: string, read: (file: string) => unknown, emptyError: RegExp | undefined];

const KINDS: Kind[] = [
  ['.env', 'PORT=80\nHOST="a"\nPROT=80\n', describeIgnoredSettings, undefined],
  ['a.design', `# Café\n${RIGHT_LOCKER_DESIGN}`, readDesignFile, /is empty/],
  ['design.md', `Café\n\n\`\`\`\n${RIGHT_LOCKER_DESIGN}\n\`\`\`\n`, readDesignFile, /is empty/],
  [
    'a.problem',
    `# Café\n${LOCKER_PROBLEM}`,
    async (file) => JSON.stringify(await loadProblem(file)),
    /is empty/,
  ],
  ['solution.ts', '// Café\nexport function onStart() {}\n', readSolution, /is empty/],
  ['Solution.java', '// Café\npublic class Solution {}\n', readSolution, /is empty/],
  [
    'history.jsonl',
    '{"process":"é","f":"write","value":1,"outcome":"ok","invoke":0,"return":1}\n',
    readHistory,
    /no operations/,
  ],
  [
    'history.edn',
    '; Café\n{:process 0, :type :invoke, :f :write, :value "é"}\n',
    readHistory,
    /no operations/,
  ],
  ['history.txt', '0 :invoke :write "é"\n0 :ok :write "é"\n', readHistory, /no operations/],
  ['notes.md', '# Café\n\nA cache\n', readUpload, /is empty/],
  ['cases.tsv', 'a\tcafé\nb\tc\n', (file) => readCaseLines(file, ''), /is empty/],
  [
    'a.yaml',
    'a: |\n  café\n',
    (file) => readYamlFile(file, z.object({ a: z.string() })),
    /must be an object/,
  ],
  [QUESTION, readTextFile(join(projectRoot, QUESTION)), readQuestions, /front matter|---/],
];

describe.each(KINDS)('%s', (name, text, read, emptyError) => {
  const file = join(folder, name);
  async function saveAndRead(content: string | Buffer) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, content);
    return read(file);
  }

  it('gives the same result when it is saved on Windows', async () => {
    const expected = await saveAndRead(text);
    expect(expected).not.toEqual([]);
    for (const encode of WINDOWS_ENCODERS) expect(await saveAndRead(encode(text))).toEqual(expected);
  });

  it('is refused with the cause in another encoding', async () => {
    await expect(saveAndRead(Buffer.from(`é${text}`, 'latin1'))).rejects.toThrow(
      /line 1 .* another encoding/,
    );
  });

  // Every setting is optional, so an empty `.env` is valid.
  if (emptyError)
    it('is refused if it is empty', async () => {
      await expect(saveAndRead('\ufeff\r\n')).rejects.toThrow(emptyError);
    });
});
