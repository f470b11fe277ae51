ALTER TABLE "lobbies" ADD COLUMN "card" text collate "C";--> statement-breakpoint
ALTER TABLE "lobbies" ADD COLUMN "roundKey" text collate "C";