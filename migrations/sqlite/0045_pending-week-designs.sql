ALTER TABLE `week_entries` ADD `pendingDesigns` text;--> statement-breakpoint
CREATE INDEX `week_entries_pending` ON `week_entries` (`week`) WHERE "pendingDesigns" is not null;