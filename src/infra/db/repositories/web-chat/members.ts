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
  const { webMembers, webSecret } = webChatTables(database);
  const memberColumns = {
    id: webMembers.id,
    name: webMembers.name,
    isAdministrator: webMembers.isAdministrator,
  };

  const selectMember = prepareQuery((db) =>
    db.select(memberColumns).from(webMembers).where(equalsPlaceholder(webMembers.id)),
  );
  const selectLookalike = prepareQuery((db) =>
    db
      .select({ id: webMembers.id })
      .from(webMembers)
      .where(and(equalsPlaceholder(webMembers.skeleton), ne(webMembers.id, placeholderFor(webMembers.id)))),
  );

  const getSecret = async () =>
    (await database.read((db) => fetchFirstRow(db.select().from(webSecret))))?.secret;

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
              .insert(webMembers)
              .values({ id, ...naming, isAdministrator: false })
              .onConflictDoUpdate({ target: webMembers.id, set: naming })
              .returning(memberColumns),
          );
        }
      }),
    listMembers: () =>
      database.read((db) => db.select(memberColumns).from(webMembers).orderBy(webMembers.name)),
    async setAdministrator(id, isAdministrator) {
      await database.write((db) =>
        db.update(webMembers).set({ isAdministrator }).where(eq(webMembers.id, id)),
      );
    },
    async replaceSecret(expected, replacement) {
      await database.write((db) =>
        db.update(webSecret).set({ secret: replacement }).where(eq(webSecret.secret, expected)),
      );
    },
    async getOrCreateSecret(candidate) {
      // Reading first lets the bot start on a full disk.
      const existing = await getSecret();
      if (existing !== undefined) return existing;
      return database.write(async (db) => {
        await db.insert(webSecret).values({ id: 1, secret: candidate }).onConflictDoNothing();
        return (await fetchFirstRowOrThrow(db.select().from(webSecret))).secret;
      });
    },
  };
}
