-- Gives tables, columns and indexes the names that the code uses. src/app/store/upgrade-2.0 then converts the rows.
-- A refresh grades the answers to a post that version 1.1 left open.
UPDATE `slots` SET `calls` = `at` WHERE `graded` IS NULL AND `message` IS NOT NULL AND `shown` IS NULL AND `closes` > 0;--> statement-breakpoint
-- The largest tables are altered in place.
ALTER TABLE `activity` RENAME COLUMN `first` TO `firstAnswerAt`;--> statement-breakpoint
ALTER TABLE `activity` RENAME COLUMN `last` TO `lastAnswerAt`;--> statement-breakpoint
ALTER TABLE `boards` RENAME TO `leaderboards`;--> statement-breakpoint
ALTER TABLE `sessions` RENAME TO `practice_sessions`;--> statement-breakpoint
ALTER TABLE `reviews` RENAME COLUMN `event` TO `eventKey`;--> statement-breakpoint
ALTER TABLE `reviews` RENAME COLUMN `took` TO `responseTimeMs`;--> statement-breakpoint
ALTER TABLE `reviews` RENAME COLUMN `given` TO `response`;--> statement-breakpoint
ALTER TABLE `reviews` RENAME COLUMN `derived` TO `derivedGrade`;--> statement-breakpoint
ALTER TABLE `reviews` RENAME COLUMN `predicted` TO `predictedRecall`;--> statement-breakpoint
ALTER TABLE `reviews` RENAME COLUMN `after` TO `precedingLearner`;--> statement-breakpoint
ALTER TABLE `reviews` RENAME COLUMN `before` TO `cardBefore`;--> statement-breakpoint
ALTER TABLE `reviews` RENAME COLUMN `undone` TO `undoneAt`;--> statement-breakpoint
ALTER TABLE `page_files` RENAME TO `web_files`;--> statement-breakpoint
ALTER TABLE `web_files` RENAME COLUMN `reader` TO `onlyUserId`;--> statement-breakpoint
DROP INDEX `boards_key`;--> statement-breakpoint
CREATE UNIQUE INDEX `leaderboards_key` ON `leaderboards` (`scope`,`period`,`topic`);--> statement-breakpoint
DROP INDEX `sessions_learner`;--> statement-breakpoint
CREATE INDEX `practice_sessions_learner` ON `practice_sessions` (`learner`);--> statement-breakpoint
DROP INDEX `reviews_ask`;--> statement-breakpoint
CREATE UNIQUE INDEX `reviews_session_item` ON `reviews` (`session`,`position`) WHERE session is not null;--> statement-breakpoint
DROP INDEX `reviews_after`;--> statement-breakpoint
CREATE INDEX `reviews_preceding_learner` ON `reviews` (`precedingLearner`) WHERE `precedingLearner` is not null;--> statement-breakpoint
DROP INDEX `page_files_age`;--> statement-breakpoint
CREATE INDEX `web_files_age` ON `web_files` (`at`,`key`,`size`);--> statement-breakpoint
-- The others are copied, with foreign keys off. SQLite parses the whole schema again for each rename, which would
-- add more than a second to every first start.
CREATE TABLE `old_assistant_tokens` AS SELECT * FROM `assistant_tokens` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `assistant_tokens`;--> statement-breakpoint
CREATE TABLE `assistant_tokens` (
	`learner` integer PRIMARY KEY NOT NULL,
	`tokenHash` text NOT NULL,
	`assistantId` text NOT NULL,
	`chatUserId` text NOT NULL,
	`channelRef` text NOT NULL,
	`checkedAt` integer NOT NULL,
	`createdAt` integer NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `assistant_tokens` SELECT * FROM `old_assistant_tokens` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `old_assistant_tokens`;--> statement-breakpoint
CREATE INDEX `assistant_tokens_hash` ON `assistant_tokens` (`tokenHash`);--> statement-breakpoint
CREATE TABLE `old_behavioral_rounds` AS SELECT * FROM `behavioral_rounds` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `behavioral_rounds`;--> statement-breakpoint
CREATE TABLE `behavioral_rounds` (
	`id` integer PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`channelRef` text NOT NULL,
	`state` text NOT NULL,
	`activeAt` integer,
	`at` integer NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `behavioral_rounds` SELECT * FROM `old_behavioral_rounds` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `old_behavioral_rounds`;--> statement-breakpoint
CREATE INDEX `behavioral_rounds_learner` ON `behavioral_rounds` (`learner`,`at`);--> statement-breakpoint
CREATE INDEX `behavioral_rounds_active` ON `behavioral_rounds` (`activeAt`);--> statement-breakpoint
CREATE TABLE `bug_hunt_solutions` (
	`learner` integer NOT NULL,
	`scope` text NOT NULL,
	`task` text NOT NULL,
	`moveCount` integer NOT NULL,
	`failsAtUs` integer NOT NULL,
	`encodedMoves` text NOT NULL,
	`at` integer NOT NULL,
	PRIMARY KEY(`learner`, `task`, `scope`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `bug_hunt_solutions` SELECT * FROM `breaks` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `breaks`;--> statement-breakpoint
CREATE INDEX `bug_hunt_solutions_board` ON `bug_hunt_solutions` (`scope`,`task`,`moveCount`,`failsAtUs`);--> statement-breakpoint
CREATE TABLE `certificate_holders` (
	`code` text PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`isRevokedByHolder` integer DEFAULT false NOT NULL,
	`credential` text,
	FOREIGN KEY (`code`) REFERENCES `certificates`(`code`) ON UPDATE no action ON DELETE no action,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `certificate_holders` SELECT * FROM `awards` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `awards`;--> statement-breakpoint
CREATE INDEX `certificate_holders_learner` ON `certificate_holders` (`learner`);--> statement-breakpoint
CREATE TABLE `old_certificates` AS SELECT * FROM `certificates` ORDER BY rowid;--> statement-breakpoint
UPDATE sqlite_sequence SET name = 'old_certificates' WHERE name = 'certificates';--> statement-breakpoint
DROP TABLE `certificates`;--> statement-breakpoint
CREATE TABLE `certificates` (
	`serial` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`code` text NOT NULL,
	`scope` text NOT NULL,
	`at` integer NOT NULL,
	`revokedAt` integer
);--> statement-breakpoint
UPDATE sqlite_sequence SET name = 'certificates' WHERE name = 'old_certificates';--> statement-breakpoint
INSERT INTO `certificates` SELECT * FROM `old_certificates` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `old_certificates`;--> statement-breakpoint
CREATE UNIQUE INDEX `certificates_code_unique` ON `certificates` (`code`);--> statement-breakpoint
CREATE INDEX `certificates_revoked` ON `certificates` (`revokedAt`);--> statement-breakpoint
CREATE TABLE `daily_answers` (
	`postId` integer NOT NULL,
	`learner` integer NOT NULL,
	`response` text NOT NULL,
	`at` integer NOT NULL,
	`day` text NOT NULL,
	`changeCount` integer NOT NULL,
	`session` integer,
	PRIMARY KEY(`postId`, `learner`),
	FOREIGN KEY (`postId`) REFERENCES `daily_posts`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `daily_answers` SELECT * FROM `replies` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `replies`;--> statement-breakpoint
CREATE INDEX `daily_answers_learner` ON `daily_answers` (`learner`);--> statement-breakpoint
CREATE TABLE `daily_posts` (
	`id` integer PRIMARY KEY NOT NULL,
	`schedule` integer NOT NULL,
	`day` text NOT NULL,
	`at` integer NOT NULL,
	`closesAt` integer,
	`question` text,
	`generatedQuestion` text,
	`session` integer,
	`leaseExpiresAt` integer NOT NULL,
	`attemptCount` integer DEFAULT 0 NOT NULL,
	`messageId` text,
	`dropReason` text,
	`revealedAt` integer,
	`refreshAt` integer,
	`resultMessageId` text,
	`threadOpenedAt` integer,
	`puzzle` text,
	FOREIGN KEY (`schedule`) REFERENCES `schedules`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `daily_posts` SELECT `id`, `schedule`, `day`, `at`, `closes`, `question`, `made`, `session`, `lease`, `tries`, `message`, `dropped`, `shown`, `calls`, `result`, `told`, `puzzle` FROM `slots` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `slots`;--> statement-breakpoint
CREATE UNIQUE INDEX `daily_posts_day` ON `daily_posts` (`schedule`,`day`);--> statement-breakpoint
CREATE INDEX `daily_posts_claimed` ON `daily_posts` (`leaseExpiresAt`) WHERE `messageId` is null and `dropReason` is null;--> statement-breakpoint
CREATE INDEX `daily_posts_open` ON `daily_posts` (`closesAt`) WHERE `revealedAt` is null and `messageId` is not null;--> statement-breakpoint
CREATE INDEX `daily_posts_refresh` ON `daily_posts` (`refreshAt`) WHERE `refreshAt` is not null and `messageId` is not null;--> statement-breakpoint
CREATE INDEX `daily_posts_puzzle` ON `daily_posts` (`puzzle`) WHERE puzzle is not null;--> statement-breakpoint
CREATE TABLE `old_design_answer_views` AS SELECT * FROM `design_answer_views` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `design_answer_views`;--> statement-breakpoint
CREATE TABLE `design_answer_views` (
	`learner` integer NOT NULL,
	`problem` text NOT NULL,
	`followUp` integer NOT NULL,
	`at` integer NOT NULL,
	`sharedHashes` text,
	PRIMARY KEY(`learner`, `problem`, `followUp`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `design_answer_views` SELECT * FROM `old_design_answer_views` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `old_design_answer_views`;--> statement-breakpoint
CREATE TABLE `old_design_submissions` AS SELECT * FROM `design_submissions` ORDER BY rowid;--> statement-breakpoint
UPDATE sqlite_sequence SET name = 'old_design_submissions' WHERE name = 'design_submissions';--> statement-breakpoint
DROP TABLE `design_submissions`;--> statement-breakpoint
CREATE TABLE `design_submissions` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`learner` integer NOT NULL,
	`problem` text NOT NULL,
	`followUp` integer NOT NULL,
	`event` text NOT NULL,
	`at` integer NOT NULL,
	`isAccepted` integer NOT NULL,
	`isAssisted` integer NOT NULL,
	`disputeNote` text,
	`text` text NOT NULL,
	`verdict` text NOT NULL,
	`recheck` text,
	`problemVersion` text,
	`origin` text,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
UPDATE sqlite_sequence SET name = 'design_submissions' WHERE name = 'old_design_submissions';--> statement-breakpoint
INSERT INTO `design_submissions` SELECT * FROM `old_design_submissions` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `old_design_submissions`;--> statement-breakpoint
CREATE UNIQUE INDEX `design_submissions_event` ON `design_submissions` (`event`);--> statement-breakpoint
CREATE INDEX `design_submissions_learner` ON `design_submissions` (`learner`,`problem`);--> statement-breakpoint
CREATE TABLE `old_designs` AS SELECT * FROM `designs` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `designs`;--> statement-breakpoint
CREATE TABLE `designs` (
	`id` text NOT NULL,
	`learner` integer NOT NULL,
	`runConfig` text NOT NULL,
	`at` integer NOT NULL,
	PRIMARY KEY(`learner`, `id`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `designs` SELECT * FROM `old_designs` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `old_designs`;--> statement-breakpoint
CREATE INDEX `designs_id` ON `designs` (`id`);--> statement-breakpoint
CREATE TABLE `exam_attempts` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`learner` integer NOT NULL,
	`scope` text NOT NULL,
	`at` integer NOT NULL,
	`endedAt` integer,
	`items` text NOT NULL,
	`account` text,
	`isUnmanaged` integer DEFAULT false NOT NULL,
	`lastReachableAt` integer,
	`outageMs` integer DEFAULT 0 NOT NULL,
	`extraMs` integer DEFAULT 0 NOT NULL,
	`warned` integer DEFAULT false NOT NULL,
	`voided` integer DEFAULT false NOT NULL,
	`cooldownWaiver` text,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
UPDATE sqlite_sequence SET name = 'exam_attempts' WHERE name = 'sittings';--> statement-breakpoint
INSERT INTO `exam_attempts` SELECT * FROM `sittings` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `sittings`;--> statement-breakpoint
CREATE INDEX `exam_attempts_learner` ON `exam_attempts` (`learner`);--> statement-breakpoint
CREATE INDEX `exam_attempts_scope` ON `exam_attempts` (`scope`);--> statement-breakpoint
CREATE INDEX `exam_attempts_ended` ON `exam_attempts` (`endedAt`);--> statement-breakpoint
CREATE TABLE `exam_design_submissions` (
	`learner` integer NOT NULL,
	`at` integer NOT NULL,
	`text` text NOT NULL,
	`seed` integer NOT NULL,
	`passed` integer,
	`task` text,
	`verdict` text,
	`undecidedCount` integer DEFAULT 0 NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `exam_design_submissions` SELECT * FROM `design_tries` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `design_tries`;--> statement-breakpoint
CREATE INDEX `exam_design_submissions_learner` ON `exam_design_submissions` (`learner`);--> statement-breakpoint
CREATE TABLE `old_exam_notices` AS SELECT * FROM `exam_notices` ORDER BY rowid;--> statement-breakpoint
UPDATE sqlite_sequence SET name = 'old_exam_notices' WHERE name = 'exam_notices';--> statement-breakpoint
DROP TABLE `exam_notices`;--> statement-breakpoint
CREATE TABLE `exam_notices` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`learner` integer NOT NULL,
	`subject` text NOT NULL,
	`recipients` text NOT NULL,
	`attemptCount` integer DEFAULT 0 NOT NULL,
	`dueAt` integer DEFAULT 0 NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
UPDATE sqlite_sequence SET name = 'exam_notices' WHERE name = 'old_exam_notices';--> statement-breakpoint
INSERT INTO `exam_notices` SELECT * FROM `old_exam_notices` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `old_exam_notices`;--> statement-breakpoint
CREATE INDEX `exam_notices_learner` ON `exam_notices` (`learner`);--> statement-breakpoint
CREATE TABLE `exercise_attempts` (
	`id` text PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`exercise` text NOT NULL,
	`event` text NOT NULL,
	`at` integer NOT NULL,
	`language` text NOT NULL,
	`isGradedLocally` integer NOT NULL,
	`verdict` text NOT NULL,
	`passedStageIds` text NOT NULL,
	`violatedProperty` text,
	`passedRunCount` integer NOT NULL,
	`runCount` integer NOT NULL,
	`reviewQuestionIds` text NOT NULL,
	`reproCase` text,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `exercise_attempts` SELECT * FROM `attempts` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `attempts`;--> statement-breakpoint
CREATE UNIQUE INDEX `exercise_attempts_event` ON `exercise_attempts` (`event`);--> statement-breakpoint
CREATE INDEX `exercise_attempts_learner` ON `exercise_attempts` (`learner`,`at`);--> statement-breakpoint
CREATE TABLE `fsrs_parameters` (
	`learner` integer PRIMARY KEY NOT NULL,
	`parameters` text,
	`report` text NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `fsrs_parameters` SELECT * FROM `memories` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `memories`;--> statement-breakpoint
CREATE TABLE `old_guest_sessions` AS SELECT * FROM `guest_sessions` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `guest_sessions`;--> statement-breakpoint
CREATE TABLE `guest_sessions` (
	`tokenHash` text PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`chatUserId` text NOT NULL,
	`channelRef` text NOT NULL,
	`path` text NOT NULL,
	`guestId` text,
	`checkedAt` integer NOT NULL,
	`expiresAt` integer NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `guest_sessions` SELECT * FROM `old_guest_sessions` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `old_guest_sessions`;--> statement-breakpoint
CREATE INDEX `guest_sessions_learner` ON `guest_sessions` (`learner`);--> statement-breakpoint
CREATE INDEX `guest_sessions_expires` ON `guest_sessions` (`expiresAt`);--> statement-breakpoint
CREATE TABLE `old_guests` AS SELECT * FROM `guests` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `guests`;--> statement-breakpoint
CREATE TABLE `guests` (
	`meeting` integer NOT NULL,
	`learner` integer NOT NULL,
	`user` text NOT NULL,
	`isHost` integer NOT NULL,
	`isAttending` integer NOT NULL,
	`checkedInAt` integer,
	`invited` integer DEFAULT false NOT NULL,
	PRIMARY KEY(`meeting`, `learner`),
	FOREIGN KEY (`meeting`) REFERENCES `meetings`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `guests` SELECT * FROM `old_guests` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `old_guests`;--> statement-breakpoint
CREATE INDEX `guests_learner` ON `guests` (`learner`);--> statement-breakpoint
CREATE TABLE `old_identities` AS SELECT * FROM `identities`;--> statement-breakpoint
DROP TABLE `identities`;--> statement-breakpoint
CREATE TABLE `identities` (
	`platform` text NOT NULL,
	`userIdScope` text NOT NULL,
	`userId` text NOT NULL,
	`learner` integer NOT NULL,
	PRIMARY KEY(`platform`, `userIdScope`, `userId`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
) WITHOUT ROWID;--> statement-breakpoint
INSERT INTO `identities` SELECT * FROM `old_identities`;--> statement-breakpoint
DROP TABLE `old_identities`;--> statement-breakpoint
CREATE INDEX `identities_learner` ON `identities` (`learner`);--> statement-breakpoint
CREATE TABLE `old_inbox` AS SELECT * FROM `inbox` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `inbox`;--> statement-breakpoint
CREATE TABLE `inbox` (
	`key` text PRIMARY KEY NOT NULL,
	`platform` text NOT NULL,
	`userIdScope` text NOT NULL,
	`userId` text NOT NULL,
	`at` integer NOT NULL,
	`event` text NOT NULL,
	`replyContext` text NOT NULL,
	`crashedAttemptCount` integer DEFAULT 0 NOT NULL,
	`conversation` text DEFAULT '' NOT NULL,
	`owner` text DEFAULT '' NOT NULL,
	`isNonBlocking` integer DEFAULT 0 NOT NULL,
	`storedReply` text);--> statement-breakpoint
INSERT INTO `inbox` SELECT * FROM `old_inbox` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `old_inbox`;--> statement-breakpoint
CREATE INDEX `inbox_user` ON `inbox` (`platform`,`userIdScope`,`userId`);--> statement-breakpoint
CREATE INDEX `inbox_conversation` ON `inbox` (`conversation`);--> statement-breakpoint
CREATE TABLE `old_installations` AS SELECT * FROM `installations` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `installations`;--> statement-breakpoint
CREATE TABLE `installations` (
	`workspaceId` text PRIMARY KEY NOT NULL,
	`token` text NOT NULL,
	`keyId` text NOT NULL,
	`botUserId` text NOT NULL,
	`botId` text NOT NULL,
	`botName` text NOT NULL,
	`scopes` text NOT NULL,
	`at` integer NOT NULL
);--> statement-breakpoint
INSERT INTO `installations` SELECT * FROM `old_installations` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `old_installations`;--> statement-breakpoint
CREATE TABLE `old_interviews` AS SELECT * FROM `interviews` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `interviews`;--> statement-breakpoint
CREATE TABLE `interviews` (
	`id` integer PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`channelRef` text NOT NULL,
	`state` text NOT NULL,
	`scorecard` text,
	`isOver` integer DEFAULT false NOT NULL,
	`at` integer NOT NULL,
	`selfAssessment` text,
	`draft` text,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `interviews` SELECT * FROM `old_interviews` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `old_interviews`;--> statement-breakpoint
CREATE INDEX `interviews_learner` ON `interviews` (`learner`,`at`);--> statement-breakpoint
CREATE INDEX `interviews_open` ON `interviews` (`isOver`);--> statement-breakpoint
CREATE TABLE `old_learners` AS SELECT * FROM `learners` ORDER BY rowid;--> statement-breakpoint
UPDATE sqlite_sequence SET name = 'old_learners' WHERE name = 'learners';--> statement-breakpoint
DROP TABLE `learners`;--> statement-breakpoint
CREATE TABLE `learners` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`name` text NOT NULL,
	`timezone` text,
	`hidden` integer DEFAULT false NOT NULL,
	`interviewDate` text,
	`retention` real,
	`easyDays` text DEFAULT '[]' NOT NULL,
	`preferences` text,
	`createdAt` integer NOT NULL
);--> statement-breakpoint
UPDATE sqlite_sequence SET name = 'learners' WHERE name = 'old_learners';--> statement-breakpoint
INSERT INTO `learners` SELECT * FROM `old_learners` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `old_learners`;--> statement-breakpoint
CREATE TABLE `link_code_guesses` (
	`learner` integer PRIMARY KEY NOT NULL,
	`count` integer NOT NULL,
	`firstGuessAt` integer NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `link_code_guesses` SELECT * FROM `guesses` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `guesses`;--> statement-breakpoint
CREATE TABLE `link_codes` (
	`code` text PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`expiresAt` integer NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `link_codes` SELECT * FROM `links` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `links`;--> statement-breakpoint
CREATE INDEX `link_codes_learner` ON `link_codes` (`learner`);--> statement-breakpoint
CREATE INDEX `link_codes_expires` ON `link_codes` (`expiresAt`);--> statement-breakpoint
CREATE TABLE `old_meetings` AS SELECT * FROM `meetings` ORDER BY rowid;--> statement-breakpoint
UPDATE sqlite_sequence SET name = 'old_meetings' WHERE name = 'meetings';--> statement-breakpoint
DROP TABLE `meetings`;--> statement-breakpoint
CREATE TABLE `meetings` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`event` text,
	`kind` text NOT NULL,
	`channelRef` text NOT NULL,
	`problem` text,
	`day` text NOT NULL,
	`minuteOfDay` integer NOT NULL,
	`timezone` text NOT NULL,
	`at` integer NOT NULL,
	`createdAt` integer NOT NULL,
	`stage` text DEFAULT 'agreed' NOT NULL,
	`endReason` text,
	`failureReason` text,
	`thread` text,
	`openedAt` integer,
	`lastTickAt` integer,
	`interviewIds` text NOT NULL,
	`revision` integer DEFAULT 0 NOT NULL
);--> statement-breakpoint
UPDATE sqlite_sequence SET name = 'meetings' WHERE name = 'old_meetings';--> statement-breakpoint
INSERT INTO `meetings` SELECT * FROM `old_meetings` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `old_meetings`;--> statement-breakpoint
CREATE UNIQUE INDEX `meetings_event_unique` ON `meetings` (`event`);--> statement-breakpoint
CREATE INDEX `meetings_stage` ON `meetings` (`stage`,`at`);--> statement-breakpoint
CREATE TABLE `old_notices` AS SELECT * FROM `notices` ORDER BY rowid;--> statement-breakpoint
UPDATE sqlite_sequence SET name = 'old_notices' WHERE name = 'notices';--> statement-breakpoint
DROP TABLE `notices`;--> statement-breakpoint
CREATE TABLE `notices` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`meeting` integer NOT NULL,
	`learner` integer,
	`kind` text NOT NULL,
	`attemptCount` integer DEFAULT 0 NOT NULL,
	`leaseExpiresAt` integer NOT NULL,
	FOREIGN KEY (`meeting`) REFERENCES `meetings`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
UPDATE sqlite_sequence SET name = 'notices' WHERE name = 'old_notices';--> statement-breakpoint
INSERT INTO `notices` SELECT * FROM `old_notices` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `old_notices`;--> statement-breakpoint
CREATE INDEX `notices_lease` ON `notices` (`leaseExpiresAt`);--> statement-breakpoint
CREATE INDEX `notices_meeting` ON `notices` (`meeting`);--> statement-breakpoint
CREATE TABLE `page_views` (
	`learner` integer NOT NULL,
	`lesson` text NOT NULL,
	`page` text NOT NULL,
	`at` integer NOT NULL,
	PRIMARY KEY(`learner`, `lesson`, `page`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `page_views` SELECT * FROM `readings` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `readings`;--> statement-breakpoint
CREATE TABLE `participants` (
	`interview` integer NOT NULL,
	`learner` integer NOT NULL,
	`role` text NOT NULL,
	`dimensions` text NOT NULL,
	`ballot` text,
	`at` integer NOT NULL,
	PRIMARY KEY(`interview`, `learner`),
	FOREIGN KEY (`interview`) REFERENCES `interviews`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `participants` SELECT * FROM `seats` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `seats`;--> statement-breakpoint
CREATE INDEX `participants_learner` ON `participants` (`learner`);--> statement-breakpoint
CREATE TABLE `old_partners` AS SELECT * FROM `partners` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `partners`;--> statement-breakpoint
CREATE TABLE `partners` (
	`learner` integer NOT NULL,
	`platform` text NOT NULL,
	`workspaceId` text NOT NULL,
	`user` text NOT NULL,
	`channelRef` text NOT NULL,
	`level` integer NOT NULL,
	`availableHours` text NOT NULL,
	`waitingSince` integer,
	`hasPriority` integer NOT NULL,
	PRIMARY KEY(`learner`, `platform`, `workspaceId`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `partners` SELECT * FROM `old_partners` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `old_partners`;--> statement-breakpoint
CREATE INDEX `partners_waiting` ON `partners` (`platform`,`workspaceId`,`waitingSince`);--> statement-breakpoint
CREATE TABLE `player_actions` (
	`round` integer NOT NULL,
	`learner` integer NOT NULL,
	`action` text NOT NULL,
	`at` integer NOT NULL,
	`option` integer,
	`points` integer,
	PRIMARY KEY(`round`, `learner`, `action`),
	FOREIGN KEY (`round`) REFERENCES `rounds`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `player_actions` SELECT * FROM `plays` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `plays`;--> statement-breakpoint
CREATE INDEX `player_actions_learner` ON `player_actions` (`learner`);--> statement-breakpoint
CREATE TABLE `point_histograms` (
	`board` integer NOT NULL,
	`points` integer NOT NULL,
	`learners` integer NOT NULL,
	PRIMARY KEY(`board`, `points`),
	FOREIGN KEY (`board`) REFERENCES `leaderboards`(`id`) ON UPDATE no action ON DELETE cascade
) WITHOUT ROWID;--> statement-breakpoint
INSERT INTO `point_histograms` SELECT * FROM `tallies`;--> statement-breakpoint
DROP TABLE `tallies`;--> statement-breakpoint
CREATE TABLE `question_reports` (
	`learner` integer NOT NULL,
	`question` text NOT NULL,
	`instanceId` text NOT NULL,
	`reason` text NOT NULL,
	`note` text NOT NULL,
	`isSetAside` integer NOT NULL,
	`at` integer NOT NULL,
	PRIMARY KEY(`learner`, `question`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `question_reports` SELECT * FROM `reports` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `reports`;--> statement-breakpoint
CREATE TABLE `question_usage` (
	`schedule` integer NOT NULL,
	`question` text NOT NULL,
	`count` integer NOT NULL,
	`lastUsedOn` text NOT NULL,
	PRIMARY KEY(`schedule`, `question`),
	FOREIGN KEY (`schedule`) REFERENCES `schedules`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `question_usage` SELECT * FROM `uses` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `uses`;--> statement-breakpoint
CREATE TABLE `old_ratings` AS SELECT * FROM `ratings` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `ratings`;--> statement-breakpoint
CREATE TABLE `ratings` (
	`learner` integer NOT NULL,
	`kind` text NOT NULL,
	`activityId` text NOT NULL,
	`description` text NOT NULL,
	`scope` text NOT NULL,
	`stars` integer NOT NULL,
	`at` integer NOT NULL,
	PRIMARY KEY(`learner`, `kind`, `activityId`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `ratings` SELECT * FROM `old_ratings` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `old_ratings`;--> statement-breakpoint
CREATE INDEX `ratings_scope` ON `ratings` (`scope`,`at`);--> statement-breakpoint
CREATE TABLE `old_rounds` AS SELECT * FROM `rounds` ORDER BY rowid;--> statement-breakpoint
UPDATE sqlite_sequence SET name = 'old_rounds' WHERE name = 'rounds';--> statement-breakpoint
DROP TABLE `rounds`;--> statement-breakpoint
CREATE TABLE `rounds` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`channel` text NOT NULL,
	`channelRef` text NOT NULL,
	`event` text NOT NULL,
	`at` integer NOT NULL,
	`closesAt` integer NOT NULL,
	`endReason` text,
	`winningOption` integer,
	`requestedClues` text NOT NULL,
	`messageId` text,
	`resultMessageIds` text,
	`dueAt` integer,
	`attemptCount` integer DEFAULT 0 NOT NULL,
	`puzzle` text NOT NULL
);--> statement-breakpoint
UPDATE sqlite_sequence SET name = 'rounds' WHERE name = 'old_rounds';--> statement-breakpoint
INSERT INTO `rounds` SELECT * FROM `old_rounds` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `old_rounds`;--> statement-breakpoint
CREATE UNIQUE INDEX `rounds_open` ON `rounds` (`channel`) WHERE `endReason` is null;--> statement-breakpoint
CREATE INDEX `rounds_channel` ON `rounds` (`channel`);--> statement-breakpoint
CREATE INDEX `rounds_due` ON `rounds` (`dueAt`);--> statement-breakpoint
CREATE INDEX `rounds_at` ON `rounds` (`at`);--> statement-breakpoint
CREATE TABLE `old_runs` AS SELECT * FROM `runs`;--> statement-breakpoint
DROP TABLE `runs`;--> statement-breakpoint
CREATE TABLE `runs` (
	`id` text PRIMARY KEY NOT NULL,
	`runConfig` text NOT NULL,
	`at` integer NOT NULL
) WITHOUT ROWID;--> statement-breakpoint
INSERT INTO `runs` SELECT * FROM `old_runs`;--> statement-breakpoint
DROP TABLE `old_runs`;--> statement-breakpoint
CREATE TABLE `old_saved_replies` AS SELECT * FROM `saved_replies` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `saved_replies`;--> statement-breakpoint
CREATE TABLE `saved_replies` (
	`id` text PRIMARY KEY NOT NULL,
	`kind` text NOT NULL,
	`learner` integer NOT NULL,
	`channelRef` text NOT NULL,
	`content` text NOT NULL,
	`sharedBy` text,
	`expiresAt` integer NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `saved_replies` SELECT * FROM `old_saved_replies` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `old_saved_replies`;--> statement-breakpoint
CREATE INDEX `saved_replies_learner` ON `saved_replies` (`learner`);--> statement-breakpoint
CREATE INDEX `saved_replies_expires` ON `saved_replies` (`expiresAt`);--> statement-breakpoint
CREATE TABLE `old_schedules` AS SELECT * FROM `schedules` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `schedules`;--> statement-breakpoint
CREATE TABLE `schedules` (
	`id` integer PRIMARY KEY NOT NULL,
	`kind` text NOT NULL,
	`targetKey` text NOT NULL,
	`platform` text NOT NULL,
	`workspaceId` text NOT NULL,
	`channelRef` text NOT NULL,
	`owner` integer,
	`user` text,
	`creator` integer,
	`minuteOfDay` integer NOT NULL,
	`timezone` text NOT NULL,
	`weekdays` text NOT NULL,
	`holidays` text NOT NULL,
	`pausedUntil` text,
	`topic` text,
	`minLevel` integer NOT NULL,
	`maxLevel` integer NOT NULL,
	`isDifficultyRising` integer NOT NULL,
	`generatedPercent` integer NOT NULL,
	`closeAfterMinutes` integer,
	`updatedAt` integer NOT NULL,
	`nextDueAt` integer,
	`lastError` text,
	`mention` text,
	`suspendedAt` integer,
	`content` text,
	FOREIGN KEY (`owner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`creator`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE set null
);--> statement-breakpoint
INSERT INTO `schedules` SELECT * FROM `old_schedules` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `old_schedules`;--> statement-breakpoint
CREATE UNIQUE INDEX `schedules_target` ON `schedules` (`targetKey`);--> statement-breakpoint
CREATE INDEX `schedules_next` ON `schedules` (`platform`,`nextDueAt`);--> statement-breakpoint
CREATE INDEX `schedules_workspace` ON `schedules` (`platform`,`workspaceId`);--> statement-breakpoint
CREATE INDEX `schedules_owner` ON `schedules` (`owner`);--> statement-breakpoint
CREATE TABLE `session_items` (
	`session` integer NOT NULL,
	`position` integer NOT NULL,
	`at` integer NOT NULL,
	`hinted` integer DEFAULT false NOT NULL,
	`draft` text,
	`sharedChannel` text,
	PRIMARY KEY(`session`, `position`),
	FOREIGN KEY (`session`) REFERENCES `practice_sessions`(`id`) ON UPDATE no action ON DELETE cascade
) WITHOUT ROWID;--> statement-breakpoint
INSERT INTO `session_items` SELECT * FROM `asks`;--> statement-breakpoint
DROP TABLE `asks`;--> statement-breakpoint
CREATE TABLE `old_threads` AS SELECT * FROM `threads` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `threads`;--> statement-breakpoint
CREATE TABLE `threads` (
	`threadKey` text PRIMARY KEY NOT NULL,
	`command` text NOT NULL,
	`subject` text NOT NULL,
	`learner` integer NOT NULL,
	`at` integer NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `threads` SELECT * FROM `old_threads` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `old_threads`;--> statement-breakpoint
CREATE INDEX `threads_learner` ON `threads` (`learner`);--> statement-breakpoint
CREATE TABLE `transcript_lines` (
	`interview` integer NOT NULL,
	`position` integer NOT NULL,
	`learner` integer NOT NULL,
	`speaker` text NOT NULL,
	`text` text NOT NULL,
	`event` text NOT NULL,
	`at` integer NOT NULL,
	`effects` text,
	PRIMARY KEY(`interview`, `position`),
	FOREIGN KEY (`interview`) REFERENCES `interviews`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
INSERT INTO `transcript_lines` SELECT * FROM `utterances` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `utterances`;--> statement-breakpoint
CREATE INDEX `transcript_lines_learner` ON `transcript_lines` (`learner`);--> statement-breakpoint
CREATE INDEX `transcript_lines_event` ON `transcript_lines` (`interview`,`event`);--> statement-breakpoint
CREATE TABLE `web_change_log` (
	`sequence` integer PRIMARY KEY NOT NULL,
	`nonce` text NOT NULL,
	`event` text NOT NULL,
	`channel` text,
	`onlyUserId` text,
	`exceptUserId` text,
	`author` text,
	`data` text NOT NULL
);--> statement-breakpoint
INSERT INTO `web_change_log` SELECT * FROM `page_log` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `page_log`;--> statement-breakpoint
CREATE TABLE `web_channels` (
	`name` text PRIMARY KEY NOT NULL,
	`position` integer NOT NULL
);--> statement-breakpoint
INSERT INTO `web_channels` SELECT * FROM `page_channels` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `page_channels`;--> statement-breakpoint
CREATE TABLE `web_members` (
	`id` text PRIMARY KEY NOT NULL,
	`name` text NOT NULL,
	`skeleton` text NOT NULL,
	`isAdministrator` integer NOT NULL
);--> statement-breakpoint
INSERT INTO `web_members` SELECT * FROM `page_members` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `page_members`;--> statement-breakpoint
CREATE UNIQUE INDEX `web_members_skeleton` ON `web_members` (`skeleton`);--> statement-breakpoint
CREATE TABLE `web_messages` (
	`seq` integer PRIMARY KEY NOT NULL,
	`id` text NOT NULL,
	`rev` integer NOT NULL,
	`channel` text NOT NULL,
	`thread` text NOT NULL,
	`onlyUserId` text,
	`author` text NOT NULL,
	`idempotencyKey` text,
	`dedupeKey` text,
	`replies` integer NOT NULL,
	`body` text NOT NULL
);--> statement-breakpoint
INSERT INTO `web_messages` SELECT * FROM `page_messages` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `page_messages`;--> statement-breakpoint
CREATE UNIQUE INDEX `web_messages_id` ON `web_messages` (`id`);--> statement-breakpoint
CREATE UNIQUE INDEX `web_messages_idempotency_key` ON `web_messages` (`idempotencyKey`);--> statement-breakpoint
CREATE INDEX `web_messages_channel` ON `web_messages` (`channel`,`thread`,`seq`);--> statement-breakpoint
CREATE TABLE `web_secret` (
	`id` integer PRIMARY KEY NOT NULL,
	`secret` text NOT NULL
);--> statement-breakpoint
INSERT INTO `web_secret` SELECT * FROM `page_secret` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `page_secret`;--> statement-breakpoint
CREATE TABLE `old_workspaces` AS SELECT * FROM `workspaces` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `workspaces`;--> statement-breakpoint
CREATE TABLE `workspaces` (
	`platform` text NOT NULL,
	`workspaceId` text NOT NULL,
	`removedAt` integer,
	`homeChannel` text,
	PRIMARY KEY(`platform`, `workspaceId`)
);--> statement-breakpoint
INSERT INTO `workspaces` SELECT * FROM `old_workspaces` ORDER BY rowid;--> statement-breakpoint
DROP TABLE `old_workspaces`;
