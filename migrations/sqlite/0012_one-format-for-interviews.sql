-- Quotation marks in a member's text are escaped, so a pattern with a quoted key matches only that key.
-- An Amazon round's timer counts an outage from its latest tick. For a running round that is now, so that it finds none.
UPDATE behavioral_rounds SET state = replace(state, '"storiesEndAt":',
  '"lastSeenAt":' || CASE WHEN "activeAt" IS NULL THEN at ELSE unixepoch() * 1000 END || ',"storiesEndAt":')
WHERE state LIKE '%"storiesEndAt":%' AND state NOT LIKE '%"lastSeenAt":%';--> statement-breakpoint
-- Two standard follow-ups were retired. A story keeps their wording as it does a model's, under IDs that no model reaches.
UPDATE behavioral_rounds SET state = json_set(state, '$.stories', json((
  SELECT json_group_array(json(CASE WHEN asked NOT LIKE '%"data"%' AND asked NOT LIKE '%"metric"%' THEN story ELSE
    json_patch(story, json_object(
      'askedFollowUps', json(replace(replace(asked, '"data"', '"model-8"'), '"metric"', '"model-9"')),
      'modelFollowUps', json_object(
        'model-8', CASE WHEN asked LIKE '%"data"%' THEN 'What data or evidence did you base your approach on?' END,
        'model-9', CASE WHEN asked LIKE '%"metric"%' THEN 'Can you put a number on that result? An honest estimate is fine.' END)))
  END) ORDER BY key)
  FROM (SELECT key, value AS story, value -> 'askedFollowUps' AS asked FROM json_each(state, '$.stories')))))
WHERE state LIKE '%"data"%' OR state LIKE '%"metric"%';--> statement-breakpoint
UPDATE behavioral_rounds
SET state = replace(replace(state, '"followUp":"data"', '"followUp":"model-8"'), '"followUp":"metric"', '"followUp":"model-9"')
WHERE state LIKE '%"followUp":"data"%' OR state LIKE '%"followUp":"metric"%';--> statement-breakpoint
-- An estimate that is neither right nor wrong has no result.
UPDATE interviews SET state = json_set(state, '$.estimates', json((
  SELECT json_group_array(json(value) ORDER BY key) FROM json_each(state, '$.estimates')
  WHERE value ->> 'outcome' IN ('right', 'wrong'))))
WHERE state LIKE '%"outcome":"undetermined"%' OR state LIKE '%"outcome":"skipped"%';--> statement-breakpoint
-- Feedback from a form with a single box counts as advice, as a partner's feedback on stories does.
UPDATE participants SET feedback = replace(feedback, '"comment":', '"change":') WHERE feedback LIKE '%"comment":%';--> statement-breakpoint
-- Every finished interview has a final drawing. A draft may have changed since the end, so it is private and isn't copied.
INSERT INTO interview_drawings (interview, learner, final)
SELECT id, learner, '{"boxes":[],"arrows":[],"notes":[]}' FROM interviews WHERE "isOver" = 1 ORDER BY id
ON CONFLICT (interview) DO UPDATE SET final = excluded.final WHERE interview_drawings.final IS NULL;--> statement-breakpoint
-- This notice announced the upgrade to 4.0.
DELETE FROM outbox WHERE kind IN ('lobby-notice', 'lobby-public-notice') AND details = '"matching-ended"';
