ALTER TABLE "design_answer_views" DROP COLUMN "sharedHashes";--> statement-breakpoint
ALTER TABLE "design_submissions" DROP COLUMN "isAssisted";