CREATE TABLE `interview_drawings` (
	`interview` integer PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`final` text,
	`imported` text,
	`attachments` text,
	FOREIGN KEY (`interview`) REFERENCES `interviews`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);
--> statement-breakpoint
CREATE INDEX `interview_drawings_learner` ON `interview_drawings` (`learner`);