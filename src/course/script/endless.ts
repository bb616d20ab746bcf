/** Detects a shell command in an infinite loop. Running it until its time limit would take a minute of real time. */
import type { ShellWorld } from '#shell/types.ts';

/**
 * The number of consecutive forced pauses after which a command counts as spinning: about two virtual minutes. The
 * shell pauses a command that computes without waiting.
 */
const PAUSES_MAX = 120;

const INFINITE_LOOP = /(?:^|[;&|({])\s*(?:yes\s*(?:$|>)|(?:while\s+(?:true|:|\[ 1 \])|until\s+false)\s*;)/;
const LOOP_EXIT = /\b(?:break|exit|return|p?kill|killall|timeout|set|head|grep|reboot|poweroff|shutdown)\b/;

/**
 * Whether the running command will never end. It checks the command's text as well as its CPU use, because a loop
 * that polls without `sleep` is just as busy and may still end.
 */
export function isEndless({ shell }: Readonly<ShellWorld>, host: string, line: string): boolean {
  const isSpinning = shell.coroutines.some(
    ({ session, isForeground, exhaustions }) => session === host && isForeground && exhaustions > PAUSES_MAX,
  );
  return isSpinning && INFINITE_LOOP.test(line) && !LOOP_EXIT.test(line);
}
