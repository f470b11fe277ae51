/** Reads the resource usage of processes from Linux's /proc. See proc_pid_stat(5). */
import { readdirSync, readFileSync } from 'node:fs';
import { withPostgresClient } from '../support/database/postgres.ts';
import type { TestDeployment } from './deployment.ts';

const TICK_MS = 10;

/**
 * Returns the parent id and the CPU time (user plus system) of a process, including its threads and exited
 * children.
 */
function readProcessStat(pid: number | string | undefined): { parent: number; ms: number } {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1)!.split(' ').map(Number);
    return { parent: fields[1]!, ms: fields.slice(11, 15).reduce((a, b) => a + b) * TICK_MS };
  } catch {
    // The process has just exited, so its time now counts toward its parent.
    return { parent: 0, ms: 0 };
  }
}

export const queryDeployment = <Row>({ url }: TestDeployment, text: string): Promise<Row[]> =>
  withPostgresClient(url, async (client) => (await client.query(text)).rows);

/**
 * Returns a function that reads the CPU time so far, in milliseconds, of all bot processes and all database
 * processes.
 */
export async function createCpuTimeReader(
  deployment: TestDeployment,
): Promise<() => { bot: number; database: number }> {
  const [row] = deployment.postgres
    ? await queryDeployment<{ file: string }>(deployment, "select pg_read_file('postmaster.pid') as file")
    : [];
  const serverPid = row && Number.parseInt(row.file, 10);
  const sum = (all: readonly { ms: number }[]) => all.reduce((total, { ms }) => total + ms, 0);
  const listChildren = () =>
    readdirSync('/proc')
      .filter(Number)
      .map(readProcessStat)
      .filter(({ parent }) => parent === serverPid);
  return () => ({
    bot: sum(deployment.processes.map(({ pid }) => readProcessStat(pid))),
    database: serverPid ? sum([...listChildren(), readProcessStat(serverPid)]) : 0,
  });
}

/** Returns the resident memory of the largest bot process. */
export const getMaxResidentMb = ({ processes }: TestDeployment): number =>
  Math.max(
    ...processes.map(({ pid }) =>
      Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]),
    ),
  ) / 1024;
