-- Gives tables, columns and indexes the names that the code uses. src/app/store/upgrade-2.0 then converts the rows.
-- A refresh grades the answers to a post that version 1.1 left open.
UPDATE "slots" SET "calls" = "at" WHERE "graded" IS NULL AND "message" IS NOT NULL AND "shown" IS NULL AND "closes" > 0;--> statement-breakpoint
ALTER TABLE "activity" RENAME COLUMN "first" TO "firstAnswerAt";--> statement-breakpoint
ALTER TABLE "activity" RENAME COLUMN "last" TO "lastAnswerAt";--> statement-breakpoint
ALTER TABLE "assistant_tokens" RENAME COLUMN "hash" TO "tokenHash";--> statement-breakpoint
ALTER TABLE "assistant_tokens" RENAME COLUMN "assistant" TO "assistantId";--> statement-breakpoint
ALTER TABLE "assistant_tokens" RENAME COLUMN "person" TO "chatUserId";--> statement-breakpoint
ALTER TABLE "assistant_tokens" RENAME COLUMN "channel" TO "channelRef";--> statement-breakpoint
ALTER TABLE "assistant_tokens" RENAME COLUMN "checked" TO "checkedAt";--> statement-breakpoint
ALTER TABLE "assistant_tokens" RENAME COLUMN "created" TO "createdAt";--> statement-breakpoint
ALTER TABLE "behavioral_rounds" RENAME COLUMN "place" TO "channelRef";--> statement-breakpoint
ALTER TABLE "breaks" RENAME TO "bug_hunt_solutions";--> statement-breakpoint
ALTER TABLE "bug_hunt_solutions" RENAME COLUMN "moves" TO "moveCount";--> statement-breakpoint
ALTER TABLE "bug_hunt_solutions" RENAME COLUMN "answer" TO "encodedMoves";--> statement-breakpoint
ALTER TABLE "awards" RENAME TO "certificate_holders";--> statement-breakpoint
ALTER TABLE "certificate_holders" RENAME COLUMN "returned" TO "isRevokedByHolder";--> statement-breakpoint
ALTER TABLE "certificates" RENAME COLUMN "revoked" TO "revokedAt";--> statement-breakpoint
ALTER TABLE "replies" RENAME TO "daily_answers";--> statement-breakpoint
ALTER TABLE "daily_answers" RENAME COLUMN "slot" TO "postId";--> statement-breakpoint
ALTER TABLE "daily_answers" RENAME COLUMN "given" TO "response";--> statement-breakpoint
ALTER TABLE "daily_answers" RENAME COLUMN "changes" TO "changeCount";--> statement-breakpoint
ALTER TABLE "slots" RENAME TO "daily_posts";--> statement-breakpoint
ALTER TABLE "daily_posts" RENAME COLUMN "closes" TO "closesAt";--> statement-breakpoint
ALTER TABLE "daily_posts" RENAME COLUMN "calls" TO "refreshAt";--> statement-breakpoint
ALTER TABLE "daily_posts" RENAME COLUMN "made" TO "generatedQuestion";--> statement-breakpoint
ALTER TABLE "daily_posts" RENAME COLUMN "lease" TO "leaseExpiresAt";--> statement-breakpoint
ALTER TABLE "daily_posts" RENAME COLUMN "tries" TO "attemptCount";--> statement-breakpoint
ALTER TABLE "daily_posts" RENAME COLUMN "message" TO "messageId";--> statement-breakpoint
ALTER TABLE "daily_posts" RENAME COLUMN "dropped" TO "dropReason";--> statement-breakpoint
ALTER TABLE "daily_posts" DROP COLUMN "sealed";--> statement-breakpoint
ALTER TABLE "daily_posts" DROP COLUMN "graded";--> statement-breakpoint
ALTER TABLE "daily_posts" RENAME COLUMN "shown" TO "revealedAt";--> statement-breakpoint
ALTER TABLE "daily_posts" RENAME COLUMN "result" TO "resultMessageId";--> statement-breakpoint
ALTER TABLE "daily_posts" RENAME COLUMN "told" TO "threadOpenedAt";--> statement-breakpoint
ALTER TABLE "design_answer_views" RENAME COLUMN "isFollowUp" TO "followUp";--> statement-breakpoint
ALTER TABLE "design_submissions" RENAME COLUMN "isFollowUp" TO "followUp";--> statement-breakpoint
ALTER TABLE "designs" RENAME COLUMN "recipe" TO "runConfig";--> statement-breakpoint
ALTER TABLE "sittings" RENAME TO "exam_attempts";--> statement-breakpoint
ALTER TABLE "exam_attempts" RENAME COLUMN "ended" TO "endedAt";--> statement-breakpoint
ALTER TABLE "exam_attempts" RENAME COLUMN "unmanaged" TO "isUnmanaged";--> statement-breakpoint
ALTER TABLE "exam_attempts" RENAME COLUMN "heartbeat" TO "lastReachableAt";--> statement-breakpoint
ALTER TABLE "exam_attempts" RENAME COLUMN "waived" TO "cooldownWaiver";--> statement-breakpoint
ALTER TABLE "design_tries" RENAME TO "exam_design_submissions";--> statement-breakpoint
ALTER TABLE "exam_notices" RENAME COLUMN "tries" TO "attemptCount";--> statement-breakpoint
ALTER TABLE "exam_notices" RENAME COLUMN "due" TO "dueAt";--> statement-breakpoint
ALTER TABLE "attempts" RENAME TO "exercise_attempts";--> statement-breakpoint
ALTER TABLE "exercise_attempts" RENAME COLUMN "selfRun" TO "isGradedLocally";--> statement-breakpoint
ALTER TABLE "exercise_attempts" RENAME COLUMN "done" TO "passedStageIds";--> statement-breakpoint
ALTER TABLE "exercise_attempts" RENAME COLUMN "property" TO "violatedProperty";--> statement-breakpoint
ALTER TABLE "exercise_attempts" RENAME COLUMN "passed" TO "passedRunCount";--> statement-breakpoint
ALTER TABLE "exercise_attempts" RENAME COLUMN "seeds" TO "runCount";--> statement-breakpoint
ALTER TABLE "exercise_attempts" RENAME COLUMN "questions" TO "reviewQuestionIds";--> statement-breakpoint
ALTER TABLE "exercise_attempts" RENAME COLUMN "failed" TO "reproCase";--> statement-breakpoint
ALTER TABLE "memories" RENAME TO "fsrs_parameters";--> statement-breakpoint
ALTER TABLE "guest_sessions" RENAME COLUMN "hash" TO "tokenHash";--> statement-breakpoint
ALTER TABLE "guest_sessions" RENAME COLUMN "person" TO "chatUserId";--> statement-breakpoint
ALTER TABLE "guest_sessions" RENAME COLUMN "channel" TO "channelRef";--> statement-breakpoint
ALTER TABLE "guest_sessions" RENAME COLUMN "guest" TO "guestId";--> statement-breakpoint
ALTER TABLE "guest_sessions" RENAME COLUMN "checked" TO "checkedAt";--> statement-breakpoint
ALTER TABLE "guest_sessions" RENAME COLUMN "expires" TO "expiresAt";--> statement-breakpoint
ALTER TABLE "guests" RENAME COLUMN "person" TO "user";--> statement-breakpoint
ALTER TABLE "guests" RENAME COLUMN "host" TO "isHost";--> statement-breakpoint
ALTER TABLE "guests" RENAME COLUMN "comes" TO "isAttending";--> statement-breakpoint
ALTER TABLE "guests" RENAME COLUMN "came" TO "checkedInAt";--> statement-breakpoint
ALTER TABLE "identities" RENAME COLUMN "realm" TO "userIdScope";--> statement-breakpoint
ALTER TABLE "identities" RENAME COLUMN "person" TO "userId";--> statement-breakpoint
ALTER TABLE "inbox" RENAME COLUMN "realm" TO "userIdScope";--> statement-breakpoint
ALTER TABLE "inbox" RENAME COLUMN "person" TO "userId";--> statement-breakpoint
ALTER TABLE "inbox" RENAME COLUMN "incoming" TO "event";--> statement-breakpoint
ALTER TABLE "inbox" RENAME COLUMN "way" TO "replyContext";--> statement-breakpoint
ALTER TABLE "inbox" RENAME COLUMN "answer" TO "storedReply";--> statement-breakpoint
ALTER TABLE "inbox" RENAME COLUMN "ends" TO "crashedAttemptCount";--> statement-breakpoint
ALTER TABLE "inbox" RENAME COLUMN "passed" TO "isNonBlocking";--> statement-breakpoint
ALTER TABLE "installations" RENAME COLUMN "space" TO "workspaceId";--> statement-breakpoint
ALTER TABLE "installations" RENAME COLUMN "key_id" TO "keyId";--> statement-breakpoint
ALTER TABLE "installations" RENAME COLUMN "bot_user" TO "botUserId";--> statement-breakpoint
ALTER TABLE "installations" RENAME COLUMN "bot" TO "botId";--> statement-breakpoint
ALTER TABLE "installations" RENAME COLUMN "bot_name" TO "botName";--> statement-breakpoint
ALTER TABLE "interviews" RENAME COLUMN "place" TO "channelRef";--> statement-breakpoint
ALTER TABLE "interviews" RENAME COLUMN "card" TO "scorecard";--> statement-breakpoint
ALTER TABLE "interviews" RENAME COLUMN "over" TO "isOver";--> statement-breakpoint
ALTER TABLE "interviews" RENAME COLUMN "self" TO "selfAssessment";--> statement-breakpoint
ALTER TABLE "boards" RENAME TO "leaderboards";--> statement-breakpoint
ALTER TABLE "learners" RENAME COLUMN "interview" TO "interviewDate";--> statement-breakpoint
ALTER TABLE "learners" RENAME COLUMN "rhythm" TO "preferences";--> statement-breakpoint
ALTER TABLE "learners" RENAME COLUMN "since" TO "createdAt";--> statement-breakpoint
ALTER TABLE "guesses" RENAME TO "link_code_guesses";--> statement-breakpoint
ALTER TABLE "link_code_guesses" RENAME COLUMN "since" TO "firstGuessAt";--> statement-breakpoint
ALTER TABLE "links" RENAME TO "link_codes";--> statement-breakpoint
ALTER TABLE "link_codes" RENAME COLUMN "expires" TO "expiresAt";--> statement-breakpoint
ALTER TABLE "meetings" RENAME COLUMN "place" TO "channelRef";--> statement-breakpoint
ALTER TABLE "meetings" RENAME COLUMN "minute" TO "minuteOfDay";--> statement-breakpoint
ALTER TABLE "meetings" RENAME COLUMN "made" TO "createdAt";--> statement-breakpoint
ALTER TABLE "meetings" RENAME COLUMN "ended" TO "endReason";--> statement-breakpoint
ALTER TABLE "meetings" RENAME COLUMN "why" TO "failureReason";--> statement-breakpoint
ALTER TABLE "meetings" RENAME COLUMN "opened" TO "openedAt";--> statement-breakpoint
ALTER TABLE "meetings" RENAME COLUMN "seen" TO "lastTickAt";--> statement-breakpoint
ALTER TABLE "meetings" RENAME COLUMN "rounds" TO "interviewIds";--> statement-breakpoint
ALTER TABLE "notices" RENAME COLUMN "about" TO "kind";--> statement-breakpoint
ALTER TABLE "notices" RENAME COLUMN "tries" TO "attemptCount";--> statement-breakpoint
ALTER TABLE "notices" RENAME COLUMN "lease" TO "leaseExpiresAt";--> statement-breakpoint
ALTER TABLE "readings" RENAME TO "page_views";--> statement-breakpoint
ALTER TABLE "seats" RENAME TO "participants";--> statement-breakpoint
ALTER TABLE "partners" RENAME COLUMN "space" TO "workspaceId";--> statement-breakpoint
ALTER TABLE "partners" RENAME COLUMN "person" TO "user";--> statement-breakpoint
ALTER TABLE "partners" RENAME COLUMN "place" TO "channelRef";--> statement-breakpoint
ALTER TABLE "partners" RENAME COLUMN "free" TO "availableHours";--> statement-breakpoint
ALTER TABLE "partners" RENAME COLUMN "since" TO "waitingSince";--> statement-breakpoint
ALTER TABLE "partners" RENAME COLUMN "first" TO "hasPriority";--> statement-breakpoint
ALTER TABLE "plays" RENAME TO "player_actions";--> statement-breakpoint
ALTER TABLE "player_actions" RENAME COLUMN "did" TO "action";--> statement-breakpoint
ALTER TABLE "tallies" RENAME TO "point_histograms";--> statement-breakpoint
ALTER TABLE "sessions" RENAME TO "practice_sessions";--> statement-breakpoint
ALTER TABLE "reports" RENAME TO "question_reports";--> statement-breakpoint
ALTER TABLE "question_reports" RENAME COLUMN "put" TO "instanceId";--> statement-breakpoint
ALTER TABLE "question_reports" RENAME COLUMN "aside" TO "isSetAside";--> statement-breakpoint
ALTER TABLE "uses" RENAME TO "question_usage";--> statement-breakpoint
ALTER TABLE "question_usage" RENAME COLUMN "last" TO "lastUsedOn";--> statement-breakpoint
ALTER TABLE "ratings" RENAME COLUMN "occasion" TO "activityId";--> statement-breakpoint
ALTER TABLE "ratings" RENAME COLUMN "what" TO "description";--> statement-breakpoint
ALTER TABLE "reviews" RENAME COLUMN "event" TO "eventKey";--> statement-breakpoint
ALTER TABLE "reviews" RENAME COLUMN "took" TO "responseTimeMs";--> statement-breakpoint
ALTER TABLE "reviews" RENAME COLUMN "given" TO "response";--> statement-breakpoint
ALTER TABLE "reviews" RENAME COLUMN "derived" TO "derivedGrade";--> statement-breakpoint
ALTER TABLE "reviews" RENAME COLUMN "predicted" TO "predictedRecall";--> statement-breakpoint
ALTER TABLE "reviews" RENAME COLUMN "after" TO "precedingLearner";--> statement-breakpoint
ALTER TABLE "reviews" RENAME COLUMN "before" TO "cardBefore";--> statement-breakpoint
ALTER TABLE "reviews" RENAME COLUMN "undone" TO "undoneAt";--> statement-breakpoint
ALTER TABLE "rounds" RENAME COLUMN "place" TO "channelRef";--> statement-breakpoint
ALTER TABLE "rounds" RENAME COLUMN "closes" TO "closesAt";--> statement-breakpoint
ALTER TABLE "rounds" RENAME COLUMN "ended" TO "endReason";--> statement-breakpoint
ALTER TABLE "rounds" RENAME COLUMN "carried" TO "winningOption";--> statement-breakpoint
ALTER TABLE "rounds" RENAME COLUMN "asked" TO "requestedClues";--> statement-breakpoint
ALTER TABLE "rounds" RENAME COLUMN "message" TO "messageId";--> statement-breakpoint
ALTER TABLE "rounds" RENAME COLUMN "result" TO "resultMessageIds";--> statement-breakpoint
ALTER TABLE "rounds" RENAME COLUMN "due" TO "dueAt";--> statement-breakpoint
ALTER TABLE "rounds" RENAME COLUMN "tries" TO "attemptCount";--> statement-breakpoint
ALTER TABLE "runs" RENAME COLUMN "recipe" TO "runConfig";--> statement-breakpoint
ALTER TABLE "saved_replies" RENAME COLUMN "channel" TO "channelRef";--> statement-breakpoint
ALTER TABLE "saved_replies" RENAME COLUMN "shared_by" TO "sharedBy";--> statement-breakpoint
ALTER TABLE "saved_replies" RENAME COLUMN "expires" TO "expiresAt";--> statement-breakpoint
ALTER TABLE "schedules" RENAME COLUMN "target" TO "targetKey";--> statement-breakpoint
ALTER TABLE "schedules" RENAME COLUMN "space" TO "workspaceId";--> statement-breakpoint
ALTER TABLE "schedules" RENAME COLUMN "place" TO "channelRef";--> statement-breakpoint
ALTER TABLE "schedules" RENAME COLUMN "person" TO "user";--> statement-breakpoint
ALTER TABLE "schedules" RENAME COLUMN "maker" TO "creator";--> statement-breakpoint
ALTER TABLE "schedules" RENAME COLUMN "minute" TO "minuteOfDay";--> statement-breakpoint
ALTER TABLE "schedules" RENAME COLUMN "lowest" TO "minLevel";--> statement-breakpoint
ALTER TABLE "schedules" RENAME COLUMN "highest" TO "maxLevel";--> statement-breakpoint
ALTER TABLE "schedules" RENAME COLUMN "rising" TO "isDifficultyRising";--> statement-breakpoint
ALTER TABLE "schedules" RENAME COLUMN "runs" TO "generatedPercent";--> statement-breakpoint
ALTER TABLE "schedules" RENAME COLUMN "closeAfter" TO "closeAfterMinutes";--> statement-breakpoint
ALTER TABLE "schedules" RENAME COLUMN "since" TO "updatedAt";--> statement-breakpoint
ALTER TABLE "schedules" RENAME COLUMN "next" TO "nextDueAt";--> statement-breakpoint
ALTER TABLE "schedules" RENAME COLUMN "flagged" TO "lastError";--> statement-breakpoint
ALTER TABLE "schedules" RENAME COLUMN "suspended" TO "suspendedAt";--> statement-breakpoint
ALTER TABLE "asks" RENAME TO "session_items";--> statement-breakpoint
ALTER TABLE "session_items" RENAME COLUMN "shared" TO "sharedChannel";--> statement-breakpoint
ALTER TABLE "threads" RENAME COLUMN "place" TO "threadKey";--> statement-breakpoint
ALTER TABLE "threads" RENAME COLUMN "about" TO "subject";--> statement-breakpoint
ALTER TABLE "utterances" RENAME TO "transcript_lines";--> statement-breakpoint
ALTER TABLE "transcript_lines" RENAME COLUMN "by" TO "speaker";--> statement-breakpoint
ALTER TABLE "transcript_lines" RENAME COLUMN "words" TO "text";--> statement-breakpoint
ALTER TABLE "page_log" RENAME TO "web_change_log";--> statement-breakpoint
ALTER TABLE "web_change_log" RENAME COLUMN "n" TO "sequence";--> statement-breakpoint
ALTER TABLE "web_change_log" RENAME COLUMN "tag" TO "nonce";--> statement-breakpoint
ALTER TABLE "web_change_log" RENAME COLUMN "reader" TO "onlyUserId";--> statement-breakpoint
ALTER TABLE "web_change_log" RENAME COLUMN "spared" TO "exceptUserId";--> statement-breakpoint
ALTER TABLE "page_channels" RENAME TO "web_channels";--> statement-breakpoint
ALTER TABLE "page_files" RENAME TO "web_files";--> statement-breakpoint
ALTER TABLE "web_files" RENAME COLUMN "reader" TO "onlyUserId";--> statement-breakpoint
ALTER TABLE "page_members" RENAME TO "web_members";--> statement-breakpoint
ALTER TABLE "web_members" RENAME COLUMN "manages" TO "isAdministrator";--> statement-breakpoint
ALTER TABLE "page_messages" RENAME TO "web_messages";--> statement-breakpoint
ALTER TABLE "web_messages" RENAME COLUMN "reader" TO "onlyUserId";--> statement-breakpoint
ALTER TABLE "web_messages" RENAME COLUMN "once" TO "idempotencyKey";--> statement-breakpoint
ALTER TABLE "web_messages" RENAME COLUMN "marker" TO "dedupeKey";--> statement-breakpoint
ALTER TABLE "page_secret" RENAME TO "web_secret";--> statement-breakpoint
ALTER TABLE "workspaces" RENAME COLUMN "space" TO "workspaceId";--> statement-breakpoint
ALTER TABLE "workspaces" RENAME COLUMN "removed" TO "removedAt";--> statement-breakpoint
ALTER TABLE "workspaces" RENAME COLUMN "home_channel" TO "homeChannel";--> statement-breakpoint
ALTER TABLE "bug_hunt_solutions" RENAME CONSTRAINT "breaks_pkey" TO "bug_hunt_solutions_pkey";--> statement-breakpoint
ALTER TABLE "bug_hunt_solutions" RENAME CONSTRAINT "breaks_learner_learners_id_fk" TO "bug_hunt_solutions_learner_learners_id_fk";--> statement-breakpoint
ALTER INDEX "breaks_board" RENAME TO "bug_hunt_solutions_board";--> statement-breakpoint
ALTER TABLE "certificate_holders" RENAME CONSTRAINT "awards_pkey" TO "certificate_holders_pkey";--> statement-breakpoint
ALTER TABLE "certificate_holders" RENAME CONSTRAINT "awards_code_certificates_code_fk" TO "certificate_holders_code_certificates_code_fk";--> statement-breakpoint
ALTER TABLE "certificate_holders" RENAME CONSTRAINT "awards_learner_learners_id_fk" TO "certificate_holders_learner_learners_id_fk";--> statement-breakpoint
ALTER INDEX "awards_learner" RENAME TO "certificate_holders_learner";--> statement-breakpoint
ALTER TABLE "daily_answers" RENAME CONSTRAINT "replies_pkey" TO "daily_answers_pkey";--> statement-breakpoint
ALTER TABLE "daily_answers" RENAME CONSTRAINT "replies_slot_slots_id_fk" TO "daily_answers_postId_daily_posts_id_fk";--> statement-breakpoint
ALTER TABLE "daily_answers" RENAME CONSTRAINT "replies_learner_learners_id_fk" TO "daily_answers_learner_learners_id_fk";--> statement-breakpoint
ALTER INDEX "replies_learner" RENAME TO "daily_answers_learner";--> statement-breakpoint
ALTER TABLE "daily_posts" RENAME CONSTRAINT "slots_pkey" TO "daily_posts_pkey";--> statement-breakpoint
ALTER TABLE "daily_posts" RENAME CONSTRAINT "slots_schedule_schedules_id_fk" TO "daily_posts_schedule_schedules_id_fk";--> statement-breakpoint
ALTER INDEX "slots_day" RENAME TO "daily_posts_day";--> statement-breakpoint
ALTER INDEX "slots_claimed" RENAME TO "daily_posts_claimed";--> statement-breakpoint
ALTER INDEX "slots_calling" RENAME TO "daily_posts_refresh";--> statement-breakpoint
ALTER INDEX "slots_puzzle" RENAME TO "daily_posts_puzzle";--> statement-breakpoint
ALTER INDEX "slots_open" RENAME TO "daily_posts_open";--> statement-breakpoint
ALTER SEQUENCE "slots_id_seq" RENAME TO "daily_posts_id_seq";--> statement-breakpoint
ALTER TABLE "exam_attempts" RENAME CONSTRAINT "sittings_pkey" TO "exam_attempts_pkey";--> statement-breakpoint
ALTER TABLE "exam_attempts" RENAME CONSTRAINT "sittings_learner_learners_id_fk" TO "exam_attempts_learner_learners_id_fk";--> statement-breakpoint
ALTER INDEX "sittings_learner" RENAME TO "exam_attempts_learner";--> statement-breakpoint
ALTER INDEX "sittings_scope" RENAME TO "exam_attempts_scope";--> statement-breakpoint
ALTER INDEX "sittings_ended" RENAME TO "exam_attempts_ended";--> statement-breakpoint
ALTER SEQUENCE "sittings_id_seq" RENAME TO "exam_attempts_id_seq";--> statement-breakpoint
ALTER TABLE "exam_design_submissions" RENAME CONSTRAINT "design_tries_rowid_unique" TO "exam_design_submissions_rowid_unique";--> statement-breakpoint
ALTER TABLE "exam_design_submissions" RENAME CONSTRAINT "design_tries_learner_learners_id_fk" TO "exam_design_submissions_learner_learners_id_fk";--> statement-breakpoint
ALTER INDEX "design_tries_learner" RENAME TO "exam_design_submissions_learner";--> statement-breakpoint
ALTER SEQUENCE "design_tries_rowid_seq" RENAME TO "exam_design_submissions_rowid_seq";--> statement-breakpoint
ALTER TABLE "exercise_attempts" RENAME CONSTRAINT "attempts_pkey" TO "exercise_attempts_pkey";--> statement-breakpoint
ALTER TABLE "exercise_attempts" RENAME CONSTRAINT "attempts_rowid_unique" TO "exercise_attempts_rowid_unique";--> statement-breakpoint
ALTER TABLE "exercise_attempts" RENAME CONSTRAINT "attempts_learner_learners_id_fk" TO "exercise_attempts_learner_learners_id_fk";--> statement-breakpoint
ALTER INDEX "attempts_event" RENAME TO "exercise_attempts_event";--> statement-breakpoint
ALTER INDEX "attempts_learner" RENAME TO "exercise_attempts_learner";--> statement-breakpoint
ALTER SEQUENCE "attempts_rowid_seq" RENAME TO "exercise_attempts_rowid_seq";--> statement-breakpoint
ALTER TABLE "fsrs_parameters" RENAME CONSTRAINT "memories_pkey" TO "fsrs_parameters_pkey";--> statement-breakpoint
ALTER TABLE "fsrs_parameters" RENAME CONSTRAINT "memories_learner_learners_id_fk" TO "fsrs_parameters_learner_learners_id_fk";--> statement-breakpoint
ALTER SEQUENCE "memories_learner_seq" RENAME TO "fsrs_parameters_learner_seq";--> statement-breakpoint
ALTER INDEX "inbox_person" RENAME TO "inbox_user";--> statement-breakpoint
ALTER TABLE "leaderboards" RENAME CONSTRAINT "boards_pkey" TO "leaderboards_pkey";--> statement-breakpoint
ALTER INDEX "boards_key" RENAME TO "leaderboards_key";--> statement-breakpoint
ALTER SEQUENCE "boards_id_seq" RENAME TO "leaderboards_id_seq";--> statement-breakpoint
ALTER TABLE "link_code_guesses" RENAME CONSTRAINT "guesses_pkey" TO "link_code_guesses_pkey";--> statement-breakpoint
ALTER TABLE "link_code_guesses" RENAME CONSTRAINT "guesses_learner_learners_id_fk" TO "link_code_guesses_learner_learners_id_fk";--> statement-breakpoint
ALTER SEQUENCE "guesses_learner_seq" RENAME TO "link_code_guesses_learner_seq";--> statement-breakpoint
ALTER TABLE "link_codes" RENAME CONSTRAINT "links_pkey" TO "link_codes_pkey";--> statement-breakpoint
ALTER TABLE "link_codes" RENAME CONSTRAINT "links_learner_learners_id_fk" TO "link_codes_learner_learners_id_fk";--> statement-breakpoint
ALTER INDEX "links_learner" RENAME TO "link_codes_learner";--> statement-breakpoint
ALTER INDEX "links_expires" RENAME TO "link_codes_expires";--> statement-breakpoint
ALTER TABLE "page_views" RENAME CONSTRAINT "readings_pkey" TO "page_views_pkey";--> statement-breakpoint
ALTER TABLE "page_views" RENAME CONSTRAINT "readings_learner_learners_id_fk" TO "page_views_learner_learners_id_fk";--> statement-breakpoint
ALTER TABLE "participants" RENAME CONSTRAINT "seats_pkey" TO "participants_pkey";--> statement-breakpoint
ALTER TABLE "participants" RENAME CONSTRAINT "seats_interview_interviews_id_fk" TO "participants_interview_interviews_id_fk";--> statement-breakpoint
ALTER TABLE "participants" RENAME CONSTRAINT "seats_learner_learners_id_fk" TO "participants_learner_learners_id_fk";--> statement-breakpoint
ALTER INDEX "seats_learner" RENAME TO "participants_learner";--> statement-breakpoint
ALTER TABLE "player_actions" RENAME CONSTRAINT "plays_pkey" TO "player_actions_pkey";--> statement-breakpoint
ALTER TABLE "player_actions" RENAME CONSTRAINT "plays_round_rounds_id_fk" TO "player_actions_round_rounds_id_fk";--> statement-breakpoint
ALTER TABLE "player_actions" RENAME CONSTRAINT "plays_learner_learners_id_fk" TO "player_actions_learner_learners_id_fk";--> statement-breakpoint
ALTER INDEX "plays_learner" RENAME TO "player_actions_learner";--> statement-breakpoint
ALTER TABLE "point_histograms" RENAME CONSTRAINT "tallies_pkey" TO "point_histograms_pkey";--> statement-breakpoint
ALTER TABLE "practice_sessions" RENAME CONSTRAINT "sessions_pkey" TO "practice_sessions_pkey";--> statement-breakpoint
ALTER TABLE "practice_sessions" RENAME CONSTRAINT "sessions_learner_learners_id_fk" TO "practice_sessions_learner_learners_id_fk";--> statement-breakpoint
ALTER INDEX "sessions_learner" RENAME TO "practice_sessions_learner";--> statement-breakpoint
ALTER SEQUENCE "sessions_id_seq" RENAME TO "practice_sessions_id_seq";--> statement-breakpoint
ALTER TABLE "question_reports" RENAME CONSTRAINT "reports_pkey" TO "question_reports_pkey";--> statement-breakpoint
ALTER TABLE "question_reports" RENAME CONSTRAINT "reports_learner_learners_id_fk" TO "question_reports_learner_learners_id_fk";--> statement-breakpoint
ALTER TABLE "question_usage" RENAME CONSTRAINT "uses_pkey" TO "question_usage_pkey";--> statement-breakpoint
ALTER TABLE "question_usage" RENAME CONSTRAINT "uses_schedule_schedules_id_fk" TO "question_usage_schedule_schedules_id_fk";--> statement-breakpoint
ALTER TABLE "reviews" RENAME CONSTRAINT "reviews_after_learners_id_fk" TO "reviews_precedingLearner_learners_id_fk";--> statement-breakpoint
ALTER INDEX "reviews_ask" RENAME TO "reviews_session_item";--> statement-breakpoint
ALTER INDEX "reviews_after" RENAME TO "reviews_preceding_learner";--> statement-breakpoint
ALTER TABLE "schedules" RENAME CONSTRAINT "schedules_maker_learners_id_fk" TO "schedules_creator_learners_id_fk";--> statement-breakpoint
ALTER INDEX "schedules_space" RENAME TO "schedules_workspace";--> statement-breakpoint
ALTER TABLE "session_items" RENAME CONSTRAINT "asks_pkey" TO "session_items_pkey";--> statement-breakpoint
ALTER TABLE "session_items" RENAME CONSTRAINT "asks_session_sessions_id_fk" TO "session_items_session_practice_sessions_id_fk";--> statement-breakpoint
ALTER TABLE "transcript_lines" RENAME CONSTRAINT "utterances_pkey" TO "transcript_lines_pkey";--> statement-breakpoint
ALTER TABLE "transcript_lines" RENAME CONSTRAINT "utterances_interview_interviews_id_fk" TO "transcript_lines_interview_interviews_id_fk";--> statement-breakpoint
ALTER TABLE "transcript_lines" RENAME CONSTRAINT "utterances_learner_learners_id_fk" TO "transcript_lines_learner_learners_id_fk";--> statement-breakpoint
ALTER INDEX "utterances_learner" RENAME TO "transcript_lines_learner";--> statement-breakpoint
ALTER INDEX "utterances_event" RENAME TO "transcript_lines_event";--> statement-breakpoint
ALTER TABLE "web_change_log" RENAME CONSTRAINT "page_log_pkey" TO "web_change_log_pkey";--> statement-breakpoint
ALTER SEQUENCE "page_log_n_seq" RENAME TO "web_change_log_sequence_seq";--> statement-breakpoint
ALTER TABLE "web_channels" RENAME CONSTRAINT "page_channels_pkey" TO "web_channels_pkey";--> statement-breakpoint
ALTER TABLE "web_files" RENAME CONSTRAINT "page_files_pkey" TO "web_files_pkey";--> statement-breakpoint
ALTER INDEX "page_files_age" RENAME TO "web_files_age";--> statement-breakpoint
ALTER TABLE "web_members" RENAME CONSTRAINT "page_members_pkey" TO "web_members_pkey";--> statement-breakpoint
ALTER INDEX "page_members_skeleton" RENAME TO "web_members_skeleton";--> statement-breakpoint
ALTER TABLE "web_messages" RENAME CONSTRAINT "page_messages_pkey" TO "web_messages_pkey";--> statement-breakpoint
ALTER INDEX "page_messages_id" RENAME TO "web_messages_id";--> statement-breakpoint
ALTER INDEX "page_messages_once" RENAME TO "web_messages_idempotency_key";--> statement-breakpoint
ALTER INDEX "page_messages_place" RENAME TO "web_messages_channel";--> statement-breakpoint
ALTER SEQUENCE "page_messages_seq_seq" RENAME TO "web_messages_seq_seq";--> statement-breakpoint
ALTER TABLE "web_secret" RENAME CONSTRAINT "page_secret_pkey" TO "web_secret_pkey";--> statement-breakpoint
ALTER SEQUENCE "page_secret_id_seq" RENAME TO "web_secret_id_seq";
