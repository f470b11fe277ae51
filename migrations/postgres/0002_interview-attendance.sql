CREATE TABLE "interview_attendance" (
	"learner" bigint NOT NULL,
	"round" text collate "C" NOT NULL,
	"role" text collate "C" NOT NULL,
	"seenProblem" text collate "C",
	"teamMs" bigint DEFAULT 0 NOT NULL,
	"at" bigint NOT NULL,
	"usedAssistant" smallint DEFAULT 0 NOT NULL,
	"countedAs" text collate "C",
	"problem" text collate "C",
	"unitId" text collate "C",
	"hasStories" smallint DEFAULT 0 NOT NULL,
	"isAmazonRound" smallint DEFAULT 0 NOT NULL,
	CONSTRAINT "interview_attendance_pkey" PRIMARY KEY("learner","round")
);
--> statement-breakpoint
ALTER TABLE "lobby_interviewers" ADD COLUMN "hasJoined" smallint DEFAULT 0 NOT NULL;--> statement-breakpoint
ALTER TABLE "interview_attendance" ADD CONSTRAINT "interview_attendance_learner_learners_id_fk" FOREIGN KEY ("learner") REFERENCES "public"."learners"("id") ON DELETE cascade ON UPDATE no action;--> statement-breakpoint
CREATE INDEX "interview_attendance_round" ON "interview_attendance" USING btree ("round");--> statement-breakpoint
CREATE INDEX "reviews_in_channel" ON "reviews" USING btree ("learner","at") WHERE channel <> '';