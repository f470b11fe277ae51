CREATE TABLE "erasures" (
	"identityHash" text collate "C" PRIMARY KEY NOT NULL,
	"at" bigint NOT NULL
);
