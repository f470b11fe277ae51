CREATE TABLE "interview_drawings" (
	"interview" bigint NOT NULL,
	"learner" bigint NOT NULL,
	"final" text collate "C",
	"imported" text collate "C",
	"attachments" text collate "C",
	CONSTRAINT "interview_drawings_pkey" PRIMARY KEY("interview")
);
--> statement-breakpoint
ALTER TABLE "interview_drawings" ADD CONSTRAINT "interview_drawings_interview_interviews_id_fk" FOREIGN KEY ("interview") REFERENCES "public"."interviews"("id") ON DELETE cascade ON UPDATE no action;--> statement-breakpoint
ALTER TABLE "interview_drawings" ADD CONSTRAINT "interview_drawings_learner_learners_id_fk" FOREIGN KEY ("learner") REFERENCES "public"."learners"("id") ON DELETE cascade ON UPDATE no action;--> statement-breakpoint
CREATE INDEX "interview_drawings_learner" ON "interview_drawings" USING btree ("learner");