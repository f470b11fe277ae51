ALTER TABLE `lobbies` DROP COLUMN `news`;--> statement-breakpoint
ALTER TABLE `lobbies` DROP COLUMN `cardPosts`;