import { expect, it } from 'vitest';
import { type StoreFixture, TEST_NOON_MS } from '../support/database/store.ts';

const createInstallation = (workspaceId: string, token: string, keyId = 'old') => ({
  workspaceId,
  token,
  keyId,
  botUserId: 'U1',
  botId: 'B1',
  botName: 'quorum',
  scopes: 'commands',
  at: TEST_NOON_MS,
});

export function describeInstallationsContract(getFixture: () => StoreFixture): void {
  it('removes or re-encrypts an installation only if it has not changed since it was read', async () => {
    const { installations } = getFixture().store;
    const [first, reinstalled, other] = [
      createInstallation('T1', 'a'),
      createInstallation('T1', 'b'),
      createInstallation('T2', 'a'),
    ];
    for (const item of [other, first, reinstalled]) await installations.put(item);
    expect(await installations.list('old', 1, 5)).toEqual([other]);
    await installations.remove(first);
    await installations.reencrypt(
      [first, other].map((expected) => ({ expected, replacement: { token: 'c', keyId: 'new' } })),
    );
    expect(await installations.get('T1')).toEqual(reinstalled);
    await installations.remove(reinstalled);
    expect([...(await installations.countByKeyId())]).toEqual([['new', 1]]);
    expect(await (await getFixture().reopen()).installations.get('T2')).toEqual(
      createInstallation('T2', 'c', 'new'),
    );
  });
}
