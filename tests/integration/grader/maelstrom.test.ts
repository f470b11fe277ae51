import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Command } from '@commander-js/extra-typings';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { defineMaelstromOptions, resolveMaelstromSettings } from '../../../src/cli/maelstrom-options.ts';
import { buildMaelstromTimeline, renderMaelstromDiagram } from '../../../src/grader/maelstrom/diagram.ts';
import { checkEfficiencyTargets } from '../../../src/grader/maelstrom/efficiency.ts';
import {
  checkMaelstromRun,
  createNodeProcessLauncher,
  MAELSTROM_WORKLOADS,
  recordMaelstromRun,
} from '../../../src/grader/maelstrom/index.ts';
import { MAELSTROM_FAULT_KINDS, type MaelstromSettings } from '../../../src/grader/maelstrom/settings.ts';
import { parseMaelstromMessage, toCanonicalJson } from '../../../src/grader/maelstrom/wire.ts';
import { computeStableLatencyMetrics } from '../../../src/grader/maelstrom/workloads/stable-latency.ts';
import { runCliCommand } from '../../support/commands.ts';
import {
  createBatchingBroadcastNode,
  launchInProcess,
  type MaelstromNodeFactory,
  maelstromNodes,
  snapshotIsolationNode,
} from '../../support/maelstrom-nodes.ts';
import { sampleSweep } from '../../support/sweep.ts';

type WorkloadName = keyof typeof MAELSTROM_WORKLOADS;

function parseSettings(name: WorkloadName, commandLine: string): MaelstromSettings {
  const command = defineMaelstromOptions(new Command()).exitOverride();
  const options = command.parse(commandLine.split(' ').filter(Boolean), { from: 'user' }).opts();
  return resolveMaelstromSettings(MAELSTROM_WORKLOADS[name], options);
}

/** Grades a short run with a partition. */
function gradeWorkload(
  name: WorkloadName,
  bug = '',
  overrides: Partial<MaelstromSettings> = {},
  node: MaelstromNodeFactory = maelstromNodes[name],
) {
  const settings = parseSettings(
    name,
    '--node-count 3 --concurrency 2n --rate 60 --time-limit 4 --recovery 2 --latency uniform:1:4 --nemesis partition',
  );
  const maxMessages = bug === 'forwards duplicates' ? 500 : 20_000;
  return gradeRun(name, { ...settings, maxMessages, ...overrides }, node, bug);
}

/** Uses a fake clock, so that the run is the same on any machine under any load. */
async function gradeRun(
  name: WorkloadName,
  settings: MaelstromSettings,
  node = maelstromNodes[name],
  bug = '',
) {
  vi.useFakeTimers({
    toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'],
    loopLimit: 1e6,
  });
  try {
    const running = recordMaelstromRun(MAELSTROM_WORKLOADS[name], settings, launchInProcess(node, bug));
    await vi.runAllTimersAsync();
    const recording = await running;
    return { recording, ...checkMaelstromRun(recording) };
  } finally {
    vi.useRealTimers();
  }
}

