/** Written by `src/site/integrations/exercises.ts`. */
declare module 'virtual:exercises' {
  const loaders: Readonly<
    Record<string, Readonly<Record<string, () => Promise<{ readonly default: unknown }>>>>
  >;
  export default loaders;
}
