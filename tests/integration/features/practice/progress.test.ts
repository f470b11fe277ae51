import { beforeEach, describe, expect, it } from 'vitest';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { earnPoints, play } from '../../../support/group/steps.ts';

let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await openSampleGroup({ platform: 'page' });
  ana = group.join('Ana');
});

describe('/progress', () => {
  it('measures memory against what was asked, and offers the weak spots', async () => {
    expect(await play(ana, '/progress weak', /^Next/)).not.toContain('would remember');
    await earnPoints(ana);
    await play(ana, '/quiz clocks level=4 count=1', 'I don’t know');
    await group.advance({ days: 1 });
    expect(await ana.run('/progress')).toMatch(inOrder('1-day streak', 'Review 1 due'));
    expect(ana.reply?.private).toBe(true);
    expect(ana.replyText.match(/^[✅🔶➖]{5} /gmu)).toHaveLength(listUnits().length);
    expect(ana.buttons.length).toBeLessThanOrEqual(5);
    expect(await play(ana, 'Weak spots', 'Next: Missed questions')).toMatch(
      inOrder('1 of 1: Clocks**', 'The longest election timeout?', 'Answer', '300 ms'),
    );
    expect(await ana.press(/^Next/)).toMatch(
      inOrder('1 of the 2 questions', 'Weak topics', 'Clocks:** You would remember 0 of 1'),
    );
    expect(await ana.press('Practice weak topics')).toContain('clocks · level 4');
  });

  it('does not call a topic weak while it counts every question as remembered', async () => {
    await earnPoints(ana);
    await group.advance({ days: 120 });
    expect(await play(ana, '/progress weak', /^Next/)).toContain('about 1 of the 1 question');
    expect(ana.replyText).not.toContain('Weak topics');
  });

  it('suggests a subcommand for a typo', async () => {
    await expect(ana.run('/progress grup')).rejects.toThrow('`group`');
  });
});