describe('the checkers', () => {
  it.each(Object.keys(MAELSTROM_WORKLOADS) as WorkloadName[])(
    'accept a correct %s node under every fault',
    async (name) => {
      for (const seed of sampleSweep([1, 2], 1))
        expect(await gradeWorkload(name, '', { seed, nemesis: MAELSTROM_FAULT_KINDS })).toMatchObject({
          verdict: 'pass',
          detail: expect.stringContaining('All checks passed'),
          warnings: [],
        });
    },
  );

  it.each<[WorkloadName, string, string]>([
    ['echo', 'changes the case', 'same-echo'],
    ['unique-ids', 'does not coordinate', 'unique-ids'],
    ['broadcast', 'fabricates values', 'no-creation'],
    ['broadcast', 'never retries', 'eventual-delivery'],
    ['broadcast', 'forwards duplicates', 'no-message-storm'],
    ['g-counter', 'adds twice', 'no-overcount'],
    ['g-counter', 'does not coordinate', 'eventual-sum'],
    ['g-counter', 'rejects applied adds', 'eventual-sum'],
    ['g-set', 'fabricates values', 'no-creation'],
    ['g-set', 'overwrites on merge', 'eventual-delivery'],
    ['pn-counter', 'subtracts ten times', 'no-overcount'],
    ['pn-counter', 'ignores decrements', 'eventual-sum'],
    ['pn-counter', 'does not coordinate', 'eventual-sum'],
    ['kafka', 'fabricates values', 'no-creation'],
    ['kafka', 'keeps local logs', 'unique-offsets'],
    ['kafka', 'newest first', 'monotonic-offsets'],
    ['kafka', 'newest only', 'no-skips'],
    ['kafka', 'hides the newest', 'no-lost-writes'],
    ['kafka', 'has no logs', 'no-lost-writes'],
    ['kafka', 'cannot list offsets', 'final-reads'],
    ['kafka', 'keeps local offsets', 'committed-offsets'],
    ['kafka', 'commits ahead', 'committed-offsets'],
    ['txn-rw-register', 'no rollback', 'strict-serializable'],
    ['txn-rw-register', 'does not replicate', 'strict-serializable'],
    ['txn-list-append', 'no rollback', 'strict-serializable'],
    ['txn-list-append', 'does not replicate', 'strict-serializable'],
    ['lin-kv', 'seq-kv', 'linearizable'],
    ['lin-kv', 'lww-kv', 'linearizable'],
    ['lin-kv', 'always swaps', 'linearizable'],
    ['lin-kv', 'never swaps', 'availability'],
  ])('%s: "%s" violates %s, and the timeline shows it', async (name, bug, property) => {
    const grade = await gradeWorkload(name, bug);
    expect([grade.verdict, grade.property]).toEqual(['fail', property]);
    const view = buildMaelstromTimeline(name, grade.recording, grade);
    expect(view.badge?.text).toContain(property);
    if (property !== 'no-message-storm') expect(view.anomalyExplanation).toContain(grade.detail.slice(0, 30));
  });

  it('accept "key does not exist" for a Kafka log that has no messages', async () => {
    const node: MaelstromNodeFactory = (ctx) => {
      const handlers = maelstromNodes.kafka(ctx);
      const poll = async (body: unknown) => {
        const reply = await handlers.poll!(body);
        return Object.values(reply.msgs).flat().length > 0 ? reply : { type: 'error', code: 20 };
      };
      return { ...handlers, poll };
    };
    expect((await gradeWorkload('kafka', '', {}, node)).verdict).toBe('pass');
  });

  it('report no lost write if the final reads could not finish', async () => {
    const { verdicts } = await gradeWorkload('kafka', 'cannot list offsets');
    expect(verdicts.find(({ property }) => property === 'no-lost-writes')?.holds).toBe(true);
  });

  it('enforce the requested availability', async () => {
    expect((await gradeWorkload('unique-ids', 'depends on n0')).verdict).toBe('pass');
    expect((await gradeWorkload('unique-ids', 'depends on n0', { availability: 1 })).property).toBe(
      'availability',
    );
  });

  it('detect a bug that only faults expose', async () => {
    expect((await gradeWorkload('broadcast', 'never retries', { nemesis: [] })).verdict).toBe('pass');
    expect((await gradeWorkload('broadcast', 'never retries', { nemesis: ['loss'] })).verdict).toBe('fail');
  });

  describe.each(['txn-rw-register', 'txn-list-append'] as const)('for %s, at the default rate', (name) => {
    it.each([
      ['snapshot-isolation', '', 'pass', /All checks passed/],
      ['snapshot-isolation', 'last committer wins', 'fail', /^Lost update/],
      ['serializable', '', 'fail', /^Write skew \(G2-item\)/],
    ])(
      'check a snapshot store against %s (bug: "%s")',
      { tags: 'slow' },
      async (level, bug, verdict, detail) => {
        const settings = parseSettings(name, `--node-count 1 --concurrency 6 --consistency-models ${level}`);
        const grade = await gradeRun(name, settings, snapshotIsolationNode, bug);
        expect([grade.verdict, grade.detail]).toEqual([verdict, expect.stringMatching(detail)]);
        expect(grade.isolationViolation?.isolation).toBe(verdict === 'fail' ? level : undefined);
      },
    );
  });

  it('check each requested isolation level, and draw the anomaly', { tags: 'slow' }, async () => {
    const isolationLevels = ['read-uncommitted', 'read-committed'] as const;
    const grade = await gradeWorkload('txn-rw-register', 'no rollback', { isolationLevels });
    const image = await renderMaelstromDiagram('txn-rw-register', grade.recording, grade);
    expect(Buffer.from(image).toString('latin1', 1, 4)).toBe('PNG');
    expect(grade.verdicts.slice(0, 2)).toMatchObject([
      { property: 'read-uncommitted', holds: true },
      { property: 'read-committed', holds: false, detail: expect.stringContaining('G1a') },
    ]);
  });
});

