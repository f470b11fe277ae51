import { expect, it, onTestFinished } from 'vitest';
import { listUnits, type Unit } from '../../../../src/content/syllabus.ts';
import { TestGroup } from '../../../support/group/index.ts';
import { answerPost } from '../../../support/group/steps.ts';
import { formatTranscript } from '../../../support/group/transcript.ts';

it('adds a new unit to the end of a running season', { tags: 'slow' }, async () => {
  // The syllabus is read once, so shortening its list stands in for running an earlier release.
  const units = listUnits() as Unit[];
  const count = units.length;
  const added = units.pop()!;
  const upgrade = () => {
    units[count - 1] = added;
  };
  onTestFinished(upgrade);
  const group = await TestGroup.open({ startsAt: '2027-01-03T09:01Z' });
  const mia = group.join('Mia', { isManager: true });
  await mia.run('/daily post at=09:00 timezone=UTC content=season runs=0');
  // Posts that nobody plays are paused.
  for (let week = 1; week < count; week++) {
    await group.advance({ days: 7 });
    await answerPost(mia);
  }
  expect(formatTranscript(mia)).toContain(`Unit ${count - 1} of ${count - 1}`);

  upgrade();
  for (const { id } of added.questions) {
    await group.advance({ days: 1 });
    expect(await answerPost(mia)).toContain('Correct');
    expect(formatTranscript(mia)).toContain(group.services.learning.bank.get(id)!.prompt);
  }
  expect(await mia.run('/season')).toContain(`Unit ${count} of ${count}: ${added.title}`);
});
