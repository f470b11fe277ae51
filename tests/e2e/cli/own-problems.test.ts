// @module-tag slow

import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { CliRunner } from '../../support/processes/commands.ts';
import { getQuorumMain } from '../../support/processes/process.ts';

const root = mkdtempSync(join(tmpdir(), 'quorum-own-problems-'));
const commands = new CliRunner(root);
afterAll(async () => {
  await commands.close();
  rmSync(root, { recursive: true, force: true });
});

// The texts come from the guide, so that it stays true.
const guide = readFileSync(new URL('../../../docs/guide/own-problems.md', import.meta.url), 'utf8');
const [, PROBLEM = '', , WRONG = '', , RIGHT = ''] = guide.split('```\n');

/** Writes files to a new folder. `run` takes a command line in which `./` stands for that folder, as it does in the output. */
function createProject(files: Record<string, string>) {
  const folder = mkdtempSync(join(root, 'project-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  async function run(line: string) {
    const args = line.split(' ').map((word) => word.replace(/^\.\//, `${folder}/`));
    const { status, text, err } = await commands.run('design', ...args);
    return { status, text: text.replaceAll(folder, '.'), err: err.replaceAll(folder, '.') };
  }
  return { folder, run };
}

describe('a problem file', () => {
  const { run } = createProject({
    'names.problem': PROBLEM,
    'wrong.design': WRONG,
    'right.design': RIGHT,
    'typo.problem': PROBLEM.replace('of claim', 'of clam'),
    'typo.design': RIGHT.replace(':user)', ':usr)'),
    'empty/README.md': '',
  });

  it.each([
    ['judge ./names.problem ./wrong.design', 1, /^Rejected by the Races.*A username has one owner/s],
    ['judge ./names.problem ./right.design --deep', 0, /^Accepted/],
    ['judge ./names.problem ./wrong.design --format json', 1, /"trigger": "It takes no fault/],
    ['starter ./names.problem', 0, /on claim:/],
    ['explain ./names.problem ./right.design', 0, /replies “taken”/],
    ['stress ./names.problem ./right.design --traffic 10x --format json', 0, /"utilization"/],
    ['check-problem ./names.problem', 0, /^Usernames.*Unproven/s],
    ['check-problem ./names.problem ./wrong.design', 1, /^Unproven.*Rejected/s],
    ['check-problem ./names.problem ./right.design', 0, /^Proven.*To break it/s],
    ['check-problem payments', 0, /Proven: /],
    ['template', 0, /^load /m],
  ])('works with `%s`', async (line, status, text) => {
    expect(await run(line)).toEqual({ status, text: expect.stringMatching(text), err: '' });
  });

  it.each([
    ['judge ./typo.problem ./right.design', /^\.\/typo\.problem:9:17: error: .*clam/],
    ['judge ./names.problem ./typo.design', /^\.\/typo\.design:5:37: error: .*usr/],
    ['judge ./right.design ./names.problem', /Name the problem first/],
    ['judge ./missing.problem ./right.design --watch', /no such file/],
    ['judge ./names.problem', /is not a folder/],
    ['judge names ./right.design', /Unknown problem.*ends in \.problem/],
    ['judge ./empty', /has no designs/],
    ['starter ./names.problem --follow-up', /has no follow-up/],
  ])('refuses `%s` with one line', async (line, message) => {
    const { status, err } = await run(line);
    expect([status, ...err.trim().split('\n')]).toEqual([2, expect.stringMatching(message)]);
  });

  it.each([
    ['judge ./typo.problem ./right.design', { verdict: 'not-judged' }],
    ['check-problem ./names.problem ./typo.design', { status: 'unproven' }],
    ['explain ./names.problem ./typo.design', {}],
    ['stress ./typo.problem ./right.design', {}],
    ['brief ./typo.problem', {}],
  ])('reports the mistake of `%s` as JSON', async (line, fields) => {
    const { status, text } = await run(`${line} --format json`);
    expect(status).toBe(2);
    expect(JSON.parse(text)).toMatchObject({
      ...fields,
      diagnostics: [{ file: expect.stringContaining('typo'), severity: 'error' }],
    });
  });
});

describe('a folder', () => {
  it('pairs each design with the nearest problem, or with the one that it is named after', async () => {
    const { run } = createProject({
      'names.problem': PROBLEM,
      'names-v2.problem': PROBLEM,
      'names-v2.design': RIGHT,
      'names/rejected/race.design': WRONG,
      'team/handles.problem': PROBLEM,
      'team/current.design': RIGHT,
      'node_modules/other.design': 'nonsense',
    });
    const { status, text } = await run('judge ./ --format json');
    expect(status).toBe(0);
    expect(JSON.parse(text)).toMatchObject({
      designs: [
        { problem: './names-v2.problem', verdict: 'accepted' },
        { problem: './names.problem', verdict: 'rejected', expected: 'rejected' },
        { problem: './team/handles.problem', verdict: 'accepted' },
      ],
      diagnostics: [{ file: './names.problem', message: expect.stringContaining('unproven') }],
    });
  });

  it.each([
    ['a/race.design', WRONG, 1, ':7:1: error: Rejected'],
    ['a/rejected/fine.design', RIGHT, 1, ':1:1: error: This design is in a `rejected` folder'],
    ['a/rejected/typo.design', 'nonsense', 2, ':1:1: error: '],
    ['b/orphan.design', RIGHT, 2, ':1:1: error: This design has no problem'],
  ])('fails for %s, and still judges the rest', async (file, design, expected, message) => {
    const { run } = createProject({ 'a/names.problem': PROBLEM, 'a/right.design': RIGHT, [file]: design });
    const { status, text } = await run('judge ./');
    expect(status).toBe(expected);
    expect(text).toContain(file + message);
    expect(text).toContain('1 of 2 designs passed.');
  });

  it('is judged again after each change, even one with a mistake', async () => {
    const { folder } = createProject({ 'names.problem': PROBLEM, 'names.design': WRONG });
    const child = spawn(process.execPath, [getQuorumMain(), 'design', 'judge', folder, '--watch']);
    onTestFinished(() => void child.kill());
    let output = '';
    child.stdout.on('data', (chunk) => {
      output += chunk;
    });
    const waitFor = (text: string) => expect.poll(() => output, { timeout: 30_000 }).toContain(text);
    await waitFor('Rejected by the Races test');
    writeFileSync(join(folder, 'names.design'), 'nonsense');
    await waitFor('the text has mistakes');
    writeFileSync(join(folder, 'names.design'), RIGHT);
    await waitFor('1 of 1 design passed.');
    writeFileSync(join(folder, 'names.problem'), `${PROBLEM}budget $1 per month`);
    await waitFor('Rejected by the Capacity test');
  });
});