describe('broadcast efficiency', () => {
  const createRead = (invokeMs: number, returnMs: number, reply?: number[]) => ({
    invoke: 1000 * invokeMs,
    return: 1000 * returnMs,
    reply,
  });

  it.each([
    [
      'ends when the last read that misses a value starts',
      'ok',
      [createRead(20, 21, [1]), createRead(50, 60, []), createRead(90, 91, [1])],
      40,
    ],
    [
      'starts at a read that precedes the acknowledgment',
      'ok',
      [createRead(1, 2, [1]), createRead(50, 60, []), createRead(90, 91, [1])],
      48,
    ],
    [
      'starts at the first read of an unacknowledged value',
      'unknown',
      [createRead(20, 21, [1]), createRead(50, 60, []), createRead(90, 91, [1])],
      29,
    ],
    ['ignores failed reads', 'ok', [createRead(50, 60), createRead(90, 91, [1])], 0],
    ['is unknown for a lost value', 'ok', [createRead(20, 21, [1]), createRead(50, 60, [])], undefined],
  ] as const)('stable latency %s', (_, outcome, reads, expectedMs) => {
    const metrics = computeStableLatencyMetrics([{ value: 1, outcome, return: 10_000 }], reads);
    expect(metrics.stable_latency_max_ms).toBe(expectedMs);
  });

  it('fails a challenge whose targets are missed, and reports both challenges', {
    tags: 'slow',
  }, async () => {
    const settings = parseSettings('broadcast', '--challenge 3d');
    const grade = await gradeRun('broadcast', settings, createBatchingBroadcastNode(400));
    expect([grade.verdict, grade.property]).toEqual(['fail', 'efficiency']);
    expect(grade.targets.map(({ status }) => status).join(' ')).toBe('met missed missed met met met');
    // The challenge's own command line reports the targets without requiring them.
    const commandLine = '--node-count 25 --time-limit 20 --rate 100 --latency 100';
    expect(
      checkMaelstromRun({ ...grade.recording, settings: parseSettings('broadcast', commandLine) }),
    ).toMatchObject({
      verdict: 'pass',
      targets: grade.targets,
    });
    expect(
      checkMaelstromRun({ ...grade.recording, settings: { ...settings, challenge: '3e' } }).verdict,
    ).toBe('pass');
    expect(checkMaelstromRun({ ...grade.recording, timingErrorMs: 1000 }).verdict).toBe('error');
    expect(checkEfficiencyTargets({ ...settings, rate: 10 }, grade.metrics, 0)).toEqual([]);
  });
});

