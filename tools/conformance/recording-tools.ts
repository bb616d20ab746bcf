/**
 * Stubs of `python3`, `sh` and `/usr/bin/time`, used only to replay recordings of a real cluster. The recording
 * script ran these programs to capture error numbers and durations.
 */

import { strerror } from '#shell/strerror.ts';
import type { Process, Program, ProgramRun } from '#shell/types.ts';
import type { Errno, FileResult } from '#simulator/os/types.ts';
import { clusterFileSystem } from '#simulator/pmxcfs/filesystem.ts';

/** Matches a line of the recorded Python script, and captures its label, system call and arguments. */
const CALL =
  /go\('([^']+)', (?:lambda: os\.(\w+)\((?:os\.open\()?'([^']*)'(?:, (?:'([^']*)'|0o(\d+)))?|(app))/;

type SystemCall = (process: Process, path: string, secondPath: string, mode: number) => FileResult<void>;

/**
 * Simulated system calls, keyed by their name in the recorded Python script. FUSE refuses hard links before they
 * reach pmxcfs.
 */
const CALLS: Readonly<Record<string, SystemCall>> = {
  mkdir: ({ ctx, host }, path) => clusterFileSystem.makeDirectory(ctx, host, path),
  close: ({ ctx, host }, path) => clusterFileSystem.write(ctx, host, path, '', true),
  utime: ({ ctx, host }, path) => clusterFileSystem.setTimes(ctx, host, path),
  rename: ({ ctx, host }, path, secondPath) => clusterFileSystem.rename(ctx, host, path, secondPath),
  unlink: ({ ctx, host }, path) => clusterFileSystem.remove(ctx, host, path),
  rmdir: ({ ctx, host }, path) => clusterFileSystem.remove(ctx, host, path),
  chmod: ({ ctx, host }, path, _second, mode) => clusterFileSystem.chmod(ctx, host, path, mode),
  symlink: ({ ctx, host }, path, secondPath) => clusterFileSystem.symlink(ctx, host, path, secondPath),
  link: (): { ok: false; errno: Errno } => ({ ok: false, errno: 'EPERM' }),
  append: ({ ctx, host }) => clusterFileSystem.write(ctx, host, '/etc/pve/test.txt', 'z', true),
};

function runScriptLine(process: Process, line: string): string {
  const [, label = '', name = '', path = '', secondPath = '', mode = '0', isAppend] = CALL.exec(line) ?? [];
  const call = CALLS[isAppend === undefined ? name : 'append'];
  if (call === undefined) return '';
  const result = call(process, path, secondPath, Number.parseInt(mode, 8));
  return result.ok ? `${label} ok\n` : `${label} ${result.errno} ${strerror(result.errno)}\n`;
}

function* runPython(process: Process): ProgramRun {
  const script = yield* process.readAll();
  for (const line of script.split('\n')) process.out(runScriptLine(process, line));
  return 0;
}

/** `/usr/bin/time -f "%e s" COMMAND`: runs the command and prints its duration. */
function* runTime(process: Process): ProgramRun {
  const [, , ...words] = process.args;
  const startedAtMs = process.ctx.nowMs;
  const quoted = words.map((word) => `'${word.replaceAll("'", "'\\''")}'`).join(' ');
  const exitCode = yield* process.spawn(process.host, quoted);
  if (exitCode !== 0) process.err(`Command exited with non-zero status ${exitCode}\n`);
  process.err(`${((process.ctx.nowMs - startedAtMs) / 1000).toFixed(2)} s\n`);
  return exitCode;
}

/** dash's exit status when a redirection fails; bash gives 1. */
const DASH_REDIRECT_FAILED = 2;

/** Implements `sh -c COMMAND`, as far as the recordings need it. */
function* runSh(process: Process): ProgramRun {
  const [, command = ''] = process.args;
  const exitCode = yield* process.spawn(process.host, command);
  return exitCode === 1 ? DASH_REDIRECT_FAILED : exitCode;
}

const summary = { de: 'nur für Aufzeichnungen', en: 'for recordings only' };

export const recordingTools: readonly Program[] = [
  { name: 'python3', summary, run: runPython },
  { name: 'sh', summary, run: runSh },
  { name: 'time', summary, run: runTime },
];
