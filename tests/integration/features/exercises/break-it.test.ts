import { createRunConfig, summarizeRun } from '@quorum/sim';
import {
  findShortestFaultSequence,
  findViolationCausedByMutant,
  listInjectableFaults,
} from '@quorum/sim/exploration';
import { beforeEach, describe, expect, it } from 'vitest';
import type { ChatEvent } from '../../../../src/chat/index.ts';
import { runTimelineImageJob } from '../../../../src/features/run-view/jobs.ts';
import { buildFaultPicker } from '../../../../src/features/run-view/views/fault-picker.ts';
import {
  formatBreakItMoves,
  getBreakItTask,
  getLearnerBreakItVariant,
  listBreakItTasks,
  listBreakItVariants,
} from '../../../../src/grader/break-tasks.ts';
import { buildTimelineView } from '../../../../src/infra/render/timeline/view.ts';
import { expectRejection } from '../../../support/app/replies.ts';
import { PIXEL_PICTURE } from '../../../support/app/workers.ts';
import { replayBreakItAnswer } from '../../../support/grader/break-it.ts';
import {
  type Member,
  openSampleGroup,
  allScenarios as scenarios,
  type TestGroup,
} from '../../../support/group/index.ts';
import { chooseOption, eraseData, linkAccounts } from '../../../support/group/steps.ts';
import { sampleSweep } from '../../../support/runner/sweep.ts';

const tasks = listBreakItTasks(scenarios);
let group: TestGroup;
/** Everything that the last picture showed. */
let lastTimelineJson = '';
beforeEach(async () => {
  group = await openSampleGroup({ platform: 'page' });
  group.workers.stub(runTimelineImageJob, ({ runConfig, ...options }) => {
    const run = scenarios.run(runConfig);
    lastTimelineJson = JSON.stringify(buildTimelineView(run, options));
    return { picture: PIXEL_PICTURE, summary: summarizeRun(run, options) };
  });
});

const getSelects = (user: Member) => user.reply!.blocks.filter((block) => block.kind === 'select');

const getOwnVariant = async (user: Member, id: string) =>
  getLearnerBreakItVariant(getBreakItTask(scenarios, id), await user.getLearnerId());

/** Plays the par of the user's variant, after an optional edit, using only the controls that the bot offers. */
async function playSolution(user: Member, id: string, edit = (answer: string) => answer): Promise<string> {
  await user.run(`/exercise break ${id}`);
  const { mutant, scenario, par } = await getOwnVariant(user, id);
  for (const [move, at] of edit(par.answer)
    .split(' ')
    .map((encodedMove) => encodedMove.split('@'))) {
    await chooseOption(
      user,
      getSelects(user)
        .at(-1)!
        .options.findLast(({ value }) => Number(value) <= Number(at))!.value,
    );
    for (let i = 0; i < 10 && !getSelects(user)[0]!.action.includes(`:${at}:`); i++)
      await user.press('Step ▶');
    for (const secret of [mutant, scenario.mutants[mutant]!.description])
      expect(JSON.stringify(user.reply) + lastTimelineJson).not.toContain(secret);
    await chooseOption(user, move!);
  }
  return user.replyText;
}

