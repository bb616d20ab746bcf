import type { Command, List } from './syntax.ts';
import type { TokenStream } from './token-stream.ts';

/** The parser interface that compound commands use for their nested commands. */
export interface Grammar {
  readonly tokens: TokenStream;
  /** Parses commands up to a word or operator in `ends`, without consuming it. */
  list(ends: readonly string[]): List;
  command(): Command;
}
