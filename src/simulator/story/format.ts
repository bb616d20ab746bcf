/** Formats the steps, waits and obstacles of a fault story as sentences. */

import { spanText } from '#i18n/duration.ts';
import type { Lang, Translated } from '#i18n/language.ts';
import { plural } from '#i18n/plural.ts';
import { obstacleSentences } from './obstacle-sentences.ts';
import type { Obstacle } from './outages.ts';
import { type SentenceParams, sentences, waitPhrases } from './sentences.ts';
import type { StepDetailsOf, StepKind, StoryStep, Wait } from './step.ts';

/** The language and the formatters for times and guests. */
export interface StoryFormatOptions {
  readonly lang: Lang;
  /** Formats a virtual time as wall-clock time. */
  readonly clock: (atMs: number) => string;
  /** Formats a VMID as a label, such as `VM 100`. */
  readonly guest: (vmid: string) => string;
  /** Names the network of a Corosync link. Without it, a link is known only by its number. */
  readonly network?: (linkNumber: number) => string | undefined;
}

const AND: Translated = { de: 'und', en: 'and' };
const LINK: Translated = { de: 'Link', en: 'link' };
const QUOTES: Translated = { de: '„“', en: '“”' };
const WAITED: Translated = { de: 'Gewartet', en: 'Waited' };

/** Formats a list, such as `PMX1, PMX2 and PMX3`. */
function listText(names: readonly string[], lang: Lang): string {
  const last = names.at(-1) ?? '';
  if (names.length < 2) return last;
  return `${names.slice(0, -1).join(', ')} ${AND[lang]} ${last}`;
}

function sentenceFor<K extends StepKind>(
  what: StepDetailsOf<K>,
  step: StoryStep,
  { lang, guest, network }: StoryFormatOptions,
): string {
  const { about, host = '' } = step;
  const params: SentenceParams<K> = {
    what,
    names: listText(about, lang),
    form: (one, other, count = about.length) => plural(lang, count, { one, other }),
    guests: listText(about.map(guest), lang),
    host,
    list: (names) => listText(names, lang),
    link: (linkNumber) => {
      const label = network?.(linkNumber);
      const number = `${LINK[lang]} ${linkNumber}`;
      return label === undefined ? number : `${QUOTES[lang][0]}${label}${QUOTES[lang][1]} (${number})`;
    },
  };
  const format: (params: SentenceParams<K>) => string = sentences[what.kind][lang];
  return format(params);
}

/** A step as a sentence. */
export function stepText(step: StoryStep, options: StoryFormatOptions): string {
  return sentenceFor(step.what, step, options);
}

/** The wait before a step, as a sentence. */
export function waitText({ what, ms, sinceMs }: Wait, { lang, clock }: StoryFormatOptions): string {
  const phrase = waitPhrases[what][lang](spanText(ms, lang), sinceMs === undefined ? '' : clock(sinceMs));
  return `${WAITED[lang]}: ${phrase}.`;
}

/** Explains in one or two sentences why a guest is still unavailable. */
export function obstacleText<K extends Obstacle['kind']>(
  obstacle: Obstacle & { readonly kind: K },
  { lang, clock }: StoryFormatOptions,
): string {
  const format = obstacleSentences[obstacle.kind][lang];
  return format(obstacle, clock);
}
