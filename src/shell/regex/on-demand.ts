/** Regular expressions for code that rarely needs them: the engine is downloaded on first use. */
import { LazyFunctions } from '#simulator/kernel/missing-code.ts';

export const regexEngine = new LazyFunctions('regular expressions', async () => {
  const { compileRegex } = await import('./compile.ts');
  return { compileRegex };
});

export const compileRegex = regexEngine.forward('compileRegex');
