/** Orders the pages that share words with a query, and decides which fit. `search-queries.txt` tests the thresholds. */
import { MESSAGES_SLUG } from '../how-to/messages.ts';
import type { Fit } from './fit.ts';
import type { PageKind, Purpose, SearchPage } from './index-file.ts';
import type { QueryForm } from './message.ts';
import type { PhraseMatch } from './phrase.ts';

export interface Evidence {
  readonly page: SearchPage;
  readonly wordScore: number;
  readonly fit: Fit;
  readonly phrase: PhraseMatch;
  /** Whether the page has everything that the query puts in quotation marks. */
  readonly isQuoted: boolean;
  /** Whether the page is a guide to removing something. */
  readonly isDestructive: boolean;
  /** "Remove a failed disk from a node" has every word of "Remove a dead node", but names another guide's subject. */
  readonly hasOtherSubject: boolean;
}

export interface Intent {
  readonly form: QueryForm;
  readonly purpose: Purpose;
  readonly isSingleWord: boolean;
  readonly asksToRemove: boolean;
}

interface Ranked extends Evidence {
  readonly isWeak: boolean;
  readonly phraseLength: number;
  readonly score: number;
}

/** A guide that only mentions a word, such as "watchdog", must rank below the lesson that explains it. */
const KIND_WEIGHTS: Readonly<Record<PageKind, number>> = {
  lesson: 1.1,
  page: 0.9,
  guide: 0.8,
  drill: 0.8,
  message: 0.6,
  lab: 0.55,
  term: 0.55,
};
/** Replaces the kind's weight for a guide or an error message that is about the query, to outweigh a lesson. */
const ANSWER_WEIGHT = 1.3;
/** Lowers the score of a page that does not suit the query's purpose. */
const UNSUITED_WEIGHT = 0.25;
/** A page is about a query if its title and one label have this share. Adding up labels lets unrelated guides lead. */
const TOPIC_FIT_MIN = 0.75;
/** A page with this share is related, and one more sign makes it fit. It is low because queries have extra words. */
const RELATED_FIT_MIN = 0.3;
/** So many shared words are no coincidence, however much else the query says. */
const TOPIC_WORDS_MIN = 3;
/** A related page fits if a single label has more than this share, which is most of the query. */
const LABEL_FIT_MIN = 0.5;
/** Likeness is the product of two shares, so this asks that query and label have about two thirds of each other. */
const LIKENESS_MIN = 0.4;
/** A query that names a whole term of a page is about it if the term is this share. The rest may be filler words. */
const NAMED_FIT_MIN = 0.35;
/** A message that no page quotes must be this much like a label, and so must a question that a guide is to answer. */
const CLOSE_LIKENESS_MIN = 0.7;
/** A page on a related topic fits if its text has this share of the query. Any other needs it in one sentence. */
const PAGE_FIT_MIN = 0.8;
/** Below this share, a page is not even a weak hit. */
const WEAK_FIT_MIN = 0.2;
/** Pages below this share of the best score are dropped, because over a hundred may mention a word in passing. */
const SCORE_SHARE_MIN = 0.02;
/** A page that lists the quoted message or term ranks above one that only has its words. */
const LABEL_PHRASE_WEIGHT = 2;
/** Up to this length, a phrase may be a common way to name a task, such as "replace a disk". */
const COMMON_PHRASE_WORDS = 4;

const phraseLengthOf = ({ phrase }: Evidence): number => Math.max(phrase.inLabel, phrase.inText);
const isNamed = ({ fit }: Pick<Evidence, 'fit'>): boolean => fit.named >= NAMED_FIT_MIN;

const isPlainlyAbout = (one: Evidence): boolean =>
  one.phrase.inLabel > 0 || one.fit.topic >= TOPIC_FIT_MIN || isNamed(one);
const isTrouble = ({ purpose }: Intent): boolean => purpose === 'failure' || purpose === 'symptom';

