/** Finds the wording of a query on a page. */
import type { SearchPage } from './index-file.ts';
import type { FileMatch } from './message.ts';
import { withoutValues } from './query.ts';
import { isMeaningful, type Vocabulary, type Word } from './vocabulary.ts';

type Words = readonly Word[];

export interface Wording {
  /** The title, terms and messages. A printed message counts wherever a pasted log has it. */
  readonly labels: readonly { readonly text: string; readonly words: Words; readonly isMessage: boolean }[];
  /** The description, headings and sections. */
  readonly texts: readonly Words[];
  /** Whether the page solves a problem. A label then counts as a phrase even if it has only two words. */
  readonly isRemedy: boolean;
}

const PHRASE_WORDS_MIN = 3;
/** A phrase of this length is no coincidence, whatever surrounds it. */
const LONG_PHRASE_WORDS = 5;
/** The share of a message, or of the query, that a phrase must cover. */
const SHARE_MIN = 0.75;
/** The number of words that a name within a phrase may have, as in "pve-north". */
const NAME_WORDS_MAX = 2;
/** A query with this many clauses is a command's output, in which even "Quorate: No" is a message. */
const OUTPUT_CLAUSES_MIN = 5;

export const labelsOf = ({ title, terms }: SearchPage): readonly string[] => [title, ...terms];

const SYMPTOM_SENTENCES = 2;

export const sentencesOf = (text: string): readonly string[] => text.split(/[.?!] /);

/** The description, and for a guide also its opening, which names the symptoms. */
export function summaryOf({ kind, description, sections }: SearchPage): string {
  const opening = kind === 'guide' ? sentencesOf(sections[0]?.text ?? '').slice(0, SYMPTOM_SENTENCES) : [];
  return [description, ...opening].join(' ');
}

export const textsOf = ({ description, sections }: SearchPage): readonly string[] => [
  description,
  ...sections.flatMap(({ heading, text }) => [heading, text]),
];

export function wordingOf(page: SearchPage, vocabulary: Vocabulary): Wording {
  const read = (text: string): Words => vocabulary.words(withoutValues(text));
  const isRemedy = page.kind === 'guide' || page.kind === 'message';
  const messages = page.kind === 'message' ? labelsOf(page) : Object.keys(page.causes ?? {});
  const labelOf = (text: string) => ({ text, words: read(text), isMessage: messages.includes(text) });
  return { labels: labelsOf(page).map(labelOf), texts: textsOf(page).map(read), isRemedy };
}

export function containsPhrase(text: Words, phrase: Words): boolean {
  return text.some((_, start) => phrase.every(({ plain }, index) => text[start + index]?.plain === plain));
}

/** Words that a text and the query share in the same order. */
interface Run {
  readonly length: number;
  readonly meaningful: number;
  /** The number of places where a name interrupts it. */
  readonly gaps: number;
  readonly endInText: number;
  readonly endInQuery: number;
}

const NO_RUN: Run = { length: 0, meaningful: 0, gaps: 0, endInText: -1, endInQuery: -1 };
const strength = ({ length, gaps }: Run): number => length - gaps;

function bestRun(text: Words, query: Words, places: ReadonlyMap<string, readonly number[]>): Run {
  let best = NO_RUN;
  let open: readonly Run[] = [];
  text.forEach((word, endInText) => {
    const inQuery = places.get(word.plain);
    if (!inQuery) return;
    open = open.filter((run) => endInText - run.endInText <= 2);
    const runs = inQuery.map((endInQuery) => {
      const first: Run = {
        length: 1,
        meaningful: Number(isMeaningful(query[endInQuery] ?? word)),
        gaps: 0,
        endInText,
        endInQuery,
      };
      return open.map((run) => join(run, first)).reduce(stronger, first);
    });
    best = runs.reduce(stronger, best);
    open = [...open, ...runs];
  });
  return best;
}

/** Appends a single word to a run, if no more than a name lies between them. */
function join(run: Run, next: Run): Run {
  const skipped = next.endInQuery - run.endInQuery - 1;
  if (skipped < 0 || skipped > NAME_WORDS_MAX) return NO_RUN;
  const hasGap = skipped > 0 || next.endInText - run.endInText > 1;
  return {
    ...next,
    length: run.length + 1,
    meaningful: run.meaningful + next.meaningful,
    gaps: run.gaps + Number(hasGap),
  };
}

