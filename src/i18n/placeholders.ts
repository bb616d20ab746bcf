/** Fills the `{name}` placeholders of interface texts, questions and exercises. */

export type TextValues = Readonly<Record<string, string | number>>;

type Lookup = (name: string, followsDollar: boolean) => unknown;

/**
 * Replaces each placeholder with what `lookUp` returns. One without a value stays, which keeps awk's `'{print}'` intact
 * and makes a misspelled name visible. Inserted values are not searched for further placeholders.
 */
export function replacePlaceholders(text: string, lookUp: Lookup): string {
  return text.replace(/\{(\w+)\}/g, (placeholder, name: string, at: number) =>
    String(lookUp(name, text[at - 1] === '$') ?? placeholder),
  );
}

/** Ignores inherited properties, so that `{constructor}` has no value. */
export function ownValue<T>(values: Readonly<Record<string, T>>, name: string): T | undefined {
  return Object.hasOwn(values, name) ? values[name] : undefined;
}

/** Fills prose, where a dollar sign before a placeholder is a currency. */
export function fillPlaceholders(text: string, values?: TextValues): string {
  return values ? replacePlaceholders(text, (name) => ownValue(values, name)) : text;
}

/** Fills a text that may contain shell code, where `${name}` is a variable and stays. */
export function fillShellText(text: string, values: Readonly<Record<string, unknown>>): string {
  return replacePlaceholders(text, (name, followsDollar) =>
    followsDollar ? undefined : ownValue(values, name),
  );
}
