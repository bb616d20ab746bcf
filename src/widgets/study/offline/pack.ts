/**
 * An offline pack holds all files of one language in one download. It is a gzip stream of a JSON header, a newline and
 * the pieces that the files are made of. Pages share most of their markup, and each piece is stored once.
 */
import type { Lang } from '#i18n/language.ts';

/**
 * The path of the catalogue of packs. Older offline copies read it to find their update, so its URL and fields must
 * not change.
 */
export const CATALOG_PATH = 'offline/packs.json';

/** A catalogue entry: the pack that is available for one language. */
export interface Offer {
  readonly version: string;
  /** The pack's path, relative to the site's root. */
  readonly path: string;
  readonly bytes: number;
}

export type Catalog = Readonly<Record<Lang, Offer>>;

export interface PackHeader {
  /** Length of each piece in bytes. */
  readonly lengths: readonly number[];
  /** Maps each file's path to the indexes of its pieces. */
  readonly files: Readonly<Record<string, readonly number[]>>;
}

const TYPES: Readonly<Record<string, string>> = {
  css: 'text/css; charset=utf-8',
  html: 'text/html; charset=utf-8',
  js: 'text/javascript; charset=utf-8',
  json: 'application/json',
  png: 'image/png',
  svg: 'image/svg+xml',
  webmanifest: 'application/manifest+json',
  woff2: 'font/woff2',
};

/** Yields each file with its path. Rejects a truncated or damaged download, because gzip has a checksum. */
export async function* unpack(download: Response): AsyncGenerator<readonly [string, Response]> {
  const stream = download.body?.pipeThrough(new DecompressionStream('gzip'));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  let end = bytes.indexOf(0x0a) + 1;
  const header: PackHeader = JSON.parse(new TextDecoder().decode(bytes.subarray(0, end)));
  const pieces = header.lengths.map((length) => {
    end += length;
    return bytes.subarray(end - length, end);
  });
  for (const [path, indexes] of Object.entries(header.files)) {
    const type = TYPES[path.slice(path.lastIndexOf('.') + 1)] ?? 'application/octet-stream';
    const content = new Blob(indexes.flatMap((index) => pieces[index] ?? []));
    yield [path, new Response(content, { headers: { 'content-type': type } })];
  }
}
