import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import Database from 'better-sqlite3';
import { afterAll, describe, expect, it } from 'vitest';
import { openStore } from '../../../src/app/store/index.ts';
import { BOOKING_DRAWING } from '../../support/app/drawings.ts';
import { createAnswer, createCardState, createChatUser, TEST_NOON_MS } from '../../support/database/store.ts';
import { BAD_DESIGNS, LOST_CHARGE_DESIGN, RIGHT_DESIGN } from '../../support/judge/judged-designs.ts';
import { type CliResult, CliRunner, runCliCommand } from '../../support/processes/commands.ts';
import { getQuorumMain } from '../../support/processes/process.ts';
import { toPosixPath } from '../../support/runner/paths.ts';

/** Tests the CLI from the outside, through its arguments, exit statuses and one-line errors on stderr. */
const folder = mkdtempSync(path.join(tmpdir(), 'quorum-cli-'));
const commands = new CliRunner(folder);
afterAll(async () => {
  await commands.close();
  rmSync(folder, { recursive: true, force: true });
});

const runSimulateCommand = (...args: string[]) => commands.run('simulate', ...args);
const RAFT_ARGS = ['raft', '--preset', 'leader-crash', '--seed', '7'];

describe('quorum', () => {
  const projectRoot = path.join(import.meta.dirname, '../../..');

  it('has help for every subcommand that it lists', { tags: 'slow' }, async () => {
    const { text } = await commands.run('--help');
    const names = text.match(/(?<=^ {2})[a-z][a-z-]+(?= {2})/gm) ?? [];
    expect(names).toEqual(expect.arrayContaining(['start', 'simulate', 'migrate-store']));
    for (const name of names)
      expect(await commands.run(name, '--help')).toMatchObject({
        status: 0,
        text: expect.stringContaining(`Usage: quorum ${name} `),
      });
  });

  it.each([
    ['labs', /^Unknown command 'labs'\. Available commands: (?!.*\blab\b)/],
    ['simulat', /Did you mean simulate\?.*Available commands: setup, start, /],
    ['certificate', /Specify one of these commands: verify, issuer, rotate, revoke/],
    ['design jugde payments', /Did you mean judge\?/],
    ['design starter payments --how', /Unknown option '--how'.*Available options: .*--format/],
    ['design run shop.design', /load simulator has ended/],
    ['design starter paymnts', /Did you mean `payments`\?/],
    ['design judge payments missing.txt', /Cannot read missing.txt: no such file/],
    ['restore', /Missing required argument 'folder'\. Usage: quorum restore/],
    ['grade raft mine.ts -- ./node', /either a file or a command after `--`, not both/],
    ['migrate-store --form=postgres://ana:hunter2@host/db', /Unknown option '--form'/],
    ['migrate-store postgres://ana:hunter2@host/db', /Specify two databases/],
  ])('rejects `%s` with one line and status 2', async (line, message) => {
    const [name = '', ...args] = line.split(' ');
    const { status, err, text } = await commands.run(name, ...args);
    expect(err).toMatch(message);
    expect(err).not.toContain('hunter2');
    expect({ status, lines: err.trim().split('\n').length, text }).toEqual({ status: 2, lines: 1, text: '' });
  });

  it.each([
    ['the binary', process.execPath, [path.join(projectRoot, 'bin/quorum.mjs'), 'simulate']],
    ['the npm script', 'npm', ['--prefix', projectRoot, 'run', 'quorum', '--', 'simulate']],
    ['an npm alias', 'npm', ['--prefix', projectRoot, 'run', '-s', 'simulate', '--']],
  ])(
    "resolves relative paths against the caller's directory when run as %s",
    { tags: 'slow' },
    (_, executable, args) => {
      const cwd = mkdtempSync(path.join(folder, 'caller-'));
      expect(spawnSync(executable, [...args, '--list', '--out', 'list.txt'], { cwd }).status).toBe(0);
      expect(existsSync(path.join(cwd, 'list.txt'))).toBe(true);
    },
  );

  it('points stack traces at the TypeScript sources', { tags: 'slow' }, () => {
    const failingWrite = `import fs from 'node:fs';
      import { syncBuiltinESMExports } from 'node:module';
      fs.writeSync = () => { throw new Error('injected'); };
      syncBuiltinESMExports();`;
    const preload = path.join(folder, 'failing-write.mjs');
    writeFileSync(preload, failingWrite);
    const { stderr } = spawnSync(process.execPath, [path.join(projectRoot, 'bin/quorum.mjs'), '--help'], {
      env: { ...process.env, QUORUM_HOME: folder, NODE_OPTIONS: `--import=${pathToFileURL(preload)}` },
      encoding: 'utf8',
    });
    expect(toPosixPath(stderr)).toMatch(/at writeOutput \(.*src\/cli\/command-line\.ts:\d+/);
  });
});

describe('design', () => {
  function judge(text: string, ...options: string[]) {
    const file = path.join(folder, 'payments.txt');
    writeFileSync(file, text);
    return commands.run('design', 'judge', 'stripe', file, ...options);
  }

  it('exits with status 0 only if the judge accepts a design', { tags: 'slow' }, async () => {
    const starter = await commands.run('design', 'starter', 'payments');
    expect(await judge(starter.text)).toMatchObject({
      status: 1,
      text: expect.stringMatching(/^Rejected by the Paths/),
    });
    const rejected = await judge(LOST_CHARGE_DESIGN, '--format', 'json');
    expect([rejected.status, JSON.parse(rejected.text)]).toMatchObject([
      1,
      { verdict: 'rejected', test: 'Races', counterexample: expect.any(Array), notJudged: expect.any(Array) },
    ]);
    const accepted = await judge(RIGHT_DESIGN, '--format', 'json');
    expect([accepted.status, JSON.parse(accepted.text)]).toMatchObject([
      0,
      {
        verdict: 'accepted',
        test: null,
        counterexample: [],
        monthlyCost: expect.any(Number),
        warnings: [],
        bounds: { clients: 2 },
      },
    ]);
    expect(await judge(RIGHT_DESIGN, '--follow-up')).toMatchObject({ status: 1 });
  });

  it('reads a design back', async () => {
    const file = path.join(folder, 'explained.txt');
    writeFileSync(file, LOST_CHARGE_DESIGN);
    const explain = (...options: string[]) => commands.run('design', 'explain', 'payments', file, ...options);
    expect(await explain()).toMatchObject({
      status: 0,
      text: expect.stringContaining('2. Then, in a separate step, it sends a message to `charges`.'),
    });
    expect(JSON.parse((await explain('--format', 'json')).text)[1].sentences[1]).toMatchObject({
      step: '2',
      line: 5,
    });
    expect(await explain('--format', 'png')).toMatchObject({ status: 2 });
    writeFileSync(file, 'nonsense');
    expect(await explain()).toMatchObject({
      status: 2,
      err: expect.stringContaining('explained.txt:1:1: error: '),
    });
  });

  it('stress-tests a design', async () => {
    const file = path.join(folder, 'stressed.txt');
    writeFileSync(file, RIGHT_DESIGN);
    const stress = (...options: string[]) => commands.run('design', 'stress', 'payments', file, ...options);
    const { status, text } = await stress(
      '--traffic',
      '10x',
      '--kill',
      'db',
      '--kill',
      'api',
      '--format',
      'json',
    );
    expect([status, JSON.parse(text)]).toMatchObject([
      0,
      { traffic: 10, killed: ['db', 'api'], bottleneck: 'processor' },
    ]);
    expect(JSON.parse(text).components).toContainEqual(
      expect.objectContaining({ name: 'db', utilization: expect.any(Number) }),
    );
    expect((await stress('--traffic', '10x', '--format', 'svg')).text).toContain('backlog +');
    expect(await stress('--kill', 'dv')).toMatchObject({
      status: 2,
      err: expect.stringContaining('You can kill `db`'),
    });
  });

  it('reports a mistake in the text with status 2, and still prints the verdict', async () => {
    const [, design] = BAD_DESIGNS[0]!;
    const { status, text, err } = await judge(design, '--format', 'json');
    expect([status, JSON.parse(text).verdict]).toEqual([2, 'not-judged']);
    expect(err.trim().split('\n')).toEqual([expect.stringMatching(/payments\.txt:4:3: error: .*upsert/)]);
  });

  it('lists a disputed verdict for the operator, without control characters', { tags: 'slow' }, async () => {
    const url = `file:${path.join(folder, 'disputes.db')}`;
    const store = await openStore(url);
    const learner = (await store.learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS)).id;
    const { id } = await store.designSubmissions.save(learner, 'e1', {
      problem: 'payments',
      followUp: 0,
      at: TEST_NOON_MS,
      text: LOST_CHARGE_DESIGN,
      verdict: JSON.parse((await judge(LOST_CHARGE_DESIGN, '--format', 'json')).text),
    });
    await store.designSubmissions.dispute(learner, id, 'It\u001bretries.');
    await store.close();
    const { stdout } = spawnSync(process.execPath, [getQuorumMain(), 'disputes'], {
      env: { ...process.env, DATABASE_URL: url },
      encoding: 'utf8',
    });
    expect(stdout).toMatch(
      /^Submission 1: payments.*Note: It retries\..*on buy:.*Rejected by the Races test/s,
    );
  });

  it('draws the counterexample of a race', async () => {
    const { text } = await judge(LOST_CHARGE_DESIGN, '--format', 'svg');
    expect(text).toMatch(/^<svg.*>db<.*>crash</s);
  });

  it('judges a fenced design in a file that Windows PowerShell wrote', async () => {
    const file = path.join(folder, 'notes.md');
    writeFileSync(file, `\ufeff\`\`\`sql\n${LOST_CHARGE_DESIGN}\n\`\`\``.replaceAll('\n', '\r\n'), 'utf16le');
    const { text } = await commands.run('design', 'judge', 'payments', file);
    expect(text).toContain('Rejected by the Races test');
  });

  it('imports a drawing into a starter that the judge can read', async () => {
    const drawing = path.join(folder, 'booking.excalidraw');
    writeFileSync(drawing, BOOKING_DRAWING);
    const { text } = await commands.run('design', 'import', drawing, '--problem', 'payments');
    expect(text).toContain('postgres: postgres # Postgres');
    expect((await judge(text)).text).toContain('Rejected by the Paths test');
    expect((await commands.run('design', 'import', drawing)).text).toMatch(
      /^api: service # Booking Service\npostgres: postgres # Postgres\n# .*--problem/,
    );
  });
});

