-- Browsers that were linked to one learner become one member, as linking makes them. The member that stays has a
-- name without a number, or else wrote earliest.
CREATE TEMPORARY TABLE merged_web_members AS
SELECT source, target FROM (
  SELECT m.id AS source,
    first_value(m.id) OVER (PARTITION BY i.learner ORDER BY m.name LIKE '% (%)', earliest.seq NULLS LAST, m.id) AS target
  FROM web_members m
  JOIN identities i ON i.platform = 'page' AND i."userId" = m.id
  LEFT JOIN (SELECT author, min(seq) AS seq FROM web_messages GROUP BY author) earliest ON earliest.author = m.id
) members WHERE source <> target;--> statement-breakpoint
UPDATE web_messages SET author = replace(author, m.source, m.target), "onlyUserId" = replace("onlyUserId", m.source, m.target),
  channel = replace(channel, m.source, m.target), body = replace(body, m.source, m.target)
FROM merged_web_members m WHERE author = m.source OR "onlyUserId" = m.source OR channel = '@' || m.source;--> statement-breakpoint
UPDATE web_files SET "onlyUserId" = m.target FROM merged_web_members m WHERE "onlyUserId" = m.source;--> statement-breakpoint
UPDATE threads SET "threadKey" = replace("threadKey", m.source, m.target)
FROM merged_web_members m WHERE "threadKey" LIKE '% @' || m.source || ' %';--> statement-breakpoint
UPDATE interviews SET "channelRef" = replace("channelRef", m.source, m.target), state = replace(state, m.source, m.target)
FROM merged_web_members m WHERE "channelRef" LIKE '%@' || m.source || '%';--> statement-breakpoint
UPDATE behavioral_rounds SET "channelRef" = replace("channelRef", m.source, m.target), state = replace(state, m.source, m.target)
FROM merged_web_members m WHERE "channelRef" LIKE '%@' || m.source || '%';--> statement-breakpoint
UPDATE lobbies SET "channelRef" = replace("channelRef", m.source, m.target), card = replace(card, m.source, m.target)
FROM merged_web_members m WHERE "channelRef" LIKE '%@' || m.source || '%';--> statement-breakpoint
UPDATE schedules SET "channelRef" = replace("channelRef", m.source, m.target)
FROM merged_web_members m WHERE "channelRef" LIKE '%@' || m.source || '%';--> statement-breakpoint
UPDATE outbox SET "channelRef" = replace("channelRef", m.source, m.target)
FROM merged_web_members m WHERE "channelRef" LIKE '%@' || m.source || '%';--> statement-breakpoint
UPDATE saved_replies SET "channelRef" = replace("channelRef", m.source, m.target)
FROM merged_web_members m WHERE "channelRef" LIKE '%@' || m.source || '%';--> statement-breakpoint
UPDATE assistant_tokens SET "channelRef" = replace("channelRef", m.source, m.target)
FROM merged_web_members m WHERE "channelRef" LIKE '%@' || m.source || '%';--> statement-breakpoint
UPDATE web_members SET "isAdministrator" = 1 WHERE id IN (
  SELECT target FROM merged_web_members JOIN web_members ON id = source WHERE "isAdministrator" = 1);--> statement-breakpoint
DELETE FROM web_members WHERE id IN (SELECT source FROM merged_web_members);--> statement-breakpoint
DROP TABLE merged_web_members;
