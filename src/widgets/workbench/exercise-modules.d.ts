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

/** The `lists` of the live demo's exercise file, for code that must not wait for the whole exercise. */
declare module 'virtual:exercise-demo-lists' {
  const lists: import('#course/demo/plan.ts').DemoLists;
  export default lists;
}
