import { expect, it } from 'vitest';
import {
  assignInterviewRoles,
  type InterviewParticipant,
} from '../../../../src/features/interview/participants.ts';
import { layoutVotes } from '../../../../src/features/interview/votes/layout.ts';
import {
  buildVotesAltTextLines,
  buildVotesView,
  type VotesViewInput,
} from '../../../../src/features/interview/votes/view.ts';
import { configureFonts } from '../../../../src/infra/render/fonts.ts';
import { convertSvgToPixels, renderLayoutSvg } from '../../../../src/infra/render/render.ts';
import { findClippedLabels, findOverlappingLabels } from '../../../support/sheet-layout.ts';

const subject = { candidate: 'Ana', title: 'Payments' };

/** Creates a panel of the maximum size in which each interviewer gives different ratings. */
const createPanel = (name: (i: number) => string, evidence: string): InterviewParticipant[] =>
  assignInterviewRoles(
    Array.from({ length: 5 }, (_, i) => ({ learner: i, name: name(i), role: 'interviewer', dimensions: [] })),
    2,
  ).map((participant, i) => {
    const levels = Object.fromEntries(
      participant.dimensions.map((dimension) => [dimension, ((i + dimension) % 4) + 1]),
    );
    return {
      ...participant,
      ballot: { levels, hire: i > 1, evidence, quotes: { 2: evidence }, at: 0 },
    } as InterviewParticipant;
  });

it('describes the ratings, what supports them and who gave them', () => {
  const participants = createPanel((i) => `P${i}`, 'a queue, since the database is slower');
  const lines = buildVotesAltTextLines(buildVotesView({ ...subject, participants }));
  expect(lines.slice(0, 2)).toEqual([
    'Hire, 3 to 2',
    expect.stringMatching(/P0 ✗ no hire.*P4 ✓ hire · agreed on \d of 5$/),
  ]);
  expect(lines[4]).toMatch(/^Design: \d of 4.*\(P\d \d, P\d \d\)\. “a queue, since the database is slower”$/);
});

const hostileText = '\u202eX\u0000<b>&"😀\ud800 W'.repeat(90);
it.each<[string, VotesViewInput]>([
  ['of a whole panel', { ...subject, participants: createPanel((i) => `Interviewer ${i}`, 'words') }],
  [
    'with names and quotes beyond all measure',
    { ...subject, candidate: hostileText, participants: createPanel(() => hostileText, hostileText) },
  ],
])('has no overlapping or clipped elements: %s', async (_, input) => {
  configureFonts();
  const view = buildVotesView(input);
  const sheet = layoutVotes(view);
  expect([findClippedLabels(sheet), findOverlappingLabels(sheet)]).toEqual([[], []]);
  expect(sheet.height).toBeLessThan(1250);
  // Discord limits the alt text of an image to 1,024 characters.
  if (input.candidate !== hostileText)
    expect(buildVotesAltTextLines(view).join('\n').length).toBeLessThan(1024);
  const { width, height } = await convertSvgToPixels(await renderLayoutSvg(sheet));
  expect([width, height]).toEqual([sheet.width, sheet.height]);
});
