ALTER TABLE `design_tries` ADD `task` text;--> statement-breakpoint
ALTER TABLE `design_tries` ADD `verdict` text;--> statement-breakpoint
ALTER TABLE `design_tries` ADD `undecidedCount` integer DEFAULT 0 NOT NULL;