CREATE TABLE `outbox` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`kind` text NOT NULL,
	`subject` text NOT NULL,
	`occasion` text,
	`details` text,
	`learner` integer,
	`platform` text NOT NULL,
	`workspaceId` text NOT NULL,
	`channelRef` text,
	`messageId` text,
	`dedupeKey` text NOT NULL,
	`contentHash` text,
	`dueAt` integer,
	`attemptCount` integer DEFAULT 0 NOT NULL,
	`revision` integer DEFAULT 0 NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE UNIQUE INDEX `outbox_subject` ON `outbox` (`kind`,`subject`,`occasion`);--> statement-breakpoint
CREATE INDEX `outbox_due` ON `outbox` (`dueAt`);--> statement-breakpoint
CREATE INDEX `outbox_learner` ON `outbox` (`learner`);--> statement-breakpoint
ALTER TABLE `daily_posts` ADD `isDeleted` integer DEFAULT 0 NOT NULL;--> statement-breakpoint
-- Every message keeps its deduplication key and its attempts, so that one which 5.0 posted but never confirmed is found.
-- A pause notice's key ends in the time of the pause, in base 36.
INSERT INTO outbox (kind, subject, platform, "workspaceId", "dedupeKey", "dueAt", "attemptCount", "channelRef")
SELECT 'pause-notice', cast(id as text), platform, "workspaceId", 'pause-' || id || '-'
  || substr('0123456789abcdefghijklmnopqrstuvwxyz', cast("autoPausedAt" / 78364164096 % 36 as integer) + 1, 1)
  || substr('0123456789abcdefghijklmnopqrstuvwxyz', cast("autoPausedAt" / 2176782336 % 36 as integer) + 1, 1)
  || substr('0123456789abcdefghijklmnopqrstuvwxyz', cast("autoPausedAt" / 60466176 % 36 as integer) + 1, 1)
  || substr('0123456789abcdefghijklmnopqrstuvwxyz', cast("autoPausedAt" / 1679616 % 36 as integer) + 1, 1)
  || substr('0123456789abcdefghijklmnopqrstuvwxyz', cast("autoPausedAt" / 46656 % 36 as integer) + 1, 1)
  || substr('0123456789abcdefghijklmnopqrstuvwxyz', cast("autoPausedAt" / 1296 % 36 as integer) + 1, 1)
  || substr('0123456789abcdefghijklmnopqrstuvwxyz', cast("autoPausedAt" / 36 % 36 as integer) + 1, 1)
  || substr('0123456789abcdefghijklmnopqrstuvwxyz', cast("autoPausedAt" / 1 % 36 as integer) + 1, 1),
  "pauseNoticeDueAt", coalesce("pauseNoticeAttemptCount", 0), "channelRef"
FROM schedules WHERE "pauseNoticeDueAt" IS NOT NULL AND "autoPausedAt" IS NOT NULL;--> statement-breakpoint
INSERT INTO outbox (kind, subject, platform, "workspaceId", "dedupeKey", "dueAt", "attemptCount", "channelRef", "messageId", occasion, details)
SELECT CASE a.kind WHEN 'board' THEN 'weekly-board' ELSE 'unit-' || a.kind END, cast(a.schedule as text), platform, "workspaceId",
  'a' || a.day || '-' || a.id, a."refreshAt", CASE WHEN a."messageId" IS NULL THEN 1 ELSE 0 END, "channelRef", a."messageId", occasion,
  '{"schedule":' || a.schedule || ',"day":"' || a.day || '","at":' || a.at || coalesce(',"season":' || a.season, '') || '}'
