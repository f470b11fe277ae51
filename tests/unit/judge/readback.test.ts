import { readFileSync } from 'node:fs';
import { listMutants } from '@quorum/judge/mutants';
import { type Brief, createBrief, readFlowDesign } from '@quorum/judge/notation';
import { getFollowUp } from '@quorum/judge/problem';
import { createReadback, formatReadback, summarizeDesign } from '@quorum/judge/readback';
import { describe, expect, it } from 'vitest';
import { loadAllJudgedProblems } from '../../support/judge/judge.ts';
import { sampleSweep } from '../../support/runner/sweep.ts';

const problems = await loadAllJudgedProblems();

const listedDesigns = problems.flatMap(({ id, specification, designs }) =>
  designs.map(({ folder, followUp, name, text }) => ({
    path: `${id}/${folder}/${name}`,
    brief: createBrief(getFollowUp(specification, followUp) ?? specification),
    text,
  })),
);

/** The rejected, naive and popular answers add few kinds of statement, and reading back every mutant takes long. */
const mutatedDesigns = listedDesigns.filter(({ path }) => !/rejected|naive|popular/.test(path));

function readBack(brief: Brief, text: string) {
  const { design, errors } = readFlowDesign(brief, text);
  expect(errors).toEqual([]);
  return createReadback(brief, design);
}

