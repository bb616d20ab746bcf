/** The release tests use other servers and browsers, and note no visits. So their pages are taken from their source. */

/** As in `export const DECK = 'presenter/deck/'`. */
const SHARED_CONSTANT = /^export const ([A-Z_]+) = ('.*')/gm;

/** A path at the start of a string or behind a `${…}`, as in `'progress/'` or `${root}en/offline/`. */
const ADDRESS = /(?<=['`}]\/?)(?:en\/)?((?:[a-z\d-]+\/)+)/g;

/** The pages that a file of release tests names, itself or by a constant, such as `/presenter/deck/`. */
export function pagesNamedIn(file: string, files: ReadonlyMap<string, string>): string[] {
  const source = files.get(file) ?? '';
  const constants = [...files]
    .filter(([path]) => path.startsWith('tests/release/'))
    .flatMap(([, text]) => [...text.matchAll(SHARED_CONSTANT)])
    .flatMap(([, name = '', value = '']) => (source.includes(name) ? value : []));
  return [...[source, ...constants].join('\n').matchAll(ADDRESS)].map(([, path]) => `/${path}`);
}
