/** Tells a program's message from a reader's words, and its subject from a stock ending like "Permission denied". */
import { type MessageSigns, PURPOSES, type Purpose, type PurposeSigns } from './index-file.ts';
import { parseQuery, withoutValues } from './query.ts';
import { isMeaningful, type Vocabulary, type Word } from './vocabulary.ts';

export type QueryForm =
  | 'printed' // "bridge 'vmbr1' does not exist": the marks of a program's output
  | 'maybe-printed' // "cannot change the address": a program's wording, which a reader may use too
  | 'ending-only' // "Permission denied"
  | 'own-words'; // "why can't I change the address"

/** Whether a query and a page's label are about the same file. If that is `undecided`, their words decide. */
export type FileMatch = 'same' | 'different' | 'undecided';

/** Matches "error: no such pool", "11:02:13", "pvesr[812]:", "TASK ERROR:" and "[TOTEM ]", but not "[SOLVED]". */
const LOG_MARK =
  /^[Ee]rror:|\d\d:\d\d:\d\d|\w\[\d+\]:|\b(?:ERROR|WARN(?:ING)?|INFO|kernel|bash):|\[(?!SOLVED)[A-Z]+ *\]/;
/** Matches "bridge 'vmbr1'", "failed: no quorum", "not ready - no quorum", "no quorum (500)" and "service vm:100". */
const PROGRAM_PUNCTUATION = /(?<!\p{L})['‘"][^\s'’"]+['’"]|\S: | - |\(\d+\)|\b(?:vm|ct):\d/u;
/** An absolute path. It captures the first specific folder: "pve" in `/etc/pve/nodes`, and "dev" in `/dev/sdb`. */
const PATH = /(?<![\w/])\/(?:(?:etc|var|run|usr|lib)\/)*([\w-]+)[\w./-]*/;

/** Captures any of the phrases as whole words. A space stands for any punctuation, and " … " for a few words. */
function patternOf(phrases: readonly string[] = []): RegExp {
  const choices = phrases.map((phrase) =>
    phrase.replaceAll(' … ', ' (?:\\w+ ){0,6}').replaceAll(' ', '\\W+').replaceAll("'", "['’]?"),
  );
  return new RegExp(`(?<![\\p{L}/-])(${choices.join('|') || '(?!)'})(?![\\p{L}/])`, 'iu');
}

export function createMessageReader(vocabulary: Vocabulary, signs?: MessageSigns, asking?: PurposeSigns) {
  const ending = patternOf(signs?.endings); // "got timeout"
  const programWording = patternOf(signs?.diction); // "unable to"
  const failureWord = patternOf(signs?.trouble); // "missing"
  const readerWord = patternOf(signs?.human); // "why"
  const purposes = PURPOSES.map((name) => ({ name, pattern: patternOf(asking?.[name]) }));
  const purposeOf = (text: string): Purpose =>
    ending.test(text) ? 'failure' : (purposes.find(({ pattern }) => pattern.test(text))?.name ?? 'task');

  function formOf(query: string): QueryForm {
    if (ending.test(query) && !hasSubject(parseQuery(query).text)) return 'ending-only';
    if (LOG_MARK.test(query)) return 'printed';
    if (readerWord.test(query)) return 'own-words';
    const hasWording = programWording.test(query) || ending.test(query);
    if (PROGRAM_PUNCTUATION.test(query) && (hasWording || failureWord.test(query))) return 'printed';
    return hasWording ? 'maybe-printed' : 'own-words';
  }

  /** Reads the words of endings as stop words. The split leaves them at the odd places. */
  const subjectWords = (text: string): readonly Word[] =>
    text
      .split(ending)
      .flatMap((part, at) =>
        vocabulary.words(part).map((word) => (at % 2 ? { ...word, isStopWord: true } : word)),
      );
  const hasSubject = (text: string): boolean =>
    subjectWords(text.split(LOG_MARK).join(' ')).some(isMeaningful);

  /** "Unable to open file … Permission denied" says little without its path, so the path decides for such a label. */
  function compareFiles(label: string, query: string): FileMatch {
    const [path, folder] = PATH.exec(label) ?? [];
    const labelEnding = path && ending.exec(label)?.[0];
    if (!labelEnding) return 'undecided';
    if (query.includes(path) && query.toLowerCase().includes(labelEnding.toLowerCase())) return 'same';
    const queryFolder = PATH.exec(query)?.[1];
    if (queryFolder) return queryFolder === folder ? 'undecided' : 'different';
    // A query without a path can still match a label that has another subject besides its path.
    return hasSubject(withoutValues(label)) ? 'undecided' : 'different';
  }

  return { formOf, purposeOf, subjectWords, compareFiles };
}
