-- Six problems had other IDs before the catalog. Quotation marks in a member's text are escaped, so it can't match.
CREATE TEMPORARY TABLE former_problems AS
WITH ids (former, id) AS (VALUES
  ('chat-delivery', 'chat'), ('documents', 'shared-documents'), ('file-store', 'file-sync'),
  ('ride-matching', 'ride-hailing'), ('search-suggestions', 'autocomplete'), ('ticket-sale', 'ticket-sales')
) SELECT * FROM ids;--> statement-breakpoint
UPDATE interviews SET state = replace(state, '"problem":"' || p.former || '"', '"problem":"' || p.id || '"')
FROM former_problems p WHERE state ->> 'problem' = p.former;--> statement-breakpoint
UPDATE interview_attendance SET "seenProblem" = p.id FROM former_problems p WHERE "seenProblem" = p.former;--> statement-breakpoint
UPDATE interview_attendance SET problem = p.id FROM former_problems p WHERE problem = p.former;--> statement-breakpoint
DROP TABLE former_problems;--> statement-breakpoint
-- A day gets the times of its first and last answers from the log, or noon in UTC if the log has none.
UPDATE activity SET ("firstAnswerAt", "lastAnswerAt") = (
  SELECT coalesce(min(at), unixepoch(activity.day || ' 12:00') * 1000),
    coalesce(max(at), unixepoch(activity.day || ' 12:00') * 1000)
  FROM reviews WHERE reviews.learner = activity.learner AND reviews.day = activity.day AND "undoneAt" IS NULL)
WHERE "firstAnswerAt" IS NULL OR "lastAnswerAt" IS NULL;--> statement-breakpoint
-- An interview date that is still ahead gets the goal that its plan assumed: six hours per week, in whole weeks that are
-- counted back from the interview to the day on which Quorum was last used. A goal would lower the daily limit of
-- reviews, so the limit that applied is saved too.
WITH uses (at) AS (
  SELECT max(at) FROM reviews UNION ALL SELECT max(at) FROM deliveries UNION ALL SELECT max("createdAt") FROM learners
), dated AS (
  SELECT id, cast(julianday("interviewDate") - julianday((SELECT date(max(at) / 1000, 'unixepoch') FROM uses)) as integer) AS "daysLeft"
  FROM learners WHERE "interviewDate" IS NOT NULL AND preferences ->> 'goal' IS NULL
)
UPDATE learners SET preferences = json_insert(coalesce(preferences, '{}'), '$.maxDailyReviews', 40, '$.goal', json_object(
  'level', coalesce(preferences ->> 'interviewLevel', 4), 'hoursPerWeek', 6,
  'startedOn', date("interviewDate", (-7 * max(1, ("daysLeft" + 6) / 7)) || ' days')))
FROM dated WHERE dated.id = learners.id AND "daysLeft" >= 0;--> statement-breakpoint
-- The judge's first version came with five tutorials. Those that were added later must not reopen a plan's task.
UPDATE learners SET preferences = json_set(coalesce(preferences, '{}'), '$.tutorialCount', 5)
WHERE id IN (
  SELECT learner FROM design_submissions WHERE verdict ->> 'judgeVersion' = 1 AND id IN (
    SELECT max(id) FROM design_submissions WHERE "isAccepted" = 1 AND problem NOT LIKE 'own-%' GROUP BY learner, problem, "followUp"));--> statement-breakpoint
-- An exam attempt gets the candidate's account on its platform. The ID stays empty if they have none there, or several.
UPDATE exam_attempts SET account = json_object(
  'platform', substr(scope, 1, instr(scope, ':') - 1), 'workspaceId', substr(scope, instr(scope, ':') + 1),
  'id', (SELECT CASE WHEN count(*) = 1 THEN min("userId") ELSE '' END FROM identities
    WHERE identities.learner = exam_attempts.learner AND scope LIKE platform || ':%'))
WHERE account IS NULL;--> statement-breakpoint
-- An exam question has the kind of its response. Without one, the chance of guessing tells: it is 0 for a number, and
-- at most 1 in 6 for three or more options of which several can be chosen.
UPDATE exam_attempts SET items = (
  SELECT json_group_array(json_insert(value, '$.kind', CASE
    WHEN value ->> '$.answer.response.kind' IN ('choice', 'multi', 'number') THEN value ->> '$.answer.response.kind'
    WHEN value ->> 'guessing' = 0 THEN 'number' WHEN value ->> 'guessing' < 0.17 THEN 'multi' ELSE 'choice' END) ORDER BY key)
  FROM json_each(items))
WHERE EXISTS (SELECT 1 FROM json_each(items) WHERE value ->> 'kind' IS NULL);
