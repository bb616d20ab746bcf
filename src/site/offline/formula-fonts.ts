/** Removes the KaTeX fonts that no page uses from a downloadable copy of the site. */

/**
 * Maps the start of a font's file name to the CSS classes that select it. Fonts that are not listed are always
 * needed.
 */
const CLASSES: Readonly<Record<string, RegExp>> = {
  KaTeX_AMS: /\b(?:amsrm|(?:math|text)bb)\b/,
  KaTeX_Caligraphic: /\bmathcal\b/,
  KaTeX_Fraktur: /\b(?:math|text)(?:bold)?frak\b/,
  'KaTeX_Main-Bold': /\b(?:math|text)bf\b/,
  'KaTeX_Main-Italic': /\b(?:math|text)it\b/,
  'KaTeX_Math-Bold': /\b(?:boldsymbol|textbf)\b/,
  KaTeX_SansSerif: /\b(?:math|text)(?:bold|it)?sf(?:it)?\b/,
  KaTeX_Script: /\b(?:math|text)scr\b/,
  KaTeX_Typewriter: /\b(?:math|text)tt\b/,
};

export function withoutUnusedFonts(files: ReadonlyMap<string, Buffer>): ReadonlyMap<string, Buffer> {
  const pages = [...files]
    .filter(([path, content]) => path.endsWith('.html') && content.includes('katex-html'))
    .map(([, content]) => content.toString('latin1'));
  const unused = Object.entries(CLASSES)
    .filter(([, classes]) => !pages.some((page) => classes.test(page)))
    .map(([font]) => `_astro/${font}`);
  return new Map([...files].filter(([path]) => !unused.some((font) => path.startsWith(font))));
}
