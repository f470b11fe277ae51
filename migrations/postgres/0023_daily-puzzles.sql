ALTER TABLE "slots" ADD COLUMN "puzzle" text collate "C";--> statement-breakpoint
ALTER TABLE "schedules" ADD COLUMN "content" text collate "C";--> statement-breakpoint
CREATE INDEX "slots_puzzle" ON "slots" USING btree ("puzzle") WHERE puzzle is not null;