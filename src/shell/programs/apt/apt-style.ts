import type { Process } from '../../types.ts';

/** Selects between the new output format of `apt` 3.0 and the classic one of `apt-get`. */
export interface AptStyle {
  readonly name: 'apt' | 'apt-get';
  /** The prefix of error messages. */
  readonly error: 'Error:' | 'E:';
  readonly isClassic: boolean;
}

/**
 * Prints "Reading package lists..." and the other progress lines for `apt-get`. `apt` erases them, so nothing is
 * printed for it.
 */
export function reportReading(process: Process, style: AptStyle): void {
  if (!style.isClassic) return;
  const done = process.isTty ? 'Done' : '';
  for (const step of [
    'Reading package lists...',
    'Building dependency tree...',
    'Reading state information...',
  ]) {
    process.out(`${`${step} ${done}`.trimEnd()}\n`);
  }
}
