/**
 * Types of the virtual module that lists a lazy loader for each revision of each built-in exercise.
 * `src/site/build/exercises.ts` generates the module.
 */
declare module 'virtual:exercises' {
  const loaders: readonly {
    readonly id: string;
    readonly revision: number;
    /** The function that imports the exercise, for each language code. */
    readonly load: Readonly<Record<string, () => Promise<{ readonly default: unknown }>>>;
  }[];
  export default loaders;
}
