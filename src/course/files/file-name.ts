const PART_MAX = 40;

/** Builds a file name that every system accepts, such as `quorate-hand-in-tag-1-jürgen.json`. */
export function fileNameOf(parts: readonly string[], extension: string): string {
  const words = parts.map((part) =>
    [...part.normalize('NFC').toLowerCase()]
      .slice(0, PART_MAX)
      .join('')
      .replace(/[^\p{L}\p{N}]+/gu, '-')
      .replace(/^-|-$/g, ''),
  );
  return `${['quorate', ...words].filter(Boolean).join('-')}.${extension}`;
}
