/** A trainer's draft as a file. The storage notice exports one when the browser refuses to store the draft. */
import type * as z from 'zod/mini';
import { fileNameOf } from './file-name.ts';
import type { FileProblem } from './problem.ts';
import { parseFields, readVersioned, writeVersioned } from './versioned.ts';

/**
 * The size limit of a draft file. It exceeds the browser's storage quota, because the draft may have been exported
 * for being too large to store.
 */
export const DRAFT_BYTES_MAX = 20_000_000;

/** Returns the file name, writer and reader for one kind of draft. */
export function draftFile<Content extends object>(
  kind: 'exercise' | 'assignment',
  schema: z.ZodMiniType<Content>,
) {
  const format = { format: `quorate-${kind}-draft`, version: 1, bytesMax: DRAFT_BYTES_MAX } as const;
  return {
    name: fileNameOf([kind, 'draft'], 'json'),
    write: (content: Content) => writeVersioned(format, content),
    /** Parses a draft file. Returns undefined if the text is not in this format, so that another reader can try. */
    read(text: string): Content | FileProblem | undefined {
      const file = readVersioned(text, format);
      if ('data' in file) return parseFields(schema, file.data);
      return ['empty', 'foreign', 'other-kind'].includes(file.problem) ? undefined : file;
    },
  };
}
