/** The syntax of a pattern: POSIX basic, POSIX extended, a literal string (`fixed`) or Perl. */
export type Dialect = 'basic' | 'extended' | 'fixed' | 'perl';

export interface RegexOptions {
  readonly ignoreCase?: boolean;
  /** Match whole words only. */
  readonly word?: boolean;
  /** Match the whole text only. */
  readonly line?: boolean;
}

export interface Match {
  readonly start: number;
  readonly end: number;
  /** The whole match, then each group; empty for a group that did not take part. */
  readonly groups: readonly string[];
}

/** A user's regular expression. Matching throws LimitExceeded when the work budget runs out. */
export interface Regex {
  test(text: string): boolean;
  /** Returns a function that finds the first match at or after a position. */
  search(text: string): (from: number) => Match | undefined;
}

/** Compiles a pattern. Returns the error message of the GNU programs if it is invalid. */
export type CompileRegex = (pattern: string, dialect: Dialect, options?: RegexOptions) => Regex | string;
