ALTER TABLE "web_members" ADD COLUMN "signInHash" text collate "C";--> statement-breakpoint
ALTER TABLE "web_members" ADD COLUMN "signInExpiresAt" bigint;