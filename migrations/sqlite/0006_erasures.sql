CREATE TABLE `erasures` (
	`identityHash` text PRIMARY KEY NOT NULL,
	`at` integer NOT NULL
);
