/** Written by `src/site/build/exercises.ts`. */
declare module 'virtual:exercises' {
  const loaders: readonly {
    readonly id: string;
    readonly revision: number;
    /** By language. */
    readonly load: Readonly<Record<string, () => Promise<{ readonly default: unknown }>>>;
  }[];
  export default loaders;
}