describe('the listed designs', () => {
  it('read back as complete sentences that point to lines of the design', { tags: 'slow' }, () => {
    for (const { path, brief, text } of listedDesigns) {
      const lines = text.split('\n');
      for (const sentence of readBack(brief, text).flatMap(({ sentences }) => sentences)) {
        expect(sentence.text, path).toMatch(/^[A-Z`“].*[.:]$/);
        expect(sentence.text, path).not.toMatch(/undefined|\[object|``| {2}| [,.]/);
        expect(lines[sentence.line - 1], path).toMatch(/^\s*[^\s#]/);
      }
    }
  });

  it.each(sampleSweep(mutatedDesigns, 10))(
    '$path reads differently from each of its mutants',
    ({ brief, text }) => {
      const original = formatReadback(readBack(brief, text));
      const unnoticed = listMutants(brief, text).filter(
        (mutant) => formatReadback(readBack(brief, mutant.text)) === original,
      );
      expect(unnoticed.map(({ line, change }) => `line ${line}: ${change}`)).toEqual([]);
    },
  );
});

describe('a summary', () => {
  const brief = createBrief(problems.find(({ id }) => id === 'amazon-locker')!.specification);
  const locker = readFileSync(
    new URL('../../fixtures/translations/locker-unsized.design', import.meta.url),
    'utf8',
  );
  const read = (text: string) => readFlowDesign(brief, text).design;
  const tellChange = (from: string | RegExp, to: string) =>
    formatReadback(summarizeDesign(brief, read(locker.replace(from, to)), read(locker)).sections);

  it('tells five flows and the assumed size in under 250 words', () => {
    const text = formatReadback(summarizeDesign(brief, read(locker)).sections);
    expect(text.split(/\s+/).length).toBeLessThan(250);
    expect(text).toMatchInlineSnapshot(`
      "In PostgreSQL:
      - It has a synchronous standby. Sizing starts at 2 vCPUs and 1 shard.
      - \`sites\` is keyed by \`site\`.
      - \`doors\` is keyed by \`site\` and \`door\`.
      - \`packages\` is keyed by \`package_id\`.

      Other sizes:
      - Quorum sizes the services to fit the load.

      On \`reserve\`:
      1. In one transaction:
         1.1. Insert into \`packages\` with \`state\` set to “reserved”. If the row exists, return “ok”.
         1.2. In its row of \`sites\`, subtract 1 from \`free\`, but only if \`free\` is greater than 0. Otherwise, return “full”.
      2. Return “ok”.

      On \`deposit\`:
      1. In one transaction:
         1.1. Read \`door\` from \`packages\`, with a lock.
         1.2. If \`door\` is not empty, return \`door\`.
         1.3. In one row of \`doors\` where \`site\` matches and \`package\` is empty, skipping locked rows, set \`package\` to \`package_id\`, and get back \`door\`.
         1.4. In its row of \`packages\`, unconditionally set \`state\` to “deposited” and save \`door\`.
      2. Return \`door\`.

      On a change in \`packages\` where \`state\` is “deposited”:
      1. Call \`notify\`.

      On \`pickup\`:
      1. Read \`door\` from \`packages\` where \`state\` is “deposited”. If there’s none, return “unknown”.
      2. Return \`door\`.

      On \`collected\`:
      1. In one transaction:
         1.1. In its row of \`packages\`, set \`state\` to “collected”, and get back \`door\`, but only if \`state\` is “deposited”. Otherwise, return “ok”.
         1.2. In its row of \`doors\`, unconditionally clear \`package\`.
         1.3. In its row of \`sites\`, unconditionally add 1 to \`free\`.
      2. Return “ok”."
    `);
  });

  it('tells only the step or the size that changed', () => {
    expect(tellChange(' for update', '')).toMatchInlineSnapshot(`
      "On \`deposit\`:
      1. In one transaction:
         1.1. Read \`door\` from \`packages\`, without a lock."
    `);
    expect(tellChange('standby', '8 vCPUs')).toMatchInlineSnapshot(`
      "In PostgreSQL:
      - It has 8 vCPUs. Sizing starts at 1 shard and no standby."
    `);
  });

  it('tells a whole flow if it has other steps, and names one that is gone', () => {
    expect(tellChange(/on change.*\n/, '')).toMatchInlineSnapshot(`
      "On \`deposit\`, in separate steps:
      1. In one transaction:
         1.1. Read \`door\` from \`packages\`, with a lock.
         1.2. If \`door\` is not empty, return \`door\`.
         1.3. In one row of \`doors\` where \`site\` matches and \`package\` is empty, skipping locked rows, set \`package\` to \`package_id\`, and get back \`door\`.
         1.4. In its row of \`packages\`, unconditionally set \`state\` to “deposited” and save \`door\`.
      2. Reply with \`door\` now, before the remaining steps.
      3. Call \`notify\`.

      On a change in \`packages\` where \`state\` is “deposited”:
      - This is no longer in the design."
    `);
  });

  it('spells out a change to something that it usually leaves out', () => {
    expect(tellChange('(:package_id, :site, ', '(:package_id, ')).toMatchInlineSnapshot(`
      "On \`reserve\`:
      1. In one transaction:
         1.1. This step atomically inserts a row into \`packages\` with the given \`package_id\`, and with \`state\` set to “reserved”, unless one with the same \`package_id\` exists. If the row exists, return “ok”."
    `);
  });

  it.each(
    sampleSweep(
      mutatedDesigns.filter(({ path }) => path.includes('/accepted/')),
      3,
    ),
  )('shows every mutant of $path as a change', ({ brief, text }) => {
    const { design } = readFlowDesign(brief, text);
    const unnoticed = listMutants(brief, text).filter(
      (mutant) =>
        summarizeDesign(brief, readFlowDesign(brief, mutant.text).design, design).scope !== 'changes',
    );
    expect(unnoticed.map(({ line, change }) => `line ${line}: ${change}`)).toEqual([]);
  });
});

describe('a flow', () => {
  const brief = createBrief(problems.find(({ id }) => id === 'ticket-sales')!.specification);

  /** Reads back a `hold` flow on a table of seats in the given store, with each sentence's line in the flow. */
  const tell = (store: string, ...statements: string[]) =>
    readBack(
      brief,
      [
        `db: ${store}`,
        'table seats in db, key (seat), index (section), starts with (seat = 1, section = 1, n = 0)',
        'on hold:',
        ...statements.map((statement) => `  ${statement}`),
      ].join('\n'),
    )
      .find(({ kind }) => kind === 'flow')!
      .sentences.map(({ step, line, text }) => `${step} (${line - 3}) ${text}`);

  const READ = 'select n from seats where seat = :seat';
  const WRITE = 'update seats set n = n + 1 where seat = :seat';

  it('says what is separate, and what happens after the reply', () => {
    expect(tell('postgres', `${READ} else return taken`, 'return :n', WRITE)).toMatchInlineSnapshot(`
      [
        "1 (1) The API first reads \`n\` from the \`seats\` row for the request’s \`seat\`, without locking it. If there is no such row, it replies “taken” and stops.",
        "2 (2) Then it replies with the \`n\` from step 1.",
        "3 (3) After the reply, in a separate step, it atomically updates the \`seats\` row for the request’s \`seat\`. In that write, it adds 1 to \`n\`.",
      ]
    `);
  });

  it('says what a transaction does in each store', () => {
    const tellTransaction = (store: string) =>
      tell(store, 'transaction:', `  ${WRITE}`, `  ${WRITE} and n < 2 else return taken`).join('\n');
    expect(tellTransaction('postgres')).toMatch(/commit together or not at all.*rolls back/s);
    expect(tellTransaction('dynamodb')).toMatch(/writes nothing if any of its conditions fails/);
    expect(tellTransaction('redis')).toMatch(/has no rollback.*keeps any earlier writes/s);
    expect(tellTransaction('s3')).toMatch(/`db` has no transactions/);
  });

  it('says how long a lock lasts', () => {
    expect(tell('postgres', `${READ} for update`, WRITE)[0]).toContain('locks it only for this step');
    const inTransaction = (read: string) => tell('postgres', 'transaction:', `  ${read}`, `  ${WRITE}`)[1];
    expect(inTransaction(`${READ} for update`)).toContain('locks it until the transaction ends');
    expect(inTransaction(READ)).toContain('without locking it');
  });

  it.each([
    ['postgres, 1 replica', READ, false],
    ['postgres, 1 replica', `${READ} on replica`, true],
    ['dynamodb', READ, true],
    ['dynamodb', `${READ} consistent`, false],
    ['dynamodb', 'select n from seats where section = :section', true],
  ])('says whether a read of %s may be stale: %s', (store, read, isStale) => {
    expect(tell(store, read)[0]?.includes('may be stale')).toBe(isStale);
  });

  it('keeps the grouping of arithmetic', () => {
    const tellValue = (value: string) =>
      tell('postgres', `update seats set section = ${value}`)[0]?.split(' to ')[1];
    const values = [
      '(n + 1) * 2',
      'n + 1 * 2',
      'n - 1 - 2',
      'n - (1 - 2)',
      'floor(n / 2) + 1',
      'floor(n / 2 + 1)',
      'min(n, 2) - 1',
    ];
    expect(values.map(tellValue)).toMatchInlineSnapshot(`
      [
        "(its \`n\` plus 1) times 2.",
        "its \`n\` plus (1 times 2).",
        "its \`n\` minus 1 minus 2.",
        "its \`n\` minus (1 minus 2).",
        "(its \`n\` divided by 2 (rounded down)) plus 1.",
        "((its \`n\` divided by 2) plus 1) (rounded down).",
        "(the lesser of its \`n\` and 2) minus 1.",
      ]
    `);
  });

  it('puts a string that could pass for markup in code', () => {
    expect(tell('postgres', "select '__a__' as mark")[0]).toContain('`__a__`');
  });
});
