/** Tells each `<Played>` its line in the page, so that it can tell whether it is the first to need a name. */
export function withPlayedLines(mdx: string): string {
  return mdx
    .split('\n')
    .map((row, index) => row.replaceAll(/<Played(?=\s|$)/g, `<Played line={${index + 1}}`))
    .join('\n');
}
