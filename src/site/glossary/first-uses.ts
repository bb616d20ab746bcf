/** Finds the first use of each glossary term in a lesson. It works on plain text, independently of the syntax tree. */
import type { Lang } from '#i18n/language.ts';
import type { GlossaryEntry } from './entry.ts';

/** The maximum number of glossary links per section. More would distract from reading. */
const MARKS_PER_SECTION = 8;
const MARKS_PER_PARAGRAPH = 3;

/** A run of text. `entry` is set if it is the first use of that term. */
export interface Piece {
  readonly text: string;
  readonly entry?: GlossaryEntry;
}

export interface FirstUseTracker {
  /** Resets the count of links in the section. Call it at each heading. */
  startSection(): void;
  startParagraph(): void;
  /** Splits a text at the first uses of terms. Terms that were already marked stay plain text. */
  split(text: string): readonly Piece[];
}

/** Adds the capitalised spelling for the start of a sentence. German nouns are capitalised anyway. */
function spellings(lang: Lang, form: string): readonly string[] {
  return lang === 'de' ? [form] : [form, form.charAt(0).toUpperCase() + form.slice(1)];
}

/** Terms that may be marked in a lesson: not where the word means something else, and not where it is explained. */
function termsFor(entries: readonly GlossaryEntry[], slug: string): readonly GlossaryEntry[] {
  const module = slug.split('/')[0] ?? '';
  return entries.filter(({ lesson, notIn }) => lesson !== slug && !notIn?.includes(module));
}

/** Creates a tracker for one lesson, such as `availability/formula`. Feed it the lesson's text in reading order. */
export function createFirstUseTracker(
  entries: readonly GlossaryEntry[],
  lang: Lang,
  slug: string,
): FirstUseTracker {
  const byForm = new Map(
    termsFor(entries, slug).flatMap((entry) =>
      entry[lang].forms.flatMap((form) => spellings(lang, form).map((one) => [one, entry] as const)),
    ),
  );
  const forms = [...byForm.keys()].sort((a, b) => b.length - a.length).map(RegExp.escape);
  // Match whole words only, not parts of a compound such as "HA-Cluster".
  const pattern = new RegExp(`(?<![\\p{L}\\p{N}_./-])(?:${forms.join('|')})(?![\\p{L}\\p{N}_-])`, 'gu');
  const used = new Set<string>();
  let inSection = 0;
  let inParagraph = 0;

  const take = (entry: GlossaryEntry | undefined): entry is GlossaryEntry => {
    if (!entry || used.has(entry.id)) return false;
    if (inSection >= MARKS_PER_SECTION || inParagraph >= MARKS_PER_PARAGRAPH) return false;
    used.add(entry.id);
    inSection++;
    inParagraph++;
    return true;
  };

  return {
    startSection() {
      inSection = 0;
    },
    startParagraph() {
      inParagraph = 0;
    },
    split(text) {
      const pieces: Piece[] = [];
      let end = 0;
      for (const match of text.matchAll(pattern)) {
        const entry = byForm.get(match[0]);
        if (!take(entry)) continue;
        if (match.index > end) pieces.push({ text: text.slice(end, match.index) });
        pieces.push({ text: match[0], entry });
        end = match.index + match[0].length;
      }
      return end < text.length ? [...pieces, { text: text.slice(end) }] : pieces;
    },
  };
}
