-- The schema of version 5.0. It has the timestamp of that version's last migration, so a 5.0 database skips it.
-- drizzle-kit cannot express WITHOUT ROWID, so it is written by hand. It saves a B-tree in tables that are read by key.
CREATE TABLE `activity` (
	`learner` integer NOT NULL,
	`day` text NOT NULL,
	`answers` integer NOT NULL,
	`right` integer NOT NULL,
	`points` integer NOT NULL,
	"firstAnswerAt" integer,
	"lastAnswerAt" integer,
	PRIMARY KEY(`learner`, `day`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
) WITHOUT ROWID;--> statement-breakpoint
CREATE TABLE `announcements` (
	`id` integer PRIMARY KEY NOT NULL,
	`schedule` integer NOT NULL,
	`kind` text NOT NULL,
	`occasion` text NOT NULL,
	`day` text NOT NULL,
	`at` integer NOT NULL,
	`season` text,
	`messageId` text,
	`refreshAt` integer,
	`attemptCount` integer DEFAULT 0 NOT NULL,
	FOREIGN KEY (`schedule`) REFERENCES `schedules`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE UNIQUE INDEX `announcements_occasion` ON `announcements` (`schedule`,`kind`,`occasion`);--> statement-breakpoint
CREATE INDEX `announcements_refresh` ON `announcements` (`refreshAt`);--> statement-breakpoint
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
CREATE INDEX `assistant_tokens_hash` ON `assistant_tokens` (`tokenHash`);--> statement-breakpoint
CREATE TABLE `behavioral_partners` (
	`round` integer PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`feedback` text,
	`at` integer NOT NULL,
	FOREIGN KEY (`round`) REFERENCES `behavioral_rounds`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `behavioral_partners_learner` ON `behavioral_partners` (`learner`);--> statement-breakpoint
CREATE TABLE "behavioral_rounds" (
	"id" integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	"learner" integer NOT NULL,
	"channelRef" text NOT NULL,
	"state" text NOT NULL,
	"activeAt" integer,
	"at" integer NOT NULL,
	FOREIGN KEY ("learner") REFERENCES "learners"("id") ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX "behavioral_rounds_learner" ON "behavioral_rounds" ("learner","at");--> statement-breakpoint
CREATE INDEX "behavioral_rounds_active" ON "behavioral_rounds" ("activeAt");--> statement-breakpoint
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
CREATE INDEX `bug_hunt_solutions_board` ON `bug_hunt_solutions` (`scope`,`task`,`moveCount`,`failsAtUs`);--> statement-breakpoint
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
CREATE TABLE `certificate_holders` (
	`code` text PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`isRevokedByHolder` integer DEFAULT false NOT NULL,
	`credential` text,
	FOREIGN KEY (`code`) REFERENCES `certificates`(`code`) ON UPDATE no action ON DELETE no action,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `certificate_holders_learner` ON `certificate_holders` (`learner`);--> statement-breakpoint
CREATE TABLE `certificate_keys` (
	`id` integer PRIMARY KEY NOT NULL,
	`did` text NOT NULL,
	`privateKey` text NOT NULL,
	`secretKeyId` text,
	`statusLists` text
);--> statement-breakpoint
CREATE UNIQUE INDEX `certificate_keys_did_unique` ON `certificate_keys` (`did`);--> statement-breakpoint
CREATE TABLE `certificates` (
	`serial` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`code` text NOT NULL,
	`scope` text NOT NULL,
	`at` integer NOT NULL,
	`revokedAt` integer
);--> statement-breakpoint
CREATE UNIQUE INDEX `certificates_code_unique` ON `certificates` (`code`);--> statement-breakpoint
CREATE INDEX `certificates_revoked` ON `certificates` (`revokedAt`);--> statement-breakpoint
CREATE TABLE `daily_answers` (
	`postId` integer NOT NULL,
	`learner` integer NOT NULL,
	`response` text NOT NULL,
	`at` integer NOT NULL,
	`day` text NOT NULL,
	`session` integer,
	`isInSplit` integer DEFAULT false NOT NULL,
	PRIMARY KEY(`postId`, `learner`),
	FOREIGN KEY (`postId`) REFERENCES `daily_posts`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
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
	`season` text,
	`split` text,
	`daysOffEndAt` integer,
	FOREIGN KEY (`schedule`) REFERENCES `schedules`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE UNIQUE INDEX `daily_posts_day` ON `daily_posts` (`schedule`,`day`);--> statement-breakpoint
CREATE INDEX `daily_posts_claimed` ON `daily_posts` (`leaseExpiresAt`) WHERE `messageId` is null and `dropReason` is null;--> statement-breakpoint
CREATE INDEX `daily_posts_open` ON `daily_posts` (`closesAt`) WHERE `revealedAt` is null and `messageId` is not null;--> statement-breakpoint
CREATE INDEX `daily_posts_refresh` ON `daily_posts` (`refreshAt`) WHERE `refreshAt` is not null and `messageId` is not null;--> statement-breakpoint
CREATE INDEX `daily_posts_puzzle` ON `daily_posts` (`puzzle`) WHERE puzzle is not null;--> statement-breakpoint
CREATE TABLE `deliveries` (
	`key` text PRIMARY KEY NOT NULL,
	`at` integer NOT NULL
) WITHOUT ROWID;--> statement-breakpoint
CREATE INDEX `deliveries_at` ON `deliveries` (`at`);--> statement-breakpoint
CREATE TABLE `design_answer_views` (
	`learner` integer NOT NULL,
	`problem` text NOT NULL,
	`followUp` integer NOT NULL,
	`at` integer NOT NULL,
	PRIMARY KEY(`learner`, `problem`, `followUp`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE TABLE `design_submissions` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`learner` integer NOT NULL,
	`problem` text NOT NULL,
	`followUp` integer NOT NULL,
	`event` text NOT NULL,
	`at` integer NOT NULL,
	`isAccepted` integer NOT NULL,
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
CREATE TABLE `designs` (
	`id` text NOT NULL,
	`learner` integer NOT NULL,
	"text" text NOT NULL,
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
CREATE INDEX `exam_design_submissions_learner` ON `exam_design_submissions` (`learner`);--> statement-breakpoint
CREATE TABLE `exam_holds` (
	`accountHash` text PRIMARY KEY NOT NULL,
	`until` integer NOT NULL
);--> statement-breakpoint
CREATE TABLE `exam_notices` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`learner` integer NOT NULL,
	`subject` text NOT NULL,
	`recipients` text NOT NULL,
	`attemptCount` integer DEFAULT 0 NOT NULL,
	`dueAt` integer DEFAULT 0 NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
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
CREATE UNIQUE INDEX `exercise_attempts_event` ON `exercise_attempts` (`event`);--> statement-breakpoint
CREATE INDEX `exercise_attempts_learner` ON `exercise_attempts` (`learner`,`at`);--> statement-breakpoint
CREATE TABLE `group_questions` (
	`id` integer PRIMARY KEY NOT NULL,
	`schedule` integer NOT NULL,
	`day` text NOT NULL,
	`learner` integer,
	`prompt` text,
	`at` integer NOT NULL,
	`messageId` text,
	`dueAt` integer,
	`attemptCount` integer DEFAULT 0 NOT NULL,
	FOREIGN KEY (`schedule`) REFERENCES `schedules`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE set null
);--> statement-breakpoint
CREATE UNIQUE INDEX `group_questions_day` ON `group_questions` (`schedule`,`day`);--> statement-breakpoint
CREATE INDEX `group_questions_learner` ON `group_questions` (`learner`);--> statement-breakpoint
CREATE INDEX `group_questions_due` ON `group_questions` (`dueAt`);--> statement-breakpoint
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
CREATE INDEX `guest_sessions_learner` ON `guest_sessions` (`learner`);--> statement-breakpoint
CREATE INDEX `guest_sessions_expires` ON `guest_sessions` (`expiresAt`);--> statement-breakpoint
CREATE TABLE `identities` (
	`platform` text NOT NULL,
	`userIdScope` text NOT NULL,
	`userId` text NOT NULL,
	`learner` integer NOT NULL,
	PRIMARY KEY(`platform`, `userIdScope`, `userId`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
) WITHOUT ROWID;--> statement-breakpoint
CREATE INDEX `identities_learner` ON `identities` (`learner`);--> statement-breakpoint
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
	`storedReply` text
);--> statement-breakpoint
CREATE INDEX `inbox_user` ON `inbox` (`platform`,`userIdScope`,`userId`);--> statement-breakpoint
CREATE INDEX `inbox_conversation` ON `inbox` (`conversation`);--> statement-breakpoint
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
);--> statement-breakpoint
CREATE INDEX `interview_attendance_round` ON `interview_attendance` (`round`);--> statement-breakpoint
CREATE TABLE `interview_drawings` (
	`interview` integer PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`final` text,
	`imported` text,
	`attachments` text,
	FOREIGN KEY (`interview`) REFERENCES `interviews`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `interview_drawings_learner` ON `interview_drawings` (`learner`);--> statement-breakpoint
CREATE TABLE "interviews" (
	"id" integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	"learner" integer NOT NULL,
	"channelRef" text NOT NULL,
	"state" text NOT NULL,
	"isOver" integer DEFAULT false NOT NULL,
	"at" integer NOT NULL,
	"followUpAt" integer,
	FOREIGN KEY ("learner") REFERENCES "learners"("id") ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX "interviews_learner" ON "interviews" ("learner","at");--> statement-breakpoint
CREATE INDEX "interviews_open" ON "interviews" ("isOver");--> statement-breakpoint
CREATE INDEX "interviews_follow_up" ON "interviews" ("followUpAt");--> statement-breakpoint
CREATE TABLE `learner_model_usage` (
	`learner` integer NOT NULL,
	`counter` text NOT NULL,
	`tokens` integer NOT NULL,
	`noticeEvent` text,
	`at` integer NOT NULL,
	PRIMARY KEY(`learner`, `counter`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE TABLE `learners` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`name` text NOT NULL,
	`timezone` text,
	`hidden` integer DEFAULT false NOT NULL,
	`interviewDate` text,
	`easyDays` text DEFAULT '[]' NOT NULL,
	`preferences` text,
	`createdAt` integer NOT NULL
);--> statement-breakpoint
CREATE TABLE `link_code_guesses` (
	`learner` integer PRIMARY KEY NOT NULL,
	`count` integer NOT NULL,
	`firstGuessAt` integer NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE TABLE `link_codes` (
	`code` text PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`expiresAt` integer NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `link_codes_learner` ON `link_codes` (`learner`);--> statement-breakpoint
CREATE INDEX `link_codes_expires` ON `link_codes` (`expiresAt`);--> statement-breakpoint
CREATE TABLE `lobbies` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`learner` integer NOT NULL,
	`channelRef` text NOT NULL,
	`setup` text NOT NULL,
	`dedupeKey` text NOT NULL,
	`openEvent` text NOT NULL,
	`startEvent` text,
	`at` integer NOT NULL,
	"stage" text DEFAULT 'waiting' NOT NULL,
	"activeAt" integer DEFAULT 0 NOT NULL,
	"startsAt" integer,
	"proposedAt" integer,
	"proposedBy" text,
	"revision" integer DEFAULT 0 NOT NULL,
	"calendarId" text,
	`card` text,
	`roundKey` text,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `lobbies_learner` ON `lobbies` (`learner`);--> statement-breakpoint
CREATE INDEX `lobbies_dedupe_key` ON `lobbies` (`dedupeKey`);--> statement-breakpoint
CREATE INDEX "lobbies_stage" ON "lobbies" ("stage");--> statement-breakpoint
CREATE TABLE `lobby_interviewers` (
	`lobby` integer NOT NULL,
	`learner` integer NOT NULL,
	`at` integer NOT NULL,
	`hasJoined` integer DEFAULT false NOT NULL,
	PRIMARY KEY(`lobby`, `learner`),
	FOREIGN KEY (`lobby`) REFERENCES `lobbies`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `lobby_interviewers_learner` ON `lobby_interviewers` (`learner`);--> statement-breakpoint
CREATE TABLE "lobby_notices" (
	"id" integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	"lobby" integer NOT NULL,
	"learner" integer,
	"kind" text NOT NULL,
	"attemptCount" integer DEFAULT 0 NOT NULL,
	"leaseExpiresAt" integer NOT NULL,
	FOREIGN KEY ("lobby") REFERENCES "lobbies"("id") ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY ("learner") REFERENCES "learners"("id") ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX "lobby_notices_lease" ON "lobby_notices" ("leaseExpiresAt");--> statement-breakpoint
CREATE INDEX "lobby_notices_lobby" ON "lobby_notices" ("lobby");--> statement-breakpoint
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
CREATE TABLE `own_problems` (
	`id` text PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`idempotencyKey` text NOT NULL,
	`at` integer NOT NULL,
	`version` text NOT NULL,
	`title` text NOT NULL,
	`isValid` integer NOT NULL,
	`text` text NOT NULL,
	`reading` text NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `own_problems_learner` ON `own_problems` (`learner`);--> statement-breakpoint
CREATE TABLE `page_views` (
	`learner` integer NOT NULL,
	`lesson` text NOT NULL,
	`page` text NOT NULL,
	`at` integer NOT NULL,
	`firstAt` integer,
	PRIMARY KEY(`learner`, `lesson`, `page`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE TABLE `participants` (
	`interview` integer NOT NULL,
	`learner` integer NOT NULL,
	`role` text NOT NULL,
	"feedback" text,
	`at` integer NOT NULL,
	PRIMARY KEY(`interview`, `learner`),
	FOREIGN KEY (`interview`) REFERENCES `interviews`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `participants_learner` ON `participants` (`learner`);--> statement-breakpoint
CREATE TABLE "practice_sessions" (
	`id` integer PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`mode` text NOT NULL,
	`questions` text NOT NULL,
	`filter` text NOT NULL,
	`at` integer NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `practice_sessions_learner` ON `practice_sessions` (`learner`);--> statement-breakpoint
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
CREATE TABLE `question_usage` (
	`schedule` integer NOT NULL,
	`question` text NOT NULL,
	`count` integer NOT NULL,
	`lastUsedOn` text NOT NULL,
	PRIMARY KEY(`schedule`, `question`),
	FOREIGN KEY (`schedule`) REFERENCES `schedules`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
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
CREATE INDEX `ratings_scope` ON `ratings` (`scope`,`at`);--> statement-breakpoint
CREATE TABLE `reviews` (
	`id` integer PRIMARY KEY NOT NULL,
	`learner` integer NOT NULL,
	`question` text NOT NULL,
	`topic` text NOT NULL,
	`level` integer NOT NULL,
	"eventKey" text NOT NULL,
	`session` integer,
	`position` integer,
	`mode` text NOT NULL,
	`scope` text NOT NULL,
	`day` text NOT NULL,
	`at` integer NOT NULL,
	"responseTimeMs" integer,
	`hinted` integer NOT NULL,
	"response" text NOT NULL,
	`score` real NOT NULL,
	`grade` integer NOT NULL,
	"derivedGrade" integer NOT NULL,
	`points` integer NOT NULL,
	"cardBefore" text,
	"undoneAt" integer,
	`channel` text DEFAULT '' NOT NULL,
	`pointRule` text,
	`creditedAt` integer,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE UNIQUE INDEX `reviews_event` ON `reviews` ("eventKey");--> statement-breakpoint
CREATE INDEX `reviews_card` ON `reviews` (`learner`,`question`);--> statement-breakpoint
CREATE UNIQUE INDEX `reviews_session_item` ON `reviews` (`session`,`position`) WHERE session is not null;--> statement-breakpoint
CREATE INDEX `reviews_at` ON `reviews` (`learner`,`at`);--> statement-breakpoint
CREATE INDEX `reviews_board` ON `reviews` (`scope`,`creditedAt`,`learner`,`channel`,`points`) WHERE "creditedAt" is not null and "undoneAt" is null;--> statement-breakpoint
CREATE INDEX `reviews_in_channel` ON `reviews` (`learner`,`at`) WHERE channel <> '';--> statement-breakpoint
CREATE TABLE `runs` (
	`id` text PRIMARY KEY NOT NULL,
	`runConfig` text NOT NULL,
	`at` integer NOT NULL
) WITHOUT ROWID;--> statement-breakpoint
CREATE TABLE `saved_replies` (
	`id` text PRIMARY KEY NOT NULL,
	`kind` text NOT NULL,
	`learner` integer NOT NULL,
	`channelRef` text NOT NULL,
	`content` text NOT NULL,
	`sharedBy` text,
	`expiresAt` integer NOT NULL,
	`isImpersonal` integer DEFAULT false NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE INDEX `saved_replies_learner` ON `saved_replies` (`learner`);--> statement-breakpoint
CREATE INDEX `saved_replies_expires` ON `saved_replies` (`expiresAt`);--> statement-breakpoint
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
);--> statement-breakpoint
CREATE UNIQUE INDEX `saved_stories_origin` ON `saved_stories` (`learner`,`origin`);--> statement-breakpoint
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
	`seasonChoice` text,
	`offerSeasonAfter` text,
	`autoPausedAt` integer,
	`pauseNoticeDueAt` integer,
	`pauseNoticeAttemptCount` integer,
	`restartedAt` integer,
	`mixedNoticeAfter` text,
	FOREIGN KEY (`owner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`creator`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE set null
);--> statement-breakpoint
CREATE UNIQUE INDEX `schedules_target` ON `schedules` (`targetKey`);--> statement-breakpoint
CREATE INDEX `schedules_next` ON `schedules` (`platform`,`nextDueAt`);--> statement-breakpoint
CREATE INDEX `schedules_workspace` ON `schedules` (`platform`,`workspaceId`);--> statement-breakpoint
CREATE INDEX `schedules_owner` ON `schedules` (`owner`);--> statement-breakpoint
CREATE TABLE `seasons` (
	`scope` text PRIMARY KEY NOT NULL,
	`schedule` integer NOT NULL,
	`startedAt` integer,
	`unitId` text NOT NULL,
	`finishedUnitIds` text NOT NULL,
	`nextSlot` integer NOT NULL,
	`postCount` integer NOT NULL,
	`unitEndsOn` text,
	`lastPostedOn` text,
	`pastSpans` text
);--> statement-breakpoint
CREATE INDEX `seasons_schedule` ON `seasons` (`schedule`);--> statement-breakpoint
CREATE TABLE `session_items` (
	`session` integer NOT NULL,
	`position` integer NOT NULL,
	`at` integer NOT NULL,
	`hinted` integer DEFAULT false NOT NULL,
	`draft` text,
	PRIMARY KEY(`session`, `position`),
	FOREIGN KEY (`session`) REFERENCES `practice_sessions`(`id`) ON UPDATE no action ON DELETE cascade
) WITHOUT ROWID;--> statement-breakpoint
CREATE TABLE `simulation_views` (
	`learner` integer NOT NULL,
	`scenario` text NOT NULL,
	`preset` text NOT NULL,
	`at` integer NOT NULL,
	PRIMARY KEY(`learner`, `scenario`, `preset`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE TABLE `sketches` (
	`learner` integer NOT NULL,
	`problem` text NOT NULL,
	`at` integer NOT NULL,
	`pointIds` text NOT NULL,
	PRIMARY KEY(`learner`, `problem`),
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE TABLE `threads` (
	`threadKey` text PRIMARY KEY NOT NULL,
	`command` text NOT NULL,
	`subject` text NOT NULL,
	`learner` integer NOT NULL,
	`at` integer NOT NULL,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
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
CREATE TABLE `web_channels` (
	`name` text PRIMARY KEY NOT NULL,
	`position` integer NOT NULL
);--> statement-breakpoint
CREATE TABLE "web_files" (
	`key` text PRIMARY KEY NOT NULL,
	"onlyUserId" text,
	`name` text NOT NULL,
	`mime` text NOT NULL,
	`at` integer NOT NULL,
	`size` integer NOT NULL,
	`bytes` blob NOT NULL
);--> statement-breakpoint
CREATE INDEX `web_files_age` ON `web_files` (`at`,`key`,`size`);--> statement-breakpoint
CREATE TABLE `web_members` (
	`id` text PRIMARY KEY NOT NULL,
	`name` text NOT NULL,
	`skeleton` text NOT NULL,
	`isAdministrator` integer NOT NULL
);--> statement-breakpoint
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
CREATE UNIQUE INDEX `web_messages_id` ON `web_messages` (`id`);--> statement-breakpoint
CREATE UNIQUE INDEX `web_messages_idempotency_key` ON `web_messages` (`idempotencyKey`);--> statement-breakpoint
CREATE INDEX `web_messages_channel` ON `web_messages` (`channel`,`thread`,`seq`);--> statement-breakpoint
CREATE TABLE `web_secret` (
	`id` integer PRIMARY KEY NOT NULL,
	`secret` text NOT NULL
);--> statement-breakpoint
CREATE TABLE `workspaces` (
	`platform` text NOT NULL,
	`workspaceId` text NOT NULL,
	`removedAt` integer,
	`homeChannel` text,
	PRIMARY KEY(`platform`, `workspaceId`)
);--> statement-breakpoint
CREATE TABLE `written_answers` (
	`id` integer PRIMARY KEY NOT NULL,
	`postId` integer,
	`groupQuestionId` integer,
	`learner` integer NOT NULL,
	`text` text NOT NULL,
	`isShared` integer NOT NULL,
	`at` integer NOT NULL,
	FOREIGN KEY (`postId`) REFERENCES `daily_posts`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`groupQuestionId`) REFERENCES `group_questions`(`id`) ON UPDATE no action ON DELETE cascade,
	FOREIGN KEY (`learner`) REFERENCES `learners`(`id`) ON UPDATE no action ON DELETE cascade
);--> statement-breakpoint
CREATE UNIQUE INDEX `written_answers_post` ON `written_answers` (`postId`,`learner`);--> statement-breakpoint
CREATE UNIQUE INDEX `written_answers_group_question` ON `written_answers` (`groupQuestionId`,`learner`);--> statement-breakpoint
CREATE INDEX `written_answers_learner` ON `written_answers` (`learner`);
