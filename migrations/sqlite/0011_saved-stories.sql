CREATE TABLE `saved_stories` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`learner` integer NOT NULL,
	`title` text NOT NULL,
	`text` text NOT NULL,
	`principles` text NOT NULL,
	`origin` text NOT NULL,
	`revision` text NOT NULL,
	`at` integer NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);
--> statement-breakpoint
CREATE UNIQUE INDEX `saved_stories_origin` ON `saved_stories` (`learner`,`origin`);