describe('the options', () => {
  it("default to Maelstrom's values", () =>
    expect(parseSettings('broadcast', '')).toMatchObject({
      nodeIds: ['n1', 'n2', 'n3', 'n4', 'n5'],
      clients: 5,
      rate: 5,
      loadMs: 60_000,
      nemesis: [],
      isolationLevels: ['strict-serializable'],
    }));

  it.each([
    ['--latency 10 --latency-dist exponential', { latency: 'exp:10' }],
    ['--latency 10 --latency-dist uniform', { latency: 'uniform:0:20' }],
    ['--latency-dist exponential', { latency: 'exp:0' }],
    ['--nodes a,b --node-count 1', { nodeIds: ['n0'] }],
  ])('%s', (commandLine, expected) => expect(parseSettings('echo', commandLine)).toMatchObject(expected));

  it.each([
    ['--nodes n1,n1', 'distinct names'],
    ['--nodes ../n1', 'distinct names'],
    ['--nodes c1', 'names of clients'],
    ['--rate fast', 'a number from 0'],
    ['--latency exp:5 --latency-dist uniform', 'a number of milliseconds'],
    ['--challenge 3d --rate 10', 'leave those options out'],
  ])('%s is rejected', (commandLine, expected) =>
    expect(() => parseSettings('broadcast', commandLine)).toThrow(expected),
  );

  it('shape the nodes, faults and transactions', async () => {
    const settings = parseSettings(
      'txn-list-append',
      '--nodes a,b --time-limit 18 --nemesis partition --nemesis-interval 3 --key-count 1 --max-txn-length 2 --max-writes-per-key 3',
    );
    const requests: [string, number][][] = [];
    const { recording } = await gradeRun('txn-list-append', settings, () => ({
      txn({ txn }) {
        requests.push(txn);
        return { type: 'error', code: 11 };
      },
    }));
    expect(recording.clients).toEqual(['c1@a', 'c2@b']);
    expect(
      recording.events.filter((event) => event.kind === 'fault' && event.fault === 'partition'),
    ).toHaveLength(3);
    expect(Math.max(...requests.map((txn) => txn.length))).toBe(2);
    const appendedKeys = requests.flat().flatMap(([f, key]) => (f === 'append' ? [key] : []));
    expect(appendedKeys.slice(0, 9)).toEqual([0, 0, 0, 1, 1, 1, 2, 2, 2]);
  });

  it('--rate 0 sends no requests and says so', async () => {
    const grade = await gradeRun('lin-kv', parseSettings('lin-kv', '--rate 0'));
    expect(grade).toMatchObject({
      verdict: 'pass',
      recording: { calls: [] },
      warnings: [expect.stringContaining('no load')],
    });
    expect(buildMaelstromTimeline('lin-kv', grade.recording, grade).headline).toContain(
      'without any requests',
    );
  });
});

describe('the protocol', () => {
  it('preserves numbers exactly as they were written', () => {
    const { body } = parseMaelstromMessage(
      'n0',
      '{"src":"n0","dest":"c1","body":{"b":9007199254740993,"a":1.0}}',
    );
    expect(toCanonicalJson(body)).toBe('{"a":1.0,"b":9007199254740993}');
  });

  it("holds a peer's messages until a slow node has handled init", async () => {
    const log: string[] = [];
    await gradeWorkload('echo', '', { rate: 0 }, ({ id, send }) => ({
      async init() {
        if (id === 'n0') send('n1', { type: 'hello' });
        if (id !== 'n1') return {};
        await new Promise((resolve) => setTimeout(resolve, 500));
        log.push('init');
        return {};
      },
      hello: () => void log.push('hello'),
    }));
    expect(log).toEqual(['init', 'hello']);
  });

  it.each<[string, string, MaelstromNodeFactory]>([
    ['pass', 'would reject', () => ({ echo: ({ echo }) => ({ echo, more: 1 }) })],
    ['error', 'Invalid field echo:', () => ({ echo: () => ({}) })],
    ['error', 'expected echo_ok', () => ({ echo: (body) => body })],
    ['error', 'flush stdout', () => ({ init() {} })],
    ['fail', 'unknown node `n9`', ({ call }) => ({ echo: (body) => call('n9', body) })],
    ['fail', 'arrived together', () => ({ echo() {} })],
  ])('%s: "%s"', async (verdict, expected, node) => {
    const grade = await gradeWorkload(
      'echo',
      '',
      { rate: 2000, loadMs: 20, nodeIds: ['n0'], nemesis: [] },
      node,
    );
    expect([grade.verdict, grade.detail + grade.warnings]).toEqual([
      verdict,
      expect.stringContaining(expected),
    ]);
  });
});

