/** Earlier versions guessed at free-form phrases, so saved designs may contain text that is now an error. */
import { expect, it } from 'vitest';
import { getInterviewDraftName } from '../../../../src/lib/drafts.ts';
import { openSampleGroup } from '../../../support/group/index.ts';
import { loadOwnInterview, skipToTopic } from '../../../support/group/steps.ts';

const FREE_FORM =
  'Shop\nusers: client, 40/s\nweb: service, 4 boxes x 8 cores\nusers -> web\navailability 99%';
const BOX_DRAWING = '+-------+    +-----+\n| Users |--->| API |\n+-------+    +-----+';

it.each([FREE_FORM, BOX_DRAWING])('keeps an interview draft and reports its errors (%#)', async (text) => {
  const group = await openSampleGroup({ platform: 'page' });
  const ana = group.join('Ana');
  await ana.run('/mock start payments');
  await skipToTopic(ana, 'design');
  const interviewId = (await loadOwnInterview(ana)).id;
  const draft = { name: getInterviewDraftName(interviewId), version: 'first', replaces: [], text };
  await group.store.drafts.save(await ana.getLearnerId(), draft, 1);
  await ana.callEndpoint('mock/submit-design', { interviewId, text });
  expect(ana.read().at(-1)).toMatch(/can’t read it.*Line \d+: /s);
  expect(await ana.callEndpoint('mock/room', { interviewId })).toMatchObject({ draft: { text } });
});
