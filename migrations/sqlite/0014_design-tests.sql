CREATE TABLE `design_tests` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`learner` integer NOT NULL,
	`problem` text NOT NULL,
	`followUp` integer NOT NULL,
	`at` integer NOT NULL,
	`notesHash` text NOT NULL,
	`prediction` text,
	`outcome` text,
	`opinion` text,
	`words` text NOT NULL,
	`previousDesign` text,
	`run` text,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);
--> statement-breakpoint
CREATE INDEX `design_tests_learner` ON `design_tests` (`learner`,`problem`);--> statement-breakpoint
ALTER TABLE `design_submissions` ADD `translation` text;