ALTER TABLE `daily_posts` ADD `rewardsTakingPart` integer DEFAULT false NOT NULL;--> statement-breakpoint
ALTER TABLE `daily_posts` ADD `unitBand` text;--> statement-breakpoint
ALTER TABLE `schedules` ADD `countsRightAnswers` integer DEFAULT false NOT NULL;--> statement-breakpoint
ALTER TABLE `seasons` ADD `plan` text;