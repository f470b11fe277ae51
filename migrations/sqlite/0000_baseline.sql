-- The schema of version 2.0. It has the timestamp of that version's last migration, so a 2.0 database skips it.
-- drizzle-kit cannot express WITHOUT ROWID, so it is written by hand. It saves a B-tree in tables that are read by key.
CREATE TABLE `activity` (
	`learner` integer NOT NULL,
	`day` text NOT NULL,
	`answers` integer NOT NULL,
	`right` integer NOT NULL,
	`points` integer NOT NULL,
	`first` integer,
	`last` integer,
	PRIMARY KEY(`learner`, `day`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
) WITHOUT ROWID;--> statement-breakpoint
CREATE TABLE `asks` (
	`session` integer NOT NULL,
	`position` integer NOT NULL,
	`at` integer NOT NULL,
	`hinted` integer DEFAULT false NOT NULL,
	`draft` text,
	`shared` text,
	PRIMARY KEY(`session`, `position`),
	FOREIGN KEY (`session`) REFERENCES `sessions`(`id`) ON UPDATE no action ON DELETE cascade
) WITHOUT ROWID;--> statement-breakpoint
CREATE TABLE `assistant_tokens` (
	`learner` integer PRIMARY KEY NOT NULL,
	`hash` text NOT NULL,
	`assistant` text NOT NULL,
	`person` text NOT NULL,
	`channel` text NOT NULL,
	`checked` integer NOT NULL,
	`created` integer NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `assistant_tokens_hash` ON `assistant_tokens` (`hash`);--> statement-breakpoint
CREATE TABLE `attempts` (
	`id` text PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`exercise` text NOT NULL,
	`event` text NOT NULL,
	`at` integer NOT NULL,
	`language` text NOT NULL,
	`selfRun` integer NOT NULL,
	`verdict` text NOT NULL,
	`done` text NOT NULL,
	`property` text,
	`passed` integer NOT NULL,
	`seeds` integer NOT NULL,
	`questions` text NOT NULL,
	`failed` text,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE UNIQUE INDEX `attempts_event` ON `attempts` (`event`);--> statement-breakpoint
CREATE INDEX `attempts_learner` ON `attempts` (`learner`,`at`);--> statement-breakpoint
CREATE TABLE `awards` (
	`code` text PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`returned` integer DEFAULT false NOT NULL,
	`credential` text,
	FOREIGN KEY (`code`) REFERENCES `certificates`(`code`) ON UPDATE no action ON DELETE no action,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `awards_learner` ON `awards` (`learner`);--> statement-breakpoint
CREATE TABLE `behavioral_partners` (
	`round` integer PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`feedback` text,
	`at` integer NOT NULL,
	FOREIGN KEY (`round`) REFERENCES `behavioral_rounds`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `behavioral_partners_learner` ON `behavioral_partners` (`learner`);--> statement-breakpoint
CREATE TABLE `behavioral_rounds` (
	`id` integer PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`place` text NOT NULL,
	`state` text NOT NULL,
	`activeAt` integer,
	`at` integer NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `behavioral_rounds_learner` ON `behavioral_rounds` (`learner`,`at`);--> statement-breakpoint
CREATE INDEX `behavioral_rounds_active` ON `behavioral_rounds` (`activeAt`);--> statement-breakpoint
CREATE TABLE `boards` (
	`id` integer PRIMARY KEY NOT NULL,
	`scope` text NOT NULL,
	`period` text NOT NULL,
	`topic` text NOT NULL
);--> statement-breakpoint
CREATE UNIQUE INDEX `boards_key` ON `boards` (`scope`,`period`,`topic`);--> statement-breakpoint
CREATE TABLE `breaks` (
	`learner` integer NOT NULL,
	`scope` text NOT NULL,
	`task` text NOT NULL,
	`moves` integer NOT NULL,
	`failsAtUs` integer NOT NULL,
	`answer` text NOT NULL,
	`at` integer NOT NULL,
	PRIMARY KEY(`learner`, `task`, `scope`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `breaks_board` ON `breaks` (`scope`,`task`,`moves`,`failsAtUs`);--> statement-breakpoint
CREATE TABLE `cards` (
	`learner` integer NOT NULL,
	`question` text NOT NULL,
	`topic` text NOT NULL,
	`due` integer NOT NULL,
	`stability` real NOT NULL,
	`difficulty` real NOT NULL,
	`elapsedDays` integer NOT NULL,
	`scheduledDays` integer NOT NULL,
	`learningSteps` integer NOT NULL,
	`reps` integer NOT NULL,
	`lapses` integer NOT NULL,
	`state` integer NOT NULL,
	`lastReview` integer,
	PRIMARY KEY(`learner`, `question`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
) WITHOUT ROWID;--> statement-breakpoint
CREATE INDEX `cards_due` ON `cards` (`learner`,`due`);--> statement-breakpoint
CREATE TABLE `certificates` (
	`serial` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`code` text NOT NULL,
	`scope` text NOT NULL,
	`at` integer NOT NULL,
	`revoked` integer
);--> statement-breakpoint
CREATE UNIQUE INDEX `certificates_code_unique` ON `certificates` (`code`);--> statement-breakpoint
CREATE INDEX `certificates_revoked` ON `certificates` (`revoked`);--> statement-breakpoint
CREATE TABLE `deliveries` (
	`key` text PRIMARY KEY NOT NULL,
	`at` integer NOT NULL
) WITHOUT ROWID;--> statement-breakpoint
CREATE INDEX `deliveries_at` ON `deliveries` (`at`);--> statement-breakpoint
CREATE TABLE `design_answer_views` (
	`learner` integer NOT NULL,
	`problem` text NOT NULL,
	`isFollowUp` integer NOT NULL,
	`at` integer NOT NULL,
	`sharedHashes` text,
	PRIMARY KEY(`learner`, `problem`, `isFollowUp`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE TABLE `design_submissions` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`learner` integer NOT NULL,
	`problem` text NOT NULL,
	`isFollowUp` integer NOT NULL,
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
CREATE UNIQUE INDEX `design_submissions_event` ON `design_submissions` (`event`);--> statement-breakpoint
CREATE INDEX `design_submissions_learner` ON `design_submissions` (`learner`,`problem`);--> statement-breakpoint
CREATE TABLE `design_translations` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`learner` integer NOT NULL,
	`problem` text NOT NULL,
	`followUp` integer NOT NULL,
	`content` text NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `design_translations_learner` ON `design_translations` (`learner`);--> statement-breakpoint
CREATE TABLE `design_tries` (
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
CREATE INDEX `design_tries_learner` ON `design_tries` (`learner`);--> statement-breakpoint
CREATE TABLE `designs` (
	`id` text NOT NULL,
	`learner` integer NOT NULL,
	`recipe` text NOT NULL,
	`at` integer NOT NULL,
	PRIMARY KEY(`learner`, `id`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `designs_id` ON `designs` (`id`);--> statement-breakpoint
CREATE TABLE `drafts` (
	`learner` integer NOT NULL,
	`name` text NOT NULL,
	`version` text NOT NULL,
	`at` integer NOT NULL,
	`size` integer NOT NULL,
	`text` text,
	`whiteboard` text,
	PRIMARY KEY(`learner`, `name`, `version`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE TABLE `exam_accommodations` (
	`learner` integer NOT NULL,
	`scope` text NOT NULL,
	`extraMs` integer NOT NULL,
	PRIMARY KEY(`learner`, `scope`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE TABLE `exam_holds` (
	`accountHash` text PRIMARY KEY NOT NULL,
	`until` integer NOT NULL
);--> statement-breakpoint
CREATE TABLE `exam_notices` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`learner` integer NOT NULL,
	`subject` text NOT NULL,
	`recipients` text NOT NULL,
	`tries` integer DEFAULT 0 NOT NULL,
	`due` integer DEFAULT 0 NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `exam_notices_learner` ON `exam_notices` (`learner`);--> statement-breakpoint
CREATE TABLE `guesses` (
	`learner` integer PRIMARY KEY NOT NULL,
	`count` integer NOT NULL,
	`since` integer NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE TABLE `guest_sessions` (
	`hash` text PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`person` text NOT NULL,
	`channel` text NOT NULL,
	`path` text NOT NULL,
	`guest` text,
	`checked` integer NOT NULL,
	`expires` integer NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `guest_sessions_learner` ON `guest_sessions` (`learner`);--> statement-breakpoint
CREATE INDEX `guest_sessions_expires` ON `guest_sessions` (`expires`);--> statement-breakpoint
CREATE TABLE `guests` (
	`meeting` integer NOT NULL,
	`learner` integer NOT NULL,
	`person` text NOT NULL,
	`host` integer NOT NULL,
	`comes` integer NOT NULL,
	`came` integer,
	`invited` integer DEFAULT false NOT NULL,
	PRIMARY KEY(`meeting`, `learner`),
	FOREIGN KEY (`meeting`) REFERENCES `meetings`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `guests_learner` ON `guests` (`learner`);--> statement-breakpoint
CREATE TABLE `identities` (
	`platform` text NOT NULL,
	`realm` text NOT NULL,
	`person` text NOT NULL,
	`learner` integer NOT NULL,
	PRIMARY KEY(`platform`, `realm`, `person`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
) WITHOUT ROWID;--> statement-breakpoint
CREATE INDEX `identities_learner` ON `identities` (`learner`);--> statement-breakpoint
CREATE TABLE `inbox` (
	`key` text PRIMARY KEY NOT NULL,
	`platform` text NOT NULL,
	`realm` text NOT NULL,
	`person` text NOT NULL,
	`at` integer NOT NULL,
	`incoming` text NOT NULL,
	`way` text NOT NULL,
	`ends` integer DEFAULT 0 NOT NULL,
	`conversation` text DEFAULT '' NOT NULL,
	`owner` text DEFAULT '' NOT NULL,
	`passed` integer DEFAULT 0 NOT NULL,
	`answer` text);--> statement-breakpoint
CREATE INDEX `inbox_person` ON `inbox` (`platform`,`realm`,`person`);--> statement-breakpoint
CREATE INDEX `inbox_conversation` ON `inbox` (`conversation`);--> statement-breakpoint
CREATE TABLE `installations` (
	`space` text PRIMARY KEY NOT NULL,
	`token` text NOT NULL,
	`key_id` text NOT NULL,
	`bot_user` text NOT NULL,
	`bot` text NOT NULL,
	`bot_name` text NOT NULL,
	`scopes` text NOT NULL,
	`at` integer NOT NULL
);--> statement-breakpoint
CREATE TABLE `interviews` (
	`id` integer PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`place` text NOT NULL,
	`state` text NOT NULL,
	`card` text,
	`over` integer DEFAULT false NOT NULL,
	`at` integer NOT NULL,
	`self` text,
	`draft` text,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `interviews_learner` ON `interviews` (`learner`,`at`);--> statement-breakpoint
CREATE INDEX `interviews_open` ON `interviews` (`over`);--> statement-breakpoint
CREATE TABLE "learners" (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`name` text NOT NULL,
	`timezone` text,
	`hidden` integer DEFAULT false NOT NULL,
	`interview` text,
	`retention` real,
	`easyDays` text DEFAULT '[]' NOT NULL,
	`rhythm` text,
	`since` integer NOT NULL
);--> statement-breakpoint
CREATE TABLE `links` (
	`code` text PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`expires` integer NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `links_learner` ON `links` (`learner`);--> statement-breakpoint
CREATE INDEX `links_expires` ON `links` (`expires`);--> statement-breakpoint
CREATE TABLE `meetings` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`event` text,
	`kind` text NOT NULL,
	`place` text NOT NULL,
	`problem` text,
	`day` text NOT NULL,
	`minute` integer NOT NULL,
	`timezone` text NOT NULL,
	`at` integer NOT NULL,
	`made` integer NOT NULL,
	`stage` text DEFAULT 'agreed' NOT NULL,
	`ended` text,
	`why` text,
	`thread` text,
	`opened` integer,
	`seen` integer,
	`rounds` text NOT NULL,
	`revision` integer DEFAULT 0 NOT NULL
);--> statement-breakpoint
CREATE UNIQUE INDEX `meetings_event_unique` ON `meetings` (`event`);--> statement-breakpoint
CREATE INDEX `meetings_stage` ON `meetings` (`stage`,`at`);--> statement-breakpoint
CREATE TABLE `memories` (
	`learner` integer PRIMARY KEY NOT NULL,
	`parameters` text,
	`report` text NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE TABLE `model_usage` (
	`counter` text PRIMARY KEY NOT NULL,
	`tokens` integer NOT NULL,
	`at` integer NOT NULL
);--> statement-breakpoint
CREATE TABLE `nicknames` (
	`learner` integer NOT NULL,
	`scope` text NOT NULL,
	`name` text NOT NULL,
	PRIMARY KEY(`learner`, `scope`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE TABLE `notices` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`meeting` integer NOT NULL,
	`learner` integer,
	`about` text NOT NULL,
	`tries` integer DEFAULT 0 NOT NULL,
	`lease` integer NOT NULL,
	FOREIGN KEY (`meeting`) REFERENCES `meetings`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `notices_lease` ON `notices` (`lease`);--> statement-breakpoint
CREATE INDEX `notices_meeting` ON `notices` (`meeting`);--> statement-breakpoint
CREATE TABLE `own_problems` (
	`id` text PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`idempotencyKey` text NOT NULL,
	`isGroupCopy` integer NOT NULL,
	`at` integer NOT NULL,
	`version` text NOT NULL,
	`title` text NOT NULL,
	`isValid` integer NOT NULL,
	`text` text NOT NULL,
	`reading` text NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `own_problems_learner` ON `own_problems` (`learner`);--> statement-breakpoint
CREATE TABLE `page_channels` (
	`name` text PRIMARY KEY NOT NULL,
	`position` integer NOT NULL
);--> statement-breakpoint
CREATE TABLE `page_files` (
	`key` text PRIMARY KEY NOT NULL,
	`reader` text,
	`name` text NOT NULL,
	`mime` text NOT NULL,
	`at` integer NOT NULL,
	`size` integer NOT NULL,
	`bytes` blob NOT NULL
);--> statement-breakpoint
CREATE INDEX `page_files_age` ON `page_files` (`at`,`key`,`size`);--> statement-breakpoint
CREATE TABLE `page_log` (
	`n` integer PRIMARY KEY NOT NULL,
	`tag` text NOT NULL,
	`event` text NOT NULL,
	`channel` text,
	`reader` text,
	`spared` text,
	`author` text,
	`data` text NOT NULL
);--> statement-breakpoint
CREATE TABLE `page_members` (
	`id` text PRIMARY KEY NOT NULL,
	`name` text NOT NULL,
	`skeleton` text NOT NULL,
	`manages` integer NOT NULL
);--> statement-breakpoint
CREATE UNIQUE INDEX `page_members_skeleton` ON `page_members` (`skeleton`);--> statement-breakpoint
CREATE TABLE `page_messages` (
	`seq` integer PRIMARY KEY NOT NULL,
	`id` text NOT NULL,
	`rev` integer NOT NULL,
	`channel` text NOT NULL,
	`thread` text NOT NULL,
	`reader` text,
	`author` text NOT NULL,
	`once` text,
	`marker` text,
	`replies` integer NOT NULL,
	`body` text NOT NULL
);--> statement-breakpoint
CREATE UNIQUE INDEX `page_messages_id` ON `page_messages` (`id`);--> statement-breakpoint
CREATE UNIQUE INDEX `page_messages_once` ON `page_messages` (`once`);--> statement-breakpoint
CREATE INDEX `page_messages_place` ON `page_messages` (`channel`,`thread`,`seq`);--> statement-breakpoint
CREATE TABLE `page_secret` (
	`id` integer PRIMARY KEY NOT NULL,
	`secret` text NOT NULL
);--> statement-breakpoint
CREATE TABLE `partners` (
	`learner` integer NOT NULL,
	`platform` text NOT NULL,
	`space` text NOT NULL,
	`person` text NOT NULL,
	`place` text NOT NULL,
	`level` integer NOT NULL,
	`free` text NOT NULL,
	`since` integer,
	`first` integer NOT NULL,
	PRIMARY KEY(`learner`, `platform`, `space`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `partners_waiting` ON `partners` (`platform`,`space`,`since`);--> statement-breakpoint
CREATE TABLE `plays` (
	`round` integer NOT NULL,
	`learner` integer NOT NULL,
	`did` text NOT NULL,
	`at` integer NOT NULL,
	`option` integer,
	`points` integer,
	PRIMARY KEY(`round`, `learner`, `did`),
	FOREIGN KEY (`round`) REFERENCES `rounds`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `plays_learner` ON `plays` (`learner`);--> statement-breakpoint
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
);--> statement-breakpoint
CREATE TABLE `ratings` (
	`learner` integer NOT NULL,
	`kind` text NOT NULL,
	`occasion` text NOT NULL,
	`what` text NOT NULL,
	`scope` text NOT NULL,
	`stars` integer NOT NULL,
	`at` integer NOT NULL,
	PRIMARY KEY(`learner`, `kind`, `occasion`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `ratings_scope` ON `ratings` (`scope`,`at`);--> statement-breakpoint
CREATE TABLE `readings` (
	`learner` integer NOT NULL,
	`lesson` text NOT NULL,
	`page` text NOT NULL,
	`at` integer NOT NULL,
	PRIMARY KEY(`learner`, `lesson`, `page`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE TABLE `replies` (
	`slot` integer NOT NULL,
	`learner` integer NOT NULL,
	`given` text NOT NULL,
	`at` integer NOT NULL,
	`day` text NOT NULL,
	`changes` integer NOT NULL,
	`session` integer,
	PRIMARY KEY(`slot`, `learner`),
	FOREIGN KEY (`slot`) REFERENCES `slots`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `replies_learner` ON `replies` (`learner`);--> statement-breakpoint
CREATE TABLE `reports` (
	`learner` integer NOT NULL,
	`question` text NOT NULL,
	`put` text NOT NULL,
	`reason` text NOT NULL,
	`note` text NOT NULL,
	`aside` integer NOT NULL,
	`at` integer NOT NULL,
	PRIMARY KEY(`learner`, `question`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE TABLE `reviews` (
	`id` integer PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`question` text NOT NULL,
	`topic` text NOT NULL,
	`level` integer NOT NULL,
	`event` text NOT NULL,
	`session` integer,
	`position` integer,
	`mode` text NOT NULL,
	`scope` text NOT NULL,
	`day` text NOT NULL,
	`at` integer NOT NULL,
	`took` integer,
	`hinted` integer NOT NULL,
	`given` text NOT NULL,
	`score` real NOT NULL,
	`grade` integer NOT NULL,
	`derived` integer NOT NULL,
	`predicted` real,
	`points` integer NOT NULL,
	`before` text,
	`undone` integer,
	`channel` text DEFAULT '' NOT NULL,
	`after` integer REFERENCES learners(id) ON DELETE set null,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE UNIQUE INDEX `reviews_event` ON `reviews` (`event`);--> statement-breakpoint
CREATE UNIQUE INDEX `reviews_ask` ON `reviews` (`session`,`position`) WHERE session is not null;--> statement-breakpoint
CREATE INDEX `reviews_card` ON `reviews` (`learner`,`question`);--> statement-breakpoint
CREATE INDEX `reviews_question` ON `reviews` (`question`,`at`);--> statement-breakpoint
CREATE INDEX `reviews_after` ON `reviews` (`after`) WHERE after is not null;--> statement-breakpoint
CREATE INDEX `reviews_at` ON `reviews` (`learner`,`at`,`after`);--> statement-breakpoint
CREATE TABLE `rounds` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`channel` text NOT NULL,
	`place` text NOT NULL,
	`event` text NOT NULL,
	`at` integer NOT NULL,
	`closes` integer NOT NULL,
	`ended` text,
	`carried` integer,
	`asked` text NOT NULL,
	`message` text,
	`result` text,
	`due` integer,
	`tries` integer DEFAULT 0 NOT NULL,
	`puzzle` text NOT NULL
);--> statement-breakpoint
CREATE UNIQUE INDEX `rounds_open` ON `rounds` (`channel`) WHERE ended is null;--> statement-breakpoint
CREATE INDEX `rounds_channel` ON `rounds` (`channel`);--> statement-breakpoint
CREATE INDEX `rounds_due` ON `rounds` (`due`);--> statement-breakpoint
CREATE INDEX `rounds_at` ON `rounds` (`at`);--> statement-breakpoint
CREATE TABLE `runs` (
	`id` text PRIMARY KEY NOT NULL,
	`recipe` text NOT NULL,
	`at` integer NOT NULL
) WITHOUT ROWID;--> statement-breakpoint
CREATE TABLE `saved_replies` (
	`id` text PRIMARY KEY NOT NULL,
	`kind` text NOT NULL,
	`learner` integer NOT NULL,
	`channel` text NOT NULL,
	`content` text NOT NULL,
	`shared_by` text,
	`expires` integer NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `saved_replies_learner` ON `saved_replies` (`learner`);--> statement-breakpoint
CREATE INDEX `saved_replies_expires` ON `saved_replies` (`expires`);--> statement-breakpoint
CREATE TABLE `schedules` (
	`id` integer PRIMARY KEY NOT NULL,
	`kind` text NOT NULL,
	`target` text NOT NULL,
	`platform` text NOT NULL,
	`space` text NOT NULL,
	`place` text NOT NULL,
	`owner` integer,
	`person` text,
	`maker` integer,
	`minute` integer NOT NULL,
	`timezone` text NOT NULL,
	`weekdays` text NOT NULL,
	`holidays` text NOT NULL,
	`pausedUntil` text,
	`topic` text,
	`lowest` integer NOT NULL,
	`highest` integer NOT NULL,
	`rising` integer NOT NULL,
	`runs` integer NOT NULL,
	`closeAfter` integer,
	`since` integer NOT NULL,
	`next` integer,
	`flagged` text,
	`mention` text,
	`suspended` integer,
	`content` text,
	FOREIGN KEY (`owner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`maker`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE set null
);--> statement-breakpoint
CREATE UNIQUE INDEX `schedules_target` ON `schedules` (`target`);--> statement-breakpoint
CREATE INDEX `schedules_next` ON `schedules` (`platform`,`next`);--> statement-breakpoint
CREATE INDEX `schedules_space` ON `schedules` (`platform`,`space`);--> statement-breakpoint
CREATE INDEX `schedules_owner` ON `schedules` (`owner`);--> statement-breakpoint
CREATE TABLE `seats` (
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
CREATE INDEX `seats_learner` ON `seats` (`learner`);--> statement-breakpoint
CREATE TABLE `sessions` (
	`id` integer PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`mode` text NOT NULL,
	`questions` text NOT NULL,
	`filter` text NOT NULL,
	`at` integer NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `sessions_learner` ON `sessions` (`learner`);--> statement-breakpoint
CREATE TABLE `sittings` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`learner` integer NOT NULL,
	`scope` text NOT NULL,
	`at` integer NOT NULL,
	`ended` integer,
	`items` text NOT NULL,
	`account` text,
	`unmanaged` integer DEFAULT false NOT NULL,
	`heartbeat` integer,
	`outageMs` integer DEFAULT 0 NOT NULL,
	`extraMs` integer DEFAULT 0 NOT NULL,
	`warned` integer DEFAULT false NOT NULL,
	`voided` integer DEFAULT false NOT NULL,
	`waived` text,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `sittings_learner` ON `sittings` (`learner`);--> statement-breakpoint
CREATE INDEX `sittings_scope` ON `sittings` (`scope`);--> statement-breakpoint
CREATE INDEX `sittings_ended` ON `sittings` (`ended`);--> statement-breakpoint
CREATE TABLE `slots` (
	`id` integer PRIMARY KEY NOT NULL,
	`schedule` integer NOT NULL,
	`day` text NOT NULL,
	`at` integer NOT NULL,
	`closes` integer,
	`question` text,
	`made` text,
	`session` integer,
	`lease` integer NOT NULL,
	`tries` integer DEFAULT 0 NOT NULL,
	`message` text,
	`dropped` text,
	`graded` integer,
	`shown` integer,
	`calls` integer,
	`result` text,
	`told` integer,
	`sealed` integer DEFAULT false NOT NULL,
	`puzzle` text,
	FOREIGN KEY (`schedule`) REFERENCES `schedules`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE UNIQUE INDEX `slots_day` ON `slots` (`schedule`,`day`);--> statement-breakpoint
CREATE INDEX `slots_claimed` ON `slots` (`lease`) WHERE message is null and dropped is null;--> statement-breakpoint
CREATE INDEX `slots_open` ON `slots` (`closes`) WHERE shown is null and message is not null;--> statement-breakpoint
CREATE INDEX `slots_calling` ON `slots` (`calls`) WHERE calls is not null and message is not null;--> statement-breakpoint
CREATE INDEX `slots_puzzle` ON `slots` (`puzzle`) WHERE puzzle is not null;--> statement-breakpoint
CREATE TABLE "standings" (
	`learner` integer NOT NULL,
	`board` integer NOT NULL,
	`points` integer NOT NULL,
	PRIMARY KEY(`learner`, `board`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`board`) REFERENCES `boards`(`id`) ON UPDATE no action ON DELETE cascade
) WITHOUT ROWID;--> statement-breakpoint
CREATE INDEX `standings_order` ON `standings` (`board`,points desc,`learner`);--> statement-breakpoint
CREATE TABLE "tallies" (
	`board` integer NOT NULL,
	`points` integer NOT NULL,
	`learners` integer NOT NULL,
	PRIMARY KEY(`board`, `points`),
	FOREIGN KEY (`board`) REFERENCES `boards`(`id`) ON UPDATE no action ON DELETE cascade
) WITHOUT ROWID;--> statement-breakpoint
CREATE TABLE `threads` (
	`place` text PRIMARY KEY NOT NULL,
	`command` text NOT NULL,
	`about` text NOT NULL,
	`learner` integer NOT NULL,
	`at` integer NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `threads_learner` ON `threads` (`learner`);--> statement-breakpoint
CREATE TABLE `uses` (
	`schedule` integer NOT NULL,
	`question` text NOT NULL,
	`count` integer NOT NULL,
	`last` text NOT NULL,
	PRIMARY KEY(`schedule`, `question`),
	FOREIGN KEY (`schedule`) REFERENCES `schedules`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE TABLE `utterances` (
	`interview` integer NOT NULL,
	`position` integer NOT NULL,
	`learner` integer NOT NULL,
	`by` text NOT NULL,
	`words` text NOT NULL,
	`event` text NOT NULL,
	`at` integer NOT NULL,
	`effects` text,
	PRIMARY KEY(`interview`, `position`),
	FOREIGN KEY (`interview`) REFERENCES `interviews`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `utterances_learner` ON `utterances` (`learner`);--> statement-breakpoint
CREATE INDEX `utterances_event` ON `utterances` (`interview`,`event`);--> statement-breakpoint
CREATE TABLE `week_entries` (
	`week` integer NOT NULL,
	`learner` integer NOT NULL,
	`shownAs` text,
	`hasSubmitted` integer NOT NULL,
	`failures` text NOT NULL,
	`design` text,
	`pendingDesigns` text,
	PRIMARY KEY(`week`, `learner`),
	FOREIGN KEY (`week`) REFERENCES `weeks`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `week_entries_learner` ON `week_entries` (`learner`);--> statement-breakpoint
CREATE INDEX `week_entries_pending` ON `week_entries` (`week`) WHERE "pendingDesigns" is not null;--> statement-breakpoint
CREATE TABLE `week_posts` (
	`week` integer NOT NULL,
	`kind` text NOT NULL,
	`messageId` text,
	`dueAt` integer,
	`isStale` integer NOT NULL,
	`attemptCount` integer NOT NULL,
	PRIMARY KEY(`week`, `kind`),
	FOREIGN KEY (`week`) REFERENCES `weeks`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `week_posts_due` ON `week_posts` (`dueAt`);--> statement-breakpoint
CREATE TABLE `week_schedules` (
	`id` integer PRIMARY KEY NOT NULL,
	`platform` text NOT NULL,
	`workspaceId` text NOT NULL,
	`channelRef` text NOT NULL,
	`learner` integer,
	`weekday` integer NOT NULL,
	`minuteOfDay` integer NOT NULL,
	`timezone` text NOT NULL,
	`nextProblem` text,
	`isActive` integer NOT NULL,
	`lastError` text,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE set null
);--> statement-breakpoint
CREATE UNIQUE INDEX `week_schedules_workspace` ON `week_schedules` (`platform`,`workspaceId`);--> statement-breakpoint
CREATE TABLE `weeks` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`schedule` integer NOT NULL,
	`problem` text NOT NULL,
	`channelRef` text NOT NULL,
	`opensAt` integer NOT NULL,
	`closesAt` integer NOT NULL,
	`closedAt` integer,
	FOREIGN KEY (`schedule`) REFERENCES `week_schedules`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `weeks_schedule` ON `weeks` (`schedule`,`closedAt`);--> statement-breakpoint
CREATE INDEX `weeks_problem` ON `weeks` (`problem`);--> statement-breakpoint
CREATE TABLE `workspaces` (
	`platform` text NOT NULL,
	`space` text NOT NULL,
	`removed` integer,
	`home_channel` text,
	PRIMARY KEY(`platform`, `space`)
);
