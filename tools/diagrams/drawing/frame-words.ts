/** Translated labels for the frames of sequence diagrams, where Mermaid always prints its own keyword. */
import type { Lang } from '#i18n/language.ts';

/** Labels by Mermaid keyword. At most nine letters fit in a frame's corner. */
export const FRAME_WORDS: Readonly<Record<Lang, Readonly<Record<string, string>>>> = {
  de: {
    loop: 'Schleife',
    par: 'parallel',
    alt: 'entweder',
    opt: 'optional',
    critical: 'kritisch',
    break: 'Abbruch',
  },
  en: {
    loop: 'loop',
    par: 'parallel',
    alt: 'either',
    opt: 'optional',
    critical: 'critical',
    break: 'break',
  },
};
