import { expect, it } from 'vitest';
import { type Member, openSampleGroup } from '../../support/group/index.ts';
import { earnPoints, eraseData, linkAccounts, play } from '../../support/group/steps.ts';

const hide = (member: Member) => play(member, '/settings', 'Hide from leaderboards');
const exportSavedReplies = async (member: Member) =>
  (await member.group.store.learners.exportData(await member.getLearnerId())).savedReplies;

it.each([
  ['erased their data', eraseData],
  ['hidden', hide],
  ['erased their data from a direct message', (member: Member) => eraseData(member.openDirectMessages())],
  [
    'linked a hidden account',
    async (member: Member) => {
      const other = member.group.join('Annie', {}, { platform: 'slack' });
      await hide(other);
      return linkAccounts(member, other);
    },
  ],
])('neither shares nor keeps the name of a member who has since %s', async (_, withdraw) => {
  const group = await openSampleGroup({ platform: 'discord' });
  const [ana, ben, outsider] = [
    group.join('Ana'),
    group.join('Ben'),
    group.join('Cem', {}, { workspaceId: 'T2' }),
  ];
  for (const member of [ana, ben, outsider]) await earnPoints(member);
  expect(await play(ben, '/help', 'Leaderboard')).toContain('Ana');
  await play(outsider, '/help', 'Leaderboard');

  await withdraw(ana);

  await expect(ben.press('Share with channel')).rejects.toThrow('expired');
  expect(await exportSavedReplies(ben)).toBeUndefined();
  expect(await play(ben, '/help', 'Leaderboard', 'Share with channel')).not.toContain('Ana');
  expect(await outsider.press('Share with channel')).toContain('Shared by Cem');
});

it('still shares a simulation, which names nobody, after an erasure', async () => {
  const group = await openSampleGroup();
  const ben = group.join('Ben');
  await play(ben, '/simulate lock', 'With fencing tokens');
  await eraseData(group.join('Ana'));
  expect(await ben.press('Share with channel')).toContain('Shared by Ben');
});
