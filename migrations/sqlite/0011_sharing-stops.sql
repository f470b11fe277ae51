CREATE TABLE `sharing_stops` (
	`scope` text NOT NULL,
	`channel` text NOT NULL,
	`learner` integer NOT NULL,
	`at` integer NOT NULL,
	PRIMARY KEY(`scope`, `channel`, `learner`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);
--> statement-breakpoint
CREATE INDEX `sharing_stops_learner` ON `sharing_stops` (`learner`);--> statement-breakpoint
ALTER TABLE `written_answers` ADD `refusal` text;