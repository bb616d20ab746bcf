/** Errors thrown while parsing and expanding a command line. */

/** Thrown for invalid syntax, with bash's message `syntax error near unexpected token`. */
export class SyntaxFault extends Error {
  readonly token: string;

  constructor(token: string) {
    super(`syntax error near unexpected token \`${token}'`);
    this.token = token;
  }
}

/** Valid bash that the parser does not support. */
export class UnsupportedSyntax extends SyntaxFault {
  constructor(feature: string) {
    super(feature);
    this.message = `${feature}: not simulated yet`;
  }
}

/** Thrown for an incomplete command. The shell then asks for the rest with its continuation prompt. */
export class UnfinishedInput extends Error {
  /** The quote or bracket that is still open, if that is the reason. */
  readonly delimiter: string | undefined;

  constructor(delimiter?: string) {
    super(
      delimiter === undefined
        ? 'syntax error: unexpected end of file'
        : `unexpected EOF while looking for matching \`${delimiter}'`,
    );
    this.delimiter = delimiter;
  }
}

/** A value that cannot be expanded (`${x:?gone}`, `$((1/0))`, `${a b}`): the command is not run. */
export class ExpansionFault extends Error {}

/**
 * Creates the error for a `${…}` that the parser rejected. Array subscripts and operators such as `@Q` are valid
 * bash, so they are reported as not simulated.
 */
export function badSubstitution(body: string): ExpansionFault {
  const isValid = /^[#!]?\w+(?:\[.+\]|@[A-Za-z]$)/.test(body);
  return new ExpansionFault(`\${${body}}: ${isValid ? 'not simulated yet' : 'bad substitution'}`);
}
