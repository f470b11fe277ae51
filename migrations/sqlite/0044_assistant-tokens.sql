CREATE TABLE `assistant_tokens` (
	`learner` integer PRIMARY KEY NOT NULL,
	`hash` text NOT NULL,
	`assistant` text NOT NULL,
	`person` text NOT NULL,
	`channel` text NOT NULL,
	`checked` integer NOT NULL,
	`created` integer NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);
--> statement-breakpoint
CREATE INDEX `assistant_tokens_hash` ON `assistant_tokens` (`hash`);