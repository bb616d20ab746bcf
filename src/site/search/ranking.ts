/** Orders the pages that share words with a query, and decides which of them fit. */
import type { Fit } from './fit.ts';
import type { PageKind, SearchPage } from './index-file.ts';
import type { PhraseMatch } from './phrase.ts';

export interface Evidence {
  readonly page: SearchPage;
  readonly wordScore: number;
  readonly fit: Fit;
  readonly phrase: PhraseMatch;
  /** Whether the page has everything that the query puts in quotation marks. */
  readonly isQuoted: boolean;
  /** For a guide to removing something: whether the query asks to remove that, something else, or nothing. */
  readonly removal: 'asked' | 'other-subject' | 'not-asked' | undefined;
}

interface Ranked extends Evidence {
  readonly isWeak: boolean;
  readonly phraseLength: number;
  readonly score: number;
}

const KIND_WEIGHTS: Readonly<Record<PageKind, number>> = {
  lesson: 1.1,
  page: 0.9,
  guide: 0.8,
  drill: 0.8,
  lab: 0.55,
  term: 0.55,
};
/** Replaces the kind's weight for a guide that is about the query. */
const MATCHING_GUIDE_WEIGHT = 1.3;
/** A page is about a query if its title, terms, messages and description have this share of it. */
const TOPIC_FIT_MIN = 0.75;
/** A smaller share is enough if the query in turn names this share of the title. */
const MUTUAL_FIT_MIN = 0.4;
/** A page on a related topic fits if its text has this share of the query. */
const PAGE_FIT_MIN = 0.8;
/** Below this share, a page is not even a weak hit. */
const WEAK_FIT_MIN = 0.2;
/** Pages that score below this share of the best score are dropped, because they only mention the words in passing. */
const SCORE_SHARE_MIN = 0.04;
const LABEL_PHRASE_WEIGHT = 2;
/** Up to this length, a phrase may be a common way to name a task, such as "replace a disk". */
const COMMON_PHRASE_WORDS = 4;

const phraseLengthOf = ({ phrase }: Evidence): number => Math.max(phrase.inLabel, phrase.inText);

function isAbout({ phrase, fit: { title, topic, page } }: Evidence): boolean {
  const isMutual = Math.min(title, topic) >= MUTUAL_FIT_MIN && title + page >= 1;
  return phrase.inLabel > 0 || topic >= TOPIC_FIT_MIN || isMutual;
}

/** Guides share most of their everyday words, so a guide's text must have the whole query. */
function textFits({ page, fit }: Evidence): boolean {
  return fit.page >= (page.kind === 'guide' || fit.topic === 0 ? 1 : PAGE_FIT_MIN);
}

function judge(evidence: Evidence, longestPhrase: number): Ranked {
  const { page, wordScore, fit, phrase } = evidence;
  // A page about the task is as good as one that happens to use the same words for it.
  const paraphrase = fit.label === 1 ? Math.min(longestPhrase, COMMON_PHRASE_WORDS) : 0;
  // A listed message is as good as a longer quotation of it on another page.
  const phraseLength = phrase.inLabel > 0 ? longestPhrase : Math.max(phrase.inText, paraphrase);
  const isWeak = phraseLength === 0 && !isAbout(evidence) && !textFits(evidence);
  const weight = page.kind === 'guide' && isAbout(evidence) ? MATCHING_GUIDE_WEIGHT : KIND_WEIGHTS[page.kind];
  const labelBonus =
    (1 + fit.label) * (1 + (fit.title * fit.topic) / 2) * (phrase.inLabel > 0 ? LABEL_PHRASE_WEIGHT : 1);
  const score = wordScore * fit.page * weight * labelBonus;
  return { ...evidence, isWeak, phraseLength, score };
}

const byRank = (a: Ranked, b: Ranked): number =>
  b.phraseLength - a.phraseLength || Number(b.isQuoted) - Number(a.isQuoted) || b.score - a.score;

/** Moves a destructive guide from first to third place, unless the query can only mean that guide. */
function withSafeLead(ranked: readonly Ranked[]): readonly Ranked[] {
  const [first, ...others] = ranked;
  if (!first?.removal) return ranked;
  if (first.removal !== 'other-subject' && phraseLengthOf(first) > COMMON_PHRASE_WORDS) return ranked;
  const hasRival = others.some(
    ({ fit }) => fit.label >= first.fit.label || (first.phrase.inLabel === 0 && fit.page >= first.fit.page),
  );
  const isMeant =
    isAbout(first) &&
    (first.removal === 'asked' ||
      (first.removal === 'not-asked' && (first.phrase.inLabel > 0 || first.fit.label === 1) && !hasRival));
  return isMeant ? ranked : others.toSpliced(2, 0, first);
}

export function rank(pages: readonly Evidence[]): readonly Ranked[] {
  const longestPhrase = Math.max(0, ...pages.map(phraseLengthOf));
  const ranked = pages
    .filter((one) => one.fit.page >= WEAK_FIT_MIN || phraseLengthOf(one) > 0)
    .map((one) => judge(one, longestPhrase))
    .sort(byRank);
  const safe = withSafeLead(ranked);
  const scoreMin = SCORE_SHARE_MIN * (safe[0]?.score ?? 0);
  return safe.filter(
    ({ score, phraseLength, isQuoted }) => score >= scoreMin || phraseLength > 0 || isQuoted,
  );
}
