ALTER TABLE `slots` ADD `puzzle` text;--> statement-breakpoint
CREATE INDEX `slots_puzzle` ON `slots` (`puzzle`) WHERE puzzle is not null;--> statement-breakpoint
ALTER TABLE `schedules` ADD `content` text;