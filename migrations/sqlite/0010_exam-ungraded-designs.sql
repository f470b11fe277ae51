CREATE TABLE `exam_ungraded_designs` (
	`learner` integer NOT NULL,
	`event` text NOT NULL,
	`at` integer NOT NULL,
	`text` text NOT NULL,
	PRIMARY KEY(`learner`, `event`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);
