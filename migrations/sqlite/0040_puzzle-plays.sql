CREATE TABLE `puzzle_plays` (
	`learner` integer NOT NULL,
	`puzzle` text NOT NULL,
	`fingerprint` text NOT NULL,
	`revision` integer NOT NULL,
	`eventKey` text NOT NULL,
	`updatedAt` integer NOT NULL,
	`play` text NOT NULL,
	`isReplay` integer NOT NULL,
	`score` text,
	`finishedAt` integer,
	PRIMARY KEY(`learner`, `puzzle`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);