/** A question wants a page that explains, and a failure wants a remedy. Neither wants an exercise. */
function suits({ kind, path }: SearchPage, intent: Intent): boolean {
  if (isTrouble(intent)) return kind === 'guide' || path.startsWith(MESSAGES_SLUG);
  return intent.purpose === 'task' || kind === 'lesson' || kind === 'term' || kind === 'page';
}

function isAbout(evidence: Evidence): boolean {
  const { page, fit, hasOtherSubject } = evidence;
  if (isPlainlyAbout(evidence)) return true;
  if ((hasOtherSubject && fit.title < 1) || fit.topic < RELATED_FIT_MIN) return false;
  // A few words of one of a page's many messages say nothing about its subject.
  const hasMessages = page.kind === 'guide' || page.kind === 'message';
  const isChance = fit.title === 0 && (fit.likeness < RELATED_FIT_MIN || fit.page < PAGE_FIT_MIN);
  if (hasMessages && isChance) return false;
  return fit.topicWords >= TOPIC_WORDS_MIN || fit.label > LABEL_FIT_MIN;
}

/** An error message is a narrow case, so the query must say most of what its text or one of its terms does. */
const isCase = ({ phrase, fit }: Evidence): boolean => phrase.inLabel > 0 || fit.likeness >= LIKENESS_MIN;

function textFits({ page, fit, hasOtherSubject }: Evidence): boolean {
  // A guide mentions guests, disks and nodes in passing, but its steps are for its own subject.
  if (page.kind === 'guide' && hasOtherSubject) return false;
  const isRelated = fit.title > 0 && fit.topic >= RELATED_FIT_MIN;
  return (isRelated ? fit.page : fit.sentence) >= PAGE_FIT_MIN;
}

/** Unrelated messages are made of the same few words, so sharing words with one is not enough. */
function mayAnswer({ page, fit, phrase, isQuoted }: Evidence, form: QueryForm): boolean {
  if (form === 'ending-only') return phrase.inWholeLabel > 0;
  if (form === 'own-words' || isQuoted || phrase.inLabel + phrase.inText > 0) return true;
  if (form === 'maybe-printed' && isNamed({ fit })) return true;
  const hasWords = fit.topicWords >= TOPIC_WORDS_MIN;
  if (page.kind === 'term' || fit.topicWords < 2 || (fit.topic < TOPIC_FIT_MIN && !hasWords)) return false;
  if (form === 'printed') return fit.likeness >= CLOSE_LIKENESS_MIN || (hasWords && fit.label === 1);
  return fit.likeness >= LIKENESS_MIN || (fit.title > 0 && fit.topic >= TOPIC_FIT_MIN);
}

/** "Migration fails" has every word of "move a VM from a failed node", but is far from saying the same. */
function mayGuide(guide: Evidence, intent: Intent): boolean {
  if (guide.isDestructive && intent.asksToRemove) return !guide.hasOtherSubject && isAbout(guide);
  if (guide.isDestructive) return phraseLengthOf(guide) > COMMON_PHRASE_WORDS;
  if (intent.purpose === 'task' || guide.phrase.inLabel > 0) return true;
  if (!isTrouble(intent)) return guide.fit.likeness >= CLOSE_LIKENESS_MIN;
  return isCase(guide) || isNamed(guide) || (guide.fit.title >= RELATED_FIT_MIN && isAbout(guide));
}

function judge(evidence: Evidence, longestPhrase: number, intent: Intent): Ranked {
  const { page, wordScore, fit, phrase } = evidence;
  // A page about the task is as good as one that happens to use the same words for it.
  const paraphrase = fit.label === 1 ? Math.min(longestPhrase, COMMON_PHRASE_WORDS) : 0;
  // A listed message is as good as a longer quotation of it on another page.
  const phraseLength = phrase.inLabel > 0 ? longestPhrase : Math.max(phrase.inText, paraphrase);
  const isMisplaced = page.kind === 'guide' && !mayGuide(evidence, intent);
  const fits = phraseLength > 0 || isAbout(evidence) || textFits(evidence);
  const isAnswer = page.kind === 'guide' ? isAbout(evidence) : page.kind === 'message' && isCase(evidence);
  const isWeak = !fits || isMisplaced || !mayAnswer(evidence, intent.form);
  const weight = isAnswer && !isMisplaced ? ANSWER_WEIGHT : KIND_WEIGHTS[page.kind];
  const labelBonus =
    (1 + fit.topic) ** 2 * (1 + fit.likeness) * (phrase.inLabel > 0 ? LABEL_PHRASE_WEIGHT : 1);
  const score = wordScore * fit.page * weight * labelBonus * (suits(page, intent) ? 1 : UNSUITED_WEIGHT);
  return { ...evidence, isWeak, phraseLength: isMisplaced ? 0 : phraseLength, score };
}

