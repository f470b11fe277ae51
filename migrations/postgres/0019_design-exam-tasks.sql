ALTER TABLE "design_tries" ADD COLUMN "task" text collate "C";--> statement-breakpoint
ALTER TABLE "design_tries" ADD COLUMN "verdict" text collate "C";--> statement-breakpoint
ALTER TABLE "design_tries" ADD COLUMN "undecidedCount" bigint DEFAULT 0 NOT NULL;