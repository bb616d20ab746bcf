/** Recognises a command that would compute until its time limit, which takes a minute of real time. */
import type { ShellWorld } from '../../shell/types.ts';

/** The shell pauses a command that computes without waiting. This many pauses in a row are about two minutes. */
const PAUSES_MAX = 120;

const INFINITE_LOOP = /(?:^|[;&|({])\s*(?:yes\s*(?:$|>)|(?:while\s+(?:true|:|\[ 1 \])|until\s+false)\s*;)/;
const LOOP_EXIT = /\b(?:break|exit|return|p?kill|killall|timeout|set|head|grep|reboot|poweroff|shutdown)\b/;

/**
 * Checks the command's text as well as its CPU use, because a loop that polls without `sleep` is just as busy and may
 * still end.
 */
export function isEndless({ shell }: Readonly<ShellWorld>, host: string, line: string): boolean {
  const isSpinning = shell.coroutines.some(
    ({ session, isForeground, exhaustions }) => session === host && isForeground && exhaustions > PAUSES_MAX,
  );
  return isSpinning && INFINITE_LOOP.test(line) && !LOOP_EXIT.test(line);
}
