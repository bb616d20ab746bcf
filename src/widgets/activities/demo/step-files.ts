/** Downloads the snapshots of the demo's steps, which `site/worlds/demo-steps.ts` writes at build time. */
import type { InputMode } from '../../workbench/input-mode.ts';

/**
 * Returns the name of a step's gzipped snapshot file. It avoids the extension `.gz`, which some web servers
 * decompress and others do not.
 */
export const stepFileName = (form: InputMode, index: number): string => `${form}-${index}.bin`;

/** The name of the snapshot of the demo's initial state, before any terminal has logged in. */
export const START_FILE = 'start.bin';

/** Loads a snapshot file by name. Resolves to its text, or to undefined if it is missing or damaged. */
export type StepFiles = (name: string) => Promise<string | undefined>;

/** The number of snapshots kept in memory. Each takes up to 0.5 MB. */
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