describe('/exercise break', () => {
  it.each(sampleSweep(tasks, 3))(
    '$id passes without faults, does not reveal its bug, and fails at par',
    async (task) => {
      const variants = listBreakItVariants(task);
      expect(new Set(variants.map(({ par }) => par.answer)).size).toBe(12);
      for (const variant of variants) {
        expect(scenarios.run(variant.runConfig).verdicts.filter((v) => !v.holds)).toEqual([]);
        expect(replayBreakItAnswer(variant, variant.par.answer)).toBe(variant.par.failsAtUs);
      }
      expect(tasks.filter(({ id }) => id === task.id)).toHaveLength(1);
      const user = group.join('Par', {}, { platform: 'slack' });
      const replyText = await playSolution(user, task.id);
      const { par } = await getOwnVariant(user, task.id);
      expect(replyText).toContain(
        `${(par.failsAtUs / 1000).toLocaleString('en-US')} ms. **You matched par.**`,
      );
      if (par.answer.includes('reboot')) expect(lastTimelineJson).toContain(' rebooted');
      expect(replyText).toContain(task.scenario.mutants[task.mutant]!.description);
    },
  );

  it("par matches the explorer's solution, and fewer moves are not enough", { tags: 'slow' }, () => {
    const task = getBreakItTask(scenarios, 'stranded stock');
    expect(findShortestFaultSequence(task, 1).solution).toBeUndefined();
    expect(formatBreakItMoves(findShortestFaultSequence(task, 3).solution!.faults)).toBe(task.par.answer);
  });

  it('does not let one learner solve a puzzle by repeating the last move of another', async () => {
    const [kim, lee] = [
      group.join('Kim', {}, { platform: 'discord' }),
      group.join('Lee', {}, { platform: 'discord' }),
    ];
    expect(await playSolution(kim, 'paid-twice')).toMatch(/You broke it.*\[Continue\]/s);
    const { kind, action, values } = kim.lastEvent as Extract<ChatEvent, { kind: 'choose' }>;
    expectRejection(await lee.forge({ kind, action, values }), "isn't available");
    expect(await group.store.bugHuntSolutions.listSolved(await lee.getLearnerId())).toEqual([]);
  });

  it('faults that also break the correct protocol do not expose the bug', () => {
    const task = getBreakItTask(scenarios, 'vanished-write');
    const inject = 'crash:n1.n2.n3:50,wipe:n1.n2.n3:51';
    const run = scenarios.run(
      createRunConfig(task.scenario, task.runConfig.preset, {
        ...task.runConfig,
        settings: { ...task.runConfig.settings, inject },
      }),
    );
    expect(run.verdicts).toContainEqual(expect.objectContaining({ property: task.property, holds: false }));
    expect(findViolationCausedByMutant(task, run)).toBeUndefined();
  });

  it('allows five moves, lets them be undone, and accepts only the moves on offer', async () => {
    const eve = group.join('Eve');
    await expect(eve.run('/exercise break two-leader')).rejects.toThrow('Did you mean `two-leaders`?');
    await eve.run('/exercise break same-token');
    await eve.press('Step ▶');
    for (let i = 0; i < 5; i++) await chooseOption(eve, 'reboot.storage');
    expect(eve.replyText).toMatch(/5\. At .*still passes.*No moves are available/s);
    expect(await eve.press('Undo')).not.toContain('5. At');
    expect(await eve.press('◀ Step')).toContain('undo your later moves');
    expect(await chooseOption(eve, 'crash.storage')).toMatch(
      /1\. At \d+ ms: Crash storage.*\nThe \*\*monotonic fencing tokens\*\* check/,
    );
    expect(await eve.press('Start over')).not.toContain('1. At');
    const { action } = getSelects(eve)[0]!;
    expectRejection(await eve.forge({ kind: 'choose', action, values: ['wipe.storage'] }), "isn't available");
    expect(await eve.forgePress('exercise:moment:same-token:m-7.1:0')).toContain('Start over');
  });

  const addNeedlessMove = (answer: string) => `${answer.replace('l1', 'storage')} ${answer}`;

  it('earns points for the first solution only', async () => {
    const pam = group.join('Pam', {}, { platform: 'slack' });
    expect(await playSolution(pam, 'same-token')).toContain('You earned 10 points');
    expect(await playSolution(pam, 'same-token')).not.toContain('You earned');
  });

  it('the best solution is ranked, survives account linking, and can be hidden, exported and erased', {
    tags: 'slow',
  }, async () => {
    const [ana, ben] = [group.join('Ana'), group.join('Ben')];
    expect(await playSolution(ana, 'same-token', addNeedlessMove)).toContain(
      'trigger the bug with 1 fewer move',
    );
    await playSolution(ben, 'same-token');
    expect(await playSolution(ben, 'same-token', addNeedlessMove)).toMatch(
      /\*\*1\*\* · Ben \(you\): 1 move.*\n\*\*2\*\* · Ana: 2 moves.*\nPar/,
    );
    expect(await ben.press('Run without the bug')).not.toContain('✗');
    expect(await ben.press('Details')).toMatch(/✓ (All \d+|\d+ other) checks passed/);
    expect(await ben.press('Show checks')).toMatch(/✓ \*\*Monotonic fencing tokens\*\* \(passed\): \w+/);
    await group.advance({ minutes: 1 });
    const secondAccount = group.join('Ana again');
    await playSolution(secondAccount, 'same-token');
    await linkAccounts(ana, secondAccount);
    const showLeaderboard = () => ben.forgePress('exercise:breakers:same-token');
    expect(await showLeaderboard()).toMatch(/\*\*1\*\* · Ben.*\n\*\*1\*\* · Ana.*: 1 move.*\nPar/);
    expect(await ana.run('/exercise break')).toContain(`**1 of ${tasks.length}**`);
    await ana.run('/settings public=off');
    expect(await showLeaderboard()).not.toContain('Ana');
    const { answer } = (await getOwnVariant(ben, 'same-token')).par;
    await ben.run('/privacy export');
    expect(JSON.parse(ben.readFile('.json')).tables.bugHuntSolutions).toMatchObject([
      { task: 'same-token', encodedMoves: answer },
    ]);
    await eraseData(ben);
    expect(await showLeaderboard()).toContain('No one has solved');
  });

  it('leaves former members off the leaderboard', async () => {
    const [ned, max] = [
      group.join('Ned', {}, { platform: 'discord' }),
      group.join('Max', {}, { platform: 'discord' }),
    ];
    await playSolution(ned, 'same-token');
    group.chats.discord.isWorkspaceMember = async ({ id }) => id !== 'Ned';
    // The first board starts the lookups without waiting for them.
    await playSolution(max, 'same-token', addNeedlessMove);
    const solved = await playSolution(max, 'same-token', addNeedlessMove);
    expect(solved).not.toContain('Ned');
    expect(solved).toContain('**1** · Max (you): 2 moves');
  });
});

