/** Takes the slides out of the lessons' pages. `slides.ts` gives them to the decks instead. */

/** Matches a whole `<Slide …>…</Slide>`, whose tags each begin a line. */
export const SLIDE = /^<Slide\b[\s\S]*?^<\/Slide>$/gm;

export const withoutSlides = (lesson: string): string => lesson.replace(/\r\n/g, '\n').replace(SLIDE, '');

export function stripSlidesPlugin() {
  return {
    name: 'quorate-strip-slides',
    enforce: 'pre' as const,
    transform: {
      filter: { id: { include: /content\/docs\/.*\.mdx$/, exclude: /\.slides\.mdx$/ }, code: /^<Slide\b/m },
      handler: (code: string) => ({ code: withoutSlides(code), map: null }),
    },
  };
}
