/** The size limits of a saved run. */

export const RUN_LIMITS = {
  /** Length of the compressed text in a link or in storage. */
  characters: 200_000,
  /** Size of the plain or unpacked JSON. */
  megabytes: 2,
  /** Length of one string in the JSON. No valid input or Start contains a longer one. */
  field: 100_000,
  inputs: 20_000,
  /** Duration in virtual time. */
  days: 90,
} as const;

export type RunLimit = keyof typeof RUN_LIMITS;

/**
 * The most shell steps that a replay for grading may take. A loop that never waits takes 100 steps per virtual
 * second, and `ping` one.
 */
export const SHELL_STEPS_MAX = 25_000;
/** The most shell work units that a replay for grading may use. `shell/limits.ts` defines the units. */
export const SHELL_UNITS_MAX = 4_000_000_000;

/** Finds a string or a list of times that is over its limit while a run's JSON is still being unpacked. */
export class LimitScanner {
  /** The number of characters scanned so far. */
  position = 0;
  /** The length so far of the JSON string being scanned. Undefined outside a string. */
  #stringLength: number | undefined;
  #isEscaped = false;
  #commasSinceString = 0;

  /** Scans the next piece of JSON and returns the first limit that it exceeds, if any. */
  scan(piece: string): 'field' | 'inputs' | undefined {
    for (const character of piece) {
      this.#read(character);
      this.position += character.length;
      if ((this.#stringLength ?? 0) > RUN_LIMITS.field) return 'field';
      if (this.#commasSinceString > RUN_LIMITS.inputs) return 'inputs';
    }
    return undefined;
  }

  #read(character: string): void {
    if (this.#stringLength === undefined) {
      if (character === ',') this.#commasSinceString++;
      if (character !== '"') return;
      this.#stringLength = 0;
      this.#commasSinceString = 0;
    } else if (this.#isEscaped) {
      this.#isEscaped = false;
      // The four digits that follow stand for one character.
      this.#stringLength += character === 'u' ? -3 : 1;
    } else if (character === '\\') this.#isEscaped = true;
    else this.#stringLength = character === '"' ? undefined : this.#stringLength + character.length;
  }
}
