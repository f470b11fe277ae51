-- A member's text may hold an escaped U+0000, which the JSON operators refuse, so JSON is edited as text here.
-- Six problems had other IDs before the catalog. Quotation marks in a member's text are escaped, so it can't match.
CREATE TEMPORARY TABLE former_problems AS
WITH ids (former, id) AS (VALUES
  ('chat-delivery', 'chat'), ('documents', 'shared-documents'), ('file-store', 'file-sync'),
  ('ride-matching', 'ride-hailing'), ('search-suggestions', 'autocomplete'), ('ticket-sale', 'ticket-sales')
) SELECT * FROM ids;--> statement-breakpoint
UPDATE interviews SET state = regexp_replace(state, '"problem": ?"' || p.former || '"', '"problem":"' || p.id || '"', 'g')
FROM former_problems p WHERE state LIKE '%"' || p.former || '"%' AND state ~ ('"problem": ?"' || p.former || '"');--> statement-breakpoint
UPDATE interview_attendance SET "seenProblem" = p.id FROM former_problems p WHERE "seenProblem" = p.former;--> statement-breakpoint
UPDATE interview_attendance SET problem = p.id FROM former_problems p WHERE problem = p.former;--> statement-breakpoint
DROP TABLE former_problems;--> statement-breakpoint
-- A day gets the times of its first and last answers from the log, or noon in UTC if the log has none.
UPDATE activity SET ("firstAnswerAt", "lastAnswerAt") = (
  SELECT coalesce(min(at), (activity.day::date - date '1970-01-01') * 86400000::bigint + 43200000),
    coalesce(max(at), (activity.day::date - date '1970-01-01') * 86400000::bigint + 43200000)
  FROM reviews WHERE reviews.learner = activity.learner AND reviews.day = activity.day AND "undoneAt" IS NULL)
WHERE "firstAnswerAt" IS NULL OR "lastAnswerAt" IS NULL;--> statement-breakpoint
-- An interview date that is still ahead gets the goal that its plan assumed: six hours per week, in whole weeks that are
-- counted back from the interview to the day on which Quorum was last used. A goal would lower the daily limit of
-- reviews, so the limit that applied is saved too.
WITH uses (at) AS (
  SELECT max(at) FROM reviews UNION ALL SELECT max(at) FROM deliveries UNION ALL SELECT max("createdAt") FROM learners
), dated AS (
  SELECT id, "interviewDate"::date - (SELECT date '1970-01-01' + (max(at) / 86400000)::integer FROM uses) AS "daysLeft"
  FROM learners WHERE "interviewDate" IS NOT NULL AND coalesce(preferences, '') NOT LIKE '%"goal":%'
)
UPDATE learners SET preferences = '{"goal":{"level":' || coalesce(substring(preferences FROM '"interviewLevel": ?([0-9])'), '4')
  || ',"hoursPerWeek":6,"startedOn":"' || to_char("interviewDate"::date - 7 * greatest(1, ("daysLeft" + 6) / 7), 'YYYY-MM-DD') || '"}'
  || CASE WHEN preferences LIKE '%"maxDailyReviews":%' THEN '' ELSE ',"maxDailyReviews":40' END
  || CASE WHEN coalesce(preferences, '{}') = '{}' THEN '}' ELSE ',' || substr(preferences, 2) END
FROM dated WHERE dated.id = learners.id AND "daysLeft" >= 0;--> statement-breakpoint
-- The judge's first version came with five tutorials. Those that were added later must not reopen a plan's task.
UPDATE learners SET preferences = '{"tutorialCount":5'
  || CASE WHEN coalesce(preferences, '{}') = '{}' THEN '}' ELSE ',' || substr(preferences, 2) END
WHERE id IN (
  SELECT learner FROM design_submissions WHERE verdict ~ '"judgeVersion": ?1[,}]' AND id IN (
    SELECT max(id) FROM design_submissions WHERE "isAccepted" = 1 AND problem NOT LIKE 'own-%' GROUP BY learner, problem, "followUp"));--> statement-breakpoint
-- An exam attempt gets the candidate's account on its platform. The ID stays empty if they have none there, or several.
UPDATE exam_attempts SET account = json_build_object(
  'platform', substr(scope, 1, strpos(scope, ':') - 1), 'workspaceId', substr(scope, strpos(scope, ':') + 1),
  'id', (SELECT CASE WHEN count(*) = 1 THEN min("userId") ELSE '' END FROM identities
    WHERE identities.learner = exam_attempts.learner AND scope LIKE platform || ':%'))::text
WHERE account IS NULL;--> statement-breakpoint
-- An exam question has the kind of its response. Without one, the chance of guessing tells: it is 0 for a number, and
-- at most 1 in 6 for three or more options of which several can be chosen.
WITH presented AS (
  SELECT id, place, item::text AS item, split_part(item::text, '"answer":', 1) LIKE '%"kind":%' AS "hasKind",
    substring(item::text FROM '"guessing":([^,}]+)')::numeric AS guessing
  FROM exam_attempts, json_array_elements(items::json) WITH ORDINALITY AS elements (item, place)
), converted AS (
  SELECT id, '[' || string_agg(CASE WHEN "hasKind" THEN item ELSE '{"kind":"' || coalesce(
      substring(item FROM '"kind":"(choice|multi|number)"'),
      CASE WHEN guessing = 0 THEN 'number' WHEN guessing < 0.17 THEN 'multi' ELSE 'choice' END
    ) || '",' || substr(item, 2) END, ',' ORDER BY place) || ']' AS items
  FROM presented GROUP BY id HAVING NOT bool_and("hasKind")
)
UPDATE exam_attempts SET items = converted.items FROM converted WHERE converted.id = exam_attempts.id;
