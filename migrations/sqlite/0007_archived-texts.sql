-- Migration 0001 creates this table too, but did not when version 6.0 ran it.
CREATE TABLE IF NOT EXISTS `archived_texts` (
	`id` integer PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`kind` text NOT NULL,
	`text` text NOT NULL,
	`at` integer NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX IF NOT EXISTS `archived_texts_learner` ON `archived_texts` (`learner`);
