CREATE TABLE "exam_ungraded_designs" (
	"learner" bigint NOT NULL,
	"event" text collate "C" NOT NULL,
	"at" bigint NOT NULL,
	"text" text collate "C" NOT NULL,
	CONSTRAINT "exam_ungraded_designs_pkey" PRIMARY KEY("learner","event")
);
--> statement-breakpoint
ALTER TABLE "exam_ungraded_designs" ADD CONSTRAINT "exam_ungraded_designs_learner_learners_id_fk" FOREIGN KEY ("learner") REFERENCES "public"."learners"("id") ON DELETE cascade ON UPDATE no action;