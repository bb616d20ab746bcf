import { decodeFile } from '../../../course/files/decode-file.ts';
import type { FileProblem } from '../../../course/files/problem.ts';

/** Reads a file as text, in any common encoding. A file larger than `bytesMax` is rejected without being read. */
export async function readText(
  file: Blob,
  bytesMax: number,
): Promise<{ readonly text: string } | FileProblem> {
  if (file.size > bytesMax) return { problem: 'too-large', bytesMax };
  try {
    return { text: decodeFile(new Uint8Array(await file.arrayBuffer())) };
  } catch {
    return { problem: 'unreadable' };
  }
}
