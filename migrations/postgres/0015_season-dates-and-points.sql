ALTER TABLE "daily_posts" ADD COLUMN "rewardsTakingPart" smallint DEFAULT 0 NOT NULL;--> statement-breakpoint
ALTER TABLE "daily_posts" ADD COLUMN "unitBand" text collate "C";--> statement-breakpoint
ALTER TABLE "schedules" ADD COLUMN "countsRightAnswers" smallint DEFAULT 0 NOT NULL;--> statement-breakpoint
ALTER TABLE "seasons" ADD COLUMN "plan" text collate "C";