/**
 * The backups that Quorum makes by itself, in `backups/` beside an SQLite file, or in `data/backups/` for Postgres. The
 * folder is the only record of what has been done, so a restart or a change of the clock can't get the schedule out of step.
 */
import { existsSync, statSync } from 'node:fs';
import { readdir, readFile, rename, rm, statfs, writeFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { DAY_MS, HOUR_MS } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import { BackupError } from './copier.ts';
import { syncToDisk } from './files.ts';
import {
  createBackup,
  createDeploymentStorage,
  type DeploymentStorage,
  findGoodBackup,
  readManifest,
} from './index.ts';

/** `/privacy erase` and docs/reference/data.md promise this period. */
const KEPT_NIGHTS = 7;
/** A backup leaves this much free, or a tenth of a small disk. */
const RESERVED_BYTES = 500e6;

/** Numbers the days, each of which starts at 03:00 UTC. */
export const getNightNumber = (at: number): number => Math.floor((at - 3 * HOUR_MS) / DAY_MS);

const getFileSize = (path: string) => statSync(path, { throwIfNoEntry: false })?.size ?? 0;

interface AutomaticBackup {
  readonly folder: string;
  readonly isNightly: boolean;
  /** In epoch milliseconds. */
  readonly madeAt: number;
}

/** Only one process may make backups at a time. The server's lock on the file and a migration's write lock see to that. */
export class AutomaticBackups {
  readonly #databaseFile: string;
  readonly #storage: DeploymentStorage;
  readonly #folder: string;
  /** A backup has this name while it is written or deleted, so a killed process leaves at most one partial copy. */
  readonly #partialFolder: string;
  readonly #failureFile: string;

  /** A Postgres database has no file, so the path of an imaginary one names its backups. */
  static forPostgres(url: string, env: NodeJS.ProcessEnv): AutomaticBackups {
    const name = new URL(url).pathname.replace(/\W/g, '-');
    return new AutomaticBackups(
      resolve('data', `postgres${name}`),
      undefined,
      createDeploymentStorage(url, env),
    );
  }

  constructor(
    databaseFile: string,
    secretKey?: string,
    storage = createDeploymentStorage(`file:${databaseFile}`, { SECRET_KEY: secretKey }),
  ) {
    this.#databaseFile = databaseFile;
    this.#storage = storage;
    this.#folder = join(dirname(databaseFile), 'backups');
    this.#partialFolder = join(this.#folder, `.${basename(databaseFile)}.partial`);
    this.#failureFile = `${databaseFile}.backup-failure`;
  }

  /**
   * Makes tonight's backup unless there is a good one already, and deletes those that have expired.
   *
   * @returns The new backup's folder, if one was made.
   * @throws Error if the database is corrupt or the copy cannot be written.
   */
  async backUpIfDue(now: number): Promise<string | undefined> {
    try {
      const tonight = (await this.#list(now)).filter(
        ({ isNightly, madeAt }) => isNightly && getNightNumber(madeAt) === getNightNumber(now),
      );
      const folder = (await findGoodBackup(tonight)) ? undefined : await this.#create('nightly', now);
      await rm(this.#failureFile, { force: true });
      return folder;
    } catch (error) {
      // On a full disk this fails too, and the doctor reports the lack of space instead.
      await writeFile(this.#failureFile, (error as Error).message, { mode: 0o600 }).catch(() => {});
      throw error;
    } finally {
      await this.deleteExpired(now);
    }
  }

  /** Replaces the previous backup of this kind, so that a migration that fails at every start leaves only one. */
  async backUpBeforeUpgrade(now: number): Promise<string> {
    const previous = (await this.#list(now)).filter(({ isNightly }) => !isNightly);
    const folder = await this.#create('before-upgrade', now);
    for (const backup of previous) await this.#delete(backup);
    return folder;
  }

  /** Returns the latest backup whose checksums match, and why the latest nightly attempt failed, if it did. */
  async getStatus(now: number): Promise<{ lastGood?: AutomaticBackup; failure?: string }> {
    return {
      lastGood: await findGoodBackup(await this.#list(now)),
      failure: await readFile(this.#failureFile, 'utf8').catch(() => undefined),
    };
  }

  /** Lists this database's automatic backups, the nearest to `now` first, since a wrong clock may have dated some ahead. */
  async #list(now: number): Promise<AutomaticBackup[]> {
    const backups: AutomaticBackup[] = [];
    for (const name of existsSync(this.#folder) ? await readdir(this.#folder) : []) {
      const folder = join(this.#folder, name);
      const manifest = await readManifest(folder).catch(() => undefined);
      // One that a person has renamed or copied is theirs.
      if (manifest?.automatic && name === this.#formatName(manifest.automatic, manifest.made))
        backups.push({
          folder,
          isNightly: manifest.automatic === 'nightly',
          madeAt: Date.parse(manifest.made),
        });
    }
    return backups.sort((a, b) => Math.abs(now - a.madeAt) - Math.abs(now - b.madeAt));
  }

  #formatName(kind: string, isoTime: string): string {
    return `${isoTime.replaceAll(':', '')}-${basename(this.#databaseFile, '.db')}-${kind}`;
  }

  async #create(kind: 'nightly' | 'before-upgrade', now: number): Promise<string> {
    await rm(this.#partialFolder, { recursive: true, force: true });
    if (this.#storage.backupDriver.dialect === 'sqlite')
      await this.#makeRoom(now, kind === 'nightly' ? RESERVED_BYTES : 0);
    await createBackup(this.#storage, this.#partialFolder, now, kind);
    const folder = join(this.#folder, this.#formatName(kind, new Date(now).toISOString()));
    await rename(this.#partialFolder, folder);
    await syncToDisk(this.#folder);
    return folder;
  }

  /**
   * Makes sure that a copy leaves the reserve free, and also room for the database to double, as it may in a migration.
   * It deletes the oldest backups for that, but only if that is enough.
   */
  async #makeRoom(now: number, reservedBytes: number): Promise<void> {
    const { bavail, blocks, bsize } = await statfs(
      existsSync(this.#folder) ? this.#folder : dirname(this.#folder),
    );
    const size = getFileSize(this.#databaseFile) + getFileSize(`${this.#databaseFile}-wal`);
    let missingBytes = size + Math.max(size, Math.min(reservedBytes, (blocks * bsize) / 10)) - bavail * bsize;
    if (missingBytes <= 0) return;
    const backups = await this.#list(now);
    const lastGood = await findGoodBackup(backups);
    const spare = backups.filter((backup) => backup !== lastGood).reverse();
    const getSize = ({ folder }: AutomaticBackup) => getFileSize(join(folder, 'quorum.db'));
    if (sumBy(spare, getSize) < missingBytes)
      throw new BackupError(
        `The disk is too full for a backup in ${this.#folder}. Free up ${Math.ceil(missingBytes / 1e6)} MB.`,
      );
    for (const backup of spare) {
      if (missingBytes <= 0) break;
      missingBytes -= getSize(backup);
      await this.#delete(backup);
    }
  }

  /** Backups from the future stay until a week of newer ones replaces them, because it may be today's clock that is wrong. */
  async deleteExpired(now: number): Promise<void> {
    const backups = await this.#list(now);
    const expired = backups.filter(
      ({ madeAt }, index) =>
        getNightNumber(now) - getNightNumber(madeAt) >= KEPT_NIGHTS || (madeAt > now && index >= KEPT_NIGHTS),
    );
    if (expired.length === 0) return;
    const lastGood = await findGoodBackup(backups);
    // Postgres gets no nightly backups, so its last good one would keep erased data until the next upgrade.
    const keepsLastGood = this.#storage.backupDriver.dialect === 'sqlite';
    for (const backup of expired)
      if (!keepsLastGood || (lastGood && backup !== lastGood)) await this.#delete(backup);
  }

  async #delete({ folder }: AutomaticBackup): Promise<void> {
    await rm(this.#partialFolder, { recursive: true, force: true });
    await rename(folder, this.#partialFolder);
    await rm(this.#partialFolder, { recursive: true });
  }
}
