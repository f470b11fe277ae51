CREATE TABLE `meeting_places` (
	`lobby` integer PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`place` text NOT NULL,
	FOREIGN KEY (`lobby`) REFERENCES `lobbies`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);
--> statement-breakpoint
CREATE INDEX `meeting_places_learner` ON `meeting_places` (`learner`);--> statement-breakpoint
CREATE TABLE `pair_seats` (
	`pairing` integer NOT NULL,
	`pair` integer NOT NULL,
	`learner` integer NOT NULL,
	`hasResponded` integer DEFAULT false NOT NULL,
	`at` integer NOT NULL,
	PRIMARY KEY(`pairing`, `pair`, `learner`),
	FOREIGN KEY (`pairing`) REFERENCES `pairings`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);
--> statement-breakpoint
CREATE INDEX `pair_seats_learner` ON `pair_seats` (`learner`);--> statement-breakpoint
CREATE TABLE `pairing_pool` (
	`scope` text NOT NULL,
	`learner` integer NOT NULL,
	`joinedAt` integer NOT NULL,
	`doubledAt` integer DEFAULT 0 NOT NULL,
	PRIMARY KEY(`scope`, `learner`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);
--> statement-breakpoint
CREATE INDEX `pairing_pool_learner` ON `pairing_pool` (`learner`);--> statement-breakpoint
CREATE TABLE `pairings` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`scope` text NOT NULL,
	`unitOpenedAt` integer NOT NULL,
	`unitId` text NOT NULL,
	`channelRef` text NOT NULL
);
--> statement-breakpoint
CREATE UNIQUE INDEX `pairings_opening` ON `pairings` (`scope`,`unitOpenedAt`);--> statement-breakpoint
CREATE TABLE `team_questions` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`scope` text NOT NULL,
	`channelRef` text NOT NULL,
	`author` integer,
	`prompt` text NOT NULL,
	`strongAnswer` text NOT NULL,
	`choices` text NOT NULL,
	`rightChoice` text,
	FOREIGN KEY (`author`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE set null
);
--> statement-breakpoint
CREATE INDEX `team_questions_scope` ON `team_questions` (`scope`);--> statement-breakpoint
CREATE INDEX `team_questions_author` ON `team_questions` (`author`);--> statement-breakpoint
ALTER TABLE `daily_posts` ADD `teamQuestion` integer;--> statement-breakpoint
CREATE INDEX `daily_posts_team_question` ON `daily_posts` (`teamQuestion`) WHERE "teamQuestion" is not null;--> statement-breakpoint
ALTER TABLE `seasons` ADD `unitOpenedAt` integer;