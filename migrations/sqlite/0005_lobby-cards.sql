ALTER TABLE `lobbies` ADD `card` text;--> statement-breakpoint
ALTER TABLE `lobbies` ADD `roundKey` text;