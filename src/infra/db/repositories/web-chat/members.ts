import { hash, randomBytes, randomInt } from 'node:crypto';
import { and, eq, gt, inArray, ne } from 'drizzle-orm';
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
import { learnerTables } from '../learners.ts';
import { webChatTables } from './tables.ts';

/** Duplicate names are numbered consecutively up to here. Larger numbers grow in random steps, so few are tried. */
const MAX_CONSECUTIVE_SUFFIX = 10;

const hashToken = (token: string) => hash('sha256', token);

export function createWebChatMemberMethods(
  database: Database,
  isErased: (id: string) => Promise<boolean>,
): Pick<
  WebChatStore,
  | 'getMember'
  | 'findAccount'
  | 'findMemberByName'
  | 'assignName'
  | 'listMembers'
  | 'setAdministrator'
  | 'createSignInLink'
  | 'previewSignInLink'
  | 'redeemSignInLink'
  | 'getSecret'
  | 'getOrCreateSecret'
  | 'replaceSecret'
> {
  const { webMembers, webSecret } = webChatTables(database);
  const { identities } = learnerTables(database);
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

  const getMember = (id: string) => database.read((db) => fetchFirstRow(selectMember(db, { id })));
  const findLinkedMember = (id: string) =>
    database.read((db) => {
      const isWebMember = and(eq(identities.platform, 'page'), eq(identities.userIdScope, 'page'));
      const learner = db
        .select({ learner: identities.learner })
        .from(identities)
        .where(and(isWebMember, eq(identities.userId, id)));
      return fetchFirstRow(
        db
          .select(memberColumns)
          .from(identities)
          .innerJoin(webMembers, eq(webMembers.id, identities.userId))
          .where(and(isWebMember, inArray(identities.learner, learner))),
      );
    });
  const hasLink = (token: string, now: number) =>
    and(eq(webMembers.signInHash, hashToken(token)), gt(webMembers.signInExpiresAt, now));

  const getSecret = async () =>
    (await database.read((db) => fetchFirstRow(db.select().from(webSecret))))?.secret;

  return {
    getSecret,
    getMember,
    findAccount: async (id) =>
      (await getMember(id)) ?? (await findLinkedMember(id)) ?? ((await isErased(id)) ? 'erased' : undefined),
    findMemberByName: (name) =>
      database.read((db) =>
        fetchFirstRow(
          db
            .select(memberColumns)
            .from(webMembers)
            .where(eq(webMembers.skeleton, getLookalikeNameKey(name))),
        ),
      ),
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
    async createSignInLink(id, signInExpiresAt) {
      const token = randomBytes(32).toString('hex');
      await database.write((db) =>
        db
          .update(webMembers)
          .set({ signInHash: hashToken(token), signInExpiresAt })
          .where(eq(webMembers.id, id)),
      );
      return token;
    },
    previewSignInLink: (token, now) =>
      database.read((db) =>
        fetchFirstRow(db.select(memberColumns).from(webMembers).where(hasLink(token, now))),
      ),
    redeemSignInLink: (token, now) =>
      database.write((db) =>
        fetchFirstRow(
          db
            .update(webMembers)
            .set({ signInHash: null, signInExpiresAt: null })
            .where(hasLink(token, now))
            .returning(memberColumns),
        ),
      ),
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