describe('simulate', () => {
  it('produces byte-identical JSON and SVG in two separate processes', { tags: 'slow' }, () => {
    for (const format of ['json', 'svg']) {
      const [first, second] = [1, 2].map(() =>
        runCliCommand('simulate', ...RAFT_ARGS, '--format', format),
      ) as [CliResult, CliResult];
      expect(first.status).toBe(0);
      expect(first.out.length).toBeGreaterThan(5000);
      expect(first.out.equals(second.out)).toBe(true);
    }
  });

  it('runs the featured preset by default, and says why only while its story is true', async () => {
    expect((await runSimulateCommand('saga')).text).toMatch(
      /compensating transaction.*--preset orchestrated-compensate/s,
    );
    expect(
      (await runSimulateCommand('saga', '--preset', 'orchestrated-compensate', '--set', 'refuse=payment'))
        .text,
    ).not.toContain('compensating transaction');
  });

  it('writes JSON in the documented format', async () => {
    const json = JSON.parse(
      (await runSimulateCommand(...RAFT_ARGS, '--format', 'json', '--set', 'nodes=3')).text,
    );
    expect(json).toMatchObject({ scenario: 'raft', preset: 'leader-crash', seed: 7, durationUs: 1_000_000 });
    expect(json.params).toMatchObject({ nodes: 3, electionTimeout: 'uniform:150:300', preVote: false });
    expect(json.verdicts[0]).toMatchObject({
      property: expect.any(String),
      holds: true,
      detail: expect.any(String),
    });
    expect(json.metrics.leader_elected_ms).toBeGreaterThan(0);
    const kinds = new Set(json.events.map((e: { kind: string }) => e.kind));
    expect([...kinds].sort()).toEqual([
      'deliver',
      'drop',
      'fault',
      'invoke',
      'note',
      'return',
      'send',
      'state',
    ]);
    expect(json.events.every((e: { at: number }) => Number.isInteger(e.at))).toBe(true);
  });

  it('counts verdicts and summarizes metrics across many seeds', async () => {
    const json = JSON.parse(
      (await runSimulateCommand('raft', '--seed', '1', '--runs', '20', '--format', 'json')).text,
    );
    expect(json).toMatchObject({ runs: 20, seed: 1 });
    expect(json.events).toBeUndefined();
    expect(Object.keys(json.metrics.leader_elected_ms)).toEqual([
      'mean',
      'p50',
      'p90',
      'p95',
      'p99',
      'min',
      'max',
    ]);
    expect(json.verdicts.find((v: { property: string }) => v.property === 'election safety')).toMatchObject({
      runs: 20,
      count: 0,
      holds: true,
    });
  });

  it.each([
    ['png', '89504e47'],
    ['gif', '47494638'],
  ])('renders a %s image', async (format, magic) => {
    const out = path.join(folder, `a.${format}`);
    expect((await runSimulateCommand(...RAFT_ARGS, '--format', format, '--out', out)).status).toBe(0);
    expect(readFileSync(out).subarray(0, 4).toString('hex')).toBe(magic);
  });

  it('reports a violation of a guaranteed property and exits with status 1', async () => {
    const broken = await runSimulateCommand(
      'raft',
      '--preset',
      'leader-crash',
      '--variant',
      'half-is-enough',
      '--runs',
      '60',
    );
    expect(broken.status).toBe(1);
    expect(broken.text).toMatch(/✗ election safety: failed in \d+ of 60, first at seed \d+/);
  });

  it.each([
    ['raft', '--preset', 'stale-leader-read'],
    ['raft', '--preset', 'stale-leader-read', '--runs', '40'],
    ['raft', '--preset', 'stale-leader-read', '--against', 'reads=read-index'],
    ['raft', '--preset', 'election', '--seed', '26', '--against', 'stale-leader-read'],
    ['crdt', '--preset', 'wrong-merge'],
  ])('exits with status 0 when the violated property is not guaranteed: %j', async (...args) => {
    const lesson = await runSimulateCommand(...args);
    expect(lesson.text).toMatch(/✗ .*\(not guaranteed\)/);
    expect(lesson.status).toBe(0);
  });

  it('explores the state space and shows a shortest counterexample as a run', async () => {
    const args = [
      'raft',
      '--preset',
      'election',
      '--set',
      'nodes=3',
      '--set',
      'clients=0',
      '--explore',
      '--states',
      '60000',
    ];
    expect((await runSimulateCommand(...args)).status).toBe(0);
    const found = await runSimulateCommand(...args, '--variant', 'votes-twice');
    expect(found.status).toBe(1);
    expect(found.text).toMatch(/were both elected in term 1/);
    expect(found.text).toMatch(/Shortest counterexample/);
  });

  it('supports --help, --list and --describe', async () => {
    expect((await runSimulateCommand('--help')).text).toContain('Exit status');
    const list = JSON.parse((await runSimulateCommand('--list', '--format', 'json')).text) as {
      id: string;
      presets: unknown[];
    }[];
    expect(list.find((s) => s.id === 'raft')?.presets.length).toBeGreaterThanOrEqual(10);
    const raft = JSON.parse((await runSimulateCommand('raft', '--describe', '--format', 'json')).text);
    expect(raft.params.find((p: { name: string }) => p.name === 'nodes')).toMatchObject({
      unit: 'nodes',
      min: 1,
      default: '5',
    });
    expect(raft.metrics.find((m: { name: string }) => m.name === 'unavailable_ms')).toMatchObject({
      unit: 'ms',
    });
  });

  it.each([
    [[], /Specify a scenario: .*raft/],
    [['rfat'], /Unknown scenario `rfat`\. Did you mean raft\?/],
    [['raft', '--preset', 'leader-crsh'], /Did you mean leader-crash\?/],
    [['raft', '--set', 'node=3'], /no parameter `node`\. Did you mean nodes\?/],
    [['raft', '--set', 'nodes=1000000'], /nodes must be a whole number from 1 to 15/],
    [['raft', '--set', 'loss=2'], /loss must be a number from 0 to 1/],
    [['raft', '--set', 'latency=gamma:1'], /Invalid latency .*: unknown distribution/],
    [['raft', '--set', 'faults=partition:n1|n9:100'], /Unknown node `n9`/],
    [['raft', '--set', 'nodes'], /name=value/],
    [['raft', '--seed=-1'], /--seed must be a whole number/],
    [['raft', '--runs', '0'], /--runs must be a whole number from 1/],
    [['raft', '--format', 'pgn'], /--format must be one of .*Did you mean png\?/],
    [['raft', '--colour'], /colour/],
    [['raft', '--out', '/no/such/folder/x'], /Cannot write/],
    [['raft', '--against', 'nosuch'], /`against` must be another preset/],
    [['lambda', '--set', 'arrivals=poisson:1000000000'], /the rate must be greater than 0 and at most/],
    [['lambda', '--set', 'arrivals=poisson:0'], /the rate must be greater than 0/],
    [['lambda', '--set', 'simSeconds=9999999', '--set', 'arrivals=poisson:1000'], /Shorten|at most/],
  ])('rejects %j with one line and status 2', async (args, message) => {
    const { status, err, text } = await runSimulateCommand(...args);
    expect(err).toMatch(message);
    expect({ status, lines: err.trim().split('\n').length, text }).toEqual({ status: 2, lines: 1, text: '' });
  });
});

