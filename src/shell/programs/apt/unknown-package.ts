/** The note below apt's message about a package that it does not find. */
import { didYouMeanNote, nearNames } from '../../near-names.ts';
import { unlistedNote } from '../../not-simulated.ts';
import type { Process } from '../../types.ts';
import { packageCatalogue } from './package-catalogue.ts';

/**
 * Suggests a simulated package with almost the same name. Any other name may belong to a real package, so the note
 * then says that only a selection is simulated.
 */
export function unknownPackageNote({ ctx, host, session }: Process, unknown: readonly string[]): string {
  const lang = session.readerLang;
  const simulated = Object.keys({ ...packageCatalogue, ...ctx.world.os[host]?.packages });
  const notes = unknown.map((name) => didYouMeanNote(lang, nearNames(name, simulated)) || unlistedNote(lang));
  return [...new Set(notes)].join('');
}
