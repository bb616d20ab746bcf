/** Applies the presenter's accent colour to the slides, in shades with enough contrast for each background. */
import { darken, getContrast, parseToRgba, toHex } from 'color2k';

/** The contrast that WCAG asks of text. */
const TEXT_CONTRAST = 4.5;
/** Against white, this leaves enough contrast for a cover's muted text too. */
const COVER_CONTRAST = 9;
export const COURSE_ACCENT = '#1a58b8';
const LIGHTNESS_STEP = 0.01;
/** For each theme in `tokens.css`, the background with the least contrast to its text. */
const BACKGROUNDS = { light: '#f1efe8', dark: '#161d27' } as const;

/** Reads `#e4572e`, `E4572E`, `#f80`, `228, 87, 46`, `rgb(228 87 46)` or `teal` as `#rrggbb`. */
export function parseColor(typed: string): string | undefined {
  const channels = /^(?:rgb)?[\s(]*(\d{1,3})[\s,;/]+(\d{1,3})[\s,;/]+(\d{1,3})[\s);]*$/i.exec(typed);
  const compact = typed.replace(/[\s;]/g, '').replace(/^(?:0x)?(?=(?:[\da-f]{3}){1,2}$)/i, '#');
  try {
    const color = channels ? `rgb(${channels.slice(1).join()})` : compact;
    const [red, green, blue, alpha] = parseToRgba(color);
    return alpha === 1 && Math.max(red, green, blue) <= 255 ? toHex(color) : undefined;
  } catch {
    return undefined;
  }
}

/** Darkens or lightens a colour just enough to reach the contrast. */
function readableOn(ground: string, color: string, contrast = TEXT_CONTRAST): string {
  const step = getContrast(ground, 'black') > getContrast(ground, 'white') ? LIGHTNESS_STEP : -LIGHTNESS_STEP;
  let shade = color;
  for (let amount = step; getContrast(shade, ground) < contrast; amount += step)
    shade = toHex(darken(color, amount));
  return shade;
}

/** The shades for light slides, dark slides and covers. `glow` is the brightest point of a cover's background. */
export function shadesOf(color: string) {
  const glow = readableOn('white', color, COVER_CONTRAST);
  return {
    light: readableOn(BACKGROUNDS.light, color),
    dark: readableOn(BACKGROUNDS.dark, color),
    cover: readableOn(glow, color),
    glow,
  };
}

/** Colours the page's slides. Without a valid colour, they keep the course's. */
export function showAccent(typed: string): void {
  const color = parseColor(typed);
  const root = document.documentElement;
  if (color) root.dataset.accent = color;
  else delete root.dataset.accent;
  for (const [name, shade] of Object.entries(color ? shadesOf(color) : {}))
    root.style.setProperty(`--own-${name}`, shade);
}