describe('check-history', () => {
  const runCheckHistory = (lines: readonly object[] | string, ...args: string[]) => {
    const file = path.join(folder, 'history.jsonl');
    writeFileSync(file, typeof lines === 'string' ? lines : lines.map((l) => JSON.stringify(l)).join('\n'));
    return commands.run('check-history', file, ...args);
  };
  const createOperation = (
    process: string,
    f: string,
    value: unknown,
    invoke: number,
    end: number | null,
    outcome = 'ok',
  ) => ({ process, f, key: 'x', value, outcome, invoke, return: end });

  it('distinguishes linearizability from sequential consistency', async () => {
    // The read starts after the write completes but misses it. That is stale, yet consistent with program
    // order.
    const stale = await runCheckHistory(
      [createOperation('a', 'write', 1, 0, 10), createOperation('b', 'read', 0, 20, 30)],
      '--model',
      'register',
    );
    expect(stale.status).toBe(1);
    expect(JSON.parse(stale.text)).toMatchObject({ linearizable: false, sequential: true });
    const fresh = await runCheckHistory(
      [createOperation('a', 'write', 1, 0, 10), createOperation('b', 'read', 0, 10, 30)],
      '--model',
      'register',
    );
    expect(JSON.parse(fresh.text)).toMatchObject({ linearizable: true, sequential: true });
    expect(fresh.status).toBe(0);
  });

  it('prints the verdict first as text, and on stderr when it draws a diagram', async () => {
    const stale = [createOperation('a', 'write', 1, 0, 10), createOperation('b', 'read', 0, 20, 30)];
    const report = await runCheckHistory(stale, '--format', 'text');
    expect(report).toMatchObject({ status: 1, err: '' });
    expect(report.text).toMatch(/^Not linearizable\.\n.*line 2: b read x → 0/s);
    const diagram = await runCheckHistory(stale, '--format', 'svg');
    expect(diagram).toMatchObject({ status: 1, err: 'Not linearizable.\n' });
    expect(diagram.text).toMatch(/^<svg.*read x → 0/s);
  });

  it.each([
    ['', ['--shrink-time', 'soon'], /number of seconds/],
    ['not json', ['--model', 'register'], /line 1/i],
    ['{"process":"a"}', ['--model', 'register'], /line 1/i],
    ['', ['--model', 'regster'], /register/],
    ['', ['--format', 'text'], /^This file has no operations/],
    ['', ['another'], /Expected 1 argument but got 2/],
  ])('rejects the history %j with the arguments %j', async (lines, args, message) => {
    const { status, err } = await runCheckHistory(lines, ...args);
    expect(err).toMatch(message);
    expect(status).toBe(2);
  });
});

