import { expect, it } from 'vitest';
import { createInterviewState, recordCheck } from '../../../../src/features/interview/interview.ts';
import {
  assignInterviewRoles,
  type InterviewParticipant,
} from '../../../../src/features/interview/participants.ts';
import { scoreInterview } from '../../../../src/features/interview/score.ts';
import { layoutScorecard } from '../../../../src/features/interview/scorecard/layout.ts';
import {
  buildScorecardAltTextLines,
  buildScorecardView,
  type ScorecardViewInput,
} from '../../../../src/features/interview/scorecard/view.ts';
import { recordPassedDesign } from '../../../../src/features/interview/submissions.ts';
import { configureFonts } from '../../../../src/infra/render/fonts.ts';
import { convertSvgToPixels, renderLayoutSvg } from '../../../../src/infra/render/render.ts';
import { getProblem } from '../../../support/interviews.ts';
import { findClippedLabels, findOverlappingLabels } from '../../../support/sheet-layout.ts';

const problem = getProblem('payments');
const interview = recordCheck(createInterviewState({ problem: problem.id, level: 3, seed: 1 }, 0), {
  key: 'requirement:scale',
  kind: 'requirement',
  stage: 'clarify',
  title: 'scale',
  outcome: 'right',
});
const card = scoreInterview(interview, problem);
const solo = { candidate: 'Ana', title: problem.title, scorecard: card };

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
  expect(buildScorecardAltTextLines(buildScorecardView({ ...solo, selfAssessment: { 0: 4 } }))).toEqual([
    `${problem.title}: 5 out of 100 (judged parts only)`,
    'Ana · 1 of 16 checks passed',
    'Requirements: 2 of 4, 30–60% of the credit (self-assessment: 4). 1 of 2 checks passed',
    'Estimation: Not assessed',
    'Design: Not assessed',
    'Depth: Not assessed',
    'Failure and operations: Not assessed',
  ]);
  const participants = createPanel((i) => `P${i}`, 'a queue, since the database is slower');
  const lines = buildScorecardAltTextLines(buildScorecardView({ ...solo, participants }));
  expect(lines.slice(0, 2)).toEqual([
    'Hire, 3 to 2',
    expect.stringMatching(/P0 ✗ no hire.*P4 ✓ hire · agreed on \d of 5$/),
  ]);
  expect(lines[4]).toMatch(/^Design: \d of 4.*\(P\d \d, P\d \d\)\. “a queue, since the database is slower”$/);
});

const hostileText = '\u202eX\u0000<b>&"😀\ud800 W'.repeat(90);
it.each<[string, ScorecardViewInput]>([
  ['the bot’s own', solo],
  ['of a whole panel', { ...solo, participants: createPanel((i) => `Interviewer ${i}`, 'words') }],
  [
    'with names and quotes beyond all measure',
    { ...solo, candidate: hostileText, participants: createPanel(() => hostileText, hostileText) },
  ],
])('has no overlapping or clipped elements: %s', async (_, input) => {
  configureFonts();
  const view = buildScorecardView(input);
  const sheet = layoutScorecard(view);
  expect([findClippedLabels(sheet), findOverlappingLabels(sheet)]).toEqual([[], []]);
  expect(sheet.height).toBeLessThan(1250);
  // Discord limits the alt text of an image to 1,024 characters.
  if (input.candidate !== hostileText)
    expect(buildScorecardAltTextLines(view).join('\n').length).toBeLessThan(1024);
  const { width, height } = await convertSvgToPixels(await renderLayoutSvg(sheet));
  expect([width, height]).toEqual([sheet.width, sheet.height]);
});

it('gives no unprompted design advice to a candidate whose design was accepted', () => {
  const isAboutDesign = ({ stage }: { stage: string }) => ['data', 'design', 'dive'].includes(stage);
  const { points } = problem.rubric;
  const possiblyCoveredPoints = points.filter((point) => !isAboutDesign(point)).map(({ id }) => id);
  const before = { ...interview, possiblyCoveredPoints };
  expect(scoreInterview(before, problem).nextSteps).not.toEqual([]);
  expect(scoreInterview(recordPassedDesign(before), problem).nextSteps).toEqual([]);
});
