/** Thrown when a handler needs code that has not been downloaded yet. Await `load()`, then repeat the call. */
export class NotLoaded extends Error {
  readonly load: () => Promise<unknown>;

  constructor(what: string, load: () => Promise<unknown>) {
    super(`Not loaded yet: ${what}.`);
    this.load = load;
  }
}
