/** Finds programs by name, including those whose family has not been downloaded yet. */
import { throwNotLoaded } from '#simulator/kernel/missing-code.ts';
import type { Program } from '../types.ts';

export interface FamilyModule {
  /** The family's programs, or a factory for them if they need the table of all programs (`help`, `man`). */
  readonly programs: readonly Program[] | ((table: ProgramTable) => readonly Program[]);
}

/** Programs that are downloaded together. */
export interface Family {
  /** The program names, separated by white space. */
  readonly names: string;
  readonly load: () => Promise<FamilyModule>;
}

export class ProgramTable {
  readonly #loaded = new Map<string, Program>();
  readonly #pending = new Map<string, Family>();

  constructor(families: readonly Family[] = []) {
    for (const family of families) {
      for (const name of family.names.trim().split(/\s+/)) this.#pending.set(name, family);
    }
  }

  /** The names of all programs, loaded or not. They are sorted so that the result does not depend on download order. */
  get names(): readonly string[] {
    return [...this.#loaded.keys(), ...this.#pending.keys()].sort();
  }

  has(name: string): boolean {
    return this.#loaded.has(name) || this.#pending.has(name);
  }

  /**
   * Returns the program with this name; undefined if there is none.
   * @throws NotLoaded if the program exists but has not been downloaded.
   */
  get(name: string): Program | undefined {
    return this.#loaded.get(name) ?? this.getAll([name])[0];
  }

  /**
   * Returns the named programs (all by default), skipping unknown names.
   * @throws NotLoaded if any have not been downloaded. One error covers all of them.
   */
  getAll(names: readonly string[] = this.names): Program[] {
    const missing = names.filter((name) => this.#pending.has(name));
    if (missing.length > 0) throwNotLoaded(missing.join(', '), () => this.load(missing));
    return names.flatMap((name) => this.#loaded.get(name) ?? []);
  }

  add({ programs }: FamilyModule): this {
    for (const program of typeof programs === 'function' ? programs(this) : programs) {
      this.#loaded.set(program.name, program);
      this.#pending.delete(program.name);
    }
    return this;
  }

  /** Downloads the families of these programs in parallel. Skips unknown names. */
  async load(names: readonly string[] = this.names): Promise<void> {
    const families = new Set(names.flatMap((name) => this.#pending.get(name) ?? []));
    await Promise.all([...families].map(async (family) => this.add(await family.load())));
    const absent = names.find((name) => this.#pending.has(name));
    if (absent) throw new Error(`The catalog lists '${absent}', but its family does not contain it.`);
  }
}
