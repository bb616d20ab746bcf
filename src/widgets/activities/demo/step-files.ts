/** Downloads the prepared steps that `site/worlds/demo-steps.ts` writes. */
import type { InputMode } from '../../workbench/input-mode.ts';

/** Gzipped. With the extension `.gz`, some web servers would decompress the file and others would not. */
export const stepFileName = (form: InputMode, index: number): string => `${form}-${index}.bin`;

/** The packed World of the demo's Start, before the logins. */
export const START_FILE = 'start.bin';

/** Resolves to the packed text, or to undefined if its file is missing or damaged. */
export type StepFiles = (name: string) => Promise<string | undefined>;

/** A step has up to 0.5 MB. */
const CACHE_SIZE = 8;
const cache = new Map<string, Promise<string | undefined>>();

async function fetchStep(url: string): Promise<string> {
  const { ok, body } = await fetch(url);
  if (!ok || !body) throw new Error(`${url} is not available.`);
  return new Response(body.pipeThrough(new DecompressionStream('gzip'))).text();
}

export function stepFilesAt(folderUrl: string): StepFiles {
  return (name) => {
    const url = folderUrl + name;
    const text = cache.get(url) ?? fetchStep(url).catch(() => void cache.delete(url));
    cache.set(url, text);
    for (const old of [...cache.keys()].slice(0, -CACHE_SIZE)) cache.delete(old);
    return text;
  };
}
