ALTER TABLE `daily_answers` DROP COLUMN `changeCount`;--> statement-breakpoint
ALTER TABLE `interviews` DROP COLUMN `scorecard`;--> statement-breakpoint
ALTER TABLE `interviews` DROP COLUMN `selfAssessment`;--> statement-breakpoint
ALTER TABLE `interviews` DROP COLUMN `draft`;--> statement-breakpoint
ALTER TABLE `learners` DROP COLUMN `retention`;--> statement-breakpoint
-- An invitation from version 2.0 becomes a paused interview, which can also be joined and expires after a week.
-- Quotation marks in a member's text are escaped, so only the clock can match.
UPDATE interviews SET state = replace(state, '"status":"waiting"', '"status":"paused"') WHERE "isOver" = 0;
