-- Members' questions to the group and the answers to them stay only in their authors' exports.
CREATE TABLE `archived_texts` (
	`id` integer PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`kind` text NOT NULL,
	`text` text NOT NULL,
	`at` integer NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `archived_texts_learner` ON `archived_texts` (`learner`);--> statement-breakpoint
INSERT INTO archived_texts (learner, kind, text, at)
SELECT learner, 'question to the group', prompt, at FROM group_questions
WHERE learner IS NOT NULL AND prompt IS NOT NULL ORDER BY id;--> statement-breakpoint
INSERT INTO archived_texts (learner, kind, text, at)
SELECT learner, 'answer to a member''s question', text, at FROM written_answers WHERE "postId" IS NULL ORDER BY id;--> statement-breakpoint
CREATE TABLE `__new_written_answers` (
	`id` integer PRIMARY KEY NOT NULL,
	`postId` integer NOT NULL,
	`learner` integer NOT NULL,
	`text` text NOT NULL,
	`isShared` integer NOT NULL,
	`at` integer NOT NULL,
	FOREIGN KEY (`postId`) REFERENCES `daily_posts`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `__new_written_answers`
SELECT id, "postId", learner, text, "isShared", at FROM written_answers WHERE "postId" IS NOT NULL;--> statement-breakpoint
DROP TABLE `written_answers`;--> statement-breakpoint
ALTER TABLE `__new_written_answers` RENAME TO `written_answers`;--> statement-breakpoint
CREATE UNIQUE INDEX `written_answers_post` ON `written_answers` (`postId`,`learner`);--> statement-breakpoint
CREATE INDEX `written_answers_learner` ON `written_answers` (`learner`);--> statement-breakpoint
-- The web chat's messages are in this database, so a post loses its question and the invitation to answer, and the
-- private replies and change log entries that quote one go too.
UPDATE web_messages SET body = json_set(json_remove(body, '$.blocks[1]'), '$.blocks[0]',
  json('{"kind":"text","words":[{"tag":"p","has":["A member’s question is no longer shown."]}]}'))
WHERE id IN (SELECT "messageId" FROM group_questions);--> statement-breakpoint
DELETE FROM web_messages WHERE author = 'quorum' AND "onlyUserId" IS NOT NULL AND body LIKE '% asks the group:%';--> statement-breakpoint
UPDATE web_change_log SET event = 'blank', data = '', channel = NULL, "onlyUserId" = NULL, "exceptUserId" = NULL, author = NULL
WHERE data LIKE '% asks the group:%';--> statement-breakpoint
DROP TABLE group_questions;--> statement-breakpoint
-- A post with a separate result must not open a thread when it is drawn again.
UPDATE daily_posts SET "threadOpenedAt" = at WHERE "resultMessageId" IS NOT NULL AND "threadOpenedAt" IS NULL;--> statement-breakpoint
ALTER TABLE daily_posts DROP COLUMN "resultMessageId";--> statement-breakpoint
-- A season's ending that had a post of its own becomes an opening without a unit, so a winner who hides is still removed.
INSERT INTO announcements (schedule, kind, occasion, day, at, season, "messageId", "refreshAt")
SELECT schedule, 'opening', 'ending on ' || day, day, at, json_set(season, '$.unitId', ''), "messageId",
  CASE WHEN "revealedAt" IS NULL THEN at END
FROM daily_posts WHERE season IS NOT NULL AND coalesce(question, puzzle) IS NULL AND "messageId" IS NOT NULL;--> statement-breakpoint
DELETE FROM daily_posts WHERE season IS NOT NULL AND coalesce(question, puzzle) IS NULL;--> statement-breakpoint
DELETE FROM announcements WHERE kind = 'upgrade';--> statement-breakpoint
ALTER TABLE schedules DROP COLUMN "offerSeasonAfter";--> statement-breakpoint
ALTER TABLE schedules DROP COLUMN "mixedNoticeAfter";--> statement-breakpoint
-- A design exam that was begun under another judge's rules is withdrawn, and so uses up no attempt.
INSERT INTO archived_texts (learner, kind, text, at)
SELECT learner, 'design for a withdrawn exam', text, at FROM exam_design_submissions
WHERE passed IS NULL AND (task IS NULL OR task LIKE '%"predatesUpgrade":true%') AND text <> '' ORDER BY learner, at;--> statement-breakpoint
DELETE FROM exam_design_submissions WHERE passed IS NULL AND (task IS NULL OR task LIKE '%"predatesUpgrade":true%');
