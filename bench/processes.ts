/** Reads the CPU time of processes from Linux's /proc. */
import { readdirSync, readFileSync } from 'node:fs';

/** Linux reports CPU time in hundredths of a second. */
const TICK_MS = 10;

interface ProcessSample {
  readonly pid: number;
  readonly parentPid: number;
  /** The pid and the start time, because pids are reused. */
  readonly key: string;
  /** The user and system time of all its threads, without its children. */
  readonly cpuMs: number;
}

export function listProcesses(): ProcessSample[] {
  return readdirSync('/proc')
    .map(Number)
    .filter(Number.isInteger)
    .flatMap((pid) => readProcess(pid) ?? []);
}

/** Returns `undefined` if the process has exited. */
export function readProcess(pid: number): ProcessSample | undefined {
  let stat: string;
  try {
    stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  } catch {
    return undefined;
  }
  // The fields are numbered as in proc_pid_stat(5). Field 2 is a name in parentheses, which may contain spaces.
  const fieldsFromThird = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const getField = (number: number) => Number(fieldsFromThird[number - 3]);
  return {
    pid,
    parentPid: getField(4),
    key: `${pid} ${getField(22)}`,
    cpuMs: TICK_MS * (getField(14) + getField(15)),
  };
}
