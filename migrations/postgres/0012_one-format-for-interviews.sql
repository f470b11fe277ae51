-- Quotation marks in a member's text are escaped, so a pattern with a quoted key matches only that key.
-- The JSON is edited as text, because jsonb reorders keys and refuses half of a surrogate pair.
-- An Amazon round's timer counts an outage from its latest tick. For a running round that is now, so that it finds none.
UPDATE behavioral_rounds SET state = replace(state, '"storiesEndAt":',
  '"lastSeenAt":' || CASE WHEN "activeAt" IS NULL THEN at ELSE floor(extract(epoch from now()) * 1000)::bigint END || ',"storiesEndAt":')
WHERE state LIKE '%"storiesEndAt":%' AND state NOT LIKE '%"lastSeenAt":%';--> statement-breakpoint
-- Two standard follow-ups were retired. A story keeps their wording as it does a model's, under IDs that no model reaches.
-- Each piece after the first starts with a story's list of follow-ups, and has its wordings if there are any.
UPDATE behavioral_rounds SET state = (
  SELECT string_agg(CASE
    WHEN wordings = '' THEN piece
    WHEN rest LIKE '%"modelFollowUps":{"%' THEN ids || replace(rest, '"modelFollowUps":{', '"modelFollowUps":{' || wordings || ',')
    ELSE ids || ',"modelFollowUps":{' || wordings || '}' || rest
  END, '"askedFollowUps":' ORDER BY place)
  FROM string_to_array(state, '"askedFollowUps":') AS pieces, unnest(pieces) WITH ORDINALITY AS split (piece, place),
    coalesce(substring(piece FROM '^\[[^]]*\]'), '') AS asked,
    substr(piece, length(asked) + 1) AS rest,
    replace(replace(asked, '"data"', '"model-8"'), '"metric"', '"model-9"') AS ids,
    concat_ws(',',
      CASE WHEN asked LIKE '%"data"%' THEN '"model-8":"What data or evidence did you base your approach on?"' END,
      CASE WHEN asked LIKE '%"metric"%' THEN '"model-9":"Can you put a number on that result? An honest estimate is fine."' END
    ) AS wordings)
WHERE state LIKE '%"data"%' OR state LIKE '%"metric"%';--> statement-breakpoint
UPDATE behavioral_rounds
SET state = replace(replace(state, '"followUp":"data"', '"followUp":"model-8"'), '"followUp":"metric"', '"followUp":"model-9"')
WHERE state LIKE '%"followUp":"data"%' OR state LIKE '%"followUp":"metric"%';--> statement-breakpoint
-- An estimate that is neither right nor wrong has no result.
UPDATE interviews SET state = regexp_replace(
  regexp_replace(state, ',\{[^{}]*"outcome":"(undetermined|skipped)"[^{}]*\}', '', 'g'),
  '\{[^{}]*"outcome":"(undetermined|skipped)"[^{}]*\},?', '')
WHERE state LIKE '%"outcome":"undetermined"%' OR state LIKE '%"outcome":"skipped"%';--> statement-breakpoint
-- Feedback from a form with a single box counts as advice, as a partner's feedback on stories does.
UPDATE participants SET feedback = replace(feedback, '"comment":', '"change":') WHERE feedback LIKE '%"comment":%';--> statement-breakpoint
-- Every finished interview has a final drawing. A draft may have changed since the end, so it is private and isn't copied.
INSERT INTO interview_drawings (interview, learner, final)
SELECT id, learner, '{"boxes":[],"arrows":[],"notes":[]}' FROM interviews WHERE "isOver" = 1 ORDER BY id
ON CONFLICT (interview) DO UPDATE SET final = excluded.final WHERE interview_drawings.final IS NULL;--> statement-breakpoint
-- This notice announced the upgrade to 4.0.
DELETE FROM outbox WHERE kind IN ('lobby-notice', 'lobby-public-notice') AND details = '"matching-ended"';
