// @module-tag slow

import { judgeDesign } from '@quorum/judge';
import { expect, it } from 'vitest';
import { requireJudgedTarget } from '../../../src/content/problems/judged-targets.ts';

/** There is no lock. Each attempt writes under its own id, so several can be in flight, and they race to publish. */
const RACE_TO_PUBLISH = `db: postgres, 4 vCPUs, standby
files: s3
transcoders: service, 300 instances
table videos in db, key (video_id), index (state, touched)
table originals in files, key (video_id)
table outputs in files, key (video_id, attempt)

on upload:
  insert into videos (:video_id, :creator, state = 'uploading') on conflict do nothing
  insert into originals (:video_id, :original) on conflict do nothing
  update videos set state = 'processing', touched = now where video_id = :video_id and state = 'uploading' else return ok
  send to jobs
  return ok

every 1 min, for each row in videos where state = 'processing' and touched < now - 5 min:
  send to jobs

on message in jobs, in transcoders:
  update videos set touched = now, attempt = uuid() where video_id = :video_id and state = 'processing' returning attempt else return
  select original from originals where video_id = :video_id
  call transcode else update videos set state = 'failed' where video_id = :video_id and state = 'processing'; return
  insert into outputs (:video_id, :attempt, :renditions) on conflict do update
  call check else update videos set state = 'failed' where video_id = :video_id and state = 'processing'; return
  update videos set state = 'published', winner = :attempt where video_id = :video_id and state = 'processing'

on change in videos where state = 'published':
  call notify

on remove:
  update videos set state = 'deleted' where video_id = :video_id
  return ok

on play:
  select winner from videos where video_id = :video_id and state = 'published' else return unavailable
  select renditions from outputs where video_id = :video_id and attempt = :winner else return unavailable
  return :renditions

on download:
  select original from originals where video_id = :video_id else return unavailable
  return :original
`;

it('decides a design that has a million states', async () => {
  const { specification } = await requireJudgedTarget('video-upload');
  expect(judgeDesign(specification, RACE_TO_PUBLISH).verdict).toBe('accepted');
});

it('names the flows that multiply the states of a search that it cannot finish', async () => {
  const { specification } = await requireJudgedTarget('video-upload');
  let polls = 0;
  const verdict = judgeDesign(specification, RACE_TO_PUBLISH, { shouldStop: () => ++polls > 200 });
  expect(verdict).toMatchObject({ verdict: 'not-judged', test: 'Races' });
  expect(verdict.counterexample[0]).toEqual({
    text: expect.stringMatching(/^`on message in jobs` has up to \d runs in progress at once/),
    line: 18,
  });
});
