CREATE TABLE "puzzle_plays" (
	"learner" bigint NOT NULL,
	"puzzle" text collate "C" NOT NULL,
	"fingerprint" text collate "C" NOT NULL,
	"revision" bigint NOT NULL,
	"eventKey" text collate "C" NOT NULL,
	"updatedAt" bigint NOT NULL,
	"play" text collate "C" NOT NULL,
	"isReplay" smallint NOT NULL,
	"score" text collate "C",
	"finishedAt" bigint,
	CONSTRAINT "puzzle_plays_pkey" PRIMARY KEY("learner","puzzle")
);
--> statement-breakpoint
ALTER TABLE "puzzle_plays" ADD CONSTRAINT "puzzle_plays_learner_learners_id_fk" FOREIGN KEY ("learner") REFERENCES "public"."learners"("id") ON DELETE cascade ON UPDATE no action;