describe('real processes', () => {
  const ECHO_PROGRAM = `console.error(process.pid); setInterval(() => {}, 1000);
    require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
      const { src, dest, body: { type, msg_id, echo } } = JSON.parse(line);
      console.log(JSON.stringify({ src: dest, dest: src, body: { type: type + '_ok', in_reply_to: msg_id, echo } }));
    })`;

  it('are graded and drawn from the command line, with pause faults', { tags: 'slow' }, () => {
    const directory = mkdtempSync(join(tmpdir(), 'quorum-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const options = '--nodes n0 --time-limit 1 --timeout 300000 --nemesis pause --format json'.split(' ');
    const logging = ['--log-stderr', '--log-net-send', '--log-net-recv'];
    const files = ['--diagram', join(directory, 'run.png'), '--logs', directory];
    const { status, text, err } = runCliCommand(
      'grade',
      ...'maelstrom test -w echo --test-count 2'.split(' '),
      ...logging,
      ...options,
      ...files,
      '--',
      process.execPath,
      '-e',
      ECHO_PROGRAM,
    );
    expect(JSON.parse(text)).toMatchObject({
      exercise: 'maelstrom/echo',
      verdict: 'pass',
      property: null,
      seed: null,
      passed: 2,
      seeds: 2,
    });
    expect(status).toBe(0);
    for (const line of [/^n0: \d+$/m, /^send .*"echo"/m, /^recv .*"echo_ok"/m]) expect(err).toMatch(line);
    expect(readFileSync(join(directory, 'run.png'), 'latin1').slice(1, 4)).toBe('PNG');
    expect(readFileSync(join(directory, 'n0.log'), 'utf8')).toMatch(/\d+/);
    expect(runCliCommand('grade', 'maelstrom/echo', '--', './nothing')).toMatchObject({
      status: 1,
      text: expect.stringContaining('Could not start'),
    });
  });

  it.each([
    ['echo no module >&2; exit 3', /status 3.*\n +no module/],
    ['echo hello; cat', /`hello`, which is not JSON/],
    ['echo {}; cat', /"src" and "dest"/],
  ])('%s produces a readable error', async (script, expected) => {
    const settings = resolveMaelstromSettings(MAELSTROM_WORKLOADS.echo, { timeout: 300_000, nodeCount: 1 });
    const grade = checkMaelstromRun(
      await recordMaelstromRun(
        MAELSTROM_WORKLOADS.echo,
        settings,
        createNodeProcessLauncher(['sh', '-c', script], process.env),
      ),
    );
    expect([grade.verdict, grade.detail]).toEqual(['error', expect.stringMatching(expected)]);
  });

  it.each([
    ['maelstrom/kafak -- x', 'Did you mean kafka?'],
    ['maelstrom/echo ./mine', 'maelstrom/echo -- ./mine'],
    ['maelstrom/echo --nemesis fire -- x', 'none, partition'],
    ['maelstrom/echo --diagram no/such/a.png -- x', 'an existing folder'],
  ])('%s is rejected before any process starts', { tags: 'slow' }, (line, expected) =>
    expect(runCliCommand('grade', ...line.split(' '))).toMatchObject({
      status: 2,
      err: expect.stringContaining(expected),
    }),
  );
});
