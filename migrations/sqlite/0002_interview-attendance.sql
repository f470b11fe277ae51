CREATE TABLE `interview_attendance` (
	`learner` integer NOT NULL,
	`round` text NOT NULL,
	`role` text NOT NULL,
	`seenProblem` text,
	`teamMs` integer DEFAULT 0 NOT NULL,
	`at` integer NOT NULL,
	`usedAssistant` integer DEFAULT false NOT NULL,
	`countedAs` text,
	`problem` text,
	`unitId` text,
	`hasStories` integer DEFAULT false NOT NULL,
	`isAmazonRound` integer DEFAULT false NOT NULL,
	PRIMARY KEY(`learner`, `round`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);
--> statement-breakpoint
CREATE INDEX `interview_attendance_round` ON `interview_attendance` (`round`);--> statement-breakpoint
ALTER TABLE `lobby_interviewers` ADD `hasJoined` integer DEFAULT false NOT NULL;--> statement-breakpoint
CREATE INDEX `reviews_in_channel` ON `reviews` (`learner`,`at`) WHERE channel <> '';