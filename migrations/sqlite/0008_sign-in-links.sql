ALTER TABLE `web_members` ADD `signInHash` text;--> statement-breakpoint
ALTER TABLE `web_members` ADD `signInExpiresAt` integer;