function stronger(one: Run, other: Run): Run {
  return (strength(other) - strength(one) || other.length - one.length) > 0 ? other : one;
}

/** The number of words that a page shares with the query as a phrase, or 0. */
export interface PhraseMatch {
  readonly inLabel: number;
  readonly inText: number;
  /** Counts only a remedy's label that the query has from its first word to its last. */
  readonly inWholeLabel: number;
}

/**
 * @param clauses The query's words without values, split at punctuation.
 * @param compareFiles Settles whether a label matches by its path, or leaves that to its words.
 */
export function createPhraseMatcher(
  clauses: readonly Words[],
  compareFiles: (label: string) => FileMatch,
): (wording: Wording, isPageNamed: boolean) => PhraseMatch {
  const query = clauses.flat();
  const meaningful = query.filter(isMeaningful).length;
  const places = new Map<string, readonly number[]>();
  for (const [index, { plain }] of query.entries()) places.set(plain, [...(places.get(plain) ?? []), index]);
  const runIn = (text: Words): Run => bestRun(text, query, places);

  const isQuery = (run: Run): boolean =>
    run.length >= PHRASE_WORDS_MIN && run.length === query.length && run.gaps === 0 && run.meaningful > 1;
  const isLong = (run: Run): boolean => strength(run) >= LONG_PHRASE_WORDS && run.meaningful > 1;
  // A chain of errors ends with its cause, so the last clause counts even if it is a small part of the query.
  const isCause = (run: Run): boolean =>
    run.endInQuery === query.length - 1 && run.length >= (clauses.at(-1)?.length ?? 0);

  function inLabel(label: Words, isRemedy: boolean): number {
    const run = runIn(label);
    if (run.meaningful === 0) return 0;
    // A name may stand where the label has its example's.
    const isComplete = run.length === label.length && run.length >= LONG_PHRASE_WORDS;
    const isTelling = isComplete || isLong(run) || isCause(run) || run.meaningful >= SHARE_MIN * meaningful;
    const isLabel = run.length >= SHARE_MIN * label.length && strength(run) >= PHRASE_WORDS_MIN;
    const isWhole = label.length > 1 && strength(run) === label.length;
    const isInOutput = clauses.length >= OUTPUT_CLAUSES_MIN || (clauses.length > 2 && isCause(run));
    const isAsked = isRemedy && run.length === query.length;
    const isShortMessage = isWhole && (isInOutput || isAsked || run.meaningful >= PHRASE_WORDS_MIN);
    return isQuery(run) || isShortMessage || (isLabel && isTelling) || isExcerpt(run) ? run.length : 0;
  }

  /** Whether a run is long enough, or enough of the query, to count without being a whole message. */
  function isExcerpt(run: Run): boolean {
    if (run.meaningful < PHRASE_WORDS_MIN) return false;
    if (!isLong(run)) return clauses.length > 1 && run.gaps === 0 && isCause(run);
    return strength(run) > LONG_PHRASE_WORDS || run.meaningful >= SHARE_MIN * meaningful || isCause(run);
  }

  function inText(text: Words): number {
    const run = runIn(text);
    return isQuery(run) || isExcerpt(run) ? run.length : 0;
  }

  /** A shorter message than a phrase must be a clause of its own, as in "State: Connect failed". */
  const isInLog = (message: Words): boolean =>
    (message.length >= PHRASE_WORDS_MIN
      ? [query]
      : clauses.filter(({ length }) => length === message.length)
    ).some((part) => containsPhrase(part, message));

  return ({ labels, texts, isRemedy }, isPageNamed) => {
    const lengths = labels.map(({ text, words, isMessage }) => {
      // A message that is only an ending, such as "failed: exit code 255", needs the page's subject beside it.
      const isLogged = isMessage && isInLog(words) && (isPageNamed || runIn(words).meaningful > 0);
      const file = compareFiles(text);
      if (file === 'different') return 0;
      return file === 'same' || isLogged ? words.length : inLabel(words, isRemedy);
    });
    const whole = lengths.filter((length, at) => isRemedy && length === labels[at]?.words.length);
    return {
      inLabel: Math.max(...lengths),
      inText: Math.max(0, ...texts.map(inText)),
      inWholeLabel: Math.max(0, ...whole),
    };
  };
}
