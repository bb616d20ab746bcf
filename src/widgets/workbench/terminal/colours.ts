/** Derives the xterm.js theme from the page's CSS custom properties. */
import type { ITheme } from '@xterm/xterm';

const TOKENS = {
  background: '--panel',
  foreground: '--text',
  cursor: '--ink',
  cursorAccent: '--panel',
  selectionBackground: '--accent-ground',
  red: '--failed',
  green: '--healthy',
  yellow: '--degraded',
  blue: '--accent',
  magenta: '--blocked',
  cyan: '--accent',
  black: '--ink',
  white: '--muted',
  brightBlack: '--muted',
  brightRed: '--failed',
  brightGreen: '--healthy',
  brightYellow: '--degraded',
  brightBlue: '--accent',
  brightMagenta: '--blocked',
  brightCyan: '--accent',
  brightWhite: '--ink',
} as const satisfies Partial<Record<keyof ITheme, string>>;

/** Returns the terminal theme for the colours that currently apply to `element`. */
export function themeOf(element: Element): ITheme {
  const style = getComputedStyle(element);
  return Object.fromEntries(
    Object.entries(TOKENS).map(([colour, token]) => [colour, style.getPropertyValue(token).trim()]),
  );
}