describe('rebuild', () => {
  it('rebuilds leaderboards from the answer log in the database that DATABASE_URL names', {
    tags: 'slow',
  }, async () => {
    const file = `file:${path.join(folder, 'q.db')}`;
    const board = { scope: 'page:page' };
    const store = await openStore(file);
    const ana = await store.learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS);
    const outcome = { grade: 3 as const, card: createCardState(), points: 20 };
    await store.answers.record(createAnswer(ana.id, 'e1'), () => outcome);
    await store.close();
    const db = new Database(path.join(folder, 'q.db'));
    db.exec('delete from activity');
    db.close();
    const env = { ...process.env, DATABASE_URL: file };
    const rebuilt = spawnSync(process.execPath, [getQuorumMain(), 'rebuild'], { env });
    expect(rebuilt.stdout.toString()).toMatch(/q\.db: 1 answers, [\d.]+ s\n/);
    const reopenedStore = await openStore(file);
    expect(await reopenedStore.leaderboards.list(board)).toMatchObject([
      { name: 'Ana', points: 20, rank: 1 },
    ]);
    expect(await reopenedStore.answers.listActivity(ana.id, 9)).toMatchObject([{ answers: 1, points: 20 }]);
    await reopenedStore.close();
    for (const [url, message] of [
      ['mysql://x', 'DATABASE_URL must be file:PATH'],
      [`file:${folder}`, 'DATABASE_URL: cannot open'],
    ]) {
      const result = spawnSync(process.execPath, [getQuorumMain(), 'rebuild'], {
        env: { ...env, DATABASE_URL: url },
      });
      expect(result.status).toBe(2);
      expect(result.stderr.toString()).toContain(message);
    }
  });
});
