/**
 * Loads code on demand, and propagates `NotLoaded`, the error for code that has not been downloaded yet. The error is
 * recorded here because many places in the shell catch a program's errors.
 */
import { NotLoaded } from './not-loaded.ts';

let missing: NotLoaded | undefined;

export function throwNotLoaded(what: string, load: () => Promise<unknown>): never {
  const error = new NotLoaded(what, load);
  missing ??= error;
  throw error;
}

/** Runs `act`, and throws NotLoaded if it needed missing code, even if that error was caught on the way. */
export function failOnMissingCode(act: () => void): void {
  missing = undefined;
  try {
    act();
  } catch (error) {
    throw missing ?? error;
  }
  if (missing) throw missing;
}

type Functions<T> = { readonly [K in keyof T]: (...args: never[]) => unknown };

/** Functions that a page downloads together, when the first of them is called. */
export class LazyFunctions<T extends Functions<T>> {
  readonly #what: string;
  readonly #download: () => Promise<T>;
  #loaded: T | undefined;

  constructor(what: string, download: () => Promise<T>) {
    this.#what = what;
    this.#download = download;
  }

  /** Supplies the functions from a static import, so that no call needs a download. */
  provide(functions: T): void {
    this.#loaded = functions;
  }

  async load(): Promise<void> {
    this.#loaded ??= await this.#download();
  }

  /** @throws NotLoaded until the functions have been loaded or provided. */
  get(): T {
    return this.#loaded ?? throwNotLoaded(this.#what, () => this.load());
  }

  /** Returns a stand-in for one function, which throws like `get`. */
  forward<K extends keyof T>(name: K): T[K] {
    return ((...args: never[]) => this.get()[name](...args)) as T[K];
  }
}
