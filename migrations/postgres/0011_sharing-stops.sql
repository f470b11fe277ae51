CREATE TABLE "sharing_stops" (
	"scope" text collate "C" NOT NULL,
	"channel" text collate "C" NOT NULL,
	"learner" bigint NOT NULL,
	"at" bigint NOT NULL,
	CONSTRAINT "sharing_stops_pkey" PRIMARY KEY("scope","channel","learner")
);
--> statement-breakpoint
ALTER TABLE "written_answers" ADD COLUMN "refusal" text collate "C";--> statement-breakpoint
ALTER TABLE "sharing_stops" ADD CONSTRAINT "sharing_stops_learner_learners_id_fk" FOREIGN KEY ("learner") REFERENCES "public"."learners"("id") ON DELETE cascade ON UPDATE no action;--> statement-breakpoint
CREATE INDEX "sharing_stops_learner" ON "sharing_stops" USING btree ("learner");