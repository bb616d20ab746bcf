/** The output of bash's `time`. Computation takes no virtual time, so only `real` is non-zero. */
import { getVariable } from '../environment.ts';
import type { Pipeline } from '../language/syntax.ts';
import { printError, type Shell } from './shell.ts';

/** bash's formats when `TIMEFORMAT` is not set, and with `-p`. */
const FORMATS = {
  bash: '\nreal\t%3lR\nuser\t%3lU\nsys\t%3lS',
  posix: 'real %2R\nuser %2U\nsys %2S',
} as const;

const DIRECTIVE = /%(?:(%|P)|([0-9]?)(l?)(.))/gs;

/** Formats a duration as `0m2.000s` if `isLong`, otherwise as `2.000`. Extra decimals are cut off, not rounded. */
function duration(ms: number, digits: number, isLong: boolean): string {
  const seconds = Math.floor(ms / 1000);
  const thousandths = String(Math.floor(ms % 1000)).padStart(3, '0');
  const fraction = digits === 0 ? '' : `.${thousandths.slice(0, digits)}`;
  return isLong ? `${Math.floor(seconds / 60)}m${seconds % 60}${fraction}s` : `${seconds}${fraction}`;
}

/** Prints a timed pipeline's duration to the shell's own standard error. Does nothing for other pipelines. */
export function printTimes(shell: Shell, { timed }: Pipeline, elapsedMs: number): void {
  if (!timed) return;
  const format =
    timed === 'posix' ? FORMATS.posix : (getVariable(shell.environment, 'TIMEFORMAT') ?? FORMATS.bash);
  if (format === '') return;
  let wrong: string | undefined;
  const text = format.replace(DIRECTIVE, (_, whole?: string, digits = '', long = '', letter = '') => {
    if (whole) return whole === '%' ? '%' : '0.00';
    if (!'RUS'.includes(letter)) wrong ??= letter;
    const places = digits === '' ? 3 : Math.min(Number(digits), 3);
    return duration(letter === 'R' ? elapsedMs : 0, places, long === 'l');
  });
  if (wrong === undefined) shell.streams.stderr.write(`${text}\n`);
  else printError(shell, `TIMEFORMAT: \`${wrong}': invalid format character`);
}
