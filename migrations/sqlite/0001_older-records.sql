ALTER TABLE `daily_answers` DROP COLUMN `changeCount`;--> statement-breakpoint
ALTER TABLE `interviews` DROP COLUMN `scorecard`;--> statement-breakpoint
ALTER TABLE `interviews` DROP COLUMN `selfAssessment`;--> statement-breakpoint
ALTER TABLE `interviews` DROP COLUMN `draft`;--> statement-breakpoint
ALTER TABLE `learners` DROP COLUMN `retention`;