FROM announcements a JOIN schedules ON schedules.id = a.schedule
WHERE a."messageId" IS NOT NULL OR a."refreshAt" IS NOT NULL ORDER BY a.id;--> statement-breakpoint
-- A delivered post has attempts only while it is being closed, and one of those may have opened its thread.
INSERT INTO outbox (kind, subject, platform, "workspaceId", "dedupeKey", "dueAt", "attemptCount", "channelRef", "messageId", occasion)
SELECT 'daily-post', cast(p.id as text), platform, "workspaceId", 'd' || p.day || '-' || p.id, 0, p."attemptCount", "channelRef", p."messageId", ''
FROM daily_posts p JOIN schedules ON schedules.id = p.schedule
WHERE kind = 'channel' AND p."messageId" IS NOT NULL AND p."revealedAt" IS NULL AND (p."refreshAt" IS NOT NULL OR p."attemptCount" > 0);--> statement-breakpoint
UPDATE daily_posts SET "revealedAt" = "closesAt", "leaseExpiresAt" = 0, "attemptCount" = 0
WHERE "messageId" IS NOT NULL AND "revealedAt" IS NULL AND "attemptCount" > 0;--> statement-breakpoint
-- A card that was being replaced forgets the message that is gone.
UPDATE lobbies SET card = json_remove(card, '$.message', '$.thread') WHERE card ->> 'isPosting' IS NOT NULL;--> statement-breakpoint
INSERT INTO outbox (kind, subject, platform, "workspaceId", "dedupeKey", "dueAt", "attemptCount", "channelRef", "messageId", occasion, "contentHash")
SELECT 'lobby-card', cast(id as text), "channelRef" ->> 'platform', "channelRef" ->> 'workspaceId',
  'lobby-' || id || '-' || (coalesce(cast(card ->> 'postCount' as integer), 0) + 1), 0,
  CASE WHEN card ->> 'isPosting' IS NULL THEN 0 ELSE 1 END,
  coalesce(card -> 'message' ->> 'channelRef', "channelRef"), card -> 'message' ->> 'messageId', '', card ->> 'contentHash'
FROM lobbies WHERE card IS NOT NULL ORDER BY id;--> statement-breakpoint
UPDATE lobbies SET card = json_set(card, '$.wasReply', json('true'))
WHERE card ->> 'message' IS NOT NULL AND card ->> 'postCount' IS NULL;--> statement-breakpoint
UPDATE lobbies SET card = json_remove(card, '$.contentHash', '$.failedEditCount', '$.postCount', '$.isPosting');--> statement-breakpoint
INSERT INTO outbox (kind, subject, platform, "workspaceId", "dedupeKey", "dueAt", "attemptCount", "channelRef", learner, details)
SELECT CASE WHEN kind IN ('agreed', 'reminder', 'canceled', 'missed', 'matching-ended') THEN 'lobby-notice' ELSE 'lobby-news' END,
  cast(lobby as text), "channelRef" ->> 'platform', "channelRef" ->> 'workspaceId', 'booking ' || n.id, "leaseExpiresAt",
  "attemptCount", "channelRef", n.learner, '"' || kind || '"'
FROM lobby_notices n JOIN lobbies ON lobbies.id = n.lobby ORDER BY n.id;--> statement-breakpoint
UPDATE outbox SET "channelRef" = NULL WHERE kind = 'lobby-notice';--> statement-breakpoint
INSERT INTO outbox (kind, subject, platform, "workspaceId", "dedupeKey", "dueAt", "attemptCount", learner, details)
SELECT 'exam-notice', cast(learner as text), recipients -> 0 ->> 'platform', recipients -> 0 ->> 'workspaceId', 'exam ' || id,
  "dueAt", "attemptCount", learner, '{"news":' || subject || ',"recipients":' || recipients || '}'
FROM exam_notices ORDER BY id;--> statement-breakpoint
INSERT INTO outbox (kind, subject, platform, "workspaceId", "dedupeKey", "dueAt", "attemptCount", "channelRef", occasion)
SELECT 'feedback-follow-up', cast(id as text), "channelRef" ->> 'platform', "channelRef" ->> 'workspaceId', '', "followUpAt", 0, "channelRef", ''
FROM interviews WHERE "followUpAt" IS NOT NULL AND "isOver" = 1 ORDER BY id;--> statement-breakpoint
DROP TABLE `announcements`;--> statement-breakpoint
DROP TABLE `exam_notices`;--> statement-breakpoint
DROP TABLE `lobby_notices`;--> statement-breakpoint
DROP INDEX `daily_posts_refresh`;--> statement-breakpoint
ALTER TABLE `daily_posts` DROP COLUMN `refreshAt`;--> statement-breakpoint
DROP INDEX `interviews_follow_up`;--> statement-breakpoint
ALTER TABLE `interviews` DROP COLUMN `followUpAt`;--> statement-breakpoint
ALTER TABLE `schedules` DROP COLUMN `pauseNoticeDueAt`;--> statement-breakpoint
ALTER TABLE `schedules` DROP COLUMN `pauseNoticeAttemptCount`;
