/** Raw keyboard input, for programs such as guest consoles that need each key as it is pressed. */
import type { Resume, Wait } from '../../types.ts';

/** Waits for the next keys and returns their bytes, or undefined if the terminal has closed. */
export function* nextKeys(): Generator<Wait, string | undefined, Resume> {
  return (yield { for: 'line', isRaw: true, fromKeyboard: true })?.line ?? undefined;
}

/** Waits up to `ms` for a key and returns its bytes. Without a keyboard, waits for the full time. */
export function* keysWithin(ms: number): Generator<Wait, string | undefined, Resume> {
  const typed = yield { for: 'line', isRaw: true, fromKeyboard: true, ms };
  if (typed?.line === null) yield { for: 'time', ms };
  return typed?.line ?? undefined;
}

/** The control character produced by Ctrl and a letter. */
export function controlByte(letter: string): string {
  return String.fromCharCode(letter.toUpperCase().charCodeAt(0) % 32);
}
