/** Reads the CPU time and memory of processes from Linux's /proc. */
import { spawn } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { attempt, sum } from 'es-toolkit';

/** Linux reports CPU time in hundredths of a second. */
const TICK_MS = 10;
/** Whatever a process uses after it was last sampled goes uncounted, so the interval is short. */
const SAMPLE_INTERVAL_MS = 25;

interface ProcessSample {
  readonly pid: number;
  readonly parentPid: number;
  /** The pid and the start time, because pids are reused. */
  readonly key: string;
  /** The user and system time of all its threads, without its children. */
  readonly cpuMs: number;
}

function listProcesses(): ProcessSample[] {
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

/** Returns `RssAnon`, or zero if the process has just exited. */
function readPrivateMemoryMb(pid: number): number {
  const [, status] = attempt(() => readFileSync(`/proc/${pid}/status`, 'utf8'));
  return Number(status?.match(/^RssAnon:\s+(\d+)/m)?.[1] ?? 0) / 1024;
}

/**
 * Runs npm in a checkout, with its output on stderr, and samples every descendant. The shell's `time` would count only
 * processes that their parent waited for, which leaves out esbuild, Postgres and anything that outlives a killed worker.
 */
export async function measureNpm(root: string, args: readonly string[], env: NodeJS.ProcessEnv = {}) {
  const startMs = performance.now();
  const npm = spawn('npm', args, {
    cwd: root,
    env: { ...process.env, ...env },
    stdio: ['ignore', process.stderr, process.stderr],
  });
  const cpuMsByProcess = new Map<string, number>();
  let peakMb = 0;
  while (npm.exitCode === null && npm.signalCode === null) {
    const processes = listProcesses();
    const keyByPid = new Map(processes.map(({ pid, key }) => [pid, key]));
    let totalMb = 0;
    // A process that is already known still counts after its parent has exited.
    for (const { pid, parentPid, key, cpuMs } of processes)
      if (pid === npm.pid || cpuMsByProcess.has(key) || cpuMsByProcess.has(keyByPid.get(parentPid) ?? '')) {
        cpuMsByProcess.set(key, cpuMs);
        totalMb += readPrivateMemoryMb(pid);
      }
    peakMb = Math.max(peakMb, totalMb);
    await sleep(SAMPLE_INTERVAL_MS);
  }
  return {
    status: npm.exitCode ?? 1,
    cpuSeconds: sum([...cpuMsByProcess.values()]) / 1000,
    wallSeconds: (performance.now() - startMs) / 1000,
    peakMb,
  };
}
