import { randomInt } from 'node:crypto';
import { and, eq, ne } from 'drizzle-orm';
import { getLookalikeNameKey } from '../../../../chat/display-names.ts';
import type { WebChatStore } from '../../../../chat/web-store.ts';
import {
  acquireNamedLock,
  type Database,
  equalsPlaceholder,
  fetchFirstRow,
  fetchFirstRowOrThrow,
  hasRows,
  placeholderFor,
  prepareQuery,
} from '../../sql/index.ts';
import { webChatTables } from './tables.ts';

/** Duplicate names are numbered consecutively up to here. Larger numbers grow in random steps, so few are tried. */
const MAX_CONSECUTIVE_SUFFIX = 10;

export function createWebChatMemberMethods(
  database: Database,
): Pick<
  WebChatStore,
  | 'getMember'
  | 'assignName'
  | 'listMembers'
  | 'setAdministrator'
  | 'getSecret'
  | 'getOrCreateSecret'
  | 'replaceSecret'
> {
  const { pageMembers, pageSecret } = webChatTables(database);
  const memberColumns = { id: pageMembers.id, name: pageMembers.name, manages: pageMembers.manages };

  const selectMember = prepareQuery((db) =>
    db.select(memberColumns).from(pageMembers).where(equalsPlaceholder(pageMembers.id)),
  );
  const selectLookalike = prepareQuery((db) =>
    db
      .select({ id: pageMembers.id })
      .from(pageMembers)
      .where(
        and(equalsPlaceholder(pageMembers.skeleton), ne(pageMembers.id, placeholderFor(pageMembers.id))),
      ),
  );

  const getSecret = async () =>
    (await database.read((db) => fetchFirstRow(db.select().from(pageSecret))))?.secret;

  return {
    getSecret,
    getMember: (id) => database.read((db) => fetchFirstRow(selectMember(db, { id }))),
    assignName: (id, requestedName) =>
      database.transaction(async (tx) => {
        await acquireNamedLock(tx, 'page names');
        for (let suffix = 1; ; suffix += suffix < MAX_CONSECUTIVE_SUFFIX ? 1 : randomInt(1, suffix)) {
          const name = suffix === 1 ? requestedName : `${requestedName} (${suffix})`;
          const naming = { name, skeleton: getLookalikeNameKey(name) };
          if (await hasRows(selectLookalike(tx, { id, ...naming }))) continue;
          return fetchFirstRowOrThrow(
            tx
              .insert(pageMembers)
              .values({ id, ...naming, manages: false })
              .onConflictDoUpdate({ target: pageMembers.id, set: naming })
              .returning(memberColumns),
          );
        }
      }),
    listMembers: () =>
      database.read((db) => db.select(memberColumns).from(pageMembers).orderBy(pageMembers.name)),
    async setAdministrator(id, manages) {
      await database.write((db) => db.update(pageMembers).set({ manages }).where(eq(pageMembers.id, id)));
    },
    async replaceSecret(expected, replacement) {
      await database.write((db) =>
        db.update(pageSecret).set({ secret: replacement }).where(eq(pageSecret.secret, expected)),
      );
    },
    async getOrCreateSecret(candidate) {
      // Reading first lets the bot start on a full disk.
      const existing = await getSecret();
      if (existing !== undefined) return existing;
      return database.write(async (db) => {
        await db.insert(pageSecret).values({ id: 1, secret: candidate }).onConflictDoNothing();
        return (await fetchFirstRowOrThrow(db.select().from(pageSecret))).secret;
      });
    },
  };
}
