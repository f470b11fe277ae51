CREATE TABLE `design_translations` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`learner` integer NOT NULL,
	`problem` text NOT NULL,
	`followUp` integer NOT NULL,
	`content` text NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);
--> statement-breakpoint
CREATE INDEX `design_translations_learner` ON `design_translations` (`learner`);--> statement-breakpoint
ALTER TABLE `design_submissions` ADD `origin` text;