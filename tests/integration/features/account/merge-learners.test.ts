import { sql } from 'drizzle-orm';
import { expect, it, onTestFinished } from 'vitest';
import { createStore } from '../../../../src/app/store/index.ts';
import { migrateDatabase } from '../../../../src/app/store/migrate.ts';
import { mergePreferences } from '../../../../src/app/store/preferences.ts';
import { allTables } from '../../../../src/app/store/schema.ts';
import { createAccountLinkRepository } from '../../../../src/features/account/store/account-links.ts';
import { openDatabase } from '../../../../src/infra/db/open.ts';
import { defineLearnerForeignKey } from '../../../../src/infra/db/repositories/learners.ts';
import { defineTables } from '../../../../src/infra/db/sql/index.ts';
import {
  createTestDatabase,
  isPostgresUnavailable,
  POSTGRES_REQUIRED_MESSAGE,
} from '../../../support/database/postgres.ts';
import { createChatUser } from '../../../support/database/store.ts';

const tablesWithNotes = defineTables((schema) => ({
  ...allTables(schema),
  notes: schema.table(
    'notes',
    {
      learner: defineLearnerForeignKey(schema).notNull(),
      page: schema.integer().notNull(),
      title: schema.text(),
      isPinned: schema.flag(),
    },
    (t) => [
      schema.primaryKey(t.learner, t.page),
      schema.uniqueIndex('notes_title').on(t.learner, t.title),
      schema.uniqueIndex('notes_pinned').on(t.learner).where(sql`${t.isPinned} = 1`),
    ],
  ),
}));

const MIGRATION = [
  sql`create table notes (learner bigint not null references learners on delete cascade, page bigint not null,
    title text, "isPinned" smallint not null default 0, primary key (learner, page))`,
  sql`create unique index notes_title on notes (learner, title)`,
  sql`create unique index notes_pinned on notes (learner) where "isPinned" = 1`,
];

it.for(['sqlite', 'postgres'])(
  'carries a new table on %s, and keeps the older account’s row where a unique key allows only one',
  async (dialect, { skip }) => {
    skip(dialect === 'postgres' && isPostgresUnavailable, POSTGRES_REQUIRED_MESSAGE);
    const server = dialect === 'postgres' ? await createTestDatabase() : undefined;
    const database = await openDatabase(server?.url ?? 'file::memory:', migrateDatabase);
    const store = createStore(database);
    onTestFinished(() => store.close().then(server?.drop));
    for (const statement of MIGRATION) await database.write((db) => db.execute(statement));
    const join = async (name: string) => (await store.learners.getOrCreate(createChatUser(name), 0)).id;
    const [older, newer, stranger] = [await join('Ana'), await join('Annie'), await join('Ben')];
    const { notes } = tablesWithNotes(database);
    await database.write((db) =>
      db.insert(notes).values([
        { learner: older, page: 1, title: 'Raft', isPinned: true },
        { learner: older, page: 2 },
        { learner: newer, page: 1, title: 'The same page' },
        { learner: newer, page: 3, title: 'Raft' },
        { learner: newer, page: 4, title: 'Also pinned', isPinned: true },
        { learner: newer, page: 5, title: 'Paxos' },
        { learner: newer, page: 6 },
        { learner: stranger, page: 5, title: 'Paxos' },
      ]),
    );

    const links = createAccountLinkRepository(
      database,
      { allTables: tablesWithNotes, mergePreferences },
      async () => {},
    );
    await links.issueCode(newer, 'AAAA', 1, 0);
    await links.redeemCode(
      older,
      'AAAA',
      0,
      () => expect.unreachable(),
      () => expect.unreachable(),
    );

    expect(
      await database.read((db) => db.select().from(notes).orderBy(notes.learner, notes.page)),
    ).toMatchObject([
      { learner: older, page: 1, title: 'Raft' },
      { learner: older, page: 2 },
      { learner: older, page: 5, title: 'Paxos' },
      { learner: older, page: 6 },
      { learner: stranger, page: 5 },
    ]);
  },
);