describe('injecting a fault into any run', () => {
  it("offers the run's nodes with their roles, and repairs for active faults", async () => {
    const ana = group.join('Ana');
    await ana.run('/simulate raft preset=leader-crash seed=7 duration=1100');
    for (let i = 0; i < 30 && !/\*\* n\d crashes/.test(ana.replyText); i++) await ana.press('Key moment ⏭');
    const [, crashedNode] = /\*\* (n\d) crashes/.exec(ana.replyText)!;
    expect(await ana.press('Break something here')).toMatch(/Crash n\d \(follower, term 1\)/);
    expect(ana.replyText).not.toMatch(new RegExp(`Crash ${crashedNode}|Wake|Reconnect`));
    expect(await chooseOption(ana, `wipe.${crashedNode}`)).toContain(
      `${crashedNode} restarts with an empty disk`,
    );
  });

  it('names the faults and the earlier outcome, but not the length that they added', async () => {
    const ana = group.join('Ana');
    await ana.run('/simulate raft');
    for (const node of ['n1', 'n2']) {
      do await ana.press('Key moment ⏭');
      while (!ana.replyText.includes('**430 ms**'));
      await ana.press('Break something here');
      await chooseOption(ana, `crash.${node}`);
    }
    expect(ana.replyText).toMatch(
      /No leader is elected.*You crashed n1 and n2 at 430 ms.*2 of 5 servers.*not a majority.*Before.*n1 takes over/s,
    );
    expect(ana.replyText).not.toContain('Changed:');
  });

  it('lists what else differs between two presets', async () => {
    const ana = group.join('Ana');
    expect(await ana.run('/simulate saga against=choreographed')).toMatch(
      /`refuse` \(shipping vs. payment\).*Time to compensate: [^·]*vs. \*\*29 ms/s,
    );
    expect(await ana.run('/simulate kinesis preset=split against=shard-limits')).toMatch(
      /The runs differ in [^(]{50,250}\./,
    );
  });

  it('extends a run that would end before the cluster reacts', async () => {
    const ana = group.join('Ana');
    await ana.run('/simulate raft preset=leader-crash seed=22 duration=860');
    while (ana.buttons.some(({ label, disabled }) => label === 'Key moment ⏭' && !disabled))
      await ana.press('Key moment ⏭');
    for (let i = 0; i < 100 && !/\*\* n5 restarts/.test(ana.replyText); i++) await ana.press('Step ▶');
    await ana.press('Break something here');
    await chooseOption(ana, 'crash.n1');
    expect(await ana.press('Details')).toMatch(/takes over.*duration=1\d00 inject=crash:n1:830/s);
  });

  it('fits the select limits of every platform, even for a large cluster', () => {
    const moves = listInjectableFaults(
      scenarios.run(createRunConfig(scenarios.get('raft'), undefined, { settings: { nodes: '15' } })),
      500_000,
    );
    const sizes = buildFaultPicker((listIndex) => `x:y:${listIndex}`, moves).map((list) =>
      list.kind === 'select' ? list.options.length : 0,
    );
    expect(sizes).toEqual([15, 15, 15, 22]);
    expect(tasks.length).toBeLessThanOrEqual(25);
  });
});