/** Of several messages in a pasted log, the longest is usually the most specific. */
const byRank = (a: Ranked, b: Ranked): number =>
  b.phraseLength - a.phraseLength ||
  b.phrase.inWholeLabel - a.phrase.inWholeLabel ||
  Number(b.isQuoted) - Number(a.isQuoted) ||
  b.score - a.score;

/** Readers follow the first hit, so it must suit their purpose, and a guide leads only if they ask for its task. */
function withSafeLead(ranked: readonly Ranked[], intent: Intent): readonly Ranked[] {
  const isConcept =
    intent.isSingleWord &&
    ranked.some(({ page, fit }) => page.kind === 'term' && fit.title === 1) &&
    ranked.some(({ page, fit }) => page.kind === 'lesson' && fit.topic === 1);
  const isRelated = ({ isWeak, isDestructive, fit }: Ranked): boolean =>
    !isWeak || (!isDestructive && fit.label >= RELATED_FIT_MIN && fit.page >= PAGE_FIT_MIN);
  const mayLead = (one: Ranked): boolean =>
    one.page.kind === 'guide'
      ? isRelated(one) && (!isConcept || one.phrase.inWholeLabel > 0)
      : one.page.kind !== 'drill';
  const candidates = ranked.filter(mayLead);
  const answers = candidates.filter(({ isWeak }) => !isWeak);
  const leaders = intent.form !== 'own-words' && answers.length > 0 ? answers : candidates;
  // A weak hit that only shares many words must not hide the page whose term the query names.
  const best = (leaders[0]?.isWeak && leaders.find(isNamed)) || leaders[0];
  const suited = leaders.filter(
    (one) => suits(one.page, intent) && (one === best || best?.isWeak || (!one.isWeak && isAbout(one))),
  );
  // The glossary's entry for the term, or the remedy for this very trouble, beats pages that use its words more often.
  const isExact = ({ page, fit, phraseLength }: Ranked): boolean =>
    isTrouble(intent)
      ? fit.named === 1 && phraseLength === suited[0]?.phraseLength
      : intent.purpose === 'definition' && page.kind === 'term' && fit.likeness === 1;
  const lead = suited.find(isExact) ?? suited[0] ?? best;
  return lead ? [lead, ...ranked.filter((one) => one !== lead)] : ranked;
}

export function rank(pages: readonly Evidence[], intent: Intent): readonly Ranked[] {
  const longestPhrase = Math.max(0, ...pages.map(phraseLengthOf));
  const ranked = pages
    .filter((one) => one.fit.page >= WEAK_FIT_MIN || phraseLengthOf(one) > 0)
    .map((one) => judge(one, longestPhrase, intent))
    .filter((one) => !one.isWeak || !one.isDestructive || isAbout(one))
    .sort(byRank);
  const safe = withSafeLead(ranked, intent);
  const scoreMin = SCORE_SHARE_MIN * (safe[0]?.score ?? 0);
  // A procedure can do harm, so a further guide is a good match only if the query is plainly about its task.
  const isAside = (one: Ranked): boolean =>
    one.page.kind === 'guide' && one !== safe[0] && one.phraseLength === 0 && !isPlainlyAbout(one);
  return safe
    .filter(({ score, phraseLength, isQuoted }) => score >= scoreMin || phraseLength > 0 || isQuoted)
    .map((one) => (isAside(one) ? { ...one, isWeak: true } : one));
}
