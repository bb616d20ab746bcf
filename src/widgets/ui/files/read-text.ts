import { decodeText } from '#course/files/decode-text.ts';
import type { FileProblem } from '#course/files/problem.ts';

/** Reads a file as text. A file larger than `bytesMax` is rejected without being read. */
export async function readText(
  file: Blob,
  bytesMax: number,
): Promise<{ readonly text: string } | FileProblem> {
  if (file.size > bytesMax) return { problem: 'too-large', bytesMax };
  try {
    const text = decodeText(new Uint8Array(await file.arrayBuffer()));
    return text === undefined ? { problem: 'not-text' } : { text };
  } catch {
    return { problem: 'unreadable' };
  }
}
